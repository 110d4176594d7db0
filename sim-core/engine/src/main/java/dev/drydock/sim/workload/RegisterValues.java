package dev.drydock.sim.workload;

import dev.drydock.record.WrittenValue;
import dev.drydock.sim.random.RandomStream;

/** Chooses the values that the clients of lin-kv write and expect. By default, a value names its client and operation. */
final class RegisterValues {
    /** Jepsen's registers have the values 0 to 4. */
    private static final int SMALL = 5;

    /**
     * Values repeat only while fewer updates than this may still take effect. Each such update can explain a stale read of
     * its value, and doubles the work of the check. Jepsen turns to a new key instead.
     */
    private static final int MOST_OPEN = 5;

    private final int bytes;

    /** The last unique integer that was written; -1 if values are texts. */
    private long integers = -1;

    /** Null if no value repeats. */
    private RandomStream random;

    /** The updates that are in progress, or whose outcome is unknown. */
    private long open;

    RegisterValues(int bytes) {
        this.bytes = bytes;
    }

    void useIntegers() {
        integers = 0;
    }

    void useJepsens(RandomStream stream) {
        random = stream;
        integers = SMALL - 1;
    }

    /** Returns the value of an update that begins. */
    String written(ClientProcess process) {
        if (integers < 0) {
            return WrittenValue.kept(process.number(), process.operations, bytes);
        }
        return Long.toString(random != null && open++ < MOST_OPEN ? random.nextInt(SMALL) : ++integers);
    }

    /** Notes that the outcome of an update is known. */
    void settled() {
        open = Math.max(0, open - 1);
    }

    /** Returns what a compare-and-set expects, given the last value that a client saw, or null. */
    String expected(String known) {
        if (random != null && (known == null || random.nextBoolean(0.5))) {
            return Integer.toString(random.nextInt(SMALL));
        }
        return known == null ? WrittenValue.NEVER_WRITTEN : known;
    }
}
