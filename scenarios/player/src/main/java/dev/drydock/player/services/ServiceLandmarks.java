package dev.drydock.player.services;

import dev.drydock.protocol.balance.Ended;
import java.util.Arrays;

/** Finds requests and moments worth a look. */
final class ServiceLandmarks {
    /** A request is slow if it is among this share of the slowest successful ones. */
    private static final double SLOW_SHARE = 0.01;

    private final ServiceTape tape;
    private final Requests requests;
    private final Attempts attempts;
    private int measured = -1;
    private long slowNanos;

    /**
     * A moment.
     *
     * @param request its row; -1 if it is not about a request
     * @param lane of the server; -1 if it is not about a server
     */
    record Found(long time, int request, int lane, String text) {}

    ServiceLandmarks(ServiceTape tape) {
        this.tape = tape;
        this.requests = tape.requests();
        this.attempts = tape.attempts();
    }

    /** Returns the latency above which a request is slow. */
    long slowNanos() {
        if (measured != requests.count()) {
            measured = requests.count();
            long[] latencies = new long[measured];
            int size = 0;
            for (int row = 0; row < measured; row++) {
                if (requests.how(row) == Ended.OK) {
                    latencies[size++] = requests.latency(row);
                }
            }
            Arrays.sort(latencies, 0, size);
            slowNanos = size == 0 ? Long.MAX_VALUE : latencies[(int) ((size - 1) * (1 - SLOW_SHARE))];
        }
        return slowNanos;
    }

    /** Returns true if a request has the property: {@code any}, {@code slow}, {@code failed} or {@code retried}. */
    boolean is(String what, int row) {
        return switch (what) {
            case "any" -> true;
            case "slow" -> requests.how(row) == Ended.OK && requests.latency(row) > slowNanos();
            case "failed" -> requests.how(row) != null && requests.how(row) != Ended.OK;
            case "retried" -> requests.lastAttempt(row) >= 0 && attempts.before(requests.lastAttempt(row)) >= 0;
            default -> throw new IllegalArgumentException("no such property of a request: " + what);
        };
    }

    /** Returns the next request with a property after this row, or the previous one; -1 if there is none. */
    int request(String what, int from, boolean forward) {
        int row = forward ? from + 1 : from - 1;
        while (row >= 0 && row < requests.count() && !is(what, row)) {
            row += forward ? 1 : -1;
        }
        return row < requests.count() ? row : -1;
    }

    /** Returns the next or previous change of the servers that a balancer uses; null if there is none. */
    Found ejected(long time, boolean forward) {
        Uses uses = tape.uses();
        for (int i = 0; i < uses.count(); i++) {
            int row = forward ? i : uses.count() - 1 - i;
            boolean there = forward ? uses.time(row) > time : uses.time(row) < time;
            if (there && !uses.used(row)) {
                Lane lane = tape.lanes().get(uses.lane(row));
                String text = "Balancer " + (uses.balancer(row) + 1) + " of "
                        + tape.services().get(lane.service()).name() + " stops using " + lane.name() + ".";
                return new Found(uses.time(row), -1, uses.lane(row), text);
            }
        }
        return null;
    }

    /** Returns the next or previous moment at which the faults of a server change; null if there is none. */
    Found fault(long time, boolean forward) {
        Found best = null;
        for (int number = 0; number < tape.lanes().size(); number++) {
            Lane lane = tape.lanes().get(number);
            int state = forward ? lane.stateAt(time) + 1 : lane.stateAt(time - 1);
            while (state > 0 && state < lane.states() && lane.fault(state) == lane.fault(state - 1)) {
                state += forward ? 1 : -1;
            }
            if (state > 0 && state < lane.states()) {
                long since = lane.stateSince(state);
                if (best == null || (forward ? since < best.time() : since > best.time())) {
                    String fault = tape.fault(lane.fault(state));
                    String text = lane.name() + (fault.isEmpty() ? " has recovered." : ": " + fault + ".");
                    best = new Found(since, -1, number, text);
                }
            }
        }
        return best;
    }

    /** Returns the longest queue after a time, or before it; null if all servers are empty. */
    Found longest(long time, boolean forward) {
        Found best = null;
        int most = 0;
        for (int number = 0; number < tape.lanes().size(); number++) {
            Lane lane = tape.lanes().get(number);
            int from = forward ? lane.at(time) + 1 : 0;
            int end = forward ? lane.count() : lane.at(time - 1) + 1;
            for (int row = from; row < end; row++) {
                if (lane.requests(row) > most) {
                    most = lane.requests(row);
                    String text = lane.name() + " has " + Figures.count(most, "requests") + ".";
                    best = new Found(lane.changed(row), -1, number, text);
                }
            }
        }
        return best;
    }
}
