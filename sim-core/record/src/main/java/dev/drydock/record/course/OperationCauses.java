package dev.drydock.record.course;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Cause;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.Population;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.cause.TermText;
import java.util.List;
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

    /** The place of each site of clients; empty unless places have measures of their own. */
    private List<String> places = List.of();

    private final SortedMap<String, SortedMap<String, TimeSplit>> timesByPlace = new TreeMap<>();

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
        condition
                .rules()
                .detailLater(
                        OperationCause.AVOIDED, () -> Term.NOTHING.keyed("workload.giveUp", Term.time(giveUpNanos)));
    }

    /** Notes that clients do not resend, so that the timeout of an attempt ends its operation. */
    public void endAtTimeout() {
        resends = false;
    }

    /** Also splits the time of each place, given as in {@link dev.drydock.record.History#places}. */
    public void splitByPlace(List<String> ofSites) {
        places = ofSites;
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
            String kind = OperationStats.kind(operation.action());
            share(timesByKind, kind);
            if (!places.isEmpty()) {
                SortedMap<String, TimeSplit> ofPlace = timesByPlace.computeIfAbsent(
                        places.get(operation.process() % places.size()), any -> new TreeMap<>());
                share(ofPlace, "all");
                share(ofPlace, kind);
            }
        }
        return taken;
    }

    private void share(Map<String, TimeSplit> splits, String kind) {
        times.shareWith(splits.computeIfAbsent(kind, any -> new TimeSplit()));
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
            timesByKind.forEach((kind, split) -> split.record(population(kind), kind, parts, recording));
        }
        timesByPlace.forEach((place, byKind) -> byKind.forEach((kind, split) -> {
            if (kind.equals("all") || timesByKind.size() > 1) {
                split.record(population(kind), PlaceMeasures.name(place, kind), parts, recording);
            }
        }));
    }

    private static Population population(String kind) {
        return kind.equals("all") ? OPERATIONS : new Population("", kind.equals("cas") ? "compare-and-set" : kind);
    }

    private Cause ofLoss(int cause) {
        boolean givenUp = resends && cause == OperationCause.SHORT_TIMEOUT.number();
        return Cause.of(givenUp ? term(cause).keyed("workload.giveUp", Term.time(giveUpNanos)) : term(cause));
    }

    /** Returns a cause with its details and its key, after the trial. */
    public Term term(OperationCause cause) {
        return term(cause.number());
    }

    private Term term(int cause) {
        return condition.rules().detailed(OperationCause.ALL[cause], timeoutNanos);
    }

    /** Returns what happened, without details and keys. */
    String what(OperationCause cause) {
        return TermText.clause(condition.rules().plain(cause, timeoutNanos));
    }
}
