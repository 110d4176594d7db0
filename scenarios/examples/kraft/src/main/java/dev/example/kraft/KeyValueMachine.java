package dev.example.kraft;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueStore;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Packer;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.Unpacker;
import dev.drydock.protocol.guest.Host;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.SnapshotReader;

/** Drydock's key-value store, in the place of Kafka's controller. Reads go through the log, to be linearizable. */
final class KeyValueMachine implements Shim.Listener {
    private final Host host;
    private final Shim kraft;
    private final int self;
    private final int snapshotEvery;
    private final KeyValueStore store = new KeyValueStore();
    private final Map<OffsetAndEpoch, RequestId> waiting = new HashMap<>();
    private LeaderAndEpoch leader = LeaderAndEpoch.UNKNOWN;
    private OffsetAndEpoch applied = new OffsetAndEpoch(0, 0);
    private OffsetAndEpoch lastSnapshot = applied;
    /** Covers every record ever applied, so two nodes that disagreed differ until one loads the other's snapshot. */
    private int hash;

    KeyValueMachine(KraftOptions options, Start start, Host host, Shim kraft) {
        this.host = host;
        this.kraft = kraft;
        this.self = start.self().number();
        this.snapshotEvery = options.snapshotEvery();
    }

    void serve(ClientRequest request) {
        if (!leader.isLeader(self)) {
            host.reply(
                    request.id(),
                    new Reply.NotLeader(
                            leader.leaderId().stream().mapToObj(NodeId::new).findAny()));
            return;
        }
        try {
            long offset = kraft.append(leader.epoch(), CommandCodec.encode((KeyValueCommand) request.command()));
            waiting.put(new OffsetAndEpoch(offset, leader.epoch()), request.id());
        } catch (NotLeaderException resigned) {
            host.reply(request.id(), new Reply.NotLeader(Optional.empty()));
        }
    }

    String reached() {
        return "offset " + applied.offset() + ", hash " + Integer.toHexString(hash);
    }

    @Override
    public void handleLeaderChange(LeaderAndEpoch changed) {
        leader = changed;
        host.log("The application is notified of " + changed);
    }

    /** Applies the records in a task, because KRaft may call this from a future, which would swallow an exception. */
    @Override
    public void handleCommit(BatchReader<Bytes> reader) {
        host.execute(() -> {
            try (reader) {
                reader.forEachRemaining(this::apply);
            }
            if (applied.offset() - lastSnapshot.offset() >= snapshotEvery) {
                takeSnapshot();
            }
        });
    }

    private void apply(Batch<Bytes> batch) {
        long offset = batch.baseOffset();
        for (Bytes record : batch) {
            hash = 31 * hash + Arrays.hashCode(record.toArray());
            Result result = store.apply(CommandCodec.decode(record));
            RequestId request = waiting.remove(new OffsetAndEpoch(offset++, batch.epoch()));
            if (request != null) {
                host.reply(request, new Reply.Answered(result));
            }
        }
        applied = new OffsetAndEpoch(batch.lastOffset() + 1, batch.epoch());
    }

    /** Keeps the log since the previous snapshot, for followers that are only a little behind. */
    private void takeSnapshot() {
        kraft.client.createSnapshot(applied, 0).ifPresent(writer -> {
            try (writer) {
                writer.append(List.of(new Packer()
                        .number(Integer.toUnsignedLong(hash))
                        .bytes(store.snapshot())
                        .packed()));
                writer.freeze();
            }
        });
        kraft.log.deleteBeforeSnapshot(lastSnapshot);
        lastSnapshot = applied;
    }

    @Override
    public void handleLoadSnapshot(SnapshotReader<Bytes> reader) {
        host.execute(() -> {
            try (reader) {
                reader.forEachRemaining(batch -> batch.forEach(this::restore));
                applied = reader.snapshotId();
                lastSnapshot = applied;
            }
        });
    }

    private void restore(Bytes snapshot) {
        var in = new Unpacker(snapshot);
        hash = (int) in.number();
        store.restore(in.bytes());
    }
}
