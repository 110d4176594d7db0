package dev.drydock.paxos.epaxos;

import static dev.drydock.paxos.epaxos.EPaxosReasons.PAPER;
import static dev.drydock.paxos.epaxos.EPaxosReasons.command;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Phrases;
import dev.drydock.paxos.epaxos.Attempt.Candidate;
import dev.drydock.paxos.epaxos.Attempt.Preparing;
import dev.drydock.paxos.epaxos.Attempt.TryPreAccepting;
import dev.drydock.paxos.epaxos.EPaxosMessage.Conflict;
import dev.drydock.paxos.epaxos.EPaxosMessage.Nack;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.text.CountText;
import java.util.List;

/** Explains in one sentence each how a replica recovers an unfinished instance, with the source of the rule. */
final class RecoveryReasons {
    private static final String REVISED = " (EPaxos*, Figure 5)";

    private RecoveryReasons() {}

    static String nothingLate() {
        return "has nothing to recover: the instances that it saw at the last timeout are committed, or it works"
                + " on them itself";
    }

    static String recovers(Instance instance, Ballot ballot) {
        return "recovers " + instance + ", which " + instance.replica()
                + " may have left unfinished: asks all replicas to join ballot " + ballot + " and to say what they know"
                + PAPER + "4.6)";
    }

    static String isWritingDecision(Instance instance) {
        return "answers later: it has decided " + instance + " on the fast path, and is writing that to disk";
    }

    static String joins(Instance instance, Ballot ballot, InstanceState known) {
        return "joins ballot " + ballot + " for " + instance + ", and reports that it "
                + switch (known.status()) {
                    case NONE -> "has accepted nothing there";
                    case PRE_ACCEPTED ->
                        "has pre-accepted "
                                + (known.isUnchanged() ? "exactly what was proposed" : "other dependencies");
                    default -> "has accepted a value";
                }
                + PAPER + "4.6)";
    }

    static String countsReplies(Preparing attempt, int needed) {
        return "has " + Long.bitCount(attempt.answered()) + " of the " + needed + " answers that the recovery of "
                + attempt.instance() + " needs";
    }

    static String finishesAccepted(Instance instance, InstanceState accepted) {
        Ballot ballot = accepted.accepted();
        return "must propose what was accepted for " + instance + " in the highest ballot, "
                + (ballot.equals(Ballot.NONE) ? "here that of " + instance.replica() + " itself" : ballot)
                + ": it may be committed" + PAPER + "4.6)";
    }

    static String leaderHasNotCommitted(Instance instance) {
        return "replaces " + instance + " by a no-op: its command leader " + instance.replica()
                + " is alive, has not committed it, and no longer can" + REVISED;
    }

    static String mayBeCommitted(Instance instance, Candidate candidate) {
        return "cannot tell yet whether " + command(candidate.command(), instance) + " was committed on the fast path: "
                + candidate.unchanged()
                + " of those who answered agreed with its dependencies; it looks for commands that contradict it"
                + PAPER + "4.4)";
    }

    static String cannotBeCommitted(Instance instance, int unchanged) {
        return "replaces " + instance + " by a no-op: "
                + (unchanged == 0 ? "nobody who answered knows it" : "too few know it")
                + " as proposed, so it was not committed on the fast path" + REVISED;
    }

    static String reportsConflicts(Instance instance, List<Conflict> conflicts) {
        return conflicts.isEmpty()
                ? "knows no command that rules out a fast commit of " + instance + REVISED
                : "reports commands that may rule out a fast commit of " + instance + ": " + instances(conflicts)
                        + REVISED;
    }

    static String asksForConflicts(Replicas replicas, TryPreAccepting attempt) {
        return "needs to know from "
                + Phrases.nodes(replicas.in(attempt.candidate().quorum() & ~attempt.answered()))
                + " whether a command rules out a fast commit of " + attempt.instance() + REVISED;
    }

    static String noConflicts(Instance instance, Candidate candidate) {
        return "proposes " + command(candidate.command(), instance)
                + " as it was: no command contradicts that it was committed on the fast path" + REVISED;
    }

    static String isContradicted(Instance instance) {
        return "replaces " + instance
                + " by a no-op: a command that interferes does not depend on it, which proves that"
                + " it was not committed on the fast path" + REVISED;
    }

    static String defers(Instance instance, List<Instance> conflicts) {
        return "postpones the recovery of " + instance + " until " + Phrases.list(conflicts)
                + " " + CountText.form(conflicts.size(), "is", "are")
                + " committed: the dependencies there will show whether it was committed on the fast path" + REVISED;
    }

    static String hearsOfWaiting(Instance instance) {
        return "now knows that the recovery of " + instance + " is waiting, which may settle its own recoveries"
                + REVISED;
    }

    static String isOvertaken(Nack nack, NodeId by, boolean overtaken) {
        return overtaken
                ? "leaves " + nack.instance() + " to n" + nack.promised().proposer() + ": " + by
                        + " has promised the higher ballot " + nack.promised() + PAPER + "4.6)"
                : "ignores the refusal: it no longer works on " + nack.instance();
    }

    private static String instances(List<Conflict> conflicts) {
        return Phrases.list(
                conflicts.stream().map(Conflict::instance).distinct().toList());
    }
}
