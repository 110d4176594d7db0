package dev.drydock.balance.health;

import dev.drydock.protocol.About;
import dev.drydock.protocol.balance.Health;
import dev.drydock.protocol.balance.HealthFactory;
import dev.drydock.protocol.balance.Setup;
import java.util.Optional;
import java.util.OptionalInt;

/** Rules by which a balancer judges the health of its servers; a rule that is empty is not applied. */
public record HealthOptions(
        @About(value = "Checks that each balancer makes of each server. Default: none.", example = "{ interval: 1s }")
        Optional<CheckOptions> active,

        @About(
                value = "Ejection of servers by their answers to requests. Default: none.",
                example = "{ consecutiveErrors: 5, maxEjectionShare: 50% }")
        Optional<EjectionOptions> outliers,

        @About(
                value = "When so few servers are healthy that health is disregarded.",
                byDefault = "{ threshold: 50%, failTraffic: false }")
        Panic panic,

        @About(
                value = "How the weight of a new server grows, for policies that use weights. Default: it has its full"
                        + " weight at once.",
                example = "{ window: 30s }")
        Optional<SlowStart> slowStart)
        implements HealthFactory {

    /** No rules: every listed server always counts as healthy. */
    public static final HealthOptions NONE =
            new HealthOptions(Optional.empty(), Optional.empty(), Panic.NEVER, Optional.empty());

    @Override
    public Health create(Setup setup) {
        return new ServerHealth(this, setup.random().nextDouble());
    }

    @Override
    public HealthFactory withoutPanic() {
        return with(Panic.NEVER);
    }

    @Override
    public double panicThreshold() {
        return panic.threshold();
    }

    @Override
    public boolean failsInPanic() {
        return panic.failTraffic();
    }

    @Override
    public OptionalInt errorsToEject() {
        return outliers.map(each -> OptionalInt.of(each.rules().consecutiveErrors()))
                .orElse(OptionalInt.empty());
    }

    @Override
    public int mostEjected(int servers) {
        return outliers.map(each -> each.mostEjected(servers)).orElse(0);
    }

    /** Returns a copy with active checks. */
    public HealthOptions with(CheckOptions checks) {
        return new HealthOptions(Optional.of(checks), outliers, panic, slowStart);
    }

    /** Returns a copy with outlier ejection. */
    public HealthOptions with(EjectionOptions ejection) {
        return new HealthOptions(active, Optional.of(ejection), panic, slowStart);
    }

    /** Returns a copy with a panic threshold. */
    public HealthOptions with(Panic threshold) {
        return new HealthOptions(active, outliers, threshold, slowStart);
    }

    /** Returns a copy with slow start. */
    public HealthOptions with(SlowStart start) {
        return new HealthOptions(active, outliers, panic, Optional.of(start));
    }
}
