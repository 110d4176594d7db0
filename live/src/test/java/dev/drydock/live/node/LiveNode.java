package dev.drydock.live.node;

import dev.drydock.engine.node.NodeClock;
import dev.drydock.live.journal.NodeJournal;
import dev.drydock.live.node.DriverContract.Text;
import dev.drydock.live.process.Events;
import dev.drydock.live.transport.Transport;
import dev.drydock.live.wire.Codec;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.Start.Condition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** A live node with a journal that makes random numbers of writes durable. */
final class LiveNode implements DriverContract.DrivenNode, NodeJournal, Transport<Text>, Codec<JournalRecord> {
    private static final List<NodeId> MEMBERS = List.of(new NodeId(1), new NodeId(2));

    private final SplittableRandom random;
    private final Events events;
    private Consumer<Object> left;
    private Driver<Integer, Text> driver;
    private JournalProgress writes;
    private long asked;

    LiveNode(long seed, Events events) {
        this.random = new SplittableRandom(seed);
        this.events = events;
    }

    @Override
    public void start(Protocol<Integer, Text> protocol, Consumer<Object> hears) {
        left = hears;
        asked = 0;
        writes = new JournalProgress(() -> {});
        NodeStatus standing = new NodeStatus(MEMBERS.getFirst(), MEMBERS);
        driver = new Driver<>(
                protocol,
                new Driver.Components<>(
                        this,
                        this,
                        this,
                        new NodeClock(0, 0),
                        new WaitingRequests(100, Long.MAX_VALUE),
                        standing,
                        new NodeEvents(events, standing, false),
                        new Counters()),
                new StepTimes("n1"));
        driver.start(Start.fresh(MEMBERS.getFirst(), MEMBERS));
    }

    @Override
    public void request(ClientRequest request) {
        driver.request(new PendingRequest(request, 0) {
            @Override
            void answered(Reply reply) {
                left.accept(request.id());
            }

            @Override
            void givenUp(String why) {}

            @Override
            void refusedAsHalted(String reason) {
                left.accept(request.id());
            }
        });
    }

    @Override
    public void advance() {
        writes.durable(random.nextLong(writes.durable(), asked + 1));
        driver.durable(writes.durable());
    }

    @Override
    public long durable() {
        return writes.durable();
    }

    @Override
    public void crash() {
        driver = null;
    }

    @Override
    public void send(int to, Text message) {
        left.accept(message);
    }

    @Override
    public long append(byte[] record) {
        return ++asked;
    }

    @Override
    public long checkpoint(List<byte[]> records) {
        return ++asked;
    }

    @Override
    public byte[] encode(JournalRecord record) {
        return new byte[0];
    }

    @Override
    public JournalRecord decode(ByteBuffer bytes) {
        throw new UnsupportedOperationException("no record is read");
    }

    @Override
    public long schema() {
        return 0;
    }

    @Override
    public Found found() {
        return new Found(List.of(), Condition.INTACT);
    }

    @Override
    public void cut(Set<Integer> nodes, Set<Integer> from) {}

    @Override
    public void impair(Impairment impairment) {}

    @Override
    public void close() {}
}
