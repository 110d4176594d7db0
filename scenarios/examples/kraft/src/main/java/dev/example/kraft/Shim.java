package dev.example.kraft;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Host;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.internals.BatchMemoryPool;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.snapshot.SnapshotReader;

/** Fits the adapter to the signatures of Kafka 4.4. The folder {@code old} has this class for 3.5. */
final class Shim {
    private static final ListenerName LISTENER = new ListenerName("CONTROLLER");

    final KafkaRaftClient<Bytes> client;
    final Transport transport;
    final JournalLog log;
    private final Time time;

    Shim(KraftOptions options, Start start, Host host, Runnable turn) {
        int self = start.self().number();
        Map<Integer, InetSocketAddress> voters = new TreeMap<>();
        start.members()
                .forEach(node -> voters.put(node.number(), InetSocketAddress.createUnresolved(node.toString(), 9093)));
        Map<String, Integer> settings = Map.of(
                QuorumConfig.QUORUM_FETCH_TIMEOUT_MS_CONFIG, options.fetchTimeoutMs(),
                QuorumConfig.QUORUM_ELECTION_TIMEOUT_MS_CONFIG, options.electionTimeoutMs(),
                QuorumConfig.QUORUM_LINGER_MS_CONFIG, options.lingerMs());
        time = new HostTime(host);
        transport = new Channel(host);
        log = new Log(options, start, transport);
        client = Internals.newClient(
                OptionalInt.of(self),
                new Uuid(1, self),
                new CommandCodec(),
                transport,
                new Inbox(host, turn),
                log,
                new BatchMemoryPool(5, KafkaRaftClient.MAX_BATCH_SIZE_BYTES),
                time,
                new HostExpiry(host),
                Internals.FETCH_WAIT_MS,
                true,
                "drydock",
                List.of(),
                Endpoints.fromInetSocketAddresses(Map.of(LISTENER, voters.get(self))),
                new SupportedVersionRange((short) 0, (short) 1),
                HostLogger.context(host),
                new Random(host.seed()),
                new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, settings, false)));
        client.initialize(voters, new Votes(start, transport), new Metrics(time), ignored -> {});
    }

    long append(int epoch, Bytes record) {
        long offset = client.prepareAppend(epoch, List.of(record));
        client.schedulePreparedAppend();
        return offset;
    }

    CompletionStage<RaftResponse.Outbound> handle(int call, ApiMessage data) {
        return client.handle(
                new RaftRequest.Inbound(LISTENER, call, data.highestSupportedVersion(), data, time.milliseconds()));
    }

    static boolean asksForPreVotes(QuorumState quorum) {
        return quorum.isProspective();
    }

    interface Listener extends RaftClient.Listener<Bytes> {
        @Override
        default void handleLoadBootstrap(SnapshotReader<Bytes> reader) {
            reader.close();
        }
    }

    private record Queued(RaftMessage message, CompletableFuture<RaftMessage> future)
            implements RaftMessageQueue.QueueEntry {}

    private static final class Inbox extends PollLoop<RaftMessageQueue.QueueEntry> implements RaftMessageQueue {
        Inbox(Host host, Runnable turn) {
            super(host, turn);
        }

        @Override
        public Optional<QueueEntry> poll(long timeoutMs) {
            return take(timeoutMs);
        }

        @Override
        public CompletionStage<RaftMessage> add(RaftMessage message) {
            var entry = new Queued(message, new CompletableFuture<>());
            put(entry);
            return entry.future();
        }
    }

    private static final class Channel extends Transport implements NetworkChannel {
        Channel(Host host) {
            super(host);
        }

        @Override
        public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
            var response = new CompletableFuture<RaftResponse.Inbound>();
            Node to = request.destination();
            ask(
                    to.id(),
                    request,
                    data -> response.complete(new RaftResponse.Inbound(request.correlationId(), data, to)));
            return response;
        }

        @Override
        public ListenerName listenerName() {
            return LISTENER;
        }

        @Override
        public void close() {}
    }

    private static final class Log extends JournalLog {
        Log(KraftOptions options, Start start, Transport transport) {
            super(options, start, transport::persist);
        }

        @Override
        public LogAppendInfo appendAsFollower(Records records, int epoch) {
            return append(records, epoch);
        }

        @Override
        public LogFetchInfo read(long offset, Isolation isolation, int maxBytes) {
            return batchesFrom(offset, isolation, maxBytes);
        }

        @Override
        public void updateHighWatermark(LogOffsetMetadata mark) {
            commit(mark.offset());
        }
    }

    private record Votes(Start start, Transport transport) implements QuorumStateStore {
        @Override
        public Optional<ElectionState> readElectionState() {
            return Election.recover(start);
        }

        /** Keeps only what Kafka's file format does. */
        @Override
        public void writeElectionState(ElectionState state, KRaftVersion version) {
            transport.persist(new Election(
                    ElectionState.fromQuorumStateData(state.toQuorumStateData(version.quorumStateVersion()))));
        }

        @Override
        public Path path() {
            return Path.of("journal");
        }

        @Override
        public void clear() {
            throw new UnsupportedOperationException("a vote must not be deleted");
        }
    }
}
