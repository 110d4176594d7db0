package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.epaxos.Attempt.Committing;
import dev.drydock.paxos.epaxos.EPaxosMessage.Commit;
import dev.drydock.paxos.epaxos.EPaxosMessage.Snapshot;
import dev.drydock.paxos.epaxos.EPaxosRecord.Checkpointed;
import dev.drydock.paxos.epaxos.EPaxosRecord.InstanceChanged;
import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Takes checkpoints, so that neither the journal nor the memory grows without bound. The paper has none.
 *
 * <p>A checkpoint is the state machine with the set of instances executed on it. The set is closed: for every command
 * it also contains everything that the command depends on. So further commands can be executed on top of it in the
 * right order, and a replica can install the checkpoint of another even if each has executed something that the other
 * has not. Commands that only this replica had executed are executed again.
 *
 * <p>An instance can be dropped once every replica has it in a durable checkpoint. If too many instances are kept,
 * those that a majority has in durable checkpoints are dropped as well. Two state machines cannot be merged, so two
 * replicas must never each drop something that the other lacks. Three rules ensure that:
 *
 * <ol>
 *   <li>Each checkpoint of a replica contains its previous one.
 *   <li>A replica counts another's checkpoint towards the majority only if its own new checkpoint contains all of it.
 *   <li>A replica that installs a checkpoint drops no more than the sender has dropped, and is sent the rest.
 * </ol>
 *
 * <p>Any two majorities share a replica, and one of them counted a checkpoint of it that is no older than the other's.
 * Whoever dropped on the strength of that majority has executed all that the other allowed to drop. So if a replica lacks
 * something that a second has dropped, it can install the second's checkpoint, without help from a third.
 */
final class Checkpointing {
    private final EPaxosOptions options;
    private final Execution execution;

    Checkpointing(EPaxosOptions options, Execution execution) {
        this.options = options;
        this.execution = execution;
    }

    /** Starts a checkpoint when {@code checkpointEvery} commands have been executed since the last one. */
    void beginWhenDue(Step step) {
        Checkpoints checkpoints = step.state().checkpoints();
        long executions = step.state().waits().executions();
        boolean underWay =
                checkpoints.cut().isPresent() || checkpoints.written().isPresent();
        if (!underWay && executions - checkpoints.takenAt() >= options.checkpointEvery()) {
            begin(step);
        }
    }

    private static void begin(Step step) {
        EPaxosState state = step.state();
        List<Commit> beyond =
                executedBetween(state, state.executed(), state.spaces().highest());
        Checkpoint cut = new Checkpoint(
                Bytes.EMPTY, state.executed(), beyond, state.conflicts().settled());
        Checkpoints begun = state.checkpoints().begun(cut, state.waits().executions());
        step.become(state.withCheckpoints(begun));
        step.effects().takeSnapshot(begun.asked());
    }

    /** Returns the executed instances above some numbers and up to others. None of them may have been dropped. */
    private static List<Commit> executedBetween(EPaxosState state, Deps above, Deps upTo) {
        List<Commit> executed = new ArrayList<>();
        for (int place = 0; place < state.replicas().size(); place++) {
            Space space = state.space(place);
            for (long number = above.at(place) + 1; number <= upTo.at(place); number++) {
                if (space.isExecuted(number)) {
                    executed.add(new Commit(
                            state.replicas().instance(place, number),
                            space.get(number).value()));
                }
            }
        }
        return executed;
    }

    /** Replaces the whole journal by the checkpoint, now that the snapshot of the state machine has been taken. */
    void onSnapshotTaken(Step step, long token, Bytes machine) {
        Checkpoints checkpoints = step.state().checkpoints();
        if (token != checkpoints.asked() || checkpoints.cut().isEmpty()) {
            return;
        }
        Checkpoint cut = checkpoints.cut().get();
        Checkpoint complete = new Checkpoint(machine, cut.executed(), cut.beyond(), cut.conflicts());
        trim(step, cut.executed());
        step.become(step.state().withCheckpoints(checkpoints.written(complete)));
        step.effects().checkpoint(journal(step.state(), complete));
        step.effects().notifyPersisted(WriteToken.ofCheckpoint(token));
    }

    /** Returns the records of the checkpoint and of every instance that is kept. */
    private static List<JournalRecord> journal(EPaxosState state, Checkpoint checkpoint) {
        List<JournalRecord> records = new ArrayList<>();
        records.add(new Checkpointed(checkpoint, state.trimmed()));
        for (int place = 0; place < state.replicas().size(); place++) {
            Space space = state.space(place);
            for (long number = space.trimmed() + 1; number <= space.highest(); number++) {
                InstanceState kept = space.get(number);
                if (kept != null) {
                    Instance instance = state.replicas().instance(place, number);
                    records.add(new InstanceChanged(instance, written(state, instance, kept)));
                }
            }
        }
        return records;
    }

    /** Returns an instance as it must be persisted. If its commit is being written, it is persisted as committed. */
    private static InstanceState written(EPaxosState state, Instance instance, InstanceState kept) {
        if (state.attempts().find(instance.key()) instanceof Committing committing) {
            return kept.committed(committing.value());
        }
        return kept.isExecuted() ? kept.notExecuted() : kept;
    }

    /** Records that the checkpoint is durable. */
    void onPersisted(Step step, long token) {
        Checkpoints checkpoints = step.state().checkpoints();
        if (token == checkpoints.asked() && checkpoints.written().isPresent()) {
            step.become(step.state()
                    .withCheckpoints(checkpoints.persisted(step.replicas().self())));
        }
    }

    /** Drops the instances that are no longer needed, before a checkpoint with these executed ones is written. */
    private void trim(Step step, Deps cut) {
        EPaxosState state = step.state();
        Deps droppable = everywhere(state);
        if (state.executed().sum() - state.trimmed().union(droppable).sum() > options.maxRetained()) {
            droppable = droppable.union(atAMajority(state, cut));
        }
        for (int place = 0; place < droppable.size(); place++) {
            Space trimmed = step.state().space(place).trimmed(droppable.at(place));
            step.become(step.state().withSpace(place, trimmed));
        }
    }

    /** Returns the instances that all replicas have in durable checkpoints. */
    private static Deps everywhere(EPaxosState state) {
        Deps all = own(state);
        for (int place = 0; place < state.replicas().size(); place++) {
            all = all.intersection(state.checkpoints().durable().valueAt(place));
        }
        return all;
    }

    /**
     * Returns the instances that a majority has in durable checkpoints: this replica, and those whose checkpoints are
     * the largest within its new one.
     */
    private static Deps atAMajority(EPaxosState state, Deps cut) {
        Checkpoints heard = state.checkpoints();
        List<Deps> within = new ArrayList<>();
        for (int place = 0; place < state.replicas().size(); place++) {
            if (place != state.replicas().place()) {
                within.add(Stream.of(
                                heard.durable().valueAt(place), heard.reached().valueAt(place))
                        .filter(theirs -> theirs.isWithin(cut))
                        .findFirst()
                        .orElse(Deps.none(cut.size())));
            }
        }
        return within.stream()
                .sorted(Comparator.comparingLong(Deps::sum).reversed())
                .limit(state.replicas().slowQuorum() - 1)
                .reduce(own(state), Deps::intersection);
    }

    private static Deps own(EPaxosState state) {
        return state.checkpoints().durable().valueAt(state.replicas().place());
    }

    /** Sends the latest checkpoint to a replica that asks for an instance which has been dropped here. */
    static void offer(Step step, NodeId to) {
        EPaxosState state = step.state();
        state.checkpoints().offered().ifPresent(checkpoint -> {
            List<Commit> kept = executedBetween(state, state.trimmed(), checkpoint.executed());
            // Its conflicts may name an own instance, whose number a crash would free for another command.
            step.effects().awaitPersisted();
            step.send(to, new Snapshot(checkpoint, state.trimmed(), kept));
        });
    }

    /** Installs another replica's checkpoint, because this replica lacks instances that the other has dropped. */
    void onSnapshot(Step step, Snapshot snapshot) {
        EPaxosState state = step.state();
        Checkpoint theirs = snapshot.checkpoint();
        boolean useful =
                !theirs.executed().isWithin(state.executed()) && state.trimmed().isWithin(theirs.executed());
        step.explain(() -> EPaxosReasons.installs(useful));
        if (!useful) {
            // The checkpoint has nothing new, or it lacks something that this replica could not execute again.
            return;
        }
        step.effects().restore(theirs.machine());
        step.become(state.withConflicts(state.conflicts().union(theirs.conflicts()))
                .withCheckpoints(
                        state.checkpoints().afterInstall(state.waits().executions() - options.checkpointEvery())));
        List<Instance> again = new ArrayList<>();
        Deps trimmed = state.trimmed().union(snapshot.trimmed());
        for (int place = 0; place < trimmed.size(); place++) {
            jump(step, place, trimmed.at(place), again);
        }
        snapshot.kept().forEach(commit -> executedThere(step, commit));
        theirs.beyond().forEach(commit -> executedThere(step, commit));
        execution.onRestored(step, again);
    }

    private static void jump(Step step, int place, long upTo, List<Instance> again) {
        NodeId replica = step.replicas().all().get(place);
        Space space = step.state().space(place);
        step.become(step.state().withSpace(place, space.restartedAt(upTo)));
        for (long number = space.trimmed() + 1; number <= space.highest(); number++) {
            InstanceState known = space.get(number);
            Instance instance = new Instance(replica, number);
            if (known != null && number <= upTo) {
                settle(step, instance, known);
            } else if (known != null && known.isExecuted() && !known.noOp()) {
                step.awaits(instance, known);
                again.add(instance);
            }
        }
    }

    /**
     * Ends the work on an instance that the installed checkpoint covers, so that it no longer waits for execution. The
     * checkpoint's conflicts show if it was a no-op. A waiting client's command is proposed again, because its result
     * is not known here; the session table makes a write take effect once.
     */
    private static void settle(Step step, Instance instance, InstanceState known) {
        known.command()
                .ifPresent(command -> step.become(step.state()
                        .withConflicts(
                                step.state().conflicts().noOp(step.place(instance), instance.number(), command))));
        step.abandon(instance);
        step.loseClient(instance);
    }

    private static void executedThere(Step step, Commit commit) {
        Instance instance = commit.instance();
        if (instance.number() <= step.state().space(instance).trimmed()) {
            return;
        }
        InstanceState known = step.state().instance(instance).committed(commit.value());
        step.put(instance, known);
        step.put(instance, known.executedAs(0));
        settle(step, instance, known);
    }
}
