package dev.drydock.raft;

import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.collection.SharedList;
import dev.drydock.raft.log.Entries;
import dev.drydock.raft.log.LogEntry;
import dev.drydock.raft.log.LogEntry.CommandEntry;
import dev.drydock.raft.role.Leader;
import dev.drydock.raft.role.LeaderTasks;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Holds writes for up to {@code batchDelay}, so that several share one AppendEntries and one write to each disk
 * (dissertation §10.2). They wait outside the log, so no other rule knows of them.
 */
final class Batching {
    private static final ToIntFunction<CommandEntry> BYTES = CommandEntry::bytes;

    private final RaftOptions options;
    private final Replication replication;

    Batching(RaftOptions options, Replication replication) {
        this.options = options;
        this.replication = replication;
    }

    /** Adds a write to the batch, and appends that if it is full. A write that does not fit begins the next batch. */
    RaftState hold(RaftState state, Leader leader, CommandEntry write, Effects<RaftMessage> effects) {
        SharedList<CommandEntry> held = leader.tasks().batch();
        long bytes = write.bytes() + (held.isEmpty() ? 0 : held.total(0, held.size(), BYTES));
        if (bytes > options.maxBytesPerAppend() && !held.isEmpty()) {
            RaftState sent = append(state, leader, "is full", effects);
            return hold(sent, (Leader) sent.role(), write, effects);
        }
        Leader holding = leader.withTasks(leader.tasks().withBatch(held.append(write)));
        if (bytes >= options.maxBytesPerAppend() || held.size() + 1 >= options.maxEntriesPerAppend()) {
            return append(state, holding, "is full", effects);
        }
        effects.explain(() -> "holds " + CommandText.brief(write.request().command())
                + " until its batch is full, or batchDelay is over (Raft dissertation §10.2)");
        if (held.isEmpty()) {
            long delay = options.batchDelay().toNanos();
            effects.setTimer(RaftTimer.BATCH, delay, delay);
        }
        return state.withRole(holding);
    }

    RaftState onTimeout(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        if (leader.tasks().batch().isEmpty()) {
            effects.explain(() -> "has nothing to do: no write waits for a batch");
            return state;
        }
        return append(state, leader, "has waited for batchDelay", effects);
    }

    private RaftState append(RaftState state, Leader leader, String why, Effects<RaftMessage> effects) {
        Entries batch =
                Entries.copyOf(List.<LogEntry>copyOf(leader.tasks().batch().toList()));
        long last = state.log().lastIndex();
        effects.explain(() -> "appends " + Reasons.entries(last + 1, last + batch.size()) + ": the batch " + why
                + " (Raft dissertation §10.2)");
        return replication.append(state, leader.withTasks(emptied(leader.tasks(), effects)), batch, effects);
    }

    /** Sends the clients of the held writes elsewhere, when the leader steps down or hands over. */
    static LeaderTasks redirect(LeaderTasks tasks, Optional<NodeId> hint, Effects<RaftMessage> effects) {
        if (tasks.batch().isEmpty()) {
            return tasks;
        }
        tasks.batch().toList().forEach(write -> effects.reply(write.request().id(), new Reply.NotLeader(hint)));
        return emptied(tasks, effects);
    }

    private static LeaderTasks emptied(LeaderTasks tasks, Effects<RaftMessage> effects) {
        effects.cancelTimer(RaftTimer.BATCH);
        return tasks.withBatch(SharedList.empty());
    }
}
