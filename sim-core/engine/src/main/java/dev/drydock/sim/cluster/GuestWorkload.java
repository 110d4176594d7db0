package dev.drydock.sim.cluster;

import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.record.Measures;
import dev.drydock.record.Verdict;
import dev.drydock.record.workload.WorkloadMeasures;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.Map;
import java.util.Optional;

/** Ends, measures and judges the workload of guests. The history of lin-kv is judged elsewhere, like that of any protocol. */
final class GuestWorkload {
    private final Cluster<?, ?> cluster;
    private final WorkloadKind kind;

    /** Null for a kind without them. */
    private final FinalReads reads;

    GuestWorkload(Cluster<?, ?> cluster, WorkloadSpec spec, QuietEnding quiet) {
        this.cluster = cluster;
        this.kind = spec.kindOrDefault();
        this.reads = kind.read().isPresent() || kind == WorkloadKind.KAFKA
                ? new FinalReads(cluster, kind.read().orElse(null), spec.timeoutNanos())
                : null;
        if (reads != null) {
            quiet.whenOver(reads::start);
        }
    }

    /** Returns true if its check needs a quiet ending. */
    boolean needsQuiet() {
        return reads != null;
    }

    boolean isBusy() {
        return reads != null && reads.last();
    }

    /**
     * Adds its measures to those of the operations.
     *
     * @param messages between servers, since the end of the warm-up
     */
    void measure(long messages, Map<String, Double> measures) {
        double succeeded = measures.get(Measures.OPERATIONS_OK);
        double begun = succeeded + measures.get(Measures.OPERATIONS_FAILED) + measures.get(Measures.OPERATIONS_UNKNOWN);
        // As in Maelstrom, a poll and its commit are one operation, which succeeds if both do.
        long commits = cluster.store.clients.commitsOfPolls();
        WorkloadMeasures.measure(
                (long) begun - commits + (reads == null ? 0 : reads.begun),
                (long) succeeded
                        - commits
                        + cluster.store.clients.failedCommitsOfWarmup()
                        + (reads == null ? 0 : reads.succeeded),
                messages,
                measures);
        cluster.store.clients.check().ifPresent(check -> {
            check.measure(measures);
            measures.remove(Measures.OPERATIONS_REFUSED);
            if (reads == null && !kind.hasTransactions()) {
                // Statistics count an echo or a request for an id as a write; the latencies of all operations say the
                // same.
                measures.keySet().removeIf(name -> name.startsWith("write.") || name.equals("lost.writes"));
            }
        });
    }

    /** Returns the verdict on the answers; empty for lin-kv. */
    Optional<Verdict> verdict() {
        return cluster.store
                .clients
                .check()
                .map(check -> reads == null
                        ? check.verdict(Optional.empty(), Optional.empty())
                        : check.verdict(reads.silence(), reads.obstacle(), cluster.store.protocol.runsPrograms()));
    }
}
