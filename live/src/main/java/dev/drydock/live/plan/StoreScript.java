package dev.drydock.live.plan;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;

/**
 * The operations of a store's clients. They are drawn before the run with the simulator's random numbers: with the same
 * operations at the same times, the difference between model and measurement contains less chance.
 *
 * @param arrivals when the operations of an open loop begin, in nanoseconds from the start of the run, ascending; empty
 *     for a closed loop
 * @param thinks think times before operations of a closed loop, in the order in which clients begin to think, repeated
 *     as needed; empty for none
 * @param operations see {@link #code}: one sequence for all processes of an open loop, as long as the arrivals, or one
 *     for each client of a closed loop, repeated as needed
 */
public record StoreScript(Longs arrivals, Longs thinks, List<Longs> operations) {
    /** Stands for the process's own key, whose number is that of the process plus one. */
    public static final int OWN = -1;

    private static final List<Kind> KINDS = List.of(Kind.READ, Kind.WRITE, Kind.CAS);
    private static final int KIND_BITS = 2;
    private static final int KIND_MASK = (1 << KIND_BITS) - 1;

    /** No operations. */
    public static final StoreScript NONE = new StoreScript(Longs.NONE, Longs.NONE, List.of(Longs.NONE));

    public StoreScript {
        operations = List.copyOf(operations);
        if (operations.isEmpty()) {
            throw new IllegalArgumentException("a script must have operations");
        }
        boolean closed = isClosed(arrivals, operations);
        if (!closed && (operations.size() != 1 || operations.getFirst().size() != arrivals.size())) {
            throw new IllegalArgumentException("the script of an open loop must have one operation per arrival");
        }
        if (closed && operations.stream().anyMatch(each -> each.size() == 0)) {
            throw new IllegalArgumentException("the script of a closed loop must have operations for each client");
        }
        requireOrder(arrivals);
        operations.forEach(StoreScript::requireCodes);
    }

    /** The kind of an operation. */
    public enum Kind {
        READ,
        WRITE,
        /** Compare and set. */
        CAS
    }

    /** Returns true if clients wait for an answer before their next operation. */
    @JsonIgnore
    public boolean isClosed() {
        return isClosed(arrivals, operations);
    }

    /** Returns the code of an operation on a key, which is a number from 0 or {@link #OWN}. */
    public static long code(Kind kind, int key) {
        return (key + 1L) << KIND_BITS | KINDS.indexOf(kind);
    }

    /** Returns the kind of an operation from its code. */
    public static Kind kind(long code) {
        return KINDS.get((int) (code & KIND_MASK));
    }

    /** Returns the key of an operation from its code. */
    public static int key(long code) {
        return (int) (code >> KIND_BITS) - 1;
    }

    private static boolean isClosed(Longs arrivals, List<Longs> operations) {
        return arrivals.size() == 0
                && (operations.size() > 1 || operations.getFirst().size() > 0);
    }

    private static void requireCodes(Longs codes) {
        for (int i = 0; i < codes.size(); i++) {
            long code = codes.at(i);
            if (code < 0 || (code & KIND_MASK) >= KINDS.size() || code >> KIND_BITS > Integer.MAX_VALUE) {
                throw new IllegalArgumentException("invalid code of an operation: " + code);
            }
        }
    }

    static void requireOrder(Longs times) {
        long last = 0;
        for (int i = 0; i < times.size(); i++) {
            if (times.at(i) < last) {
                throw new IllegalArgumentException("arrival times must be ascending, from 0");
            }
            last = times.at(i);
        }
    }
}
