package dev.drydock.scenario.recount;

import dev.drydock.engine.balance.QueueWitness;
import dev.drydock.sim.service.queue.Messages;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes down what happens to the messages of one queue. */
final class QueueLog implements QueueWitness {

    final ServiceSpec spec;
    /** In the order of their serial numbers. */
    final List<Stay> stays = new ArrayList<>();

    final List<Long> rebalances = new ArrayList<>();
    final QueueLevel waiting = new QueueLevel();
    final QueueLevel delivered = new QueueLevel();
    QueueSamples samples;

    private final Map<String, QueueLog> logs;
    /** Of all queues, in order. */
    private final List<Event> events;

    private final Map<Integer, Stay> byRow = new HashMap<>();
    private Stay source;

    /** One copy of a message in one queue. */
    static final class Stay {
        final QueueLog queue;
        final long since;
        /** The number of events before it. */
        final int place;

        final long key;
        final QueueMessage message;
        /** Where it went on, by the place of the event that gave it up. */
        final Map<Integer, Stay> next = new HashMap<>();

        final List<Event> events = new ArrayList<>();
        private QueueLevel level;

        Stay(QueueLog queue, long since, long key, QueueMessage message) {
            this.queue = queue;
            this.since = since;
            this.place = queue.events.size();
            this.key = key;
            this.message = message;
        }

        List<Event> all(Step step) {
            return events.stream().filter(event -> event.step == step).toList();
        }
    }

    /** A step, with its place among those of all queues. */
    record Event(int place, long time, Stay stay, Step step, String why) {
        boolean goesOn() {
            return stay.next.containsKey(place);
        }

        boolean isRejection() {
            return step == Step.DEAD_LETTERED && why.startsWith("its consumer");
        }
    }

    QueueLog(ServiceSpec spec, Map<String, QueueLog> logs, List<Event> events) {
        this.spec = spec;
        this.logs = logs;
        this.events = events;
    }

    @Override
    public void comesFrom(String queue, long serial, long since, int failures) {
        source = since < 0 ? null : logs.get(queue).stays.get((int) serial - 1);
    }

    @Override
    public void published(long now, int message, long serial, boolean poisoned) {
        long key = samples.parts.ledger().messages().get(message, Messages.Extra.KEY);
        Stay stay = new Stay(this, now, key, source == null ? new QueueMessage(serial) : source.message);
        if (source != null) {
            source.next.put(source.all(Step.DEAD_LETTERED).getLast().place, stay);
            source = null;
        }
        stay.message.stays.add(stay);
        stays.add(stay);
        byRow.put(message, stay);
    }

    @Override
    public void stored(long now, int message, int partition, long offset, String key) {
        if (spec.routing().delayNanos().orElse(0) == 0) {
            due(now, message);
        }
    }

    @Override
    public void due(long now, int message) {
        move(now, byRow.get(message), waiting);
    }

    @Override
    public void step(long now, int message, Step step, int server, String why) {
        Stay stay = byRow.get(message);
        // Whether it was done before is for the count to find out.
        Event event = new Event(events.size(), now, stay, step == Step.DONE_AGAIN ? Step.DONE : step, why);
        events.add(event);
        stay.events.add(event);
        stay.message.events.add(event);
        switch (step) {
            case DONE, DONE_AGAIN -> stay.message.firstDone = Math.min(stay.message.firstDone, event.place);
            case DELIVERED -> move(now, stay, delivered);
            case RETURNED -> move(now, stay, waiting);
            case ACKNOWLEDGED, DEAD_LETTERED, LOST -> move(now, stay, null);
            default -> {}
        }
    }

    private static void move(long now, Stay stay, QueueLevel to) {
        if (stay.level != null) {
            stay.level.add(now, -1);
        }
        stay.level = to;
        if (to != null) {
            to.add(now, 1);
        }
    }

    @Override
    public void remark(long now, Notice notice) {
        if (notice.kind() == Notice.Kind.REBALANCE_BEGINS) {
            rebalances.add(now);
        }
    }
}
