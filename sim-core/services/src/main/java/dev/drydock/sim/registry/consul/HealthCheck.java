package dev.drydock.sim.registry.consul;

import dev.drydock.engine.Timer;
import dev.drydock.engine.server.Condition;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Instance;
import java.util.function.Consumer;

/** Runs the check of one server at its agent ({@code agent/checks}), and reports each change of its status. */
final class HealthCheck {
    private final Ensemble ensemble;
    private final Instance instance;
    private final CheckSpec spec;
    private final Consumer<Boolean> changed;
    private final Runnable critical;
    private final Timer next;
    /** The timeout of an HTTP check, or the TTL. */
    private final Timer lapse;

    private Condition server = Condition.WELL;
    private boolean passing;
    /** The number of equal results in a row: positive for successes, negative for failures. */
    private int streak;
    /** True until the first result after a registration, which counts at once: both counters start at their thresholds. */
    private boolean fresh;

    private Runnable withdraw = () -> {};

    /** @param critical runs for each result that makes or leaves the check critical */
    HealthCheck(Ensemble ensemble, Instance instance, CheckSpec spec, Consumer<Boolean> changed, Runnable critical) {
        this.ensemble = ensemble;
        this.instance = instance;
        this.spec = spec;
        this.changed = changed;
        this.critical = critical;
        // The server itself updates a TTL; other checks are the agent's.
        this.next =
                spec.ttlNanos().isPresent() ? ensemble.timer(instance.life(), this::run) : ensemble.timer(this::run);
        this.lapse = ensemble.timer(this::lapsed);
    }

    boolean isPassing() {
        return passing;
    }

    /**
     * Starts the check with a status. The first HTTP or TCP check comes at a random time within the interval.
     *
     * @param underWay true if the check has been running for some time
     */
    void start(boolean status, boolean underWay) {
        stop();

        passing = status;
        streak = 0;
        fresh = !underWay;
        long first = spec.ttlNanos().isEmpty() || underWay ? ensemble.upTo(spec.everyNanos()) : 0;
        next.arm(first);
        spec.ttlNanos().ifPresent(ttl -> lapse.arm(underWay ? Math.max(0, first - spec.everyNanos() + ttl) : ttl));
    }

    void stop() {

        next.cancel();
        lapse.cancel();
        withdraw.run();
    }

    /** Records the faults of the server. */
    void became(Condition condition) {
        server = condition;
    }

    private void run() {
        if (spec.ttlNanos().isPresent()) {
            update();
        } else if (spec.tcp().isPresent()) {
            // The kernel accepts connections for a process that is frozen.
            ended(!server.down() && !server.refuses());
        } else {
            lapse.arm(spec.timeoutNanos());
            withdraw = ensemble.checks(instance.service()).send(instance.server(), how -> ended(how.isOk()));
        }
    }

    private void update() {

        next.arm(spec.everyNanos());
        lapse.arm(spec.ttlNanos().getAsLong());
        status(true);
    }

    private void lapsed() {
        if (spec.ttlNanos().isPresent()) {
            status(false);
        } else {
            withdraw.run();
            ended(false);
        }
    }

    private void ended(boolean success) {
        lapse.cancel();
        next.arm(spec.everyNanos());
        int needed = Math.max(1, success ? spec.successes() : spec.failures());
        int run = fresh ? needed : Math.max(0, success ? streak : -streak) + 1;
        fresh = false;
        streak = success ? run : -run;
        if (run >= needed) {
            status(success);
        }
    }

    private void status(boolean passes) {
        if (passes != passing) {
            passing = passes;
            changed.accept(passes);
        } else if (!passes) {
            critical.run();
        }
    }
}
