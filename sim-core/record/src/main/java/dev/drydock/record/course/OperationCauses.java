package dev.drydock.record.course;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Cause;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.Population;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.cause.TermText;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Why the operations of a trial were lost or retried, and where their time went. {@link Setbacks} supplies each one. */
public final class OperationCauses {
    static final Population OPERATIONS = new Population("", "operation");

    /** When operations began, and which were lost to overload. */
    public final LoadCourse load;

    private final List<GroupCondition> conditions;
    private final OperationRules rules;
    private final ShardWeights ofLosses;
    private final ShardWeights ofRetries;
    private final ShardWeights ofTimes;
    private final long timeoutNanos;
    final String timeoutText;
    private final TimeSplit times = new TimeSplit();

    private final SortedMap<String, TimeSplit> timesByKind = new TreeMap<>();
    private final long warmup;
    private final long giveUpNanos;
    private final CauseCounter failed = new CauseCounter(Fate.FAILED);
    private final CauseCounter unknown = new CauseCounter(Fate.UNANSWERED);
    private final CauseCounter retries = new CauseCounter(Fate.REPEATED);
    private boolean resends = true;
    private boolean storm;
    private int outageShard;

    boolean skipped;

    /** Working space for {@link Setbacks#trouble}. */
    final long[] troubles = new long[OperationCause.ALL.length];

    /** By shard: by how many its recent losses to overload outnumber the others. */
    private final int[] overloadLead;

    /** The longest time after which a calling service gave an operation up; -1 if none did. */
    private long callerNanos = -1;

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
        this(window, List.of(condition), timeoutNanos, giveUpNanos);
    }

    /** Creates the causes of all shards, whose conditions must share their rules. */
    public OperationCauses(Window window, List<GroupCondition> conditions, long timeoutNanos, long giveUpNanos) {
        this.warmup = window.warmupNanos();
        this.conditions = conditions;
        this.load = new LoadCourse(window, conditions.size());
        this.overloadLead = new int[conditions.size()];
        this.rules = condition().rules();
        this.ofLosses = new ShardWeights(conditions.size());
        this.ofRetries = new ShardWeights(conditions.size());
        this.ofTimes = new ShardWeights(conditions.size());
        this.timeoutNanos = timeoutNanos;
        this.timeoutText = TimeText.seconds(timeoutNanos);
        this.giveUpNanos = giveUpNanos;
        rules.detailLater(OperationCause.AVOIDED, () -> Term.NOTHING.keyed("workload.giveUp", Term.time(giveUpNanos)));
    }

    /** Records nothing. Operations are still sampled and split, because overload and the critical node are measured from that. */
    public void skip() {
        skipped = true;
    }

    /** Notes that clients do not resend, so that the timeout of an attempt ends its operation. */
    public void endAtTimeout() {
        resends = false;
    }

    /** Notes that a calling service has given an operation up after this time. */
    public void expired(long nanos) {
        callerNanos = Math.max(callerNanos, nanos);
    }

    /** Also splits the time of each place, given as in {@link dev.drydock.record.History#places}, unless they are too many. */
    public void splitByPlace(List<String> ofSites) {
        places = ofSites.stream().distinct().count() <= PlaceMeasures.MOST_PLACES ? ofSites : List.of();
    }

    /** Returns the condition of a group without shards. */
    public GroupCondition condition() {
        return condition(0);
    }

    /** Returns the condition of a shard, from 0. */
    public GroupCondition condition(int shard) {
        return conditions.get(shard);
    }

    /** Returns the shard in which a cause has cost most operations, or else most time; 0 if it has cost nothing. */
    public int worstShard(OperationCause cause) {
        int shard = ofLosses.heaviest(cause.number());
        return shard >= 0 ? shard : Math.max(0, ofTimes.heaviest(cause.number()));
    }

    /** Returns true if a shard lost most of its last lost operations to overload. */
    public boolean endsOverloaded(int shard) {
        return overloadLead[shard] > 0;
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
        if (taken && !skipped) {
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

    void spent(int shard, long began, int cause, long nanos) {
        load.spent(began, OperationCause.ALL[cause], (double) nanos * times.weight());
        if (!skipped) {
            times.add(cause, nanos);
        }
        ofTimes.add(cause, shard, (double) nanos * times.weight());
    }

    void retried(int shard, int cause, Operation operation, int count) {
        if (operation.intendedNanos() >= warmup) {
            ofRetries.add(cause, shard, count);
            retries.count(cause, operation.intendedNanos(), count);
        }
    }

    /** Notes that an operation has ended, and returns true if it must be counted as {@link #lost}. */
    boolean endsLost(int shard, Operation operation) {
        condition(shard).forget(operation.intendedNanos() - giveUpNanos);
        return operation.intendedNanos() >= warmup
                && operation.outcome() != Outcome.OK
                && !OperationStats.isRefused(operation);
    }

    void lost(int shard, Operation operation, OperationCause cause, int resent) {
        load.lost(shard, operation.intendedNanos(), cause, resent);
        load.spent(operation.intendedNanos(), cause, (double) operation.latencyNanos());
        ofLosses.add(cause.number(), shard, 1);
        int lead = overloadLead[shard] + (cause.isOverload() ? 1 : -1);
        overloadLead[shard] = Math.max(-ClientProgress.STALLED, Math.min(ClientProgress.STALLED, lead));
        (operation.outcome() == Outcome.FAIL ? failed : unknown).count(cause.number(), operation.intendedNanos());
    }

    /** Notes that the overload was a retry storm, which then is the cause of its losses and repeats. */
    public void blameStorm() {
        storm = true;
    }

    /** Notes which shard had the longest outage. */
    void outageIsOf(int shard) {
        outageShard = shard;
    }

    /** Adds the causes and the times, after the trial. */
    public void record(OperationStats stats, Recording recording) {

        if (skipped) {
            return;
        }
        failed.record(OPERATIONS, Measures.LOST_OPERATIONS, stats.ended(), this::ofLoss, recording);
        unknown.record(OPERATIONS, Measures.LOST_OPERATIONS, stats.ended(), this::ofLoss, recording);
        retries.record(
                OPERATIONS,
                Measures.RETRIES,
                stats.ended(),
                cause -> Cause.of(ofRetries.located(cause, stormOr(cause))),
                recording);
        Map<Integer, Cause> known = new TreeMap<>();
        IntFunction<Cause> parts = part ->
                known.computeIfAbsent(part, any -> Cause.of(CommonKind.AS_TIME.of(ofTimes.located(part, term(part)))));
        times.record(OPERATIONS, "all", parts, recording);
        recording.splitOutagesBy((measure, outage) ->
                split(outage, measure.equals(Measures.OUTAGE) ? List.of(condition(outageShard)) : conditions, parts));
        if (timesByKind.size() > 1) {
            timesByKind.forEach((kind, split) -> split.record(population(kind), kind, parts, recording));
        }
        timesByPlace.forEach((place, byKind) -> byKind.forEach((kind, split) -> {
            if (kind.equals("all") || timesByKind.size() > 1) {
                split.record(population(kind), PlaceMeasures.name(place, kind), parts, recording);
            }
        }));
    }

    /** Splits an outage by the shard that explains most of it. */
    private List<TimeSpent.Part> split(Outage outage, List<GroupCondition> shards, IntFunction<Cause> causes) {
        long[] nanos = shards.stream()
                .map(each -> each.split(outage, timeoutNanos))
                .max(Comparator.comparingLong(
                        each -> Arrays.stream(each).sum() - each[OperationCause.FIRST_ANSWER.number()]))
                .orElseThrow();
        return IntStream.range(0, nanos.length)
                .filter(cause -> nanos[cause] > 0)
                .mapToObj(cause -> TimeSpent.Part.of(causes.apply(cause), band -> (double) nanos[cause]))
                .toList();
    }

    private static Population population(String kind) {
        return kind.equals("all") ? OPERATIONS : new Population("", kind.equals("cas") ? "compare-and-set" : kind);
    }

    private Term stormOr(int cause) {
        return storm && OperationCause.ALL[cause].isOverload() ? GroupKind.STORM.of() : term(cause);
    }

    private Cause ofLoss(int cause) {
        boolean givenUp = resends && callerNanos < 0 && cause == OperationCause.SHORT_TIMEOUT.number();
        Term term = ofLosses.counted(cause, stormOr(cause));
        return Cause.of(givenUp ? term.keyed("workload.giveUp", Term.time(giveUpNanos)) : term);
    }

    /** Returns a cause with its details and its key, after the trial. */
    public Term term(OperationCause cause) {
        return term(cause.number());
    }

    private Term term(int cause) {
        Term term = rules.detailed(OperationCause.ALL[cause], timeoutNanos);
        boolean callerIsFirst = callerNanos >= 0 && callerNanos <= timeoutNanos;
        return callerIsFirst && term.key().equals("workload.timeout") ? term.keyed("calls.caller") : term;
    }

    /** Returns what happened, without details and keys. */
    String what(OperationCause cause) {
        return TermText.clause(rules.plain(cause, timeoutNanos));
    }
}
