package dev.drydock.record.course;

import dev.drydock.record.Outcome;

/** Tracks whether the operations of one kind have stopped getting any reply. It takes constant memory. */
final class Stall {
    /** A run of operations without a reply that is less likely than this is no bad luck. */
    private static final double CHANCE = 1e-4;

    private final String kind;

    /** The starts of the latest operations of the run. */
    private final long[] starts = new long[ClientProgress.STALLED];

    private long ended;
    private long unanswered;
    private long lastReply = -1;

    /** Number of operations that began after the last reply. */
    private long run;

    /** @param kind such as {@code write} */
    Stall(String kind) {
        this.kind = kind;
    }

    /** Records the end of an operation; operations must be added in order of their ends. A refusal is a reply. */
    void add(long start, long end, Outcome outcome) {
        ended++;
        if (outcome != Outcome.INFO) {
            lastReply = end;
            run = 0;
            return;
        }
        unanswered++;
        if (start > lastReply) {
            starts[(int) (run++ % starts.length)] = start;
        }
    }

    /** Returns true if enough of the run began after a time, and the share of earlier losses does not explain it. */
    boolean lastsAfter(long time) {
        return lastsAfter(time, 0, 1);
    }

    /** Returns the same for one of many shards, which must be less likely in proportion, if at least this share is usually lost. */
    boolean lastsAfter(long time, double usualShare, int shards) {
        for (long start : starts) {
            if (run < starts.length || start <= time) {
                return false;
            }
        }
        return isUnlikely(usualShare, shards);
    }

    /** Returns true if the run is long or went on after a time, and either had no reply since or is no bad luck. */
    boolean mayLastAfter(long time, double usualShare, int shards) {
        return run > 0
                && (run >= starts.length || starts[(int) ((run - 1) % starts.length)] > time)
                && (lastReply <= time || isUnlikely(usualShare, shards));
    }

    private boolean isUnlikely(double usualShare, int shards) {
        double share = Math.max(usualShare, (unanswered - run) / (double) Math.max(1, ended - run));
        double chance = shards;
        for (long i = 0; i < run && chance >= CHANCE; i++) {
            chance *= share;
        }
        return chance < CHANCE;
    }

    /** Describes the run. */
    String words() {
        return lastReply < 0
                ? "no " + kind + " was answered; all " + run + " were abandoned"
                : ClientProgress.stalled(kind, lastReply, run);
    }
}
