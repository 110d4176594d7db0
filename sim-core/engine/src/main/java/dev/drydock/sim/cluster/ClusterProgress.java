package dev.drydock.sim.cluster;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.ClientProgress;
import dev.drydock.sim.workload.WorkloadSpec;

/**
 * Judges whether the clients of a simulated group made progress after the last fault.
 *
 * @param end when the load ended
 */
record ClusterProgress(ClusterSpec spec, Cluster<?, ?> cluster, long end) {

    Verdict verdict() {
        boolean hindered = !cluster.majorityRuns() || cluster.network.isPartitioned();
        return cluster.haltedForNothing()
                .map(node -> Verdict.broken(
                        ClientProgress.NAME,
                        "too few nodes run, because some halted although no disk had a fault; " + node.name()
                                + " says: " + node.ownHalt().orElseThrow()))
                .orElseGet(
                        () -> withPatience(new ClientProgress(cluster.store.lastDisturbance(), hindered, disturbance())
                                .verdict(cluster.store.recorder.operations, end)));
    }

    /**
     * Gives the group as long to recover as clients that keep trying would: those that do not lose operations during every
     * election.
     */
    private Verdict withPatience(Verdict progress) {
        WorkloadSpec load = spec.workload().orElseThrow();
        boolean keepTrying = load.resendsTo(spec.group().protocol().provider()) && !load.stays();
        long calm = end - cluster.store.lastDisturbance();
        if (keepTrying
                || progress.status() != Verdict.Status.BROKEN
                || cluster.store.lastDisturbance() < 0
                || calm >= load.giveUpNanos()
                || cluster.store.recorder.operations.succeeded() == 0) {
            return progress;
        }
        return Verdict.notChecked(
                ClientProgress.NAME,
                "not checked: the load ended " + TimeText.seconds(calm, 3) + " after the last " + disturbance()
                        + ", and the group has workload.giveUp (" + TimeText.seconds(load.giveUpNanos())
                        + ") to recover");
    }

    private String disturbance() {
        return cluster.store.operator == null ? "fault" : "fault or change";
    }
}
