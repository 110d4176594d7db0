package dev.drydock.paxos.synod;

import static dev.drydock.paxos.log.LogDisplay.named;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Phrases;
import dev.drydock.paxos.log.LogReasons;
import dev.drydock.paxos.log.Value;
import dev.drydock.paxos.synod.Proposer.Phase;
import dev.drydock.paxos.synod.Proposer.Promised;
import dev.drydock.paxos.synod.SynodMessage.Accept;
import dev.drydock.paxos.synod.SynodMessage.Accepted;
import dev.drydock.paxos.synod.SynodMessage.Nack;
import dev.drydock.paxos.synod.SynodMessage.Prepare;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.text.CountText;
import java.util.List;
import java.util.Optional;

/** Explains each decision of a node in one sentence, with its section of "Paxos Made Simple". */
final class SynodReasons {
    private static final String PAPER = " (Paxos Made Simple §";

    private SynodReasons() {}

    // The acceptor.

    static String alreadyDecided(NodeId from, long slot) {
        return "sends " + from + " the decision instead of an answer: slot " + slot + " is decided already" + PAPER
                + "2.3)";
    }

    static String promises(Prepare request, Acceptor<Value> acceptor) {
        String ballot = "ballot " + request.ballot() + " for slot " + request.slot();
        if (request.ballot().equals(acceptor.promisedBallot())) {
            return "repeats its promise of " + ballot + ", in case the first answer was lost";
        }
        Ballot before = acceptor.promisedBallot();
        return "promises " + ballot + ": "
                + (before.equals(Ballot.NONE) ? "it has promised none there yet" : "it has promised only " + before)
                + "; it reports that it has accepted "
                + acceptor.acceptedValue()
                        .map(value -> named(value) + " in ballot " + acceptor.acceptedBallot())
                        .orElse("nothing")
                + PAPER + "2.2, phase 1b)";
    }

    static String refuses(Prepare request, Acceptor<Value> acceptor) {
        return "refuses ballot " + request.ballot() + " for slot " + request.slot() + ": it has promised "
                + acceptor.promisedBallot() + PAPER + "2.2, phase 1b)";
    }

    static String accepts(Accept request, Acceptor<Value> acceptor) {
        String proposal = named(request.value()) + " for slot " + request.slot();
        return request.ballot().equals(acceptor.acceptedBallot())
                ? "confirms again that it has accepted " + proposal + ", in case the first answer was lost"
                : "accepts " + proposal + ": it has promised no ballot above " + request.ballot() + PAPER
                        + "2.2, phase 2b)";
    }

    static String refuses(Accept request, Acceptor<Value> acceptor) {
        return "refuses " + named(request.value()) + " of ballot " + request.ballot() + " for slot " + request.slot()
                + ": it has promised " + acceptor.promisedBallot() + PAPER + "2.2, P1a)";
    }

    // The proposer.

    static String takes(SynodState before, SynodState state, ClientRequest request, SynodOptions options) {
        if (!state.log().pending().isWaiting(request)) {
            return Phrases.REFUSES_REQUEST;
        }
        String command = CommandText.brief(request.command());
        if (before.log().pending().isWaiting(request)) {
            return Phrases.hasAlready(request);
        }
        if (state.watch().backoff()) {
            return "keeps " + command + " waiting: it has paused its proposals, so that another proposer can finish"
                    + PAPER + "2.4)";
        }
        return state.proposals() < options.pipeline()
                ? "proposes " + command + " itself: without a leader, any node may"
                : "keeps " + command + " waiting: it already proposes for " + options.pipeline() + " slots (pipeline)";
    }

    static String prepares(long slot, Proposer<Value> proposer) {
        return "asks all nodes to promise ballot " + proposer.ballot() + " for slot " + slot
                + ", where it wants to propose " + named(proposer.wanted()) + PAPER + "2.2, phase 1a)";
    }

    static String letsFinish(long slot, Value wanted, Ballot promised) {
        return "waits before it proposes " + named(wanted) + " for slot " + slot + ": it has promised ballot "
                + promised + " there, and n" + promised.proposer() + " may be about to finish" + PAPER + "2.4)";
    }

    static String countsPromise(Proposer<Value> proposer, int majority, NodeId self) {
        if (proposer.hasPromise(self)) {
            return Phrases.countsPromises(proposer.ballot(), proposer.promisers(), majority);
        }
        return "waits for its own promise of ballot " + proposer.ballot() + ", which must be on disk before it goes on"
                + PAPER + "2.5)";
    }

    static String ignoresPromise(long slot, Ballot ballot, Proposer<Value> proposer) {
        if (proposer == null) {
            return "needs no promise of ballot " + ballot + ": it proposes nothing for slot " + slot;
        }
        return proposer.phase() == Phase.ACCEPTING && proposer.ballot().equals(ballot)
                ? "needs no further promise: a majority has promised ballot " + ballot
                : "needs no promise of ballot " + ballot + ": it has given that ballot up";
    }

    static String mayPropose(long slot, Proposer<Value> proposer) {
        Promised<Value> top = proposer.top();
        Value value = proposer.value();
        String what = named(value) + " for slot " + slot;
        String quorum = Phrases.have(proposer.promisers()) + " promised ballot " + proposer.ballot();
        if (top.acceptedValue().isEmpty()) {
            return "is free to propose " + what + ": " + quorum + " and had accepted nothing before" + PAPER
                    + "2.2, P2c)";
        }
        return "must propose " + what + (value.equals(proposer.wanted()) ? "" : ", not " + named(proposer.wanted()))
                + ": "
                + quorum + ", and of what they had accepted before, " + named(value) + " has the highest ballot, "
                + top.acceptedBallot() + PAPER + "2.2, P2c)";
    }

    static String countsAcceptance(Accepted accepted, Learner<Value> learner, int majority, boolean decided) {
        if (decided) {
            return "needs no further acceptance: slot " + accepted.slot() + " is decided already";
        }
        return accepted.ballot().equals(learner.ballot())
                ? "knows " + learner.acceptors().size() + " of the " + majority + " acceptances that would choose "
                        + learner.value().map(value -> named(value)).orElse("a value") + " for slot " + accepted.slot()
                : "does not count an acceptance of ballot " + accepted.ballot() + ": it has given that ballot up";
    }

    static String isChosen(long slot, Learner<Value> learner, Value chosen) {
        return "knows that " + named(chosen) + " is chosen for slot " + slot + ": a majority has accepted it in ballot "
                + learner.ballot() + ", namely " + Phrases.nodes(learner.acceptors()) + PAPER + "2.2)";
    }

    static String isPreempted(Nack nack, NodeId by) {
        return "gives up ballot " + nack.ballot() + " for slot " + nack.slot() + ": " + by + " has promised "
                + nack.promisedBallot() + "; it pauses for a random time, so that one proposer gets through" + PAPER
                + "2.4)";
    }

    static String ignores(Nack nack) {
        return "ignores the refusal of ballot " + nack.ballot() + ": it has given that ballot up";
    }

    static String lost(long slot, Value wanted, Optional<Value> chosen) {
        return "has lost slot " + slot + " to "
                + chosen.map(value -> named(value)).orElse("another value") + ", and will propose " + named(wanted)
                + " for a later slot";
    }

    // Timers.

    static String givesUp(long slot) {
        return "proposes nothing more for slot " + slot + ": its request has been answered, and no other one waits";
    }

    static String repeats(SynodState state, List<Long> slots) {
        if (!slots.isEmpty()) {
            return "repeats its unanswered messages for " + CountText.noun(slots.size(), "slot") + " "
                    + String.join(", ", slots.stream().map(String::valueOf).toList());
        }
        return LogReasons.repeatsNothing(state.log().decided());
    }

    static String closesGap(long slot) {
        return "proposes a no-op for slot " + slot
                + ", which nobody could tell it and later slots wait for; if a value was chosen there, this finds it"
                + PAPER + "3)";
    }

    static String endsPause() {
        return "has paused long enough, and may propose again" + PAPER + "2.4)";
    }
}
