package dev.drydock.scenario.placed.rollout;

import dev.drydock.scenario.placed.rollout.ChangeCourse.Outcome;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Sizes;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Counts pods during a change, by the same rules for the model and for a real cluster. */
final class PodTally {
    /** The stages of a pod, in their order. Only reaching a further one is progress, so a crash loop is none. */
    enum Stage {
        UNREADY,
        READY,
        ENDING,
        GONE;

        static Stage of(boolean gone, boolean ending, boolean ready) {
            if (gone || ending) {
                return gone ? GONE : ENDING;
            }
            return ready ? READY : UNREADY;
        }
    }

    private static final class Counts {
        private final Set<String> ready = new HashSet<>();
        private final Set<String> toEvict = new HashSet<>();
        private final List<Sizes> steps = new ArrayList<>();
        private Sizes sizes = new Sizes(0, 0);
        private int readyBefore;
        private int fewestReady;
        private int toEvictBefore;
    }

    private final Map<String, Counts> workloads = new LinkedHashMap<>();
    private final Map<String, Stage> furthest = new HashMap<>();
    private long began;
    private long lastProgress;
    private long longestPause;

    /** Pods of other workloads count only as progress. */
    PodTally(List<WorkloadSpec> counted) {
        counted.forEach(each -> workloads.put(each.name(), new Counts()));
    }

    /** @param mustLeave whether the drain has to evict this pod */
    void pod(long now, String workload, String id, Stage stage, boolean mustLeave) {
        Stage before = furthest.get(id);
        if (before == null || stage.compareTo(before) > 0) {
            furthest.put(id, stage);
            longestPause = Math.max(longestPause, now - lastProgress);
            lastProgress = Math.max(lastProgress, now);
        }
        Counts counts = workloads.get(workload);
        if (counts != null) {
            include(counts.ready, id, stage == Stage.READY);
            include(counts.toEvict, id, mustLeave && stage != Stage.GONE);
            counts.fewestReady = Math.min(counts.fewestReady, counts.ready.size());
        }
    }

    private static void include(Set<String> pods, String id, boolean included) {
        if (included) {
            pods.add(id);
        } else {
            pods.remove(id);
        }
    }

    void resized(String workload, boolean updated, int replicas) {
        Counts counts = workloads.get(workload);
        if (counts == null) {
            return;
        }
        Sizes next = updated ? new Sizes(counts.sizes.old(), replicas) : new Sizes(replicas, counts.sizes.updated());
        if (!next.equals(counts.sizes)) {
            counts.sizes = next;
            counts.steps.add(next);
        }
    }

    /** Takes the present counts as those before the change. */
    void begin(long now) {
        startClock(now);
        for (Counts counts : workloads.values()) {
            counts.readyBefore = counts.ready.size();
            counts.fewestReady = counts.readyBefore;
            counts.toEvictBefore = counts.toEvict.size();
            counts.steps.clear();
        }
    }

    /** Measures times from now on. */
    void startClock(long now) {
        began = now;
        lastProgress = now;
        longestPause = 0;
    }

    long lastProgress() {
        return lastProgress;
    }

    int ready(String workload) {
        return workloads.get(workload).ready.size();
    }

    boolean isDrained() {
        return workloads.values().stream().allMatch(each -> each.toEvict.isEmpty());
    }

    /** Returns the workloads whose evicted pods are not all replaced by ready ones. */
    List<String> notBack() {
        return workloads.entrySet().stream()
                .filter(each -> each.getValue().toEvictBefore > 0 && ready(each.getKey()) < each.getValue().readyBefore)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** @param done when the change was done, if it was */
    ChangeCourse course(Outcome outcome, OptionalLong done, String reason) {
        List<ChangeCourse.Workload> all = new ArrayList<>();
        workloads.forEach((name, counts) -> all.add(new ChangeCourse.Workload(
                name,
                counts.readyBefore,
                counts.fewestReady,
                counts.ready.size(),
                counts.toEvictBefore,
                List.copyOf(counts.steps))));
        return new ChangeCourse(outcome, Math.max(0, done.orElse(lastProgress) - began), longestPause, reason, all);
    }
}
