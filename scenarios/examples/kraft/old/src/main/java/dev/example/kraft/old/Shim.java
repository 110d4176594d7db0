package dev.example.kraft.old;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Host;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.Records;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftConfig;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.internals.BatchMemoryPool;

/** Fits the adapter to the signatures of Kafka 3.5. */
final class Shim {
    final KafkaRaftClient<Bytes> client;
    final Transport transport;
    final JournalLog log;
    private final Time time;

    Shim(KraftOptions options, Start start, Host host, Runnable turn) {
        Map<Integer, RaftConfig.AddressSpec> voters = new TreeMap<>();
        start.members().forEach(node -> voters.put(node.number(), RaftConfig.UNKNOWN_ADDRESS_SPEC_INSTANCE));
        var config = new RaftConfig(
                voters,
                RaftConfig.DEFAULT_QUORUM_REQUEST_TIMEOUT_MS,
                RaftConfig.DEFAULT_QUORUM_RETRY_BACKOFF_MS,
                options.electionTimeoutMs(),
                RaftConfig.DEFAULT_QUORUM_ELECTION_BACKOFF_MAX_MS,
                options.fetchTimeoutMs(),
                options.lingerMs());
        time = new HostTime(host);
        transport = new Channel(host);
        log = new Log(options, start, transport);
        client = Internals.newClient(
                new CommandCodec(),
                transport,
                new Inbox(host, turn),
                log,
                new Votes(start, transport),
                new BatchMemoryPool(5, KafkaRaftClient.MAX_BATCH_SIZE_BYTES),
                time,
                new Metrics(time),
                new HostExpiry(host),
                Internals.FETCH_WAIT_MS,
                "drydock",
                OptionalInt.of(start.self().number()),
                HostLogger.context(host),
                new Random(host.seed()),
                config);
        client.initialize();
    }

    long append(int epoch, Bytes record) {
        return client.scheduleAtomicAppend(epoch, List.of(record));
    }

    CompletionStage<RaftResponse.Outbound> handle(int call, ApiMessage data) {
        var request = new RaftRequest.Inbound(call, data, time.milliseconds());
        client.handle(request);
        return request.completion;
    }

    static boolean asksForPreVotes(QuorumState quorum) {
        return false;
    }

    interface Listener extends RaftClient.Listener<Bytes> {}

    private static final class Inbox extends PollLoop<RaftMessage> implements RaftMessageQueue {
        Inbox(Host host, Runnable turn) {
            super(host, turn);
        }

        @Override
        public RaftMessage poll(long timeoutMs) {
            return take(timeoutMs).orElse(null);
        }

        @Override
        public void add(RaftMessage message) {
            put(message);
        }
    }

    private static final class Channel extends Transport implements NetworkChannel {
        Channel(Host host) {
            super(host);
        }

        @Override
        public void send(RaftRequest.Outbound request) {
            int to = request.destinationId();
            ask(
                    to,
                    request,
                    data -> request.completion.complete(new RaftResponse.Inbound(request.correlationId(), data, to)));
        }

        @Override
        public void updateEndpoint(int node, RaftConfig.InetAddressSpec address) {}
    }

    private static final class Log extends JournalLog {
        Log(KraftOptions options, Start start, Transport transport) {
            super(options, start, transport::persist);
        }

        @Override
        public LogAppendInfo appendAsFollower(Records records) {
            return append(records, Integer.MAX_VALUE);
        }

        @Override
        public LogFetchInfo read(long offset, Isolation isolation) {
            return batchesFrom(offset, isolation, KafkaRaftClient.MAX_FETCH_SIZE_BYTES);
        }

        @Override
        public void updateHighWatermark(LogOffsetMetadata mark) {
            commit(mark.offset);
        }
    }

    private record Votes(Start start, Transport transport) implements QuorumStateStore {
        @Override
        public ElectionState readElectionState() {
            return Election.recover(start).orElse(null);
        }

        @Override
        public void writeElectionState(ElectionState state) {
            transport.persist(new Election(state));
        }

        @Override
        public void clear() {
            throw new UnsupportedOperationException("a vote must not be deleted");
        }
    }
}
