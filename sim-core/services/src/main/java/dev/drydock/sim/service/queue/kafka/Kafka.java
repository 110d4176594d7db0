package dev.drydock.sim.service.queue.kafka;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Timer;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.service.queue.Broker;
import dev.drydock.sim.service.queue.Consumer;
import dev.drydock.sim.service.queue.IntQueue;
import dev.drydock.sim.service.queue.Ledger;
import dev.drydock.sim.service.queue.Offsets;
import dev.drydock.sim.service.queue.QueueParts;
import dev.drydock.sim.service.queue.cause.MessageCauses;
import dev.drydock.sim.service.queue.cause.QueueRules;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.traffic.KeySource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The partitions of one queue, and its producer, which keeps messages while the broker is down. */
public final class Kafka extends Broker {
    /** What one fetch brings from a partition ({@code max.partition.fetch.bytes}). */
    private static final long FETCH_BYTES = 1 << 20;

    private static final String STOPPED = "its producer stopped while the broker was down";

    final QueueParts parts;
    final KafkaSpec spec;
    final List<Partition> partitions;
    final Group group;
    /** Number of messages that one fetch brings from a partition. */
    final int fetchSize;

    private final Partition[] byNumber;
    private final Ledger ledger;
    private final Partitioner partitioner;
    /** Messages at the producer, and their partitions. */
    private final IntQueue unsent = new IntQueue();

    private final IntQueue unsentTo = new IntQueue();
    /** The names of their keys by row, if a witness needs them. */
    private final Map<Integer, String> unsentKeys = new TreeMap<>();

    /** The producers with such messages that were frozen or cut off when the broker came back. */
    private final Set<Boot> awaited = new LinkedHashSet<>();

    private final Timer deliveryTimeout;
    /** Null unless it is a retry topic. */
    private final EarlyRecords early;
    /** Null unless it is large. */
    private KafkaPrefetcher prefetcher;
    /** Number of messages that it has stored. */
    long stored;

    public Kafka(QueueParts parts, KafkaSpec spec) {
        this(parts, spec, number -> new Partition(parts, number));
    }

    Kafka(QueueParts parts, KafkaSpec spec, IntFunction<Partition> partition) {
        super(parts);
        this.parts = parts;
        this.spec = spec;
        this.ledger = parts.ledger();
        this.partitions =
                IntStream.range(0, spec.allPartitions()).mapToObj(partition).toList();
        this.byNumber = partitions.toArray(new Partition[0]);
        this.fetchSize = (int) Math.max(1, FETCH_BYTES / spec.messageSize());
        this.partitioner = new Partitioner(
                spec,
                parts.contents().keyNames(),
                parts.simulation().stream("service/" + parts.spec().streamName() + "/producer"));
        this.group = spec.groupProtocol() == KafkaSpec.GroupProtocol.CLASSIC
                ? new ClassicGroup(this)
                : new IncrementalGroup(this);
        this.deliveryTimeout = parts.simulation().timer(this::expire);
        long delay = parts.spec().routing().delayNanos().orElse(0);
        this.early = delay == 0 ? null : new EarlyRecords(parts, partitions, delay);
    }

    Partition partition(int number) {
        return byNumber[number];
    }

    @Override
    public void expects(KeySource keys) {
        if (partitions.size() >= KafkaPrefetcher.FROM_PARTITIONS && !spec.ignoreKeys()) {
            prefetcher = new KafkaPrefetcher(keys, partitioner, partitions);
        }
    }

    @Override
    protected void publish(int row, long key) {
        int partition = partitioner.next(key);
        if (prefetcher != null) {
            prefetcher.published();
        }
        String name = ledger.isWatched() ? partitioner.name(key) : null;
        if (!awaited.isEmpty()) {
            catchUp(ledger.producer(row));
        }
        if (!isDown()) {
            append(row, partition(partition), name);
            return;
        }
        unsent.add(row);
        unsentTo.add(partition);
        if (name != null) {
            unsentKeys.put(row, name);
        }
        if (unsent.size() == 1) {
            deliveryTimeout.arm(spec.deliveryTimeoutNanos());
        }
    }

    private void append(int row, Partition partition, String key) {
        stored++;
        ledger.stored(row, partition.number, partition.append(row), key);
        if (early == null) {
            partition.received();
        } else {
            early.add(row, partition);
        }
    }

    private void expire() {
        while (!unsent.isEmpty()) {
            long left = ledger.messages().published(unsent.at(0))
                    + spec.deliveryTimeoutNanos()
                    - parts.simulation().now();
            if (left > 0) {
                deliveryTimeout.arm(left);
                return;
            }
            unsentTo.take();
            unsentKeys.remove(unsent.at(0));
            Boot producer = ledger.producer(unsent.at(0));
            if (producer == null || !(producer.isOver() || awaited.contains(producer))) {
                ledger.refused(unsent.take(), Ended.TIMED_OUT, "the broker was down for longer than deliveryTimeout");
            } else {
                ledger.refused(unsent.take(), Ended.FAILED, STOPPED);
            }
        }
    }

    @Override
    protected Consumer consumer(SimServer server, int core) {
        return new KafkaConsumer(this, server, core);
    }

    @Override
    public List<Offsets> offsets() {
        return partitions.stream()
                .map(each -> new Offsets(each.committed(), each.end(), each.isBlockedByPoison()))
                .toList();
    }

    @Override
    protected void goesDown() {
        // Logs and offsets are on disk. Consumers notice at their next poll.
        partitions.forEach(partition -> partition.brokerIsDown(true));
    }

    @Override
    protected void comesUp() {
        partitions.forEach(partition -> partition.brokerIsDown(false));
        sendUnsent();
        group.resume();
    }

    /** Empties the buffers of the producers that the broker can hear. That of a dead one has gone with it. */
    private void sendUnsent() {
        if (isDown()) {
            return;
        }
        for (int left = unsent.size(); left > 0; left--) {
            int row = unsent.take();
            int partition = unsentTo.take();
            Boot producer = ledger.producer(row);
            if (producer == null || producer.isHeard()) {
                append(row, partition(partition), unsentKeys.remove(row));
            } else if (producer.isOver()) {
                unsentKeys.remove(row);
                ledger.refused(row, Ended.FAILED, STOPPED);
            } else {
                unsent.add(row);
                unsentTo.add(partition);
                ledger.overtaken(row);
                if (awaited.add(producer)) {
                    producer.await(() -> catchUp(producer));
                }
            }
        }
        if (unsent.isEmpty()) {
            deliveryTimeout.cancel();
        }
    }

    /** Lets a producer that is heard again empty its buffer, before it sends anything new. */
    private void catchUp(Boot producer) {
        if (!awaited.remove(producer) || unsent.isEmpty()) {
            return;
        }
        if (!producer.isOver()) {
            long late = parts.simulation().now() - ledger.messages().published(unsent.at(0));
            partitions.forEach(each -> each.lane.lose(Reason.OUTAGE, (double) late));
        }
        sendUnsent();
    }

    @Override
    protected IntStream held() {
        return IntStream.concat(
                unsent.stream(),
                partitions.stream()
                        .filter(each -> each.end() > each.committed())
                        .flatMapToInt(Partition::held));
    }

    @Override
    protected void explainRest(MessageCauses causes) {
        causes.left(unsent.stream(), Reason.OUTAGE);
        for (Partition partition : partitions) {
            if (partition.unread() + partition.early == 0) {
                continue;
            }
            Reason crowding = partition.owner == null ? null : partition.owner.crowding();
            int sharing = partition.owner == null ? 1 : partition.owner.partitions();
            causes.left(partition.held(), partition.lane, sharing, row -> crowding);
        }
    }

    @Override
    public QueueRules rules(QueueRules.Trial trial) {
        return new KafkaRules(trial, spec, group.missedStopped, group.restarts, group.expiries);
    }

    @Override
    protected void ends(long now) {
        partitions.forEach(partition -> partition.endPause(now));
    }
}
