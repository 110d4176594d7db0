package dev.drydock.protocol;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Client sessions on top of a state machine: a request that is committed more than once takes effect only once, and
 * every repetition gets the result of the first (Raft dissertation, section 6.3). A session starts with its first
 * request. The table has a limited size; when it is full, the least recently used session is dropped. Use is measured
 * in log order, so that all nodes drop the same one.
 */
public final class Sessions {

    /** The result for a request that is older than the latest one of its session, or whose session was dropped. */
    public record Expired() implements Result {
        @Override
        public int bytes() {
            return 1;
        }
    }

    /** The latest request of a session. */
    private static final class Last {
        private long sequence;
        private Result result;

        Last(long sequence, Result result) {
            this.sequence = sequence;
            this.result = result;
        }
    }

    private static final int MOST_DEFERRED = 1 << 14;

    private final StateMachine machine;
    private final int capacity;
    private final Map<Long, Last> sessions = new LinkedHashMap<>(16, 0.75f, true);
    private final List<ClientRequest> deferred = new ArrayList<>();

    /**
     * Wraps a state machine.
     *
     * @param capacity maximum number of sessions, at least 1
     */
    public Sessions(StateMachine machine, int capacity) {
        if (capacity < 1) {
            throw new IllegalArgumentException("capacity must be at least 1 session, not " + capacity);
        }
        this.machine = machine;
        this.capacity = capacity;
    }

    /** Applies a committed request, unless it was applied before. */
    public Result apply(ClientRequest request) {
        catchUp();
        return applyNow(request);
    }

    /**
     * Applies a committed request whose result is not needed, at the latest before anything else is asked of this
     * object. If the state is replaced or discarded first, the work is saved. The state machine must have no effects
     * other than its results and snapshots.
     */
    public void applyLater(ClientRequest request) {
        if (deferred.size() == MOST_DEFERRED) {
            catchUp();
        }
        deferred.add(request);
    }

    private void catchUp() {
        if (!deferred.isEmpty()) {
            for (int i = 0; i < deferred.size(); i++) {
                applyNow(deferred.get(i));
            }
            deferred.clear();
        }
    }

    private Result applyNow(ClientRequest request) {
        if (request.command().readOnly()) {
            return machine.read(request.command());
        }
        long session = request.id().session();
        long sequence = request.id().sequence();
        Last last = sessions.get(session);
        if (last == null) {
            return sequence > 1 ? new Expired() : open(session, sequence, request.command());
        }
        if (sequence > last.sequence) {
            last.result = machine.apply(request.command());
            last.sequence = sequence;
        }
        return sequence == last.sequence ? last.result : new Expired();
    }

    private Result open(long session, long sequence, Command command) {
        Result result = machine.apply(command);
        sessions.put(session, new Last(sequence, result));
        if (sessions.size() > capacity) {
            sessions.remove(sessions.keySet().iterator().next());
        }
        return result;
    }

    /** Answers a read-only request; sessions do not change. */
    public Result read(ClientRequest request) {
        catchUp();
        return machine.read(request.command());
    }

    /**
     * Returns the state machine's state and the sessions: the same bytes on every node that applied the same requests.
     */
    public Bytes snapshot() {
        catchUp();
        Packer packer = new Packer().number(sessions.size());
        sessions.forEach((session, last) -> {
            packer.number(session).number(last.sequence);
            machine.pack(last.result, packer);
        });
        return packer.bytes(machine.snapshot()).packed();
    }

    /**
     * Replaces the state machine's state and the sessions by those of a {@link #snapshot}.
     *
     * @throws IllegalArgumentException if the bytes are not a snapshot
     */
    public void restore(Bytes snapshot) {
        Unpacker unpacker = new Unpacker(snapshot);
        deferred.clear();
        sessions.clear();
        for (int left = unpacker.count(); left > 0; left--) {
            sessions.put(unpacker.number(), new Last(unpacker.number(), machine.unpack(unpacker)));
        }
        machine.restore(unpacker.bytes());
    }
}
