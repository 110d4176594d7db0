package dev.drydock.scenario.model;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.live.calibration.Calibration.Given;
import dev.drydock.live.calibration.Calibration.Service;
import dev.drydock.live.plan.Delays;
import dev.drydock.record.Disruption;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.PresetCosts;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds what the scenario of a live run already says about the measured times, so that it is not fitted as a cost. */
public final class PlannedTimes {
    private static final int DRAWS = 2_000_000;
    private static final int QUANTILES = 4_000;
    private static final double MOST_STRETCH = 1.05;

    private PlannedTimes() {}

    /** Reads that from its scenario and its faults. */
    public static Given of(RunRecord run, Loaded loaded) {
        Map<Kind, String> parts = new EnumMap<>(Kind.class);
        for (int i = 0; i < run.variants().size(); i++) {
            Scenario scenario = loaded.variants().get(i).scenario();
            scenario.nodes().ifPresent(nodes -> addParts(nodes, parts));
            if (scenario.network().links().stream()
                    .anyMatch(link -> link.oneWay().isPresent())) {
                parts.put(Kind.ONE_WAY, "network.links[].latency");
            }
            if (scenario.faults().stream().anyMatch(PlannedTimes::slowsNetwork)) {
                parts.put(Kind.DELAY_ADDED, "network.slower");
            }
        }
        return new Given(
                loaded.scenario().network().jitter().map(PlannedTimes::delays),
                loaded.scenario().services().stream()
                        .map(service -> service(service, loaded))
                        .toList(),
                stretched(run),
                loaded.variants().stream()
                        .flatMap(variant -> variant.settings().keySet().stream())
                        .toList(),
                parts,
                loaded.variants().stream()
                        .anyMatch(variant ->
                                variant.scenario().nodes().flatMap(Nodes::group).isPresent()),
                loaded.variants().stream().anyMatch(variant -> PresetCosts.applyTo(variant.scenario())));
    }

    private static boolean slowsNetwork(FaultSpec spec) {
        return switch (spec) {
            case FaultSpec.Once once -> slowsNetwork(once.fault());
            case FaultSpec.Repeated repeated -> slowsNetwork(repeated.fault());
            default -> false;
        };
    }

    private static boolean slowsNetwork(Fault fault) {
        return fault instanceof Fault.Network network && network.slower() > 1;
    }

    private static Service service(ServiceSpec service, Loaded loaded) {
        List<ServiceSpec> variants = loaded.variants().stream()
                .flatMap(variant -> variant.scenario().services().stream())
                .filter(other -> other.name().equals(service.name()))
                .toList();
        boolean traced =
                variants.stream().flatMap(each -> each.traffic().stream()).anyMatch(TrafficSpec::containsWork);
        return new Service(
                service.name(),
                traced ? Optional.empty() : Optional.of(delays(service.work())),
                service.work().mean(),
                service.work().variance()
                        + service.work().mean() * service.work().mean(),
                service.balancer().latency().map(PlannedTimes::delays),
                service.balancer().betweenZones().map(PlannedTimes::delays),
                variants.stream().anyMatch(PlannedTimes::holdsRequests));
    }

    /** Returns true if requests can wait in the balancers, which time them from their arrival. */
    static boolean holdsRequests(ServiceSpec service) {
        return service.caller().orElse(null) instanceof CallerOptions options
                && options.limit().filter(limit -> limit.queue() > 0).isPresent();
    }

    static void addParts(Nodes nodes, Map<Kind, String> parts) {
        nodes.disk().bytesPerSecond().ifPresent(any -> parts.put(Kind.DISK_SYNC, "nodes.disk.bandwidth"));
        BiConsumer<String, Optional<Distribution>> ofSteps = (key, time) -> {
            if (time.isPresent() && time.get().mean() > 0) {
                parts.put(Kind.STEP_MESSAGE, key);
                parts.put(Kind.STEP_REQUEST, key);
            }
        };
        ofSteps.accept("nodes.cpu.perSend", nodes.cpu().perSend());
        ofSteps.accept("nodes.cpu.perEntry", nodes.cpu().perEntry());
        ofSteps.accept("nodes.cpu.perKiB", nodes.cpu().perKiB());
        ofSteps.accept("nodes.cpu.perApply", nodes.cpu().perApply());
    }

    /** Returns a test for the durations of a node or a link that a fault of the run made longer. */
    static Predicate<Sampled> stretched(RunRecord run) {
        return times -> run.variants().stream()
                .flatMap(variant -> variant.trials().stream())
                .flatMap(trial -> trial.faults().stream())
                .anyMatch(band -> stretches(band.disruption(), times));
    }

    /** A pause holds up many messages, but at most one step or sync. */
    private static boolean stretches(Disruption fault, Sampled times) {
        return !Collections.disjoint(fault.nodes(), List.of(times.subject().split("->", -1)))
                && switch (times.kind()) {
                    case DISK_SYNC -> fault.slowsNodes();
                    case ONE_WAY, DELAY_WANTED, DELAY_ADDED ->
                        fault.hitsNodesBy("slow") || fault.hitsNodesBy(Disruption.PAUSE);
                    case STEP_MESSAGE, STEP_REQUEST, START -> fault.hitsNodesBy("slow");
                    case START_TOGETHER, WORK, WAIT, PROXY, LATE -> false;
                };
    }

    /** Returns the quantiles at the centres of equal shares, slightly stretched to keep the mean. */
    static Delays delays(Distribution distribution) {
        RandomStream random = new RandomStream(1);
        long[] drawn = new long[DRAWS];
        Arrays.setAll(drawn, _ -> distribution.sample(random));
        Arrays.sort(drawn);
        long[] centres = IntStream.range(0, QUANTILES)
                .mapToLong(i -> drawn[(int) ((i + 0.5) * DRAWS / QUANTILES)])
                .toArray();
        long least = centres[0];
        double above = Arrays.stream(centres).asDoubleStream().average().orElseThrow() - (double) least;
        double stretch = above <= 0
                ? 1
                : Math.clamp((distribution.mean() - (double) least) / above, 1 / MOST_STRETCH, MOST_STRETCH);
        return Delays.of(Arrays.stream(centres)
                .map(each -> least + Math.round((double) (each - least) * stretch))
                .toArray());
    }
}
