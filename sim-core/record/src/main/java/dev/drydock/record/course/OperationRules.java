package dev.drydock.record.course;

import dev.drydock.protocol.Tuning;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Collects what one trial of a group finds out about its causes, and chooses their keys. */
public final class OperationRules {
    final Tuning tuning;
    private final Term[] details = new Term[OperationCause.ALL.length];
    private final Map<OperationCause, Supplier<Term>> later = new EnumMap<>(OperationCause.class);
    private final boolean[] elects = new boolean[OperationCause.ALL.length];
    private final boolean[] timesOut = new boolean[OperationCause.ALL.length];
    private BooleanSupplier leaderIsBusiest = () -> false;

    /** Null until a leader is lost. */
    private GroupKind leaderLoss;

    private int leadersLost;
    private int leadersBack;

    private Supplier<GroupKind> bandwidth = () -> GroupKind.BANDWIDTH;
    private boolean sharesKeys = true;
    private boolean lostSilently;
    private boolean needsMajority = true;

    /** Creates rules that have found out nothing. */
    public OperationRules(Tuning tuning) {
        this.tuning = tuning;
    }

    /** Returns true if a cause has no detail yet. */
    public boolean lacksDetail(OperationCause cause) {
        return details[cause.number()] == null;
    }

    /** Adds a detail to a cause, unless it has one. */
    public void detail(OperationCause cause, Term detail) {
        if (lacksDetail(cause)) {
            details[cause.number()] = detail;
        }
    }

    /** Adds the words of a protocol or a fault to a cause, unless it has a detail. */
    public void quote(OperationCause cause, String words) {
        if (lacksDetail(cause) && !words.isEmpty()) {
            detail(cause, CommonKind.COLON.of(Term.quote(words)));
        }
    }

    /** Sets where the detail of a cause comes from, if it is needed after the trial. */
    public void detailLater(OperationCause cause, Supplier<Term> detail) {
        later.put(cause, detail);
    }

    /** Sets what finds out whether the leader has worked much more than any other node. */
    public void leaderIsBusiestIf(BooleanSupplier test) {
        leaderIsBusiest = test;
    }

    /** Notes that links have no limit of their own, so that a wait for bandwidth is one for a network card. */
    public void onlyCardsAreLimited(BooleanSupplier leaderSendsMost) {
        bandwidth = () -> leaderSendsMost.getAsBoolean() ? GroupKind.LEADERS_CARD : GroupKind.FULL_CARD;
    }

    /** Notes that no two clients use the same key, so that no commands conflict. */
    public void sharesNoKeys() {
        sharesKeys = false;
    }

    /** Leaves out majorities and replication, for nodes that can answer alone. */
    void needsNoMajority() {
        needsMajority = false;
    }

    /** Notes that a cause has made a client wait for its timeout. */
    void causedTimeout(OperationCause cause) {
        timesOut[cause.number()] = true;
    }

    /** Notes that a cause has cost a leader its office, or made elections fail. */
    void causedElection(OperationCause cause) {
        elects[cause.number()] = true;
    }

    /**
     * Notes a way in which a leader was lost.
     *
     * @param silently true if its connections stayed open
     */
    void leaderLost(GroupKind how, boolean silently) {
        lostSilently |= silently;
        leadersLost++;
        leaderLoss = leaderLoss == null || leaderLoss == how ? how : GroupKind.FAILED;
    }

    /** Notes that a lost leader leads again, without an election. */
    void leaderCameBack() {
        leadersBack++;
    }

    /** Only its end shows what a time without a leader was a wait for. */
    private GroupKind leaderless() {
        return leadersBack == 0
                ? GroupKind.ELECTION
                : leadersBack == leadersLost ? GroupKind.LEADER_AWAY : GroupKind.ELECTION_OR_RETURN;
    }

    /** Returns a cause with the protocol's timeout as its key. */
    public static Term byTimeout(Term cause, Tuning tuning) {
        return cause.keyed(
                tuning.timeoutKey(),
                tuning.timeout()
                        .map(range -> Term.time(range.minNanos(), range.maxNanos()))
                        .orElse(Term.NOTHING));
    }

    /** Returns what happened, without details, to clients that wait this long for an attempt. */
    Term plain(OperationCause cause, long timeoutNanos) {
        return switch (cause) {
            case ELECTION -> leaderless().of(leaderLoss == null ? GroupKind.FAILED : leaderLoss);
            case REPLICATION -> (needsMajority ? cause.kind : GroupKind.IN_NODE).of();
            case STALLED -> (needsMajority ? cause.kind : GroupKind.SILENT_NODE).of();
            case BANDWIDTH -> bandwidth.get().of();
            case PROCESSOR -> (leaderIsBusiest.getAsBoolean() ? GroupKind.BUSY_LEADER : cause.kind).of();
            default ->
                cause.kind.row().parameters().isEmpty() ? cause.kind.of() : cause.kind.of(Term.time(timeoutNanos));
        };
    }

    /** Returns a cause with its details and its key, after the trial. */
    Term detailed(OperationCause cause, long timeoutNanos) {
        if (later.containsKey(cause)) {
            detail(cause, later.remove(cause).get());
        }
        Term plain = plain(cause, timeoutNanos);
        Term detail = lacksDetail(cause) ? Term.NOTHING : details[cause.number()];
        Term conflicts = tuning.conflicts() && sharesKeys ? GroupKind.CONFLICTS.of() : Term.NOTHING;
        return switch (cause) {
            case FIRST_ELECTION, RECOVERY -> byTimeout(plain, tuning);
            case ELECTION ->
                leaderless() == GroupKind.LEADER_AWAY
                        ? plain
                        : tuning.afterCrash()
                                .filter(any -> !lostSilently)
                                .map(delay -> plain.keyed(delay.key(), Term.time(delay.nanos())))
                                .orElse(byTimeout(plain, tuning));
            case HANDOVER -> timesOut[cause.number()] ? plain.with(detail) : plain.keyed("");
            case NODE_DEPOSED ->
                lacksDetail(OperationCause.DEPOSED)
                        ? plain
                        : plain.with(details[OperationCause.DEPOSED.number()])
                                .keyed(plain.key(), Term.time(timeoutNanos));
            case STUCK_LEADER -> plain.keyed(tuning.stepDown(), false);
            case DISRUPTED -> plain.keyed(tuning.preVote(), false);
            case REFUSED -> plain.with(detail).keyed(tuning.limit());
            case THROTTLED, CORES_SHARED ->
                plain.with(elects[cause.number()] ? GroupKind.WITH_ELECTIONS.of() : Term.NOTHING)
                        .with(detail.equals(Term.NOTHING.keyed(detail.key())) ? detail : CommonKind.COLON.of(detail));
            case REPLICATION -> needsMajority ? plain.with(conflicts).with(detail) : plain;
            case STALLED -> plain.with(lacksDetail(cause) ? conflicts : detail);
            default -> plain.with(detail);
        };
    }
}
