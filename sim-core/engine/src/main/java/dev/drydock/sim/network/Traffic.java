package dev.drydock.sim.network;

import dev.drydock.record.course.Cost.OfType;
import dev.drydock.record.course.Leadership;
import java.util.SortedMap;
import java.util.TreeMap;

/** Number and size of the messages between nodes, in total and by type. */
public final class Traffic implements Leadership.Sent {
    /** The head of the list of counts; null until a message is sent. */
    private Count newest;

    private long messages;
    private long bytes;

    long overtaking;
    long outOfOrder;

    /** The messages of one class. */
    private static final class Count {
        private final Class<?> type;
        private final Count older;
        private long messages;
        private long bytes;

        Count(Class<?> type, Count older) {
            this.older = older;
            this.type = type;
        }
    }

    void add(Object message, int size) {
        messages++;
        bytes += size;
        Count count = count(message.getClass());
        count.messages++;
        count.bytes += size;
    }

    @Override
    public long messages() {
        return messages;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    /** Returns the number of messages that overtook another only because latencies vary. */
    public long overtaking() {
        return overtaking;
    }

    /** Returns the number of messages that overtook another and were rejected. */
    public long outOfOrder() {
        return outOfOrder;
    }

    /** Returns the traffic by the name of the message type, such as {@code AppendEntries}. */
    public SortedMap<String, OfType> byType() {
        SortedMap<String, OfType> byType = new TreeMap<>();
        for (Count count = newest; count != null; count = count.older) {
            byType.merge(
                    count.type.getSimpleName(),
                    new OfType(count.messages, count.bytes),
                    (a, b) -> new OfType(a.messages() + b.messages(), a.bytes() + b.bytes()));
        }
        return byType;
    }

    private Count count(Class<?> type) {
        for (Count count = newest; count != null; count = count.older) {
            if (count.type.equals(type)) {
                return count;
            }
        }
        newest = new Count(type, newest);
        return newest;
    }
}
