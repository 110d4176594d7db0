package dev.drydock.sim.node;

/** The waits before the last messages that a node sent. Few are ever read, so they are kept as plain numbers. */
final class SentWaits {
    private static final int KEPT = 512;
    private static final int NUMBERS = 9;

    private final Object[] messages = new Object[KEPT];
    private final Object[] origins = new Object[KEPT];
    private final long[] numbers = new long[NUMBERS * KEPT];
    private final Wait found = new Wait();
    private int count;

    void add(Object message, int to, Wait wait, long unsent, long now) {
        int slot = count++ & (KEPT - 1);
        messages[slot] = message;
        numbers[NUMBERS * slot] = now;
        numbers[NUMBERS * slot + 1] = wait.processor;
        numbers[NUMBERS * slot + 2] = wait.disk;
        numbers[NUMBERS * slot + 3] = wait.processorLost;
        numbers[NUMBERS * slot + 4] = wait.diskLost;
        numbers[NUMBERS * slot + 5] = wait.arrived;
        numbers[NUMBERS * slot + 6] = wait.from;
        numbers[NUMBERS * slot + 7] = to;
        numbers[NUMBERS * slot + 8] = unsent;
        origins[slot] = wait.message;
    }

    /** Returns the waits before a message, in an object that is reused; null unless it was added since this time. */
    @SuppressWarnings("ReferenceEquality") // Equal messages may have been sent at different times.
    Wait before(Object message, int to, long since) {
        for (int back = 1; back <= KEPT; back++) {
            int slot = (count - back) & (KEPT - 1);
            if (messages[slot] == null || numbers[NUMBERS * slot] < since) {
                break;
            } else if (messages[slot] == message && numbers[NUMBERS * slot + 7] == to) {
                found.processor = numbers[NUMBERS * slot + 1];
                found.disk = numbers[NUMBERS * slot + 2];
                found.processorLost = numbers[NUMBERS * slot + 3];
                found.diskLost = numbers[NUMBERS * slot + 4];
                found.at = numbers[NUMBERS * slot];
                found.arrived = numbers[NUMBERS * slot + 5];
                found.from = (int) numbers[NUMBERS * slot + 6];
                found.unsent = numbers[NUMBERS * slot + 8];
                found.message = origins[slot];
                return found;
            }
        }
        return null;
    }
}
