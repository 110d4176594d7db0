package dev.drydock.sim.service.queue;

import dev.drydock.protocol.InputException;
import dev.drydock.sim.service.queue.cause.MessageRows;
import dev.drydock.sim.service.spec.QueueSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The messages of one queue, as rows of a table. A row takes 28 bytes, and more only for what the queue uses. It is freed when
 * neither the broker nor a consumer holds it. Free rows are taken in turn, so that messages of the same age lie together in memory.
 */
@SuppressWarnings("EnumOrdinal") // Places of columns are looked up for every message.
public final class Messages implements MessageRows {
    /** It has ended for the measures: done, given up, refused or lost. */
    static final int SETTLED = 1;
    /** A handler has finished it successfully. */
    static final int DONE = 2;

    static final int POISONED = 4;
    /** It does not count towards the length of the queue. */
    static final int OUT = 8;
    /** It has been given up. In Kafka, that happens again if its offset was not committed. */
    static final int GIVEN_UP = 16;

    /** The time of a first delivery is exact to this many bits. */
    private static final int HELD_BITS = 16;

    private static final int PAGE_BITS = 12;
    private static final int PAGE = 1 << PAGE_BITS;

    /** Up to this number of messages, the table may have as many free rows as others; beyond it, a small share. */
    private static final int FEW = 1 << 15;

    private static final int PUBLISHED = 0;
    private static final int WORK = 1;
    /** In the lowest 30 bits, the age at the first delivery, as a float whose lowest bits are the note; then the serial number. */
    private static final int STAMP = 2;
    /** In this unit no age is above 1, so that the two highest bits of its float are 0. */
    private static final float AGE_UNIT = 0x1p63f;

    private static final int DELIVERIES_SHIFT = 5;
    private static final int MOST_DELIVERIES = (1 << 12) - 1;
    private static final int HOLDER = 1 << 17;
    private static final int SERIAL_SHIFT = 30;
    private static final int AGE_MASK = ((1 << SERIAL_SHIFT) - 1) & ~MOST_NOTE;

    private final String name;
    /** By column: its place in a row; 0 if the queue does not use it. */
    private final int[] places = new int[Extra.values().length];

    private final int width;
    private long[][] pages = new long[1][];
    /** By row, from the lowest bit: five flags, 12 bits of deliveries, and the holders. Most steps need nothing else. */
    private int[] states = {};

    private int rows;
    private int used;
    /** Where the search for a free row goes on. */
    private int cursor;

    private long serial;

    /** Columns that not every queue needs. */
    public enum Extra {
        /** Who waits for an answer. */
        ORIGIN,
        KEY,
        /** Seed of the draws for its calls. */
        SEED,
        /** When it expires. */
        EXPIRY
    }

    /** Creates the table of the queue with this name. */
    public Messages(String name, List<Extra> extras) {
        this.name = name;
        int next = STAMP + 1;
        for (Extra extra : extras) {
            places[extra.ordinal()] = next++;
        }
        this.width = next;
    }

    /**
     * Adds a message, which has one holder, and returns its row.
     *
     * @throws InputException if there are too many
     */
    public int open(long now, long work, boolean poisoned) {
        if (used == QueueSpec.MOST_MESSAGES) {
            throw tooMany();
        }
        int row = freeRow();
        used++;
        write(row, PUBLISHED, now);
        write(row, WORK, work);
        write(row, STAMP, ++serial << SERIAL_SHIFT);
        states[row] = HOLDER | OUT | (poisoned ? POISONED : 0);
        return row;
    }

    private InputException tooMany() {
        return new InputException(String.format(
                Locale.ROOT,
                "the queue of %s must hold at most %,d messages, but it has reached that number:"
                        + " add consumers, publish less, limit its length, or shorten the run",
                name,
                QueueSpec.MOST_MESSAGES));
    }

    private int freeRow() {
        while (true) {
            if (cursor == rows) {
                if (rows - used > spare(used)) {
                    cursor = 0;
                } else {
                    addRow();
                }
            }
            int row = cursor++;
            if (states[row] < HOLDER) {
                return row;
            }
        }
    }

    /** Returns the number of free rows that are too few to search for among this many others. */
    private static int spare(int others) {
        return Math.max(Math.min(others, FEW), others / 32);
    }

    private void addRow() {
        if (rows == states.length) {
            int most = QueueSpec.MOST_MESSAGES + spare(QueueSpec.MOST_MESSAGES);
            states = Arrays.copyOf(states, Math.min(most, Math.max(PAGE, rows + rows / 2)));
        }
        int page = rows++ >> PAGE_BITS;
        if (page == pages.length) {
            pages = Arrays.copyOf(pages, 2 * page);
        }
        if (pages[page] == null) {
            pages[page] = new long[PAGE * width];
        }
    }

    private long read(int row, int place) {
        return pages[row >> PAGE_BITS][(row & (PAGE - 1)) * width + place];
    }

    private void write(int row, int place, long value) {
        pages[row >> PAGE_BITS][(row & (PAGE - 1)) * width + place] = value;
    }

    /** Keeps a row from being freed, until {@link #release}. */
    public void hold(int row) {
        states[row] += HOLDER;
    }

    /** Gives up a row, and frees it if it has no other holder. */
    public void release(int row) {
        states[row] -= HOLDER;
        if (states[row] < HOLDER) {
            used--;
        }
    }

    @Override
    public long published(int row) {
        return read(row, PUBLISHED);
    }

    long work(int row) {
        return read(row, WORK);
    }

    @Override
    public long serial(int row) {
        return read(row, STAMP) >>> SERIAL_SHIFT;
    }

    @Override
    public int deliveries(int row) {
        return states[row] >> DELIVERIES_SHIFT & MOST_DELIVERIES;
    }

    /** Counts a delivery, and returns the number of earlier ones. */
    int deliver(int row, long now) {
        int before = deliveries(row);
        if (before == 0) {
            write(row, STAMP, read(row, STAMP) | age(row, now));
        }
        if (before < MOST_DELIVERIES) {
            states[row] += 1 << DELIVERIES_SHIFT;
        }
        return before;
    }

    private int age(int row, long now) {
        return Float.floatToRawIntBits((float) Math.max(0, now - published(row)) / AGE_UNIT) & AGE_MASK;
    }

    @Override
    public long held(int row, long age) {
        long held = age - (long) (Float.intBitsToFloat((int) read(row, STAMP) & AGE_MASK) * AGE_UNIT);
        return held > age >> HELD_BITS ? held : 0;
    }

    @Override
    public void heldFrom(int row, long time) {
        long stamp = read(row, STAMP);
        write(row, STAMP, (stamp & ~AGE_MASK) | Math.max(stamp & AGE_MASK, age(row, time)));
    }

    @Override
    public int note(int row) {
        return (int) read(row, STAMP) & MOST_NOTE;
    }

    @Override
    public void note(int row, int note) {
        write(row, STAMP, (read(row, STAMP) & ~MOST_NOTE) | note);
    }

    @Override
    public boolean isSettled(int row) {
        return is(row, SETTLED);
    }

    @Override
    public boolean isPoisoned(int row) {
        return is(row, POISONED);
    }

    boolean is(int row, int flag) {
        return (states[row] & flag) != 0;
    }

    /** Sets or clears a flag, and returns true if that changed it. */
    boolean mark(int row, int flag, boolean on) {
        int state = states[row];
        states[row] = on ? state | flag : state & ~flag;
        return ((state & flag) != 0) != on;
    }

    boolean has(Extra extra) {
        return places[extra.ordinal()] != 0;
    }

    /** Returns a further property of a message; 0 if the queue does not keep it. */
    public long get(int row, Extra extra) {
        return has(extra) ? read(row, places[extra.ordinal()]) : 0;
    }

    /** Sets a further property of a message, if the queue keeps it. */
    public void set(int row, Extra extra, long value) {
        if (has(extra)) {
            write(row, places[extra.ordinal()], value);
        }
    }
}
