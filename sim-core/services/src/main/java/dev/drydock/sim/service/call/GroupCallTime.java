package dev.drydock.sim.service.call;

import dev.drydock.engine.balance.PendingRequest;
import dev.drydock.protocol.balance.Caller;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.Setbacks;
import dev.drydock.sim.service.cause.Failure;
import dev.drydock.sim.service.cause.GroupBlames;
import dev.drydock.sim.service.cause.RequestBlame;
import dev.drydock.sim.service.cause.Trail;
import dev.drydock.sim.workload.GroupEntry;
import java.util.function.ObjLongConsumer;

/** Where the time of one request to the group went, over all its operations, and why it failed. The object is reused. */
final class GroupCallTime implements ObjLongConsumer<OperationCause> {
    final Trail trail = new Trail();

    /** Null if it is not needed. */
    private final GroupBlames blames;

    private final PendingRequest request;
    /** The part of the time for which the request was held that is in the trail. */
    private long held;

    private long began;

    /** The end of the time that is in the trail. */
    private long until;

    /** What has held up one of its operations longest; null before the first. */
    private OperationCause worst;

    private long longest;
    private Failure refusal;

    /** Where the operation that is being split adds its time, and the share of it that no other copy has covered. */
    private Trail target;

    private double share;

    GroupCallTime(GroupBlames blames, PendingRequest request) {
        this.request = request;
        this.blames = blames;
    }

    void begin(long now) {
        trail.clear();
        began = now;
        held = 0;
        until = now;
        worst = null;
        longest = -1;
        // Unless the caller says otherwise, a request without attempts has waited for its limit.
        refusal = Failure.LIMIT;
    }

    /** Adds an attempt that ends now; it has no operation if its server is down or cut off. */
    void add(GroupEntry.Started operation, long sent, long now) {
        if (blames != null) {
            spend(operation, sent, now, trail);
            until = now;
            held = request.heldNanos();
        }
    }

    /** Adds all time so far to another trail, with that of an attempt under way. */
    void soFar(GroupEntry.Started operation, long sent, long now, Trail into) {
        into.add(trail);
        spend(operation, sent, now, into);
    }

    private void spend(GroupEntry.Started operation, long sent, long now, Trail into) {
        if (sent > until) {
            long stopped = Math.min(sent - until, request.heldNanos() - held);
            if (stopped > 0) {
                into.add(blames.held(), stopped);
            }
            if (sent - until > stopped) {
                into.add(blames.backoff(), sent - until - stopped);
            }
        }
        long open = now - Math.max(sent, until);
        if (open > 0) {
            target = into;
            share = (double) open / (now - sent);
            if (operation == null) {
                accept(OperationCause.CLIENT_GONE, now - sent);
            } else {
                operation.split(this);
            }
        }
    }

    @Override
    public void accept(OperationCause cause, long nanos) {
        target.add(blames.time(cause), Math.round(nanos * share));
        // Redirects mostly follow from something else, as for operations.
        long weight = cause == OperationCause.REDIRECT ? nanos / Setbacks.REDIRECTS_WEIGH_LESS : nanos;
        if (weight > longest) {
            longest = weight;
            worst = cause;
        }
    }

    void explained(Caller.Reason reason) {
        if (reason == Caller.Reason.BREAKER) {
            refusal = Failure.BREAKER;
        } else if (reason == Caller.Reason.THROTTLE) {
            refusal = Failure.THROTTLE;
        }
    }

    void end(long now) {
        if (blames != null) {
            add(null, now, now);
            blames.ended(began, now, trail);
        }
    }

    /** Returns why it failed. The cause of an operation is closer to the root than the refusal of its retry. */
    RequestBlame blame() {
        return worst == null ? blames.refused(refusal) : blames.lost(worst);
    }
}
