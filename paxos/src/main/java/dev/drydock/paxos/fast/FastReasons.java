package dev.drydock.paxos.fast;

import static dev.drydock.paxos.log.LogDisplay.named;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Phrases;
import dev.drydock.paxos.fast.Coordinator.Leading;
import dev.drydock.paxos.fast.Coordinator.Preparing;
import dev.drydock.paxos.fast.FastMessage.Accept;
import dev.drydock.paxos.fast.FastMessage.Any;
import dev.drydock.paxos.fast.FastMessage.Prepare;
import dev.drydock.paxos.fast.FastMessage.Propose;
import dev.drydock.paxos.log.LogReasons;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.text.CountText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Explains each decision of a node in one sentence, with its section of "Fast Paxos". */
final class FastReasons {
    private static final String PAPER = " (Fast Paxos §";

    private FastReasons() {}

    // The proposer.

    static String takes(FastState before, FastState state, ClientRequest request, FastOptions options) {
        if (!state.log().pending().isWaiting(request)) {
            return Phrases.REFUSES_REQUEST;
        }
        String command = CommandText.brief(request.command());
        if (before.log().pending().isWaiting(request)) {
            return Phrases.hasAlready(request);
        }
        if (!state.acceptor().isOpen()) {
            return "keeps " + command + " waiting: no coordinator has opened a fast round here";
        }
        return state.proposed().size() < options.pipeline()
                ? "proposes " + command + " itself: in a fast round, any node may"
                : "keeps " + command + " waiting: it already proposes for " + options.pipeline() + " slots (pipeline)";
    }

    static String proposes(long slot, Value value) {
        return "sends " + named(value) + " directly to all acceptors for slot " + slot
                + ", the first for which it knows no proposal" + PAPER + "2.1)";
    }

    static String lost(long slot, ClientRequest request, Optional<Value> chosen) {
        return "has lost slot " + slot + " to "
                + chosen.map(value -> named(value)).orElse("another value") + ", and proposes "
                + CommandText.brief(request.command()) + " for a later slot";
    }

    static String repeats(FastState state) {
        if (!state.proposed().isEmpty()) {
            return "repeats " + CountText.of(state.proposed().size(), "proposal") + " for which no decision is known";
        }
        return LogReasons.repeatsNothing(state.log().decided());
    }

    // The acceptor.

    static String alreadyDecided(NodeId from, long slot) {
        return "sends " + from + " the decision instead of an answer: slot " + slot + " is decided already";
    }

    static String refuses(Ballot ballot, Acceptor acceptor) {
        return "refuses ballot " + ballot + ": it has promised " + acceptor.promisedBallot() + PAPER + "2.1, phase 1b)";
    }

    static String promises(Prepare request, int votes) {
        return "promises ballot " + request.ballot() + " for all slots, and reports "
                + (votes == 0
                        ? "that it has accepted nothing for undecided slots"
                        : "what it has accepted for " + CountText.of(votes, "undecided slot"))
                + PAPER + "2.1, phase 1b)";
    }

    static String opens(Any any, Acceptor acceptor, NodeId coordinator) {
        return any.ballot().equals(acceptor.promisedBallot()) && acceptor.anyFrom() == any.from()
                ? "hears from its coordinator " + coordinator + ", whose fast round is still open"
                : "accepts whatever is proposed first for slot " + any.from() + " and later ones, as the coordinator "
                        + coordinator + " allows" + PAPER + "2.1, phase 2a)";
    }

    static String acceptsFirst(long slot, Value value, Round round) {
        return "accepts " + named(value) + " for slot " + slot
                + ": it is the first proposal that reached it in the fast round " + round + PAPER + "2.1, phase 2b)";
    }

    static String keepsVote(Propose proposal, Acceptor acceptor) {
        Vote vote = acceptor.vote(proposal.slot()).orElse(null);
        if (vote == null || !vote.round().ballot().equals(acceptor.promisedBallot())) {
            return "cannot accept " + named(proposal.value()) + " for slot " + proposal.slot()
                    + ": no fast round is open there";
        }
        return vote.value().equals(proposal.value())
                ? "confirms again that it has accepted " + named(vote.value()) + " for slot " + proposal.slot()
                : "does not accept " + named(proposal.value()) + " for slot " + proposal.slot() + ": it has accepted "
                        + named(vote.value()) + " there, and may accept only one value in a round" + PAPER
                        + "2.1, phase 2b)";
    }

    static String accepts(Accept request) {
        return "accepts the coordinator's " + named(request.value()) + " for slot " + request.slot() + " in round "
                + request.round() + ": it has promised no higher ballot" + PAPER + "2.1, phase 2b)";
    }

    static String hasLaterVote(Accept request, Acceptor acceptor) {
        return "ignores " + named(request.value()) + " of round " + request.round() + " for slot " + request.slot()
                + ": it has accepted something in the later round "
                + acceptor.vote(request.slot()).map(Vote::round).orElse(Round.NONE);
    }

    // The learner.

    static String countsVote(long slot, Tally tally, Vote vote, Quorums quorums) {
        return "knows " + tally.count(vote) + " of the " + quorums.of(vote.round()) + " acceptances that would choose "
                + named(vote.value()) + " for slot " + slot + " in round " + vote.round();
    }

    static String needsNoVote(long slot) {
        return "needs no further acceptance: slot " + slot + " is decided already";
    }

    static String isChosen(long slot, Tally tally, Value chosen) {
        Vote vote = tally.casts().stream()
                .map(Tally.Cast::vote)
                .filter(each -> each.value().equals(chosen))
                .max(Comparator.comparingInt(tally::count))
                .orElseThrow();
        List<NodeId> quorum = new ArrayList<>();
        tally.casts().forEach(cast -> {
            if (cast.vote().equals(vote)) {
                quorum.add(cast.acceptor());
            }
        });
        return "knows that " + named(chosen) + " is chosen for slot " + slot + ": " + Phrases.have(quorum)
                + " accepted it in round " + vote.round() + ", a "
                + (vote.round().isFast() ? "fast" : "classic")
                + " quorum" + PAPER + "2.2)";
    }

    // The coordinator.

    static String starts(Ballot ballot, long firstUndecided) {
        return "has heard no coordinator for too long, and asks all nodes to promise ballot " + ballot + " for slot "
                + firstUndecided + " and later ones" + PAPER + "2.1, phase 1a)";
    }

    static String countsPromise(Preparing preparing, Quorums quorums) {
        return Phrases.countsPromises(preparing.ballot(), preparing.promisers(), quorums.classic());
    }

    static String needsDecisions(Preparing preparing, long lastApplied) {
        long last = preparing.promises().stream()
                .mapToLong(Coordinator.Promised::lastApplied)
                .max()
                .orElse(0);
        return "has the promises that it needs, but must first learn what was decided for "
                + Phrases.slots(lastApplied + 1, last);
    }

    static String needsNoPromise(Ballot ballot) {
        return "needs no further promise of ballot " + ballot;
    }

    static String leads(Preparing preparing, long from) {
        return "becomes coordinator of ballot " + preparing.ballot() + ": " + Phrases.have(preparing.promisers())
                + " promised it, a classic quorum; from slot " + from
                + " on any node may now propose directly to the acceptors" + PAPER + "2.1, phase 2a)";
    }

    static String stopsCoordinating(Ballot own, Ballot higher) {
        return "stops coordinating ballot " + own + ": n" + higher.proposer() + " has the higher ballot " + higher;
    }

    static String hearsOf(Ballot promised, NodeId from) {
        return "hears from " + from + " that it has promised ballot " + promised;
    }

    static String isHeard(NodeId from) {
        return "knows that " + from + " is up and takes part in its fast round";
    }

    static String heartbeat(Leading leading) {
        return "repeats to all nodes that its fast round is open from slot " + leading.anyFrom() + " on";
    }

    /** Explains which value the coordinator picks for a slot from what the acceptors report. */
    static String picks(long slot, Value value, int answers, List<Vote> votes, Quorums quorums) {
        if (votes.isEmpty()) {
            return "fills slot " + slot + " with a no-op: none of the nodes that promised had accepted anything there"
                    + PAPER + "2.2, figure 2)";
        }
        return quorums.mayBeChosen(value, answers, votes)
                ? "must propose " + named(value) + " for slot " + slot
                        + ": a quorum may have chosen it already, as far as the reports show" + PAPER
                        + "2.2, figure 2)"
                : "may propose anything for slot " + slot + ", because no value can have been chosen there, and takes "
                        + named(value) + ", which most nodes have accepted" + PAPER + "2.2, figure 2)";
    }

    static String recovers(long slot, Value value, Tally tally, Quorums quorums) {
        List<String> votes = new ArrayList<>();
        tally.casts().stream()
                .sorted(Comparator.comparing(Tally.Cast::acceptor))
                .forEach(cast -> votes.add(
                        cast.acceptor() + " accepted " + named(cast.vote().value())));
        return "ends the fast round for slot " + slot + ", because no value can get the " + quorums.fast()
                + " equal acceptances it needs (" + String.join(", ", votes) + "), and proposes " + named(value)
                + " in a classic round" + PAPER + "3.2)";
    }

    static String helps(long slot) {
        return "helps slot " + slot + ", which has made no progress since the last heartbeat";
    }
}
