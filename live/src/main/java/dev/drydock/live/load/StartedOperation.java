package dev.drydock.live.load;

import dev.drydock.live.outcome.FailedAttempts;
import dev.drydock.live.plan.StoreScript.Kind;
import dev.drydock.record.Outcome;
import dev.drydock.record.WrittenValue;
import java.util.ArrayList;
import java.util.List;

/** An operation that has begun. Kept small, because a run may have a million of them. */
final class StartedOperation {
    final int process;
    final Kind kind;
    final int key;

    /** Number within its process, from 1. */
    final int number;

    final long intended;
    final long invoked;

    /** The value expected by a compare and set, or found by a read. */
    String seen;

    /** When it ended for its client; {@link Long#MAX_VALUE} until then. */
    long ended = Long.MAX_VALUE;

    int attempts;
    Outcome outcome = Outcome.INFO;

    /** Null while no attempt has failed. */
    List<FailedAttempts> failures;

    /** Creates the operation that a process begins now. */
    StartedOperation(int process, int number, Kind kind, int key, Times times) {
        this.process = process;
        this.number = number;
        this.kind = kind;
        this.key = key;
        this.intended = times.intended();
        this.invoked = times.invoked();
    }

    /** The intended and the actual beginning, since the start of the run. */
    record Times(long intended, long invoked) {}

    /** Records the end of an attempt without an answer. Redirects and refusals in a row are kept as one. */
    void failed(FailedAttempts.How how, int node, long now) {
        failures = failures == null ? new ArrayList<>(1) : failures;
        boolean again =
                !how.isTimeout() && !failures.isEmpty() && failures.getLast().how() == how;
        int retries = again ? failures.removeLast().retries() : 0;
        failures.add(new FailedAttempts(how, node, Math.max(invoked, now), retries));
    }

    /** Records that an attempt is sent. */
    void attempt(long now) {
        attempts++;
        if (failures != null) {
            FailedAttempts last = failures.removeLast();
            failures.add(new FailedAttempts(last.how(), last.node(), Math.max(invoked, now), last.retries() + 1));
        }
    }

    /** Returns the value that it writes. */
    String value(int valueBytes) {
        return WrittenValue.of(process, number, valueBytes);
    }

    /** Returns the name of a key by its number. */
    static String name(int key) {
        return "k" + key;
    }
}
