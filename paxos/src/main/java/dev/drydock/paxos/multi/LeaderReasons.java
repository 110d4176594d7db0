package dev.drydock.paxos.multi;

import static dev.drydock.paxos.multi.MultiPaxosReasons.PAPER;

import dev.drydock.paxos.Phrases;
import dev.drydock.paxos.multi.log.Proposal;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.multi.role.Phase1;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import java.util.ArrayList;
import java.util.List;

/** Explains in one sentence each what a leader decides, with its source. */
final class LeaderReasons {
    private LeaderReasons() {}

    static String begins(MultiPaxosState state, Phase1 phase1) {
        return "becomes leader of ballot " + state.promisedBallot() + ": " + Phrases.have(phase1.promises())
                + " promised it, a phase-1 quorum" + PAPER + "2.2, phase 2a)";
    }

    static String redirects(MultiPaxosState state) {
        return state.role()
                .leaderHint()
                .map(leader -> "sends the client to " + leader + ": only the leader proposes" + PAPER + "2.4)")
                .orElse("cannot serve the client: it knows no leader, and only a leader proposes" + PAPER + "2.4)");
    }

    static String proposes(long first, List<Value> values, Leader leader) {
        long last = first + values.size() - 1;
        long recovered = leader.recoveredSlot();
        if (first > recovered) {
            return "proposes " + MultiPaxosReasons.values(first, values) + (first == last ? ", the next free one" : "")
                    + "; phase 1 has prepared all slots at once" + PAPER + "3)";
        }
        List<String> found = new ArrayList<>();
        List<String> gaps = new ArrayList<>();
        for (long slot = first; slot <= Math.min(last, recovered); slot++) {
            Proposal proposal = leader.phase1().heard().find(slot);
            if (proposal == null) {
                gaps.add(Long.toString(slot));
            } else {
                found.add(MultiPaxosReasons.named(proposal.value()) + " for slot " + slot + " from ballot "
                        + proposal.ballot());
            }
        }
        return (found.isEmpty()
                        ? "fills "
                        : "must propose what the promises report from the highest ballots, since it may be chosen: "
                                + some(found) + PAPER + "2.2, P2c)" + (gaps.isEmpty() ? "" : ", and fills "))
                + (gaps.isEmpty()
                        ? ""
                        : CountText.noun(gaps.size(), "slot") + " " + some(gaps)
                                + " with " + CountText.form(gaps.size(), "a no-op", "no-ops")
                                + ": nobody reported a value there"
                                + PAPER + "3)");
    }

    private static String some(List<String> parts) {
        return ListText.some(parts, 3);
    }

    static String waitsForWindow(MultiPaxosState state, Leader leader, int window) {
        return "keeps " + CountText.of(leader.backlog().size(), "request") + " waiting: it may propose only " + window
                + " slots ahead of the decided ones, which end at " + state.decided() + PAPER + "3, alpha)";
    }

    /** Returns the nodes that have durably accepted the leader's value for a slot. */
    private static List<NodeId> acceptors(MultiPaxosState state, Leader leader, long slot) {
        List<NodeId> acceptors = new ArrayList<>();
        for (NodeId node : state.configurations().at(slot)) {
            if (node.equals(state.self())
                    ? leader.durableSlot() >= slot
                    : leader.progressOf(node).accepted().contains(slot)) {
                acceptors.add(node);
            }
        }
        return acceptors;
    }

    static String isChosen(MultiPaxosState state, Leader leader, long slot) {
        String what = slot == state.decided() + 1
                ? "that "
                        + state.log().value(slot).map(MultiPaxosReasons::named).orElse("a value")
                        + " is chosen for slot " + slot
                : "what is chosen for " + Phrases.slots(state.decided() + 1, slot);
        return "knows " + what + ": " + Phrases.have(acceptors(state, leader, slot)) + " accepted it, a phase-2 quorum"
                + PAPER + "2.2)";
    }

    static String countsAnswer(MultiPaxosState state, Leader leader) {
        long slot = state.decided() + 1;
        if (slot > leader.lastSlot()) {
            return "has nothing left to decide: a phase-2 quorum has accepted all that it has proposed";
        }
        List<NodeId> acceptors = acceptors(state, leader, slot);
        return "cannot decide slot " + slot + " yet: "
                + (acceptors.isEmpty() ? "nobody has" : "only " + Phrases.have(acceptors))
                + " accepted its value there, which is not a phase-2 quorum" + PAPER + "2.2)";
    }

    static String needsNoPromise(MultiPaxosState state, NodeId from) {
        return "counts the promise of " + from + ", but leads ballot " + state.promisedBallot() + " already";
    }

    static String heartbeat(MultiPaxosState state) {
        return "shows its followers that it is alive, and that the slots up to " + state.decided() + " are decided";
    }

    static String staysLeader(boolean answered) {
        return answered
                ? "stays leader: a phase-2 quorum has answered since its last check"
                : "steps down: no phase-2 quorum has answered for a whole leader timeout, so another node may do better";
    }

    static String holdsRead(ReadMode mode) {
        return mode == ReadMode.LEASE
                ? "reads its clock before it answers the read: while its lease lasts, nobody else can lead"
                : "holds the read until a phase-2 quorum confirms that it has promised no higher ballot";
    }

    static String answersReads(int reads) {
        return "answers " + CountText.of(reads, "read") + ": a phase-2 quorum has confirmed that it still leads";
    }

    static String answersByLease(int reads) {
        return "answers " + CountText.of(reads, "read") + " by itself: its lease has not ended";
    }

    static String refuses(ClientRequest request) {
        return "refuses " + (request.command().readOnly() ? "the read" : "the write") + ": too many wait (maxPending)";
    }

    static String refuses(String objection) {
        return "refuses the operator's request: " + objection;
    }

    static String changesMembers(List<NodeId> members, boolean proposed, int window) {
        return proposed
                ? "has the change to " + Phrases.nodes(members) + " under way, and answers when it is complete"
                : "proposes the members " + Phrases.nodes(members) + " as a value of the log; they take effect "
                        + window + " slots after the one where it is chosen" + PAPER + "3)";
    }

    static String answersOperator(boolean changed) {
        if (!changed) {
            return "tells the operator that it leads: a phase-2 quorum has confirmed that";
        }
        return "tells the operator that the change of members is complete:"
                + " a phase-2 quorum of the new members knows all that the old ones have chosen";
    }

    static String leavesAfterRemoval() {
        return "steps down, because it is no longer a member, and asks the most up-to-date member to take over";
    }

    static String handsOver(NodeId heir) {
        return "asks " + heir + " to start a higher ballot at once and to take over";
    }

    static String spares(List<NodeId> spared) {
        return "sends proposals to the phase-2 quorum that answered its heartbeat first"
                + (spared.isEmpty() ? "" : ", and to " + Phrases.nodes(spared) + " only in batches") + " (thrifty)";
    }

    static String fillsBatch(int requests) {
        return "holds " + CountText.of(requests, "request") + " back to fill a batch (batchDelay)";
    }

    static String closesBatch(int requests) {
        return "closes its batch of " + CountText.of(requests, "request");
    }
}
