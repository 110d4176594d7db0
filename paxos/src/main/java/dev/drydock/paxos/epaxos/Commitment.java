package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.epaxos.Attempt.Committing;
import dev.drydock.paxos.epaxos.EPaxosMessage.Commit;
import dev.drydock.paxos.epaxos.EPaxosRecord.InstanceChanged;
import dev.drydock.protocol.CommitCounts;

/** The commit phase (Figure 2): informs the other replicas of a decision, and executes it if possible. */
final class Commitment {
    private final Execution execution;

    Commitment(Execution execution) {
        this.execution = execution;
    }

    /**
     * Persists a decision of the fast path before anything else relies on it, even at the command leader itself. After
     * a crash the command leader must still know whether it committed the command, because no other replica may be able
     * to tell.
     */
    void decideFast(Step step, Instance instance, Value value) {
        step.effects()
                .persist(new InstanceChanged(
                        instance, step.state().instance(instance).committed(value)));
        step.effects().notifyPersisted(WriteToken.ofInstance(instance.number()));
        step.attempt(new Committing(instance, step.state().rounds().count(), value));
    }

    /** Commits a decision of the fast path, which is durable. */
    void onPersisted(Step step, long number) {
        Instance instance = new Instance(step.replicas().self(), number);
        step.attempt(instance, Ballot.NONE, Committing.class).ifPresent(attempt -> {
            step.explain(() -> EPaxosReasons.commitsFast(instance));
            step.effects().count(CommitCounts.FAST, 1);
            step.sendToPeers(new Commit(instance, attempt.value()));
            step.put(instance, step.state().instance(instance).committed(attempt.value()));
            step.abandon(instance);
            execution.onCommitted(step, instance);
        });
    }

    /** Commits a value that a majority has accepted, and informs the other replicas asynchronously. */
    void decide(Step step, Instance instance, Value value) {
        step.effects().count(CommitCounts.SLOW, 1);
        step.sendToPeers(new Commit(instance, value));
        commit(step, instance, value);
    }

    /** Records a committed value, after a Commit message or its equivalent. */
    void commit(Step step, Instance instance, Value value) {
        Space space = step.state().space(instance);
        if (instance.number() <= space.trimmed() || space.isCommitted(instance.number())) {
            return;
        }
        step.heardOf(value.attributes().deps());
        step.learn(instance, step.state().instance(instance).committed(value));
        step.abandon(instance);
        execution.onCommitted(step, instance);
    }
}
