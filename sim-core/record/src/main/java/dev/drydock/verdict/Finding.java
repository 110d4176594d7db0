package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.Optional;

/**
 * One thing that a run shows, before it is put into words. Rules return findings, and a {@link Selection} chooses those of
 * the answer.
 *
 * @param subject the name of the measure, cause, check, service or limit that it is about; empty if the kind says all
 * @param key of the scenario, that it belongs to; may be empty
 * @param variants those in which it was found
 * @param weight orders findings of one kind, such as the share of requests that were lost
 * @param explanation the numbers behind a {@link Kind#CAUSE}
 */
public record Finding(
        Kind kind,
        String subject,
        String key,
        List<VariantRecord> variants,
        double weight,
        Optional<Explanation> explanation) {
    /** What a finding does for an answer. */
    public enum Role {
        RESULT,
        CAUSE,
        /** The result misleads without it, so it is never left out. */
        OVERTURNS,
        CAVEAT,
        /** It is never part of the answer. */
        DETAIL
    }

    /** The kinds of findings. Of the caveats, the gravest come first. */
    public enum Kind {
        FAILURE(Role.RESULT),
        BOUNDARY(Role.RESULT),
        RANKING(Role.RESULT),
        /** How far the simulation was from a live run. */
        LIVE(Role.RESULT),
        /** In which variants a group recovers from a permanent fault. */
        LIVENESS(Role.RESULT),
        VALUE(Role.RESULT),
        /** The highest throughput along the load; its variants are the peaks of the best curves. */
        PEAK(Role.RESULT),
        CHECKS(Role.RESULT),
        /** A cause that the trials recorded. */
        CAUSE(Role.CAUSE),
        /** A service or queue that gets more than it can serve. */
        BOTTLENECK(Role.CAUSE),
        /** The {@link Bottleneck} of a group in each of its variants. */
        GROUP_LIMIT(Role.CAUSE),
        /** The {@link HotMachine} of a sharded group; the subject is the measure that compares machines, if one does. */
        HOT_MACHINE(Role.CAUSE),
        /** The {@link LeaderlessKeys} of a sharded group. */
        LEADERLESS_KEYS(Role.CAUSE),
        /** A check broke only after a disk had lost confirmed writes. */
        DISK_LOSS(Role.OVERTURNS),
        NO_STEADY_STATE(Role.OVERTURNS),
        /** The simulation of a service does not give its measured latency. */
        UNLIKE_MEASURED(Role.OVERTURNS),
        /** Requests that clients lost, and that the result does not count. */
        LEFT_OUT(Role.OVERTURNS),
        /** A wait at servers does not count that in a balancer, whose mean is the weight. */
        WAIT_IN_BALANCER(Role.OVERTURNS),
        NO_VALUE(Role.OVERTURNS),
        NOT_CHECKED(Role.OVERTURNS),
        /** A time had neither ended nor passed its bound; the weight is the duration that would decide. */
        SHORT_TRIALS(Role.OVERTURNS),
        /** A check held, but on weak evidence. */
        WEAK_PASS(Role.OVERTURNS),
        /** Reads were not checked for linearizability; the weight is 1 if some were stale, and otherwise 0. */
        STALE_READS(Role.OVERTURNS),
        /** Disks lied, but lost no write. */
        UNTESTED_LIES(Role.OVERTURNS),
        NOT_REPEATABLE(Role.OVERTURNS),
        FAULTS_OVER_IN_WARMUP(Role.OVERTURNS),
        FAULT_BEGAN_IN_WARMUP(Role.OVERTURNS),
        /** A bound on a percentile comes out differently over all trials together. */
        BIASED_BOUND(Role.OVERTURNS),
        /** Unordered links may decide a comparison; the subject is the key, the weight the share of rejected messages. */
        REORDERING(Role.OVERTURNS),
        /** The limit of a protocol that is only an example. */
        EXAMPLE(Role.OVERTURNS),
        /** A part of the scenario had no effect; the subject is the text of the warning. */
        WARNING(Role.OVERTURNS),
        MEMBER_BEHIND(Role.CAVEAT),
        /** Some operations waited much longer than the outage, which any answer ends. */
        SLOW_OPERATIONS(Role.CAVEAT),

        /** A service or group that the result is not about has no steady state. */
        OTHER_BACKLOG(Role.CAVEAT),
        /** Likewise, it lost many requests. */
        OTHER_LOSSES(Role.CAVEAT),
        LEADER_ELSEWHERE(Role.CAVEAT),
        MODEL_LIMIT(Role.CAVEAT),
        BIASED_PERCENTILE(Role.CAVEAT),
        HARMLESS_FAULTS(Role.CAVEAT),
        REPEATABLE(Role.CAVEAT),
        /** Something went wrong for which the trials record no cause. */
        SIDE_EFFECT(Role.DETAIL);

        private final Role role;

        Kind(Role role) {
            this.role = role;
        }

        public Role role() {
            return role;
        }
    }

    /** Why requests were lost or repeated, or where their time went. */
    public sealed interface Explanation permits Blame, Delay {
        /** Returns true if it accounts for the value of this measure itself. */
        boolean explains(Measure measure);
    }

    /** Returns a finding that has no weight of its own. */
    public static Finding of(Kind kind, String subject, List<VariantRecord> variants) {
        return new Finding(kind, subject, "", variants, 1, Optional.empty());
    }

    static Finding of(Kind kind, String subject, VariantRecord variant, double weight) {
        return new Finding(kind, subject, "", List.of(variant), weight, Optional.empty());
    }

    /** Returns the first of its variants. */
    public VariantRecord variant() {
        return variants.getFirst();
    }

    /** Returns the values of its subject, which must be a measure of its first variant. */
    public MeasureSummary summary() {
        return Variants.summary(variant(), subject).orElseThrow();
    }
}
