package dev.drydock.imports.trace;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** The spans of all files, as columns of about 60 bytes a span. Times are in nanoseconds; an id of 0 means none. */
final class Spans {
    /** Fits into a heap of 1 GB, with everything that is computed from them. */
    static final int MOST = 3_000_000;

    static final int MOST_SERVICES = 500;

    /** Bits of {@link #flags}. */
    static final int SERVER = 1;

    static final int CLIENT = 2;
    static final int PRODUCER = 4;
    static final int CONSUMER = 8;
    static final int FOLLOWS = 16;
    static final int FAILED = 32;

    final Map<String, TracedService> services = new TreeMap<>();
    int size;
    long[] trace = {};
    long[] id = {};
    long[] parentId = {};
    long[] start = {};
    long[] end = {};
    byte[] flags = {};
    TracedService[] service = {};

    /** The service that a client span says it calls, or null. */
    TracedService[] peer = {};

    /** Hashes, so that the texts cannot reach any output. */
    int[] instance = {};

    int[] operation = {};
    int[] address = {};

    /** Adds an empty span, and returns its index. */
    int add() {
        if (size == id.length) {
            grow();
        }
        return size++;
    }

    private void grow() {
        requireRoom(size, MOST, "span", "export a shorter period");
        int room = Math.min(MOST, 2 * size + 64);
        trace = Arrays.copyOf(trace, room);
        id = Arrays.copyOf(id, room);
        parentId = Arrays.copyOf(parentId, room);
        start = Arrays.copyOf(start, room);
        end = Arrays.copyOf(end, room);
        flags = Arrays.copyOf(flags, room);
        service = Arrays.copyOf(service, room);
        peer = Arrays.copyOf(peer, room);
        instance = Arrays.copyOf(instance, room);
        operation = Arrays.copyOf(operation, room);
        address = Arrays.copyOf(address, room);
    }

    TracedService named(String name) {
        return services.computeIfAbsent(name, absent -> {
            requireRoom(services.size(), MOST_SERVICES, "service", "export those of one entry point");
            return new TracedService(name);
        });
    }

    private static void requireRoom(int count, int most, String noun, String advice) {
        if (count == most) {
            throw new InputException(
                    "traces must have at most " + CountText.grouped(most, noun) + ", but these have more: " + advice);
        }
    }

    void mark(int span, int bits) {
        flags[span] = (byte) (flags[span] | bits);
    }

    /** Returns true if a span has any of these flags. */
    boolean is(int span, int bits) {
        return (flags[span] & bits) != 0;
    }

    long duration(int span) {
        return end[span] - start[span];
    }

    /** Combines two numbers into a hash, which is wide enough to stand for them among millions. */
    static long hash(long first, long second) {
        long mixed = first * 0x9E3779B97F4A7C15L;
        mixed = ((mixed ^ (mixed >>> 29)) + second) * 0xBF58476D1CE4E5B9L;
        return mixed ^ (mixed >>> 32);
    }
}
