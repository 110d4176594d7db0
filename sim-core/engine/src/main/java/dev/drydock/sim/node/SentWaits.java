package dev.drydock.sim.node;

import java.util.Arrays;

/**
 * The waits before the last messages that a node sent. Few are ever read, so they are kept as plain numbers. Nodes on one machine
 * divide the room among them, and one gets more only if it would forget messages that may still be asked for.
 */
final class SentWaits {
    private static final int MOST = 512;
    private static final int FEWEST = 8;
    private static final int NUMBERS = 9;

    private final Wait found = new Wait();
    private Object[] messages;
    private Object[] origins;
    private long[] numbers;
    private int count;

    /** For how long messages are worth keeping: twice as far back as anybody has asked, and at least this. */
    private long keepNanos = 200_000_000;

    SentWaits(int nodesOnMachine) {
        int room = Math.max(FEWEST, Integer.highestOneBit(MOST / nodesOnMachine));
        messages = new Object[room];
        origins = new Object[room];
        numbers = new long[NUMBERS * room];
    }

    /** Doubles the room of a full ring, whose oldest entry is in this slot. */
    private void grow(int oldest) {
        int room = messages.length;
        messages = Arrays.copyOf(messages, 2 * room);
        origins = Arrays.copyOf(origins, 2 * room);
        numbers = Arrays.copyOf(numbers, 2 * NUMBERS * room);
        System.arraycopy(messages, 0, messages, room, oldest);
        System.arraycopy(origins, 0, origins, room, oldest);
        System.arraycopy(numbers, 0, numbers, NUMBERS * room, NUMBERS * oldest);
        Arrays.fill(messages, 0, oldest, null);
        count = room + oldest;
    }

    void add(Object message, int to, Wait wait, long unsent, long now) {
        int oldest = count & (messages.length - 1);
        if (messages.length < MOST && messages[oldest] != null && now - numbers[NUMBERS * oldest] < keepNanos) {
            grow(oldest);
        }
        int slot = count++ & (messages.length - 1);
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

    /** Returns the waits before a message, in an object that is reused; null unless it was added within this time. */
    @SuppressWarnings("ReferenceEquality") // Equal messages may have been sent at different times.
    Wait before(Object message, int to, long withinNanos, long now) {
        keepNanos = Math.max(keepNanos, 2 * withinNanos);
        long since = now - withinNanos;
        for (int back = 1; back <= messages.length; back++) {
            int slot = (count - back) & (messages.length - 1);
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
