package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.epaxos.Attempt.Deferring;
import dev.drydock.paxos.epaxos.EPaxosMessage.Commit;
import dev.drydock.paxos.epaxos.EPaxosRecord.InstanceChanged;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.SharedList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One step of a replica: collects its changes of state and its effects. */
final class Step {
    private final Effects<EPaxosMessage> effects;
    private final List<JournalRecord> afterwards = new ArrayList<>();
    private final List<ClientRequest> lost = new ArrayList<>();
    private EPaxosState state;
    private boolean committed;

    Step(EPaxosState state, Effects<EPaxosMessage> effects) {
        this.state = state;
        this.effects = effects;
    }

    EPaxosState state() {
        return state;
    }

    void become(EPaxosState changed) {
        state = changed;
    }

    Effects<EPaxosMessage> effects() {
        return effects;
    }

    Replicas replicas() {
        return state.replicas();
    }

    /** Ends the step: persists the records on which no message of the step relies, and returns the new state. */
    EPaxosState end() {
        for (int place = 0; place < afterwards.size(); place++) {
            effects.persist(afterwards.get(place));
        }
        return state;
    }

    /** Explains a decision to people who watch; see {@link Effects#explain}. */
    void explain(Supplier<String> sentence) {
        effects.explain(sentence);
    }

    void send(NodeId to, EPaxosMessage message) {
        effects.send(to, message);
    }

    void sendToPeers(EPaxosMessage message) {
        sendToPeers(0, message);
    }

    /** Sends a message to all other replicas except those in a set. */
    void sendToPeers(long answered, EPaxosMessage message) {
        List<NodeId> all = replicas().all();
        int own = replicas().place();
        for (int place = 0; place < all.size(); place++) {
            if (place != own && (answered & 1L << place) == 0) {
                effects.send(all.get(place), message);
            }
        }
    }

    /** The set that contains only this replica. */
    long self() {
        return 1L << replicas().place();
    }

    /** The set that contains only one replica. */
    long bit(NodeId replica) {
        return 1L << replicas().place(replica);
    }

    int place(Instance instance) {
        return replicas().place(instance.replica());
    }

    /** Changes an instance and persists it first, because the following effects rely on it. */
    void promise(Instance instance, InstanceState changed) {
        effects.persist(new InstanceChanged(instance, changed));
        put(instance, changed);
    }

    /**
     * Changes an instance and persists it at the end of the step. Nothing relies on it: if the write is lost, it can be
     * learned again.
     */
    void learn(Instance instance, InstanceState changed) {
        afterwards.add(new InstanceChanged(instance, changed));
        put(instance, changed);
    }

    /** Changes an instance in memory only. */
    void put(Instance instance, InstanceState changed) {
        Space space = state.space(instance);
        become(state.withSpace(place(instance), space.with(instance.number(), changed)));
        committed |= changed.isCommitted();
        if (!changed.isExecuted()) {
            note(instance, space.get(instance.number()), changed);
        }
    }

    /** Whether an instance may have been committed in this step. */
    boolean hasCommitted() {
        return committed;
    }

    /** Updates the conflicts with an instance's command. */
    private void note(Instance instance, InstanceState before, InstanceState after) {
        boolean news = before == null
                || before.command().isEmpty()
                || after.attributes().seq() > before.attributes().seq();
        if (news) {
            awaits(instance, after);
        }
    }

    /** Records that an instance's command, if it is known, waits for execution. */
    void awaits(Instance instance, InstanceState known) {
        if (known.command().isPresent()) {
            long seq = known.attributes().seq();
            ClientRequest command = known.command().get();
            become(state.withConflicts(state.conflicts().seen(place(instance), instance.number(), command, seq)));
        }
    }

    /** Records that instances have been seen, if only as dependencies. */
    void heardOf(Deps deps) {
        if (!deps.isWithin(state.spaces().highest())) {
            become(state.withSpaces(state.spaces().heardOf(deps)));
        }
    }

    /** Records that an instance has been seen, if only by its name. */
    void heardOf(Instance instance) {
        int place = place(instance);
        if (instance.number() > state.spaces().highest().at(place)) {
            become(state.withSpace(place, state.space(place).heardOf(instance.number())));
        }
    }

    /** Records that an instance will not be executed here, so that its client's command, if any, is proposed again. */
    void loseClient(Instance instance) {
        ClientRequest request =
                instance.replica().equals(replicas().self()) ? state.clients().find(instance.number()) : null;
        if (request != null) {
            lost.add(request);
            become(state.withClients(state.clients().without(instance.number())));
        }
    }

    /** Takes the next client's command that was lost in this step; null if there is none left. */
    ClientRequest takeLost() {
        return lost.isEmpty() ? null : lost.remove(0);
    }

    /** Sets the current attempt for an instance. */
    void attempt(Attempt attempt) {
        become(state.withAttempts(state.attempts().with(attempt.instance().key(), attempt)));
    }

    /** Ends the attempt for an instance. */
    void abandon(Instance instance) {
        if (state.attempts().find(instance.key()) != null) {
            become(state.withAttempts(state.attempts().without(instance.key())));
        }
    }

    /** Returns the attempt for an instance in a ballot, if it is of this kind. */
    <A extends Attempt> Optional<A> attempt(Instance instance, Ballot ballot, Class<A> kind) {
        Attempt attempt = state.attempts().find(instance.key());
        return kind.isInstance(attempt) && attempt.ballot().equals(ballot)
                ? Optional.of(kind.cast(attempt))
                : Optional.empty();
    }

    /** Returns the attempt for an instance in a ballot, if it is of this kind and this replica has not answered it. */
    <A extends Attempt> Optional<A> attemptWithout(NodeId from, Instance instance, Ballot ballot, Class<A> kind) {
        Optional<A> attempt = attempt(instance, ballot, kind);
        if (attempt.isPresent() && (attempt.get().answered() & bit(from)) == 0) {
            return attempt;
        }
        explain(() -> EPaxosReasons.needsNoAnswer(instance));
        return Optional.empty();
    }

    /** Records that the recovery of an instance waits for others. */
    void deferred(Instance instance) {
        Waits waits = state.waits();
        if (!waits.deferred().toList().contains(instance)) {
            become(state.withWaits(waits.deferring(waits.deferred().append(instance))));
        }
    }

    /** Returns the recoveries that wait for others, and forgets those that no longer do. */
    List<Deferring> deferring() {
        Waits waits = state.waits();
        if (waits.deferred().isEmpty()) {
            return List.of();
        }
        List<Deferring> deferring = new ArrayList<>(waits.deferred().size());
        for (int at = 0; at < waits.deferred().size(); at++) {
            if (state.attempts().find(waits.deferred().get(at).key()) instanceof Deferring attempt) {
                deferring.add(attempt);
            }
        }
        SharedList<Instance> still = waits.deferred();
        if (deferring.size() < still.size()) {
            still = SharedList.<Instance>empty()
                    .appendAll(deferring.stream().map(Deferring::instance).toArray());
        }
        become(state.withWaits(waits.deferring(still)));
        return deferring;
    }

    /**
     * Whether an instance is decided. If it is, sends the decision, if it is still kept, to the replica that is working
     * on the instance.
     */
    boolean answersDecided(NodeId to, Instance instance) {
        Space space = state.space(instance);
        InstanceState known = space.get(instance.number());
        if (known != null && known.isCommitted()) {
            effects.send(to, new Commit(instance, known.value()));
            return true;
        }
        return known == null && instance.number() <= space.trimmed();
    }
}
