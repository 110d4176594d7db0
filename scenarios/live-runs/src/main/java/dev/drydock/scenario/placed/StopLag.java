package dev.drydock.scenario.placed;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.orchestration.ContainerEvent;
import dev.drydock.live.orchestration.ContainerEvent.What;
import dev.drydock.live.orchestration.ContainerTimeline;
import dev.drydock.live.orchestration.LiveChange;
import dev.drydock.live.orchestration.LiveWorkload;
import dev.drydock.live.orchestration.LiveWorkload.Rollout;
import dev.drydock.live.orchestration.LiveWorkload.Terms;
import dev.drydock.live.orchestration.PlacementEngine;
import dev.drydock.live.orchestration.PlacementEngine.Capacity;
import dev.drydock.live.orchestration.ServiceScript;
import dev.drydock.live.orchestration.StartCosts;
import dev.drydock.live.orchestration.SwarmStack;
import dev.drydock.live.placed.StandIn;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.deployment.PlannedChange;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.ImageSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.random.Distribution;
import java.util.List;

/**
 * Measures how much longer a real Swarm takes than the model until it signals a process to stop, when all tasks of a
 * service are replaced at once.
 */
final class StopLag {
    private static final String NAME = "calibration";
    private static final long AT_NANOS = 60_000_000_000L;
    private static final long MONITOR_NANOS = 100_000_000L;
    private static final Terms LIVE_TERMS = new Terms(
            false, Terms.DEFAULT.replacement(), new Rollout(0, 0, MONITOR_NANOS, "pause", 0, false), Rollout.DEFAULT);

    private final PlacementEngine engine;
    private final DeploymentSpec spec;
    private final Capacity capacity;

    StopLag(PlacementEngine engine, DeploymentSpec spec, Capacity capacity) {
        this.engine = engine;
        this.spec = spec;
        this.capacity = capacity;
    }

    /** Returns the difference in nanoseconds, at least 0. */
    long measure(StartCosts costs, int replicas) {
        return Math.max(0, signalled(measured(replicas)) - signalled(modelled(costs, replicas)));
    }

    private ContainerTimeline measured(int replicas) {
        LiveWorkload workload = LiveWorkload.of(NAME, replicas, StandIn.PLAIN).under(LIVE_TERMS);
        LiveChange.Update update = new LiveChange.Update(workload);
        // A new swarm is slow at first, so the second update is measured.
        ServiceScript script = new ServiceScript(
                List.of(new LiveChange.Planned(AT_NANOS, update), new LiveChange.Planned(2 * AT_NANOS, update)),
                3 * AT_NANOS,
                true);
        try (SwarmStack stack = new SwarmStack(engine.swarm(), List.of(workload))) {
            ContainerTimeline timeline = script.execute(stack).getLast();
            if (stops(timeline).isEmpty()) {
                throw new FleetException("no task of a service stopped within a minute after its update"
                        + stack.trouble()
                                .map(said -> "; Swarm reports \"" + said + "\"")
                                .orElse(""));
            }
            return timeline;
        }
    }

    private ContainerTimeline modelled(StartCosts costs, int replicas) {
        DeploymentSpec scaled = new DeploymentSpec(
                spec.machines(),
                spec.orchestrator(),
                List.of(WorkloadSpec.of(NAME, replicas, ContainerSpec.of(NAME)).under(terms())),
                List.of(new PlannedChange(
                        Distribution.constant(AT_NANOS),
                        new Change.Update(NAME, List.of(ContainerSpec.of(NAME).from(ImageSpec.present("another")))))),
                spec.measure());
        return ModelledCourse.of(new OverheadModel(costs, 0, capacity).of(scaled), 0, 1)
                .getLast();
    }

    private static SwarmTerms terms() {
        return SwarmTermsBuilder.builder(SwarmTerms.DEFAULT)
                .update(new SwarmTerms.Update(
                        0, 0, MONITOR_NANOS, SwarmTerms.FailureAction.PAUSE, 0, SwarmTerms.Order.STOP_FIRST))
                .build();
    }

    private static long signalled(ContainerTimeline timeline) {
        return StartCosts.median(stops(timeline));
    }

    private static List<Long> stops(ContainerTimeline timeline) {
        return timeline.events().stream()
                .filter(each -> each.what() == What.STOPPING)
                .map(ContainerEvent::nanos)
                .sorted()
                .toList();
    }
}
