package dev.drydock.live.kube;

import dev.drydock.live.fleet.FleetException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** A real control plane with fake nodes and volumes, on which manifests are deployed. */
public final class FakeCluster implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);

    /** The controller of volumes tries unbound claims again every 15 s. */
    private static final Duration CLAIM_RETRY = Duration.ofSeconds(20);

    private final ControlPlane plane;
    private final FakeNodes nodes;
    private final FakeVolumes volumes;
    private final WorkloadStates states;

    private FakeCluster(ControlPlane plane, Set<String> exclusive) {
        this.plane = plane;
        this.volumes = new FakeVolumes(plane.api());
        this.nodes = new FakeNodes(plane.api(), exclusive);
        this.states = new WorkloadStates(plane.api(), nodes);
    }

    /**
     * Registers Nodes, and waits until the scheduler has caught up.
     *
     * @param exclusive claims, as {@code namespace/name}, whose volumes attach to one node at a time
     */
    public static FakeCluster start(ControlPlane plane, List<JsonNode> nodes, Set<String> exclusive) {
        FakeCluster cluster = new FakeCluster(plane, exclusive);
        try {
            nodes.forEach(cluster.nodes::add);
            require(SchedulerProbe.pass(plane, cluster.nodes::pods, PATIENCE));
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private static void require(boolean answered) {
        if (!answered) {
            throw new FleetException("kube-scheduler did not answer within " + PATIENCE.toSeconds()
                    + " s; try again when the machine is less busy");
        }
    }

    public FakeNodes nodes() {
        return nodes;
    }

    /** Applies objects in their order. */
    public List<Applied> deploy(List<KubeObject> objects) {
        volumes.prepare(objects);
        List<Applied> applied = plane.apply(objects);
        applied.stream()
                .filter(each -> each.outcome() == Applied.Outcome.ACCEPTED)
                .forEach(each -> states.follow(each.object()));
        return applied;
    }

    /** Returns the state of each deployed workload. */
    public List<WorkloadState> states() {
        return states.read();
    }

    /**
     * Waits until every wanted pod is ready or has a reason not to be, and the scheduler has caught up without changing that.
     *
     * @return the last states; some are not settled if the time ran out
     */
    public List<WorkloadState> settle(Duration limit) {
        long began = System.nanoTime();
        List<WorkloadState> before = List.of();
        while (true) {
            List<WorkloadState> now = states();
            boolean settled = now.stream().allMatch(WorkloadState::isSettled);
            boolean complete = now.stream().allMatch(each -> each.placed() == each.wanted());
            if ((settled && (complete || now.equals(before))) || System.nanoTime() - began > limit.toNanos()) {
                return now;
            }
            boolean mayBeFinal = settled && (nodes.unchangedFor().compareTo(CLAIM_RETRY) > 0 || !volumes.anyUnbound());
            before = mayBeFinal ? now : List.of();
            plane.await(BETWEEN_LOOKS, () -> false);
            if (mayBeFinal) {
                // Pods that it tries again come after new ones, so only the second probe is behind them.
                require(SchedulerProbe.pass(plane, nodes::pods, PATIENCE));
                require(SchedulerProbe.pass(plane, nodes::pods, PATIENCE));
                plane.await(BETWEEN_LOOKS, () -> false);
            }
        }
    }

    @Override
    public void close() {
        nodes.close();
        volumes.close();
    }
}
