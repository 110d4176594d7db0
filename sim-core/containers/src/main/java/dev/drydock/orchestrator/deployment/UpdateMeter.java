package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.sim.orchestration.RolloutStatus;
import java.util.List;
import java.util.Map;

/** Measures the updates of one workload. An update that is replaced by a later one ends with that one. */
final class UpdateMeter {
    /** Start of the oldest update that has not ended, or -1. */
    private long since = -1;
    /** Time of the last request until the orchestrator begins with it, otherwise -1. */
    private long waiting = -1;

    private long longest = -1;
    private int failed;
    /** False before the first update, and once the last one has failed. */
    private boolean mayFail;

    void asked(long now) {
        waiting = now;
        since = since < 0 ? now : since;
    }

    void reported(RolloutStatus status, long now) {
        if (status == RolloutStatus.UPDATING) {
            if (since < 0) {
                since = waiting < 0 ? now : waiting;
            }
            waiting = -1;
            mayFail = true;
        } else if (mayFail && isFailure(status)) {
            failed++;
            mayFail = false;
        }
        if (DeploymentCourse.isOver(status) && since >= 0) {
            longest = Math.max(longest, now - since);
            since = -1;
        }
    }

    private static boolean isFailure(RolloutStatus status) {
        return status == RolloutStatus.PAUSED
                || status == RolloutStatus.ROLLBACK_STARTED
                || status == RolloutStatus.DEADLINE_EXCEEDED;
    }

    /** Adds the measures and the lower bounds at the end of the load. */
    void markEnd(String prefix, long now, Map<String, Double> measures, Map<String, Double> censored) {
        measures.put(prefix + Measures.ROLLOUTS_FAILED, (double) failed);
        if (since >= 0) {
            censored.put(prefix + Measures.ROLLOUT, (double) Math.max(longest, now - since));
        } else if (longest >= 0) {
            measures.put(prefix + Measures.ROLLOUT, (double) longest);
        }
    }

    static List<Measure> measures() {
        return Measure.group(
                "Replicas",
                Measure.period(
                                Measures.ROLLOUT,
                                "Longest update",
                                "Time from the request for an update, or its resumption, until it ended, successfully or not;"
                                        + " the longest, including the warm-up.")
                        .phrased("longest rollout")
                        .stated("an update took %s")
                        .with(traits -> traits.ifUnended("the longest update took %s or more, and one did not end")),
                Measure.count(
                                Measures.ROLLOUTS_FAILED,
                                "Failed updates",
                                "Number of updates that were paused, were rolled back or exceeded their deadline, including the warm-up.")
                        .phrased("number of failed updates"));
    }
}
