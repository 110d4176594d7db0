package dev.drydock.check.schedule;

import dev.drydock.engine.node.NodeMoment;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Start.Condition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A node's disk: the durable records, and the unfinished writes in order. */
final class Journal {

    private record Write(List<JournalRecord> records, boolean replacesAll, Origin origin) {}

    private final Deque<Write> underWay = new ArrayDeque<>();
    private List<JournalRecord> durable = new ArrayList<>();
    private Condition condition = Condition.INTACT;
    private long written;

    /** The records that were durable when the disk began to lie; null while it is honest. */
    private List<JournalRecord> beforeLies;

    private long done;

    /** The records that the next start finds. */
    List<JournalRecord> durable() {
        return durable;
    }

    /**
     * The condition that the next start finds. It is intact again once something has been written in place of the lost
     * records.
     */
    Condition condition() {
        return condition;
    }

    void prepare(List<? extends JournalRecord> records) {
        durable.addAll(records);
    }

    /** Continues with the content of another journal; the first write under way is the first to finish. */
    void continueFrom(NodeMoment.Journal other, Supplier<Origin> origins) {
        durable = new ArrayList<>(other.durable());
        condition = other.condition();
        written = other.written();
        done = written - other.underWay().size();
        other.underWay().forEach(write -> underWay.add(new Write(write.records(), write.replacesAll(), origins.get())));
    }

    /** Loses all records after the first {@code kept}, though they were durable. */
    void corrupt(int kept) {
        durable.subList(Math.min(kept, durable.size()), durable.size()).clear();
        condition = Condition.CORRUPT;
    }

    /** Loses all records, without a trace. */
    void wipe() {
        durable = new ArrayList<>();
        beforeLies = beforeLies == null ? null : List.of();
        condition = Condition.INTACT;
    }

    /** Begins or stops to confirm writes that a crash loses. Returns false if that changes nothing. */
    boolean lie(boolean lies) {
        if (lies == (beforeLies != null)) {
            return false;
        }
        beforeLies = lies ? List.copyOf(durable) : null;
        return true;
    }

    void append(JournalRecord record, Origin origin) {
        underWay.add(new Write(List.of(record), false, origin));
        written++;
    }

    void replace(List<JournalRecord> records, Origin origin) {
        underWay.add(new Write(records, true, origin));
        written++;
    }

    /** The origin of the oldest unfinished write. */
    Optional<Origin> oldest() {
        return Optional.ofNullable(underWay.peek()).map(Write::origin);
    }

    boolean isUnderWay(Origin origin) {
        return underWay.stream().anyMatch(write -> write.origin().equals(origin));
    }

    /** Number of writes started, including lost ones. */
    long written() {
        return written;
    }

    /** Number of writes that are durable or lost. */
    long done() {
        return done;
    }

    /** Makes the oldest unfinished write durable; does nothing if there is none. */
    void finishOne() {
        Write write = underWay.poll();
        if (write != null) {
            if (write.replacesAll()) {
                durable = new ArrayList<>();
            }
            durable.addAll(write.records());
            condition = Condition.INTACT;
            done++;
        }
    }

    /** Loses all unfinished writes, and those about which the disk has lied. */
    void crash() {
        if (beforeLies != null) {
            durable = new ArrayList<>(beforeLies);
        }
        underWay.clear();
        done = written;
    }
}
