package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Phrases;
import dev.drydock.paxos.multi.MultiPaxosMessage.Accept;
import dev.drydock.paxos.multi.MultiPaxosMessage.CatchUp;
import dev.drydock.paxos.multi.MultiPaxosMessage.Nack;
import dev.drydock.paxos.multi.MultiPaxosMessage.Prepare;
import dev.drydock.paxos.multi.MultiPaxosMessage.SnapshotChunk;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.role.Candidate;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.text.CountText;
import java.util.List;

/**
 * Explains in one sentence each what acceptors, learners and candidates decide, with its source; {@link LeaderReasons}
 * does so for leaders.
 */
final class MultiPaxosReasons {
    static final String PAPER = " (Paxos Made Simple §";

    private MultiPaxosReasons() {}

    /** Returns a value as in a sentence. */
    static String named(Value value) {
        return switch (value) {
            case Value.NoOp noOp -> "a no-op";
            case Value.Command command -> MultiPaxosDisplay.text(value);
            case Value.Reconfiguration change -> "the group " + Phrases.nodes(change.members());
        };
    }

    /** Returns values with their slots, such as {@code k0=a for slot 4}. */
    static String values(long first, List<Value> values) {
        return (values.size() == 1 ? named(values.get(0)) : values.size() + " values") + " for "
                + Phrases.slots(first, first + values.size() - 1);
    }

    // The acceptor.

    static String promises(Prepare request, Ballot promised, int accepted) {
        if (request.ballot().equals(promised)) {
            return "has promised ballot " + promised + " already, and says so again";
        }
        return "promises ballot " + request.ballot() + " for slot " + request.firstSlot() + " and all later ones: "
                + (promised.equals(Ballot.NONE) ? "it has promised none" : "it has promised only " + promised)
                + "; it reports "
                + (accepted == 0
                        ? "that it has accepted nothing for undecided slots"
                        : "what it has accepted for " + CountText.of(accepted, "undecided slot"))
                + PAPER + "2.2, phase 1b)";
    }

    static String refuses(Ballot asked, Ballot promised) {
        return "refuses ballot " + asked + ": it has promised " + promised + PAPER + "2.2, P1a)";
    }

    static String wasRemoved(NodeId candidate) {
        return "promises nothing to " + candidate
                + ", which is no longer a member, and sends it the decisions that say so";
    }

    static String leaseForbids(Ballot ballot, Ballot holder) {
        return "does not answer ballot " + ballot + ": n" + holder.proposer()
                + " may have a lease, during which no other node may become leader";
    }

    static String accepts(MultiPaxosState state, NodeId from, Accept request) {
        boolean follows = state.promisedBallot().equals(request.ballot())
                && state.role().leaderHint().filter(from::equals).isPresent();
        String leader = "follows " + from + ", the leader of ballot " + request.ballot();
        if (request.values().isEmpty()) {
            return (follows ? "hears from its leader " + from : leader)
                    + (request.decided() == 0
                            ? "; nothing is decided yet"
                            : "; the slots up to " + request.decided() + " are decided");
        }
        String what = values(request.firstSlot(), request.values());
        long last = request.firstSlot() + request.values().size() - 1;
        return state.log().hasAccepted(last, request.ballot())
                ? "has accepted " + what + " already, and says so again"
                : (follows ? "" : leader + ", and ") + "accepts " + what + ": it has promised no ballot above "
                        + request.ballot() + PAPER + "2.2, phase 2b)";
    }

    static String leaseEnds() {
        return "is free to promise another ballot again: the lease that it granted has ended";
    }

    // The learner.

    static String learns(MultiPaxosState before, MultiPaxosState after, NodeId from) {
        return after.decided() == before.decided()
                ? "learns nothing new from " + from + ": it knows the decisions up to slot " + before.decided()
                : "learns from " + from + " what was chosen for " + Phrases.slots(before.decided() + 1, after.decided())
                        + PAPER + "2.3)";
    }

    static String isContradicted() {
        return "steps down: another value than its own was chosen for a slot, so a higher ballot must have succeeded";
    }

    static String sendsChosen(MultiPaxosState state, NodeId to, CatchUp request) {
        long first = request.firstSlot();
        if (first > state.decided()) {
            return "has nothing for " + to + ": it does not know what was chosen for slot " + first + " either";
        }
        return first <= state.log().trimmed()
                ? "sends " + to + " a part of its snapshot, which has replaced slot " + first + " here"
                : "sends " + to + " what was chosen from slot " + first + " on, because " + to + " lacks it";
    }

    static String receives(MultiPaxosState before, MultiPaxosState after, SnapshotChunk chunk) {
        if (chunk.slot() <= before.decided()) {
            return "needs no snapshot of slot " + chunk.slot() + ": it knows the decisions up to slot "
                    + before.decided();
        }
        return after.decided() >= chunk.slot()
                ? "replaces its state by the complete snapshot of slot " + chunk.slot()
                : "has a part of the snapshot of slot " + chunk.slot() + ", and asks for the rest";
    }

    static String asksNext(NodeId acceptor) {
        return "cannot become leader, because it is no acceptor as far as it knows; asks " + acceptor
                + " for decisions that may say otherwise";
    }

    // The candidate.

    static String leaseHolds() {
        return "waits for another timeout before it tries to lead: the last leader's lease has not ended";
    }

    static String campaigns(MultiPaxosState state, Ballot takesOver) {
        return (takesOver.equals(Ballot.NONE)
                        ? "has not heard from a leader for too long"
                        : "was asked by n" + takesOver.proposer() + " to take over")
                + ", and asks for promises of ballot " + state.promisedBallot() + " for slot " + (state.decided() + 1)
                + " and all later ones at once" + PAPER + "2.2, phase 1a; §3)";
    }

    static String doesNotTakeOver(Ballot asked) {
        return "does not take over from ballot " + asked + ": it no longer follows that ballot's leader";
    }

    static String keepsBallot(MultiPaxosState state) {
        return "keeps asking for ballot " + state.promisedBallot()
                + " instead of a higher one, which would only disturb the others if it is cut off";
    }

    static String isCandidate(MultiPaxosState state, Candidate candidate, boolean promised) {
        List<NodeId> promises = candidate.phase1().promises();
        if (promised) {
            return "has the promises that it needs, but must know what was chosen up to slot "
                    + candidate.phase1().decided() + " before it leads (Paxos vs Raft §4)";
        }
        return "needs more promises of ballot " + state.promisedBallot() + ": so far it has "
                + (promises.isEmpty() ? "none" : "those of " + Phrases.nodes(promises)) + ", in a group of "
                + state.configurations().current().size();
    }

    static String needsNoPromise(Ballot ballot) {
        return "needs no promise of ballot " + ballot + ": it no longer asks for any";
    }

    static String asksAgain(MultiPaxosState state) {
        return "asks those who have not answered once more to promise ballot " + state.promisedBallot();
    }

    static String isRefused(Nack nack, NodeId by, boolean concerned) {
        return concerned
                ? "gives up ballot " + nack.ballot() + ": " + by + " has promised " + nack.promised()
                        + "; it waits for a timeout, so that the other candidate can finish" + PAPER + "2.4)"
                : "remembers that " + by + " has promised ballot " + nack.promised() + "; its own ballot "
                        + nack.ballot() + " is over";
    }
}
