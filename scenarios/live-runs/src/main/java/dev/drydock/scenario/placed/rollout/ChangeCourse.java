package dev.drydock.scenario.placed.rollout;

import dev.drydock.record.Json;
import java.util.List;

/** The course of an update or a drain, in one trial of the model or on a real control plane. */
@Json(name = "course", value = "The course of an update or a drain.")
public record ChangeCourse(
        @Json("crashing: new pods become ready, and then fail. undecided: the time ran out.")
        Outcome outcome,

        @Json("Time until it was done; otherwise until its last progress.")
        long nanos,

        @Json("The longest time without progress before that.")
        long longestPauseNanos,

        @Json("Why it was not done, why old pods stay, or why evicted pods did not come back; may be empty.")
        String reason,

        List<Workload> workloads) {

    /** How a change ends. */
    public enum Outcome {
        DONE,
        STUCK,
        CRASHING,
        REFUSED,
        UNDECIDED
    }

    /** The pods of one workload. */
    @Json("The pods of a workload. Terminating ones do not count as ready.")
    public record Workload(
            String name,
            int readyBefore,
            int fewestReady,
            int readyAfter,
            @Json("Pods that the drain had to evict.") int toEvict,

            @Json("The sizes of a Deployment's ReplicaSets after each step.")
            List<Sizes> sizes) {

        boolean isAffected() {
            return toEvict > 0 || fewestReady != readyBefore || readyAfter != readyBefore || !sizes.isEmpty();
        }

        /** Returns the most pods that its ReplicaSets wanted together. */
        int peak() {
            return sizes.stream()
                    .mapToInt(each -> each.old() + each.updated())
                    .max()
                    .orElse(0);
        }
    }

    /** Sizes of ReplicaSets. */
    @Json("Wanted pods of the old and of the new version.")
    public record Sizes(int old, int updated) {}

    ChangeCourse ending(Outcome how, String why) {
        return new ChangeCourse(how, nanos, longestPauseNanos, why, workloads);
    }

    Workload workload(String name) {
        return workloads.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the workloads that a drain leaves with fewer ready pods. */
    List<Workload> leftShort() {
        return workloads.stream()
                .filter(each -> each.toEvict() > 0 && each.readyAfter() < each.readyBefore())
                .toList();
    }

    boolean succeeds() {
        return outcome == Outcome.DONE && leftShort().isEmpty();
    }
}
