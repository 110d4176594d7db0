package dev.drydock.scenario.recount;

import static dev.drydock.scenario.recount.Fields.read;

import dev.drydock.sim.service.queue.Broker;
import dev.drydock.sim.service.queue.QueueParts;
import java.util.List;
import java.util.stream.Stream;

/** The state of a queue's consumers and partitions, read after each event. */
final class QueueSamples {

    final QueueParts parts;
    final QueueLevel running = new QueueLevel();
    final QueueLevel busy = new QueueLevel();
    final QueueLevel lag = new QueueLevel();
    final QueueLevel backlog = new QueueLevel();
    /** By partition: 1 while it has no working consumer. */
    final List<QueueLevel> paused;

    private final Broker broker;
    private final List<?> hosts;
    private final List<?> partitions;

    QueueSamples(Object service) {
        parts = (QueueParts) read(service, "parts");
        broker = (Broker) read(service, "broker");
        hosts = (List<?>) read(read(service, "consumers"), "hosts");
        partitions = broker.offsets().isEmpty() ? List.of() : (List<?>) read(broker, "partitions");
        paused = Stream.generate(QueueLevel::new).limit(partitions.size()).toList();
    }

    boolean isKafka() {
        return !partitions.isEmpty();
    }

    void take(long now, QueueLog log) {
        int on = 0;
        int handling = 0;
        for (Object host : hosts) {
            for (Object consumer : host == null ? List.of() : (List<?>) read(host, "consumers")) {
                on += read(consumer, "phase").toString().equals("OFF") ? 0 : 1;
                handling += hasMessage(consumer) ? 1 : 0;
            }
        }
        running.set(now, on);
        busy.set(now, handling);
        backlog.set(now, log.waiting.last() + (isKafka() ? 0 : log.delivered.last() - handling));
        if (isKafka()) {
            lag.set(
                    now,
                    broker.offsets().stream()
                            .mapToLong(each -> each.end() - each.committed())
                            .sum());
        }
        for (int at = 0; at < partitions.size(); at++) {
            Object member = read(partitions.get(at), "owner");
            paused.get(at).set(now, member != null && works(member) ? 0 : 1);
        }
    }

    private static boolean hasMessage(Object consumer) {
        return (int) read(consumer, "row") >= 0;
    }

    /** A membership can outlive its consumer. */
    private static boolean works(Object member) {
        Object consumer = read(member, "consumer");
        return member.equals(read(consumer, "member"))
                && !(boolean) read(consumer, "frozen")
                && !(hasMessage(consumer) && (boolean) read(consumer, "hung"));
    }
}
