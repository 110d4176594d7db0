package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.epaxos.EPaxosMessage.Progress;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.NodeMap;
import java.util.Optional;

/**
 * The progress of the replicas' checkpoints.
 *
 * @param offered this replica's latest checkpoint, which is sent to replicas that lag behind; empty from an installation
 *     until the next checkpoint
 * @param takenAt number of commands that had been executed when the last checkpoint was started
 * @param asked number of requested snapshots: the token of the last one
 * @param cut volatile: the instances that had been executed when the pending snapshot was requested; empty if there is
 *     none
 * @param written volatile: the checkpoint being written; empty if there is none
 * @param committed volatile: the instances that each other replica has reported as committed
 * @param durable the instances that each replica has in a durable checkpoint; for the others, volatile and as reported
 * @param reached volatile: for each other replica, an earlier value of {@code durable} that has been executed here
 * @param installed volatile: number of checkpoints installed from other replicas
 */
public record Checkpoints(
        Optional<Checkpoint> offered,
        long takenAt,
        long asked,
        Optional<Checkpoint> cut,
        Optional<Checkpoint> written,
        NodeMap<Deps> committed,
        NodeMap<Deps> durable,
        NodeMap<Deps> reached,
        long installed) {

    /** Returns the state before the first checkpoint. */
    static Checkpoints none(Replicas replicas) {
        NodeMap<Deps> nothing = NodeMap.of(replicas.all(), Deps.none(replicas.size()));
        return new Checkpoints(
                Optional.empty(), 0, 0, Optional.empty(), Optional.empty(), nothing, nothing, nothing, 0);
    }

    Checkpoints begun(Checkpoint begun, long executions) {
        return new Checkpoints(
                offered, executions, asked + 1, Optional.of(begun), written, committed, durable, reached, installed);
    }

    Checkpoints written(Checkpoint complete) {
        Optional<Checkpoint> latest = Optional.of(complete);
        return new Checkpoints(
                latest, takenAt, asked, Optional.empty(), latest, committed, durable, reached, installed);
    }

    /** Returns this after the checkpoint being written became durable. */
    Checkpoints persisted(NodeId self) {
        NodeMap<Deps> nowDurable = durable.with(self, written.orElseThrow().executed());
        return new Checkpoints(
                offered, takenAt, asked, cut, Optional.empty(), committed, nowDurable, reached, installed);
    }

    /**
     * Returns this after another replica's report. Its durable checkpoint is noted only once the one before has been
     * executed here, so that {@code reached} advances however far this replica lags.
     */
    Checkpoints heard(NodeId from, Progress progress, Deps executed) {
        Deps before = durable.get(from).orElseThrow();
        boolean advances = before.isWithin(executed);
        return new Checkpoints(
                offered,
                takenAt,
                asked,
                cut,
                written,
                committed.with(from, progress.committed()),
                advances ? durable.with(from, progress.durable()) : durable,
                advances ? reached.with(from, before) : reached,
                installed);
    }

    /**
     * Returns this after another replica's checkpoint replaced the state machine. A pending snapshot is void, since it
     * is of the old one.
     */
    Checkpoints afterInstall(long executions) {
        return new Checkpoints(
                Optional.empty(),
                executions,
                asked,
                Optional.empty(),
                written,
                committed,
                durable,
                reached,
                installed + 1);
    }
}
