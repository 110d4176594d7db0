package dev.drydock.sim.service.cause;

import dev.drydock.record.cause.Term;
import dev.drydock.record.course.OperationCause;
import java.util.function.Function;

/** The group's causes as blames of a service that calls it. Several calls of one service share their blames. */
public final class GroupBlames {
    private final ServiceCauses caller;
    private final GroupWaits waits;

    /**
     * Creates the blames of a call.
     *
     * @param terms gives a cause with its details and its key, after the trial
     */
    public GroupBlames(ServiceCauses caller, Function<OperationCause, Term> terms) {
        this.caller = caller;
        this.waits = caller.callsGroup(terms);
    }

    /** Returns the blame for a part of an operation's time. */
    public RequestBlame time(OperationCause cause) {
        return caller.of(waits.times, cause, Blamed.InGroup::new);
    }

    /** Returns the blame for the time between the operations of a call. */
    public RequestBlame backoff() {
        return caller.of(TimeUse.GROUP_BACKOFF);
    }

    /** Returns the blame for the time in which the calling server could not start an operation. */
    public RequestBlame held() {
        return caller.of(TimeUse.GROUP_SENDER);
    }

    /** Returns the blame for a call that was given up or timed out, mostly for this cause. */
    public RequestBlame lost(OperationCause cause) {
        return caller.of(waits.losses, cause, Blamed.LostInGroup::new);
    }

    /** Returns the blame for a call that its limit, breaker or throttle did not let through. */
    public RequestBlame refused(Failure failure) {
        return caller.of(waits.refusals, failure, Blamed.KeptFromGroup::new);
    }

    /** Notes that a call starts another operation. */
    public void retried() {
        waits.retries++;
    }

    /** Notes where the time of a call went that has just ended, with or without success. */
    public void ended(long began, long now, Trail time) {
        waits.add(began, now, time);
    }
}
