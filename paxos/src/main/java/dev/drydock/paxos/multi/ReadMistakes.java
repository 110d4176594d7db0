package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Lists;
import dev.drydock.paxos.multi.MultiPaxosMessage.Accept;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.multi.role.Lease;
import dev.drydock.paxos.multi.role.Phase1;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.MistakenStep;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.protocol.Start;
import java.util.List;
import java.util.Optional;

/** Mistakes that let a leader act on an outdated state, mostly by answering reads from it. */
final class ReadMistakes {
    private static final String STALE = "Linearizable Reads";
    private static final String LEASE =
            "An acceptor that has granted a lease helps no other node to lead until it ends (Paxos Made Live §5.2).";
    private static final String COVERED =
            "A leader knows what may be chosen for a slot only when a quorum of that slot's acceptors has promised (Paxos Made Simple §3).";

    private ReadMistakes() {}

    static List<SeededMistake<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions>> all() {
        return List.of(
                MultiPaxosMistakes.of(
                        "reads-without-asking",
                        STALE,
                        "A leader answers reads without asking the others whether it still leads.",
                        "A leader answers a read from its own copy only if no other node can be leading (Paxos Made Live §5.2).",
                        step -> readingAtOnce(step, true, "it has not asked whether it still leads")),
                MultiPaxosMistakes.of(
                        "reads-before-recovery",
                        STALE,
                        "A new leader answers reads before the values that phase 1 has found are chosen.",
                        "A leader answers a read from its own copy only if that is up to date (Paxos Made Live §5.2).",
                        step -> readingAtOnce(step, false, "it has not executed the values that phase 1 has found")),
                MultiPaxosMistakes.of(
                        "trusts-jumped-clock",
                        STALE,
                        "With reads by lease, a leader keeps its lease although its clock went back.",
                        "A leader's lease must end before those that the acceptors granted (Paxos Made Live §5.2).",
                        ReadMistakes::trustsJumpedClock),
                SeededMistake.atBoot(
                        "forgets-lease",
                        STALE,
                        "With reads by lease, an acceptor forgets in a crash that it may have granted one.",
                        LEASE,
                        MultiPaxos::new,
                        ReadMistakes::forgetsLease),
                MultiPaxosMistakes.of(
                        "accepts-during-lease",
                        STALE,
                        "With reads by lease, an acceptor follows another leader's Accept during a lease that it has granted.",
                        LEASE,
                        ReadMistakes::acceptsDuringLease),
                MultiPaxosMistakes.of(
                        "reads-before-new-members",
                        STALE,
                        "After a change of members, a leader answers reads before the new acceptors have promised.",
                        COVERED,
                        ReadMistakes::readsBeforeNewMembers),
                MultiPaxosMistakes.of(
                        "changes-outdated-members",
                        "Leader Is Up to Date",
                        "After a change of members, a leader begins the next one before the new acceptors have promised.",
                        COVERED,
                        ReadMistakes::changesOutdatedMembers));
    }

    /** @param recovered whether the leaders that do so are those that have executed all that phase 1 has found */
    private static MultiPaxosState readingAtOnce(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step, boolean recovered, String why) {
        if (step.input() instanceof Input.Request<MultiPaxosMessage> request
                && request.request().command().readOnly()
                && step.state().role() instanceof Leader leader
                && (step.state().decided() >= leader.recoveredSlot()) == recovered) {
            step.explain(() -> "answers the read at once by mistake: " + why);
            step.effects().read(request.request());
            return step.state();
        }
        return step.take();
    }

    private static MultiPaxosState trustsJumpedClock(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        if (!(step.input() instanceof Input.ClockReading<MultiPaxosMessage> reading)
                || !(step.state().role() instanceof Leader leader)
                || reading.nanos() >= leader.lease().lastReading()) {
            return step.take();
        }
        Lease lease = leader.lease();
        Lease blind = new Lease(reading.nanos(), lease.end(), lease.askedAt(), lease.heartbeatDue(), lease.givenUp());
        MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> forged =
                step.withState(step.state().withRole(leader.withLease(blind)));
        boolean answers = forged.previewEffects().stream().anyMatch(Effect.Read.class::isInstance);
        step.explain(() -> (answers ? "answers the read from its lease" : "trusts its clock")
                + " by mistake: its clock went back");
        return forged.silent().take();
    }

    private static MultiPaxosState forgetsLease(
            Protocol<MultiPaxosState, MultiPaxosMessage> paxos, Start start, Effects<MultiPaxosMessage> effects) {
        MultiPaxosState state = paxos.start(start, effects);
        if (state.lease().isPresent()) {
            effects.explain(
                    () -> "is free to promise any ballot by mistake: it may have granted a lease before it crashed");
        }
        return state.withLease(Optional.empty());
    }

    private static MultiPaxosState acceptsDuringLease(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        if (!(step.message() instanceof Accept accept)
                || !LeaseGrants.forbids(step.state(), accept.ballot(), Ballot.NONE)) {
            return step.take();
        }
        step.explain(() ->
                "takes part in ballot " + accept.ballot() + " by mistake: it has granted a lease to another node");
        return step.withState(step.state().withLease(Optional.empty())).take();
    }

    private static MultiPaxosState readsBeforeNewMembers(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        MultiPaxosState next = step.take();
        Reads reads = new Reads(step.options(), new Replication(step.options()));
        if (!(next.role() instanceof Leader leader)
                || !awaitsNewMembers(next, leader, step.options())
                || leader.reads().waiting().isEmpty()
                || leader.reads().roundUnderWay()
                || reads.needsLog(next, leader)) {
            return next;
        }
        step.explain(() ->
                "asks the acceptors to confirm the reads by mistake: the new ones have not reported what they know");
        return reads.startRound(next, leader, step.effects());
    }

    private static MultiPaxosState changesOutdatedMembers(
            MistakenStep<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> step) {
        MultiPaxosState state = step.state();
        if (!(step.input() instanceof Input.Request<MultiPaxosMessage>(ClientRequest request))
                || !(request.command() instanceof Administration)
                || request.command() instanceof Administration.TransferLeadership
                || !(state.role() instanceof Leader leader)
                || leader.operator().change().isPresent()
                || !awaitsNewMembers(state, leader, step.options())) {
            return step.take();
        }
        step.explain(() -> "starts from the members that it knows by mistake: the new acceptors may know later ones");
        Phase1 complete = new Phase1(
                Lists.plus(leader.peers(), state.self()), leader.phase1().heard(), 0, Optional.empty(), -1);
        Leader forged = leader.withPhase1(complete);
        MultiPaxosState next = new Operators(step.options(), new Transitions(step.options()))
                .onRequest(state.withRole(forged), forged, request, step.effects());
        return next.withRole(((Leader) next.role()).withPhase1(leader.phase1()));
    }

    /** Whether a leader has executed all that it has found so far, and yet may not serve. */
    private static boolean awaitsNewMembers(MultiPaxosState state, Leader leader, MultiPaxosOptions options) {
        return state.decided() >= leader.recoveredSlot() && !leader.mayServe(state.decided(), options.quorums());
    }
}
