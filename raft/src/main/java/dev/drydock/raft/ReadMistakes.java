package dev.drydock.raft;

import dev.drydock.protocol.Input;
import dev.drydock.protocol.MistakenStep;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.raft.RaftMessage.AppendEntries;
import dev.drydock.raft.RaftMessage.ReadIndexReply;
import dev.drydock.raft.read.Lease;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.Leader;
import java.util.List;
import java.util.OptionalLong;

/** Mistakes that let a node answer reads with stale data. */
final class ReadMistakes {
    private static final String STALE = "Linearizable Reads";
    private static final String IGNORES =
            "A node that has answered a leader ignores candidates for an election timeout, whatever happens (Raft dissertation §6.4.1).";

    private ReadMistakes() {}

    static List<SeededMistake<RaftState, RaftMessage, RaftOptions>> all() {
        return List.of(
                RaftMistakes.of(
                        "reads-without-asking",
                        STALE,
                        "A leader answers reads without asking the others whether it still leads.",
                        "A leader answers a read only when a majority has confirmed that it still leads (Raft §8).",
                        step -> readingAtOnce(step, true, "it has not asked whether it still leads")),
                RaftMistakes.of(
                        "reads-before-first-commit",
                        STALE,
                        "A new leader answers reads before it has committed an entry of its own term.",
                        "A leader answers no read until it has committed an entry of its own term (Raft §8).",
                        step -> readingAtOnce(step, false, "it does not know yet which entries are committed")),
                RaftMistakes.of(
                        "learner-confirms-reads",
                        STALE,
                        "With learners, a leader counts their replies when it asks whether it still leads.",
                        "Only voting members count toward a majority, also for reads (Raft dissertation §4.2.1, §6.4).",
                        ReadMistakes::learnerConfirmsReads),
                RaftMistakes.of(
                        "follower-reads-early",
                        STALE,
                        "With followerReads, a follower answers reads before it has applied its log up to the read index.",
                        "A follower answers a read only when it has applied the entry at the read index (Raft dissertation §6.4).",
                        ReadMistakes::followerReadsEarly),
                RaftMistakes.of(
                        "trusts-jumped-clock",
                        STALE,
                        "With reads by lease, a leader keeps its lease although its clock has jumped.",
                        "A lease is safe only while the error of the clock is within its bound (Raft dissertation §6.4.1).",
                        ReadMistakes::trustsJumpedClock),
                RaftMistakes.of(
                        "ignores-clock-error",
                        STALE,
                        "With reads by lease, a leader uses its lease for a whole election timeout, as if clocks were exact.",
                        "A lease is shorter than the election timeout by the bound on clock errors (Raft dissertation §6.4.1).",
                        ReadMistakes::ignoresClockError),
                RaftMistakes.of(
                        "forgets-lease-in-new-term",
                        STALE,
                        "With reads by lease, a follower that hears of a later term stops ignoring candidates.",
                        IGNORES,
                        ReadMistakes::forgetsLeaseInNewTerm),
                RaftMistakes.of(
                        "renews-lease-before-durable",
                        STALE,
                        "With reads by lease, a follower answers a heartbeat before the leader's term is on its disk.",
                        IGNORES,
                        step -> step.message() instanceof AppendEntries request
                                        && request.entries().isEmpty()
                                ? step.takeRepeatingEarly()
                                : step.take()));
    }

    private static RaftState forgetsLeaseInNewTerm(MistakenStep<RaftState, RaftMessage, RaftOptions> step) {
        RaftState next = step.take();
        if (next.currentTerm() == step.state().currentTerm() || !next.role().equals(Follower.BOUND)) {
            return next;
        }
        step.explain(
                () -> "listens to candidates again by mistake: the leader of its earlier term may still have a lease");
        return Transitions.released(next);
    }

    /** @param established whether the leaders that do so are those that have committed an entry of their term */
    private static RaftState readingAtOnce(
            MistakenStep<RaftState, RaftMessage, RaftOptions> step, boolean established, String why) {
        if (step.input() instanceof Input.Request<RaftMessage> request
                && request.request().command().readOnly()
                && step.state().role() instanceof Leader
                && Commitment.knowsCommitIndex(step.state()) == established) {
            step.explain(() -> "answers the read at once by mistake: " + why);
            step.effects().read(request.request());
            return step.state();
        }
        return step.take();
    }

    private static RaftState learnerConfirmsReads(MistakenStep<RaftState, RaftMessage, RaftOptions> step) {
        RaftState next = step.take();
        if (!(next.role() instanceof Leader leader) || !leader.reads().roundUnderWay()) {
            return next;
        }
        List<NodeId> confirming = leader.progress().nodes().stream()
                .filter(node -> leader.progress().get(node).orElseThrow().confirmsRead())
                .toList();
        if (2 * (confirming.size() + 1) <= next.configuration().voters().size()
                || confirming.stream().noneMatch(next.configuration().learners()::contains)) {
            return next;
        }
        step.explain(
                () -> "answers the reads that waited by mistake: it counts a learner among those that confirmed it");
        Reads.answer(next, leader.reads().underWay(), step.effects());
        return next.withRole(leader.withReads(leader.reads().endRound()));
    }

    private static RaftState followerReadsEarly(MistakenStep<RaftState, RaftMessage, RaftOptions> step) {
        RaftState state = step.state();
        if (!(step.message() instanceof ReadIndexReply reply)
                || !(step.preview().role() instanceof Follower follower)
                || follower.reads().readIndex().isEmpty()) {
            return step.take();
        }
        step.explain(() -> "answers the reads that wait by mistake: the read index is " + reply.readIndex()
                + ", and it has applied "
                + (state.lastApplied() == 0 ? "nothing" : "only " + Reasons.entries(1, state.lastApplied())));
        return step.withMessage(new ReadIndexReply(reply.term(), reply.reads(), state.lastApplied()))
                .silent()
                .take();
    }

    private static RaftState trustsJumpedClock(MistakenStep<RaftState, RaftMessage, RaftOptions> step) {
        if (!(step.input() instanceof Input.ClockReading<RaftMessage> reading)
                || !(step.state().role() instanceof Leader leader)) {
            return step.take();
        }
        Lease lease = leader.lease();
        OptionalLong none = OptionalLong.empty();
        Lease blind = new Lease(
                none,
                lease.beatDue() ? none : lease.lastBeat(),
                lease.roundSent(),
                lease.confirmed(),
                lease.beatDue(),
                lease.forfeited(),
                lease.reads());
        MistakenStep<RaftState, RaftMessage, RaftOptions> forged =
                step.withState(step.state().withRole(leader.withLease(blind)));
        if (((Leader) forged.preview().role())
                .lease()
                .equals(((Leader) step.preview().role()).lease())) {
            return step.take();
        }
        boolean wentBack = reading.nanos() < lease.lastReading().orElse(Long.MIN_VALUE);
        boolean answers = !lease.reads().isEmpty()
                && lease.holds(reading.nanos(), step.options().leaseNanos())
                && Commitment.knowsCommitIndex(step.state());
        step.explain(() -> (answers ? "answers the read from its lease" : "keeps its lease") + " by mistake: its clock "
                + (wentBack ? "went back" : "disagrees with its heartbeat timer"));
        return forged.silent().take();
    }

    private static RaftState ignoresClockError(MistakenStep<RaftState, RaftMessage, RaftOptions> step) {
        RaftState state = step.state();
        if (!(step.input() instanceof Input.ClockReading<RaftMessage> reading)
                || !(state.role() instanceof Leader leader)) {
            return step.take();
        }
        Lease lease = leader.lease();
        long nanos = reading.nanos();
        if (lease.beatDue()
                || nanos < lease.lastReading().orElse(Long.MIN_VALUE)
                || lease.holds(nanos, step.options().leaseNanos())
                || !lease.holds(nanos, step.options().electionTimeout().minNanos())
                || !Commitment.knowsCommitIndex(state)) {
            return step.take();
        }
        step.explain(() -> "answers the read from its lease by mistake: the lease has ended if its clock is slow");
        Reads.answer(state, lease.reads(), step.effects());
        return state.withRole(leader.withLease(lease.read(nanos)));
    }
}
