package dev.drydock.record.course;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Cause;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Population;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.cause.TermText;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Why the operations of a trial were lost or retried, and where their time went. {@link Setbacks} supplies each one. */
public final class OperationCauses {
    private static final Population OPERATIONS = new Population("", "operation");

    final GroupCondition condition;
    private final long timeoutNanos;
    final String timeoutText;
    final TimeSplit times = new TimeSplit();

    private final SortedMap<String, TimeSplit> timesByKind = new TreeMap<>();
    private final long warmup;
    private final long giveUpNanos;
    private final CauseCounter failed = new CauseCounter(Fate.FAILED);
    private final CauseCounter unknown = new CauseCounter(Fate.UNANSWERED);
    private final CauseCounter retries = new CauseCounter(Fate.REPEATED);
    private boolean resends = true;

    /**
     * Creates causes without operations.
     *
     * @param timeoutNanos how long clients wait for the answer to an attempt
     * @param giveUpNanos how long after its intended start an operation is given up
     */
    public OperationCauses(Window window, GroupCondition condition, long timeoutNanos, long giveUpNanos) {
        this.warmup = window.warmupNanos();
        this.condition = condition;
        this.timeoutNanos = timeoutNanos;
        this.timeoutText = TimeText.seconds(timeoutNanos);
        this.giveUpNanos = giveUpNanos;
    }

    /** Notes that clients do not resend, so that the timeout of an attempt ends its operation. */
    public void endAtTimeout() {
        resends = false;
    }

    /** Returns the condition of the group. */
    public GroupCondition condition() {
        return condition;
    }

    /** Returns how long clients wait for the answer to an attempt. */
    public long timeoutNanos() {
        return timeoutNanos;
    }

    /** Offers an operation that has ended. If this returns true, its time must be {@linkplain Setbacks#split split}. */
    public boolean takes(Operation operation) {
        boolean taken = operation.outcome() == Outcome.OK
                && operation.intendedNanos() >= warmup
                && times.takes(operation.intendedNanos(), operation.latencyNanos());
        if (taken) {
            times.shareWith(
                    timesByKind.computeIfAbsent(OperationStats.kind(operation.action()), kind -> new TimeSplit()));
        }
        return taken;
    }

    void retried(int cause, Operation operation, int count) {
        if (operation.intendedNanos() >= warmup) {
            retries.count(cause, operation.intendedNanos(), count);
        }
    }

    void ended(Operation operation, OperationCause cause) {
        condition.forget(operation.intendedNanos() - giveUpNanos);
        if (operation.intendedNanos() >= warmup
                && operation.outcome() != Outcome.OK
                && !OperationStats.isRefused(operation)) {
            (operation.outcome() == Outcome.FAIL ? failed : unknown).count(cause.number(), operation.intendedNanos());
        }
    }

    /** Adds the causes and the times, after the trial. */
    public void record(OperationStats stats, Recording recording) {

        failed.record(OPERATIONS, Measures.LOST_OPERATIONS, stats.ended(), this::ofLoss, recording);
        unknown.record(OPERATIONS, Measures.LOST_OPERATIONS, stats.ended(), this::ofLoss, recording);
        retries.record(OPERATIONS, Measures.RETRIES, stats.ended(), cause -> Cause.of(term(cause)), recording);
        Map<Integer, Cause> known = new TreeMap<>();
        IntFunction<Cause> parts =
                part -> known.computeIfAbsent(part, any -> Cause.of(CommonKind.AS_TIME.of(term(part))));
        times.record(OPERATIONS, "all", parts, recording);
        if (timesByKind.size() > 1) {
            timesByKind.forEach((kind, split) -> split.record(
                    new Population("", kind.equals("cas") ? "compare-and-set" : kind), kind, parts, recording));
        }
    }

    private Cause ofLoss(int cause) {
        boolean givenUp = resends && cause == OperationCause.SHORT_TIMEOUT.number();
        return Cause.of(givenUp ? term(cause).keyed("workload.giveUp", Term.time(giveUpNanos)) : term(cause));
    }

    private Term term(int cause) {
        return condition.rules().detailed(OperationCause.ALL[cause], timeoutNanos);
    }

    /** Returns what happened, without details and keys. */
    String what(OperationCause cause) {
        return TermText.clause(condition.rules().plain(cause, timeoutNanos));
    }
}
