package dev.drydock.record.course;

import dev.drydock.protocol.NodeId;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows whether the leader is one of the nodes that were asked to lead. */
final class LeaderPlace {
    private static final int NONE = -1;

    private final List<NodeId> asked;
    private final long warmup;
    private final long end;
    private int leader = NONE;
    private int firstLeader = NONE;
    private boolean askedLed;
    private long since;
    private long ledNanos;
    private long elsewhereNanos;

    /** @param asked at least one node */
    LeaderPlace(List<NodeId> asked, long warmup, long end) {
        this.asked = List.copyOf(asked);
        this.warmup = warmup;
        this.end = end;
    }

    /** Records who leads from now on: a node from 0, or -1. */
    void leads(long now, int node) {
        long counted = Math.max(0, Math.min(now, end) - Math.max(since, warmup));
        if (leader != NONE) {
            ledNanos += counted;
            elsewhereNanos += isAsked(leader) ? 0 : counted;
        }
        since = Math.max(since, now);
        leader = node;
        if (node != NONE && now <= end) {
            firstLeader = firstLeader == NONE ? node : firstLeader;
            askedLed |= isAsked(node);
        }
    }

    private boolean isAsked(int node) {
        return asked.contains(new NodeId(node + 1));
    }

    /** Adds the measure, unless no node led in the measured time. */
    void measure(long until, Map<String, Double> measures) {
        leads(until, leader);
        if (ledNanos > 0) {
            measures.put(Measures.LEADER_ELSEWHERE, elsewhereNanos / (double) ledNanos);
        }
    }

    /** Returns words for the check {@code complete} if none of the nodes has led. */
    Optional<Miss> missing() {
        return askedLed
                ? Optional.empty()
                : Optional.of(new Miss(
                        Miss.Kind.OTHER_LEADER,
                        "",
                        asked.getFirst() + " was to be the leader, but "
                                + (firstLeader == NONE
                                        ? "no node was elected"
                                        : "n" + (firstLeader + 1) + " was elected instead")));
    }

    static Measure declared() {
        return Measure.share(
                        Measures.LEADER_ELSEWHERE,
                        "Leader elsewhere",
                        "Share of the time with a leader in which it was not where nodes.group.leader asks.")
                .phrased("share of the time with the leader elsewhere")
                .stated("the leader was not where it was placed for %s of the time")
                .ranked(365)
                .with(traits -> traits.ifZero("the leader was always where it was placed"));
    }
}
