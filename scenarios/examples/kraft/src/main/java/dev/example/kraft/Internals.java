package dev.example.kraft;

import dev.drydock.protocol.Bytes;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftMessageQueue;

/** Reaches two members of {@code KafkaRaftClient} that are not public. */
final class Internals {
    /** How long a leader may hold a fetch. The public constructor passes the same value. */
    static final int FETCH_WAIT_MS = 500;

    private Internals() {}

    /** Calls the constructor that takes a queue. The public one creates its own, which blocks. */
    @SuppressWarnings("unchecked")
    static KafkaRaftClient<Bytes> newClient(Object... arguments) {
        Constructor<?> constructor = Arrays.stream(KafkaRaftClient.class.getDeclaredConstructors())
                .filter(candidate -> List.of(candidate.getParameterTypes()).contains(RaftMessageQueue.class))
                .findAny()
                .orElseThrow();
        try {
            constructor.setAccessible(true);
            return (KafkaRaftClient<Bytes>) constructor.newInstance(arguments);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("cannot create a KafkaRaftClient", failed);
        }
    }

    /** Returns the client's role and epoch, which stay up to date. */
    static QuorumState quorum(KafkaRaftClient<?> client) {
        try {
            Method getter = KafkaRaftClient.class.getDeclaredMethod("quorum");
            getter.setAccessible(true);
            return (QuorumState) getter.invoke(client);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("cannot read the role of a KafkaRaftClient", failed);
        }
    }
}
