package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Phrases;
import dev.drydock.paxos.epaxos.Attempt.Accepting;
import dev.drydock.paxos.epaxos.Attempt.PreAccepting;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.text.CountText;
import java.util.List;

/**
 * Explains in one sentence each how a replica gets commands committed and executed, with the section of the paper;
 * {@link RecoveryReasons} does so for recoveries.
 */
final class EPaxosReasons {
    static final String PAPER = " (EPaxos §";

    private EPaxosReasons() {}

    /** Returns a request with its instance, such as {@code k0=a in n1.4}. */
    static String command(ClientRequest request, Instance instance) {
        return CommandText.brief(request.command()) + " in " + instance;
    }

    private static String value(Value value, Instance instance) {
        return value.command().map(request -> command(request, instance)).orElse("a no-op in " + instance);
    }

    private static String dependencies(Replicas replicas, Deps deps) {
        String instances = EPaxosDisplay.instances(replicas, deps);
        return instances.isEmpty() ? "nothing" : instances;
    }

    static String alreadyDecided(NodeId from, Instance instance) {
        return "sends " + from + " the decision, if it still has it, instead of an answer: " + instance
                + " is committed already";
    }

    static String refuses(Instance instance, Ballot promised) {
        return "refuses to take part in " + instance + ": it has promised the higher ballot " + promised + PAPER
                + "4.6)";
    }

    // Phase 1.

    static String proposes(Replicas replicas, ClientRequest request, Instance instance, Attributes attributes) {
        String after = EPaxosDisplay.instances(replicas, attributes.deps());
        return "leads " + command(request, instance) + " itself, and "
                + (after.isEmpty()
                        ? "knows no command that interferes with it"
                        : "makes it depend on " + after + ", where the same data is touched")
                + PAPER + "4.3.1, Phase 1)";
    }

    static String preAccepts(
            Replicas replicas, ClientRequest request, Instance instance, Attributes proposed, Attributes updated) {
        String added = EPaxosDisplay.instances(replicas, updated.deps().beyond(proposed.deps()));
        String change = added.isEmpty()
                ? ", but with sequence number " + updated.seq() + ": the commands before it have higher ones here"
                : ", but adds a dependency on " + added + ", where the same data is touched";
        return "pre-accepts " + command(request, instance)
                + (updated.equals(proposed) ? " as proposed: it knows no other command that interferes" : change)
                + PAPER + "4.3.1, Phase 1)";
    }

    static String repeatsPreAcceptance(Instance instance) {
        return "repeats its answer about " + instance + ", in case the first one was lost";
    }

    static String isPastPhase1(Instance instance) {
        return "does not pre-accept " + instance + ": it has accepted a value there already";
    }

    static String needsNoAnswer(Instance instance) {
        return "needs no further answer about " + instance + ": that phase is over";
    }

    static String takesFastPath(PreAccepting attempt) {
        return "takes the fast path: " + attempt.unchanged()
                + " replicas, a fast quorum, agree with the dependencies that it proposed for "
                + attempt.instance() + PAPER + "4.3.1)";
    }

    static String takesSlowPath(Replicas replicas, PreAccepting attempt, Attributes proposed) {
        int answers = Long.bitCount(attempt.answered());
        String added = EPaxosDisplay.instances(replicas, attempt.union().deps().beyond(proposed.deps()));
        return "takes the slow path for " + attempt.instance() + ": "
                + (answers < replicas.fastQuorum()
                        ? "only " + answers + " replicas answer, fewer than a fast quorum of " + replicas.fastQuorum()
                        : "only " + attempt.unchanged() + " of " + answers + " replicas kept the proposed dependencies")
                + (added.isEmpty() ? "" : "; it adds those that the others named: " + added) + PAPER
                + "4.3.1, Phase 2)";
    }

    static String countsPreAcceptance(Replicas replicas, PreAccepting attempt) {
        int answers = Long.bitCount(attempt.answered());
        return "has " + answers + " of the " + replicas.fastQuorum() + " answers that a fast quorum for "
                + attempt.instance() + " needs; "
                + (attempt.unchanged() == answers ? "all" : "only " + attempt.unchanged())
                + " agree with its dependencies";
    }

    // Phase 2 and commit.

    static String accepts(Instance instance, Ballot ballot, Value value, boolean again) {
        return (again ? "has accepted " : "accepts ") + value(value, instance)
                + (ballot.equals(Ballot.NONE) ? "" : " under ballot " + ballot) + ": it has promised no higher ballot"
                + PAPER + "4.3.1, Phase 2)";
    }

    static String countsAcceptance(Replicas replicas, Accepting attempt) {
        return "has " + Long.bitCount(attempt.answered()) + " of the " + replicas.slowQuorum()
                + " acceptances that commit " + attempt.instance();
    }

    static String commits(Replicas replicas, Accepting attempt) {
        return "commits " + attempt.instance() + ": " + Phrases.nodes(replicas.in(attempt.answered()))
                + " have accepted it, a majority" + PAPER + "4.3.1, Commit)";
    }

    static String commitsFast(Instance instance) {
        return "commits " + instance + " and informs the others, now that its decision is on disk";
    }

    static String learns(Instance instance, Value value, boolean known) {
        return known
                ? "learns nothing new: " + instance + " is committed already"
                : "learns that " + value(value, instance) + " is committed" + PAPER + "4.3.1, Commit)";
    }

    // Execution.

    static String executes(Replicas replicas, Instance instance, InstanceState state) {
        return "executes " + instance + " after "
                + dependencies(replicas, state.attributes().deps()) + ", on which it depends" + PAPER + "4.3.2)";
    }

    static String executesCycle(List<Instance> ordered) {
        return "executes " + (ordered.size() <= 6 ? Phrases.list(ordered) : ordered.size() + " instances")
                + " in the order of their sequence numbers, because they depend on each other" + PAPER
                + "4.3.2, step 4)";
    }

    static String awaits(Instance instance, Instance missing) {
        return "cannot execute " + instance + " yet: it may depend on " + missing + ", which is not committed here"
                + PAPER + "4.3.2)";
    }

    // Catching up.

    static String repeats(int attempts) {
        return (attempts == 0
                        ? "has nothing to repeat"
                        : "repeats what is unanswered for " + CountText.of(attempts, "instance"))
                + ", and tells the others how much it has committed";
    }

    static String hearsProgress(Replicas replicas, NodeId from, Deps committed) {
        String instances = EPaxosDisplay.instances(replicas, committed);
        return "now knows that " + from + " has committed "
                + (instances.isEmpty() ? "nothing yet" : "all instances up to " + instances);
    }

    static String sendsMissing(NodeId to, int instances) {
        return "sends " + to + " what was decided for " + CountText.of(instances, "instance") + ", which it lacks";
    }

    static String installs(boolean useful) {
        return useful
                ? "replaces its state by another replica's checkpoint, because the other has dropped"
                        + " instances that are missing here"
                : "does not need the checkpoint: it contains nothing new, or lacks something that was dropped here";
    }

    static String choosesQuorum(List<NodeId> peers) {
        return "proposes to " + Phrases.nodes(peers)
                + " from now on: the nearest fast quorum that answered its ping (thrifty)";
    }
}
