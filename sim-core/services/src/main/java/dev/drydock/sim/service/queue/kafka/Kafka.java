package dev.drydock.sim.service.queue.kafka;

import dev.drydock.sim.service.queue.Broker;
import dev.drydock.sim.service.queue.Consumer;
import dev.drydock.sim.service.queue.Ledger;
import dev.drydock.sim.service.queue.Offsets;
import dev.drydock.sim.service.queue.QueueParts;
import dev.drydock.sim.service.queue.cause.MessageCauses;
import dev.drydock.sim.service.queue.cause.QueueRules;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.traffic.KeySource;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The partitions of one queue, with its producers and its consumer group. */
public final class Kafka extends Broker {
    /** What one fetch brings from a partition ({@code max.partition.fetch.bytes}). */
    private static final long FETCH_BYTES = 1 << 20;

    final QueueParts parts;
    final KafkaSpec spec;
    final List<Partition> partitions;
    final Group group;
    /** Number of messages that one fetch brings from a partition. */
    final int fetchSize;

    private final Partition[] byNumber;
    private final Ledger ledger;
    private final Partitioner partitioner;
    private final Producers producers;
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
        this.producers = new Producers(this);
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
        producers.send(row, partition, name);
    }

    void append(int row, int number, String key) {
        Partition partition = partition(number);
        stored++;
        ledger.stored(row, partition.number, partition.append(row), key);
        if (early == null) {
            partition.received();
        } else {
            early.add(row, partition);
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
        producers.brokerIsBack();
        group.resume();
    }

    @Override
    protected IntStream held() {
        return IntStream.concat(
                producers.held(),
                partitions.stream()
                        .filter(each -> each.end() > each.committed())
                        .flatMapToInt(Partition::held));
    }

    @Override
    protected void explainRest(MessageCauses causes) {
        causes.left(producers.held(), Reason.OUTAGE);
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
}
