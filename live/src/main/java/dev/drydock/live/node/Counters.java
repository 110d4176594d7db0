package dev.drydock.live.node;

import dev.drydock.protocol.Message;
import dev.drydock.record.course.Counts;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ObjLongConsumer;

/** Counts a node's messages by type, and its requests by kind and outcome. Thread-safe. */
final class Counters {
    private final Map<Class<?>, CountAndBytes> sent = new ConcurrentHashMap<>();
    private final Map<Class<?>, LongAdder> received = new ConcurrentHashMap<>();
    private final Map<Ended, LongAdder> ended = new ConcurrentHashMap<>();
    private final LongAdder lost = new LongAdder();
    private final Counts counts = new Counts();

    private record CountAndBytes(LongAdder count, LongAdder bytes) {}

    /**
     * How a request ended.
     *
     * @param kind such as {@code put}
     */
    record Ended(String kind, PendingRequest.Outcome outcome) {}

    void sent(Message message) {
        CountAndBytes both =
                sent.computeIfAbsent(message.getClass(), type -> new CountAndBytes(new LongAdder(), new LongAdder()));
        both.count().increment();
        both.bytes().add(message.bytes());
    }

    void received(Message message) {
        received.computeIfAbsent(message.getClass(), type -> new LongAdder()).increment();
    }

    /** Counts a message that was dropped because the queue was full. */
    void lost() {
        lost.increment();
    }

    void ended(Ended how) {
        ended.computeIfAbsent(how, key -> new LongAdder()).increment();
    }

    /** Adds to a count of the protocol. */
    synchronized void count(String name, long amount) {
        counts.add(name, amount);
    }

    long lostMessages() {
        return lost.sum();
    }

    void eachSent(ObjLongConsumer<String> counts) {
        sent.forEach(
                (type, both) -> counts.accept(type.getSimpleName(), both.count().sum()));
    }

    void eachReceived(ObjLongConsumer<String> counts) {
        received.forEach((type, count) -> counts.accept(type.getSimpleName(), count.sum()));
    }

    void eachEnded(ObjLongConsumer<Ended> counts) {
        ended.forEach((how, count) -> counts.accept(how, count.sum()));
    }

    /**
     * Returns all counters by name, such as {@code messages.AppendEntries} and {@code modelBytes.AppendEntries}, which
     * counts bytes as the simulator does.
     */
    synchronized SortedMap<String, Long> all() {
        SortedMap<String, Long> all = new TreeMap<>();
        sent.forEach((type, both) -> {
            all.put("messages." + type.getSimpleName(), both.count().sum());
            all.put("modelBytes." + type.getSimpleName(), both.bytes().sum());
        });
        eachReceived((type, count) -> all.put("received." + type, count));
        eachEnded((how, count) -> all.put("requests." + how.kind() + "." + how.outcome(), count));
        counts.sums().forEach((name, sum) -> all.put("counted." + name, sum));
        all.put("messages.lostForRoom", lost.sum());
        return all;
    }
}
