package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.epaxos.EPaxosMessage.Commit;
import dev.drydock.paxos.epaxos.EPaxosMessage.Fetch;
import dev.drydock.paxos.epaxos.EPaxosMessage.Progress;
import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Fetches instances that others have committed and this replica lacks. The paper leaves this to the implementation
 * (section 4.3.1 only says that replicas are informed asynchronously).
 */
final class CatchUp {
    /** Maximum number of instances in one request. */
    private static final int BATCH = 256;

    private final Commitment commitment;

    CatchUp(Commitment commitment) {
        this.commitment = commitment;
    }

    /**
     * Sends this replica's progress to all others, and requests missing instances from those that are further ahead.
     */
    void onResendTimeout(Step step) {
        EPaxosState state = step.state();
        Deps durable = state.checkpoints().durable().valueAt(state.replicas().place());
        Deps committed = state.committed();
        step.sendToPeers(new Progress(committed, durable));
        for (int place = 0; place < state.replicas().size(); place++) {
            Deps theirs = state.checkpoints().committed().valueAt(place);
            if (place != state.replicas().place() && !theirs.isWithin(committed)) {
                step.send(state.replicas().all().get(place), new Fetch(lacking(state, theirs)));
            }
        }
    }

    /** Returns instances that another replica committed some time ago and this one has not. */
    private static List<Instance> lacking(EPaxosState state, Deps theirs) {
        List<Instance> lacking = new ArrayList<>();
        for (int place = 0; place < theirs.size(); place++) {
            Space space = state.space(place);
            for (long number = space.committed() + 1; number <= theirs.at(place) && lacking.size() < BATCH; number++) {
                if (!space.isCommitted(number)) {
                    lacking.add(state.replicas().instance(place, number));
                }
            }
        }
        return lacking;
    }

    void onProgress(Step step, NodeId from, Progress progress) {
        step.explain(() -> EPaxosReasons.hearsProgress(step.replicas(), from, progress.committed()));
        EPaxosState state = step.state();
        step.become(state.withCheckpoints(state.checkpoints().heard(from, progress, state.executed())));
        step.heardOf(progress.committed());
    }

    /** Sends the decisions of the requested instances, or a checkpoint if they have been dropped. */
    void onFetch(Step step, NodeId from, Fetch fetch) {
        step.explain(() -> EPaxosReasons.sendsMissing(from, fetch.instances().size()));
        boolean dropped = false;
        for (Instance instance : fetch.instances()) {
            boolean decided = step.answersDecided(from, instance);
            dropped |= decided && step.state().space(instance).get(instance.number()) == null;
        }
        if (dropped) {
            Checkpointing.offer(step, from);
        }
    }

    void onCommit(Step step, Commit message) {
        Instance instance = message.instance();
        boolean known = step.state().space(instance).isCommitted(instance.number());
        step.explain(() -> EPaxosReasons.learns(instance, message.value(), known));
        commitment.commit(step, instance, message.value());
    }
}
