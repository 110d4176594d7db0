package dev.drydock.live.outcome;

import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;

/** A request or an operation that a server sent for one of its own requests. Times are since the start of the run. */
public sealed interface MadeCall {
    /** Returns the identifier of the server's own request. */
    long of();

    /** Returns the number of the server, from 0. */
    int server();

    /** Returns when it began. */
    long began();

    /** Returns when it ended for the server. */
    long ended();

    /** Returns true if it got the answer that it was sent for. */
    boolean succeeded();

    /**
     * A request.
     *
     * @param callee empty for one that a limit, breaker or throttle kept from the group
     */
    record ToService(long of, int server, String callee, Request request) implements MadeCall {
        @Override
        public long began() {
            return request.arrivedNanos();
        }

        @Override
        public long ended() {
            return request.awaitedUntil();
        }

        @Override
        public boolean succeeded() {
            return request.ended() == Ended.OK;
        }
    }

    /** An operation. */
    record ToGroup(long of, int server, Attempted attempted) implements MadeCall {
        @Override
        public long began() {
            return attempted.operation().intendedNanos();
        }

        @Override
        public long ended() {
            return attempted.endedNanos();
        }

        @Override
        public boolean succeeded() {
            Operation operation = attempted.operation();
            return operation.outcome() == Outcome.OK
                    || (operation.outcome() == Outcome.FAIL && operation.action() instanceof Action.Cas);
        }
    }
}
