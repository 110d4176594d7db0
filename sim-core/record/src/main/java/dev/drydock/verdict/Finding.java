package dev.drydock.verdict;

import dev.drydock.record.LiveComparison;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.DiskLoss;
import java.util.List;
import java.util.Optional;

/**
 * One thing that a run shows, before it is put into words. Rules return findings, and a {@link Selection} chooses those of
 * the answer.
 *
 * @param subject the name of the measure, cause, check, service or limit that it is about; empty if the kind says all
 * @param key of the scenario, that it belongs to; may be empty
 * @param variants those in which it was found
 * @param weight only orders findings of one kind
 * @param explanation what its rule found, unless the subject and the variants say all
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
        /** A wait at servers does not count that in a balancer. */
        WAIT_IN_BALANCER(Role.OVERTURNS),
        NO_VALUE(Role.OVERTURNS),
        NOT_CHECKED(Role.OVERTURNS),
        /** A time had neither ended nor passed its bound; it comes with the duration that would decide. */
        SHORT_TRIALS(Role.OVERTURNS),
        /** A check held, but on weak evidence. */
        WEAK_PASS(Role.OVERTURNS),
        /** Reads were not checked for linearizability. */
        STALE_READS(Role.OVERTURNS),
        /** Disks lied, but lost no write. */
        UNTESTED_LIES(Role.OVERTURNS),
        NOT_REPEATABLE(Role.OVERTURNS),
        FAULTS_OVER_IN_WARMUP(Role.OVERTURNS),
        FAULT_BEGAN_IN_WARMUP(Role.OVERTURNS),
        /** A bound on a percentile comes out differently over all trials together. */
        BIASED_BOUND(Role.OVERTURNS),
        /** Unordered links may decide a comparison; the subject is the key. */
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

    /** What a rule found, so that wording need not apply the rule again. */
    public sealed interface Explanation
            permits Blame, Delay, HotMachine, LeaderlessKeys, LoadCurves, PooledPercentile, Explanation.Plain {
        /** Returns true if it accounts for the value of this measure itself. */
        default boolean explains(Measure measure) {
            return false;
        }

        /** One that is no more than a few values. */
        sealed interface Plain extends Explanation {}

        /** All that a run broke, the gravest first. */
        record Failures(List<BrokenCondition> all) implements Plain {}

        /** A live run beside its simulation, and the measure that answers it. */
        record Live(LiveComparison comparison, LiveMeasure first) implements Plain {}

        /** A stated measure, and whether it is a latency that leaves out lost requests. */
        record Value(Measure measure, boolean successesOnly) implements Plain {}

        /** The checks that an answer states. */
        record StatedChecks(List<String> names) implements Plain {}

        /** Named measures without a value, and a group's latencies if a service's was asked for. */
        record Unmeasured(List<String> names, List<String> ofGroup) implements Plain {}

        /** The load and capacity of a tier as its trial recorded them; empty if only its backlog showed the overload. */
        record TierLoad(String clause) implements Plain {}

        /** The first confirmed writes that a disk lost in a trial. */
        record LostWrites(TrialRecord trial, DiskLoss loss) implements Plain {}

        /** A mean wait, or a duration. */
        record Time(double nanos) implements Plain {}
    }

    /** Returns a finding that has no weight of its own. */
    public static Finding of(Kind kind, String subject, List<VariantRecord> variants) {
        return new Finding(kind, subject, "", variants, 1, Optional.empty());
    }

    static Finding of(Kind kind, String subject, VariantRecord variant, double weight) {
        return new Finding(kind, subject, "", List.of(variant), weight, Optional.empty());
    }

    Finding with(Explanation found) {
        return new Finding(kind, subject, key, variants, weight, Optional.of(found));
    }

    /** Returns its explanation, whose type follows from its kind. */
    public <T extends Explanation> T found(Class<T> type) {
        return type.cast(explanation.orElseThrow());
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
