package dev.drydock.sim.service.queue;

import dev.drydock.protocol.InputException;
import dev.drydock.sim.service.queue.cause.MessageRows;
import dev.drydock.sim.service.spec.QueueSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The messages of one queue, as rows of a table. A row takes 28 bytes, and more only for what the queue uses. It is freed when
 * neither the broker nor a consumer holds it.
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

    /** The time of a first delivery is exact to this many bits. */
    private static final int HELD_BITS = 16;

    private static final int PAGE_BITS = 12;
    private static final int PAGE = 1 << PAGE_BITS;

    /** In a free row, the next free row. */
    private static final int PUBLISHED = 0;

    private static final int WORK = 1;
    /** From the lowest bit: four flags, 12 bits of deliveries, 14 of holders, and the serial number. */
    private static final int STATE = 2;

    private static final int DELIVERIES_SHIFT = 4;
    private static final int MOST_DELIVERIES = (1 << 12) - 1;
    private static final int HOLDERS_SHIFT = 16;
    private static final int HOLDERS_MASK = (1 << 14) - 1;
    private static final int SERIAL_SHIFT = 30;

    private final String name;
    /** By column: its place in a row; 0 if the queue does not use it. */
    private final int[] places = new int[Extra.values().length];

    private final int width;
    private long[][] pages = new long[1][];
    /** By page and row: the age at the first delivery, as a float whose lowest bits are the note. */
    private int[][] marks = new int[1][];

    private int rows;
    private int free = -1;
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
        int next = STATE + 1;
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
        int row = free;
        if (row >= 0) {
            free = (int) read(row, PUBLISHED);
        } else {
            row = addRow();
        }
        write(row, PUBLISHED, now);
        write(row, WORK, work);
        write(row, STATE, ++serial << SERIAL_SHIFT | 1L << HOLDERS_SHIFT | OUT | (poisoned ? POISONED : 0));
        return row;
    }

    private int addRow() {
        if (rows == QueueSpec.MOST_MESSAGES) {
            throw new InputException(String.format(
                    Locale.ROOT,
                    "the queue of %s must hold at most %,d messages, but it has reached that number:"
                            + " add consumers, publish less, limit its length, or shorten the run",
                    name,
                    QueueSpec.MOST_MESSAGES));
        }
        int page = rows >> PAGE_BITS;
        if (page == pages.length) {
            pages = Arrays.copyOf(pages, 2 * page);
            marks = Arrays.copyOf(marks, 2 * page);
        }
        if (pages[page] == null) {
            pages[page] = new long[PAGE * width];
            marks[page] = new int[PAGE];
        }
        return rows++;
    }

    private long read(int row, int place) {
        return pages[row >> PAGE_BITS][(row & (PAGE - 1)) * width + place];
    }

    private void write(int row, int place, long value) {
        pages[row >> PAGE_BITS][(row & (PAGE - 1)) * width + place] = value;
    }

    /** Keeps a row from being freed, until {@link #release}. */
    public void hold(int row) {
        write(row, STATE, read(row, STATE) + (1L << HOLDERS_SHIFT));
    }

    /** Gives up a row, and frees it if it has no other holder. */
    public void release(int row) {
        long state = read(row, STATE) - (1L << HOLDERS_SHIFT);
        write(row, STATE, state);
        if ((state >> HOLDERS_SHIFT & HOLDERS_MASK) == 0) {
            write(row, PUBLISHED, free);
            free = row;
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
        return read(row, STATE) >>> SERIAL_SHIFT;
    }

    @Override
    public int deliveries(int row) {
        return (int) (read(row, STATE) >> DELIVERIES_SHIFT & MOST_DELIVERIES);
    }

    /** Counts a delivery, and returns the number of earlier ones. */
    int deliver(int row, long now) {
        int before = deliveries(row);
        if (before == 0) {
            marks[row >> PAGE_BITS][row & (PAGE - 1)] = age(row, now);
        }
        if (before < MOST_DELIVERIES) {
            write(row, STATE, read(row, STATE) + (1L << DELIVERIES_SHIFT));
        }
        return before;
    }

    private int age(int row, long now) {
        return Float.floatToRawIntBits((float) Math.max(0, now - published(row))) & ~MOST_NOTE;
    }

    @Override
    public long held(int row, long age) {
        long held = age - (long) Float.intBitsToFloat(marks[row >> PAGE_BITS][row & (PAGE - 1)] & ~MOST_NOTE);
        return held > age >> HELD_BITS ? held : 0;
    }

    @Override
    public void heldFrom(int row, long time) {
        int[] page = marks[row >> PAGE_BITS];
        page[row & (PAGE - 1)] = Math.max(page[row & (PAGE - 1)], age(row, time) | note(row));
    }

    @Override
    public int note(int row) {
        return marks[row >> PAGE_BITS][row & (PAGE - 1)] & MOST_NOTE;
    }

    @Override
    public void note(int row, int note) {
        marks[row >> PAGE_BITS][row & (PAGE - 1)] ^= note(row) ^ note;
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
        return (read(row, STATE) & flag) != 0;
    }

    /** Sets or clears a flag, and returns true if that changed it. */
    boolean mark(int row, int flag, boolean on) {
        long state = read(row, STATE);
        write(row, STATE, on ? state | flag : state & ~flag);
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
