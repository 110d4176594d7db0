package dev.drydock.scenario.placed;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.orchestration.ComposeSet;
import dev.drydock.live.orchestration.ContainerEngine;
import dev.drydock.live.orchestration.ContainerTimeline;
import dev.drydock.live.orchestration.LiveChange;
import dev.drydock.live.orchestration.LiveWorkload;
import dev.drydock.live.orchestration.PlacementEngine;
import dev.drydock.live.orchestration.PlacementEngine.Capacity;
import dev.drydock.live.orchestration.ServiceRunner;
import dev.drydock.live.orchestration.StartCosts;
import dev.drydock.live.orchestration.SwarmStack;
import dev.drydock.live.orchestration.TimelineComparison;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.scenario.placed.PlacedOutcome.Part;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Runs a placement scenario on a real engine and in the model, and compares them. */
public final class PlacedRun {
    private static final int LEAST_SAMPLES = 6;
    private static final int MOST_CONCURRENT = 8;

    private final PlacementEngine engine;
    private final LivePlacement placement;
    private final Consumer<String> progress;

    /**
     * Prepares a run.
     *
     * @param progress receives short descriptions of the current step
     */
    public PlacedRun(PlacementEngine engine, LivePlacement placement, Consumer<String> progress) {
        this.engine = engine;
        this.placement = placement;
        this.progress = progress;
    }

    /**
     * Measures the overhead of containers, simulates the scenario with it, runs it on the engine, and compares.
     *
     * @param trials number of simulated trials, at least 1
     * @throws FleetException if the engine rejects the scenario, fails, or has too few resources
     */
    public PlacedOutcome run(long seed, int trials) {
        Capacity capacity = engine.capacity();
        requireRoom(capacity);
        progress.accept("measuring the overhead of containers on this machine");
        StartCosts costs = costs();
        long stopLag = placement.swarm()
                ? new StopLag(engine, placement.spec(), capacity).measure(costs, concurrentStarts())
                : 0;
        progress.accept("simulating");
        DeploymentSpec withOverhead = new OverheadModel(costs, stopLag, capacity).of(placement.spec());
        List<List<ContainerTimeline>> predicted = new ArrayList<>();
        for (int i = 0; i < trials; i++) {
            predicted.add(ModelledCourse.of(withOverhead, stopLag, RandomStream.mix(seed + i)));
        }
        progress.accept("running on " + capacity.name());
        List<ContainerTimeline> measured = measure();
        return new PlacedOutcome(placement, capacity, costs, stopLag, compare(predicted, measured), measured);
    }

    private StartCosts costs() {
        try (ContainerEngine containers = engine.containers()) {
            return StartCosts.measure(containers, concurrentStarts(), Math.ceilDiv(LEAST_SAMPLES, concurrentStarts()));
        }
    }

    /** Number of containers that start at the same time, up to a limit beyond which it makes no difference. */
    private int concurrentStarts() {
        int most = placement.workloads().stream()
                .mapToInt(each -> placement.swarm() ? atOnce(each) : each.replicas())
                .max()
                .orElse(1);
        return Math.max(1, Math.min(MOST_CONCURRENT, most));
    }

    private static int atOnce(LiveWorkload workload) {
        int parallelism = workload.terms().update().parallelism();
        return parallelism == 0 ? workload.replicas() : Math.min(parallelism, workload.replicas());
    }

    private List<ContainerTimeline> measure() {
        try (ServiceRunner orchestra = placement.swarm()
                ? new SwarmStack(engine.swarm(), placement.workloads())
                : new ComposeSet(engine.containers(), placement.workloads())) {
            return placement.script().execute(orchestra);
        }
    }

    /** Swarm would leave replicas that do not fit pending for ever, so this is checked first. */
    private void requireRoom(Capacity capacity) {
        long cpu = 0;
        long memory = 0;
        for (LiveWorkload each : placement.workloads()) {
            int most = each.replicas() + (each.terms().update().startFirst() ? atOnce(each) : 0);
            cpu += most * each.reserved().cpuMillis();
            memory += most * each.reserved().memoryBytes();
        }
        if (placement.swarm() && (cpu > capacity.cpuMillis() || memory > capacity.memoryBytes())) {
            throw new FleetException(String.format(
                    Locale.ROOT,
                    "the replicas reserve %.1f cores and %.1f GiB, but this machine has only %.1f and %.1f: choose"
                            + " fewer with --set nodes.containers.NAME.replicas=N, or reserve less",
                    cpu / 1e3,
                    memory / (double) (1L << 30),
                    capacity.cpuMillis() / 1e3,
                    capacity.memoryBytes() / (double) (1L << 30)));
        }
    }

    private List<Part> compare(List<List<ContainerTimeline>> predicted, List<ContainerTimeline> measured) {
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < measured.size(); i++) {
            int part = i;
            List<ContainerTimeline> trials =
                    predicted.stream().map(each -> each.get(part)).toList();
            List<String> names = i == 0
                    ? placement.workloads().stream().map(LiveWorkload::name).toList()
                    : List.of(change(i).workload());
            parts.add(new Part(
                    i == 0 ? "start" : title(change(i)),
                    names.stream()
                            .map(name -> TimelineComparison.of(name, trials, measured.get(part)))
                            .toList()));
        }
        return parts;
    }

    private LiveChange change(int part) {
        return placement.script().changes().get(part - 1).change();
    }

    private static String title(LiveChange change) {
        return switch (change) {
            case LiveChange.Update update -> "update " + update.workload();
            case LiveChange.Rollback rollback -> "roll " + rollback.workload() + " back";
            case LiveChange.Scale scale -> "scale " + scale.workload() + " to " + scale.replicas();
        };
    }
}
