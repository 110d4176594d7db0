package dev.drydock.player.queues;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;

/** The messages of a queue that are worth a look, among all of a trial. A message takes a few bits. */
final class Notables {
    /** Number of messages that count as the slowest. */
    static final int SLOWEST = 100;

    private static final Comparator<Done> QUICKEST_FIRST =
            Comparator.comparingLong(Done::nanos).thenComparingInt(done -> -done.number());

    /** By kind, the numbers of its messages; for {@link Kind#UNFINISHED}, those of all others. */
    private final Map<Kind, BitSet> marks = new EnumMap<>(Kind.class);

    private final PriorityQueue<Done> slowest = new PriorityQueue<>(SLOWEST + 1, QUICKEST_FIRST);
    private int published;

    /** What a message can be. */
    enum Kind {
        REDELIVERED,
        POISON,
        DUPLICATE,
        DEAD_LETTER,
        LOST,
        REFUSED,
        /** Neither done nor given up at the end of the trial. */
        UNFINISHED;

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private record Done(long nanos, int number) {}

    Notables() {
        for (Kind kind : Kind.values()) {
            marks.put(kind, new BitSet());
        }
    }

    /** Adds the next message. */
    void publish() {
        published++;
    }

    int published() {
        return published;
    }

    /** Notes that a message is of a kind other than unfinished. */
    void mark(Kind kind, int number) {
        marks.get(kind).set(number);
    }

    /** Notes that a message is done or given up. */
    void ended(int number) {
        mark(Kind.UNFINISHED, number);
    }

    /** Notes that a message is done for the first time, this long after it was published. */
    void done(int number, long nanos) {
        if (slowest.size() < SLOWEST || nanos > slowest.peek().nanos()) {
            slowest.add(new Done(nanos, number));
            if (slowest.size() > SLOWEST) {
                slowest.poll();
            }
        }
    }

    boolean is(Kind kind, int number) {
        return marks.get(kind).get(number) != (kind == Kind.UNFINISHED);
    }

    int count(Kind kind) {
        int marked = marks.get(kind).cardinality();
        return kind == Kind.UNFINISHED ? published - marked : marked;
    }

    /** Returns the next or the previous message of a kind; 0 if there is none. */
    int find(Kind kind, int number, boolean forward) {
        BitSet bits = marks.get(kind);
        int found;
        if (kind == Kind.UNFINISHED) {
            found = forward ? bits.nextClearBit(number + 1) : bits.previousClearBit(number - 1);
        } else {
            found = forward ? bits.nextSetBit(number + 1) : bits.previousSetBit(number - 1);
        }
        return found < 0 || found > published ? 0 : found;
    }

    /** Returns the messages that took the longest until they were done, the slowest first. */
    List<Integer> slowest() {
        List<Done> all = new ArrayList<>(slowest);
        all.sort(QUICKEST_FIRST.reversed());
        return all.stream().map(Done::number).toList();
    }
}
