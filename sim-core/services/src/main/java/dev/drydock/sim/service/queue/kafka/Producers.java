package dev.drydock.sim.service.queue.kafka;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Timer;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.service.queue.IntQueue;
import dev.drydock.sim.service.queue.Ledger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The messages that producers keep while the broker is down. Those of a server share the fate of its process. */
final class Producers {
    private final Kafka kafka;
    private final Ledger ledger;
    private final Buffer unsent = new Buffer();
    /** The messages of the producers that were frozen or cut off when the broker came back. */
    private final Map<Boot, Buffer> stranded = new LinkedHashMap<>();
    /** The names of their keys by row, if a witness needs them. */
    private final Map<Integer, String> keys = new TreeMap<>();

    private final Timer deliveryTimeout;

    /** Messages in the order in which they were published, and their partitions. */
    private static final class Buffer {
        final IntQueue rows = new IntQueue();
        final IntQueue partitions = new IntQueue();

        void add(int row, int partition) {
            rows.add(row);
            partitions.add(partition);
        }
    }

    Producers(Kafka kafka) {
        this.kafka = kafka;
        this.ledger = kafka.parts.ledger();
        this.deliveryTimeout = kafka.parts.simulation().timer(this::expire);
    }

    /** Sends a new message after the earlier ones of its producer, or keeps it. */
    void send(int row, int partition, String key) {
        if (!kafka.isDown()) {
            if (!stranded.isEmpty()) {
                catchUp(ledger.producer(row));
            }
            kafka.append(row, partition, key);
            return;
        }
        unsent.add(row, partition);
        if (key != null) {
            keys.put(row, key);
        }
        if (unsent.rows.size() == 1) {
            deliveryTimeout.arm(kafka.spec.deliveryTimeoutNanos());
        }
    }

    private long age(int row) {
        return kafka.parts.simulation().now() - ledger.messages().published(row);
    }

    private void expire() {
        while (!unsent.rows.isEmpty()) {
            long left = kafka.spec.deliveryTimeoutNanos() - age(unsent.rows.at(0));
            if (left > 0) {
                deliveryTimeout.arm(left);
                return;
            }
            unsent.partitions.take();
            int row = unsent.rows.take();
            Boot producer = ledger.producer(row);
            lose(row, producer != null && producer.isOver());
        }
    }

    private void lose(int row, boolean withProducer) {
        keys.remove(row);
        if (withProducer) {
            ledger.refused(row, Ended.FAILED, "its producer stopped while the broker was down");
        } else {
            ledger.refused(row, Ended.TIMED_OUT, "the broker was down for longer than deliveryTimeout");
        }
    }

    /** Sends what the producers have kept, as far as the broker can hear them. */
    void brokerIsBack() {
        deliveryTimeout.cancel();
        List.copyOf(stranded.keySet()).forEach(this::await);
        while (!unsent.rows.isEmpty()) {
            int row = unsent.rows.take();
            int partition = unsent.partitions.take();
            Boot producer = ledger.producer(row);
            if (producer == null || producer.isHeard()) {
                kafka.append(row, partition, keys.remove(row));
            } else {
                Buffer own = stranded.computeIfAbsent(producer, any -> new Buffer());
                own.add(row, partition);
                if (own.rows.size() == 1) {
                    await(producer);
                }
            }
        }
    }

    private void await(Boot producer) {
        producer.await(() -> catchUp(producer));
    }

    /** Empties the buffer of a producer that is heard again, or has gone down. */
    private void catchUp(Boot producer) {
        Buffer own = kafka.isDown() ? null : stranded.remove(producer);
        while (own != null && !own.rows.isEmpty()) {
            int row = own.rows.take();
            int partition = own.partitions.take();
            if (producer.isOver() || age(row) >= kafka.spec.deliveryTimeoutNanos()) {
                lose(row, true);
            } else {
                ledger.sentLate(row);
                kafka.append(row, partition, keys.remove(row));
            }
        }
    }

    /** Returns the rows of all their messages. */
    IntStream held() {
        return IntStream.concat(
                unsent.rows.stream(), stranded.values().stream().flatMapToInt(own -> own.rows.stream()));
    }
}
