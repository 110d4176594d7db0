package dev.drydock.program.supervisor;

import java.nio.ByteBuffer;

/** A program's clocks. All times are nanoseconds since its boot, unless they are said to be of a clock. */
final class Clocks {
    static final long SECOND = 1_000_000_000;
    static final int REALTIME = 0;
    static final int MONOTONIC = 1;

    /** What a reading takes, so that no two are equal. */
    static final long READING_NANOS = 100;

    /** How far readings may move the clock in one turn before they count as a busy loop. */
    private static final long READINGS_OF_A_TURN_NANOS = 1_000 * READING_NANOS;

    /** More than a century; longer waits never end. */
    private static final long LONGEST_SECONDS = 4_000_000_000L;

    /** Programs seed their random numbers with the time, so nodes that boot together must not read the same. */
    private final long skew;

    private final long uptimeAtBoot;
    private long wallAtBoot;
    private long turn;
    private long now;
    private long limit;

    private final ClockPage page;

    /** The process for which the page has the present values, if any. */
    private TracedProcess informed;

    Clocks(Noise noise, ClockPage page) {
        this.page = page;
        skew = noise.below(100_000);
        uptimeAtBoot = 1_000 * SECOND + noise.below(1_000 * SECOND);
    }

    void beginTurn(long sinceBoot, long wallClock) {
        turn = sinceBoot;
        informed = null;
        now = Math.max(now, sinceBoot);
        limit = now + READINGS_OF_A_TURN_NANOS;
        wallAtBoot = wallClock - sinceBoot + skew;
    }

    /** Returns the simulator's time, which stands still in a turn. Deadlines up to it have passed. */
    long turn() {
        return turn;
    }

    /** Returns the program's time, which its readings move ahead of the simulator's. */
    long now() {
        return now;
    }

    /** Lets a thread read a clock at once, unless it seems to watch it in a loop. */
    void forReading(Task task, Runnable reading) {
        if (now >= limit) {
            task.await(Wait.delay(task.busyLoop.slow(now), reading));
        } else {
            reading.run();
        }
    }

    /** Fills the page for a process that is about to run. */
    void lend(TracedProcess process) {
        if (process != informed) {
            page.setTime(now, limit);
            for (int clock = 0; clock < ClockLibrary.CLOCKS; clock++) {
                page.setOffset(clock, atBoot(clock));
            }
            informed = process;
        }
    }

    /** Takes over the time that its readings have taken. */
    void takeBack() {
        now = Math.max(now, page.time());
    }

    /** Notes that a process has called {@code exec}. */
    void imageReplaced() {
        informed = null;
    }

    /** Returns what a clock shows, and lets the time of a reading pass. */
    long read(int clock) {
        now += READING_NANOS;
        informed = null;
        return atBoot(clock) + now;
    }

    /** Clocks of processor time, which have negative numbers or 2 or 3, show the time since the boot. */
    long atBoot(int clock) {
        return switch (clock) {
            case REALTIME, 5, 8, 11 -> wallAtBoot;
            case MONOTONIC, 4, 6, 7, 9 -> uptimeAtBoot;
            default -> 0;
        };
    }

    /** Returns the deadline of a thread that waits for a duration. A loop of very short waits is a busy loop too. */
    long after(Task task, long nanos) {
        if (nanos >= BusyLoop.SHORT_NANOS) {
            task.busyLoop.waited();
            return nanos == Wait.FOREVER ? Wait.FOREVER : now + nanos;
        }
        if (task.busyLoop.polledInVain()) {
            return task.busyLoop.slow(now);
        }
        return nanos <= 0 ? turn : now + nanos;
    }

    /** Returns the duration until a clock shows a time. */
    long until(int clock, long time) {
        return time == Wait.FOREVER ? time : time - atBoot(clock) - now;
    }

    /** Reads a {@code timespec} (unit 1) or a {@code timeval} (unit 1,000); the address 0 means forever. */
    static long readTime(Memory memory, long address, long unit) {
        if (address == 0) {
            return Wait.FOREVER;
        }
        ByteBuffer time = memory.read(address, 16);
        long seconds = time.getLong();
        return seconds > LONGEST_SECONDS ? Wait.FOREVER : Math.max(seconds, -1) * SECOND + time.getLong() * unit;
    }

    /** Writes a {@code timespec} (unit 1) or a {@code timeval} (unit 1,000), unless the address is 0. */
    static void writeTime(Memory memory, long address, long nanos, long unit) {
        if (address != 0) {
            memory.writeLongs(address, Math.floorDiv(nanos, SECOND), Math.floorMod(nanos, SECOND) / unit);
        }
    }
}
