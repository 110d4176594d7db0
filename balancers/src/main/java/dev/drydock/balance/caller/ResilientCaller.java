package dev.drydock.balance.caller;

import dev.drydock.protocol.balance.Caller;
import dev.drydock.protocol.balance.Ended;
import java.util.Arrays;
import java.util.Optional;

/**
 * The caller configured by {@link CallerOptions}. From the outside in: the limit admits a request; the deadline bounds
 * the whole request; a try is an attempt with its hedges, and fails when the last of them does; a failed try may be
 * retried; the circuit breaker and the throttle admit each attempt, and a refused one counts as a try that ended as
 * rejected without being sent, which may also be retried; the time-out bounds each attempt.
 *
 * <p>All state is in arrays indexed by request. Methods of {@link Caller.Steps} are called last, once this object is in
 * its next state.
 */
public final class ResilientCaller implements Caller {
    private static final long NEVER = Long.MAX_VALUE;
    private static final int DEADLINE = 0;
    private static final int RETRY = 1;
    private static final int HEDGE = 2;
    /** Timer of the first slot's time-out; those of other slots follow. */
    private static final int TIMEOUT = 3;

    private final long timeoutNanos;
    private final long deadlineNanos;
    private final boolean tell;
    private final Optional<Retries> retries;
    private final Optional<Hedges> hedges;
    private final Optional<CircuitBreaker> breaker;
    private final Optional<Throttle> throttle;
    private final Optional<Gate> gate;
    private final Attempts attempts;
    private long[] deadline = new long[16];
    private boolean admitting;

    /** What refused the last attempt that got no permit. */
    private Reason refusal = Reason.BREAKER;

    public ResilientCaller(CallerOptions options) {
        this.timeoutNanos = options.timeoutNanos().orElse(NEVER);
        this.deadlineNanos = options.deadlineNanos().orElse(NEVER);
        this.tell = options.tell();
        this.retries = options.retries().map(Retries::new);
        this.hedges = options.hedge().map(Hedges::new);
        this.breaker = options.breaker().map(CircuitBreaker::new);
        this.throttle = options.throttle().map(Throttle::new);
        this.gate = options.limit().map(Gate::new);
        this.attempts = new Attempts(1 + hedges.map(Hedges::most).orElse(0));
    }

    @Override
    public boolean hearsBegun() {
        return hedges.isPresent() && hedges.get().tied();
    }

    @Override
    public long breakerOpenings() {
        return breaker.isPresent() ? breaker.get().openings() : 0;
    }

    @Override
    public void begin(int request, long now, Steps steps) {
        requested(request, now);
        if (deadlineNanos != NEVER) {
            steps.set(request, DEADLINE, deadlineNanos);
        }
        if (gate.isEmpty()) {
            launch(request, now, steps);
        } else if (gate.get().isOpen()) {
            gate.get().enter(request, now);
            launch(request, now, steps);
        } else if (gate.get().hasRoom()) {
            gate.get().queue(request);
        } else {
            steps.explain(request, Reason.LIMIT);
            finish(request, Ended.REJECTED, now, steps);
        }
    }

    private void requested(int request, long now) {
        if (request >= deadline.length) {
            deadline = Arrays.copyOf(deadline, Math.max(2 * deadline.length, request + 1));
        }
        deadline[request] = after(now, deadlineNanos);
        attempts.requested(request);
        if (retries.isPresent()) {
            retries.get().requested(request, now);
        }
        if (hedges.isPresent()) {
            hedges.get().requested(request, now);
        }
    }

    private static long after(long now, long nanos) {
        return nanos < NEVER - now ? now + nanos : NEVER;
    }

    /** Starts a try after a wait, in which the server that made the request may have stopped. */
    private void launchLate(int request, long now, Steps steps) {
        if (steps.isOrphaned(request)) {

            finish(request, Ended.FAILED, now, steps);
        } else if (steps.postpones(request, RETRY)) {
            // Other servers share these limits, and must not wait for a frozen one.
            retries.ifPresent(rules -> rules.settled(request));
            gate.ifPresent(limit -> {
                limit.left(request, false, false, now, steps.random());
                admit(limit, now, steps);
            });
        } else if (retries.isEmpty() || retries.get().retake(request, now)) {
            if (gate.isEmpty() || gate.get().resume(request, now)) {
                launch(request, now, steps);
            }
        } else {
            steps.explain(request, retries.get().isFull() ? Reason.TOO_MANY_RETRIES : Reason.NO_BUDGET);
            finish(request, Ended.FAILED, now, steps);
        }
    }

    /** Starts a try by sending an attempt. If the breaker refuses, the try has ended as rejected. */
    private void launch(int request, long now, Steps steps) {
        int permit = permit(now, steps);
        while (permit == CircuitBreaker.REFUSED) {
            steps.explain(request, refusal);
            long delay = untilRetry(request, Ended.REJECTED, now, steps);
            if (delay == Retries.NO) {
                finish(request, Ended.REJECTED, now, steps);
                return;
            }
            if (delay > 0) {
                steps.set(request, RETRY, delay);
                return;
            }
            permit = permit(now, steps);
        }
        if (hedges.isPresent()) {
            hedgeLater(request, now, steps);
        }
        boolean elsewhere = attempts.sent(request) > 0
                && retries.isPresent()
                && retries.get().elsewhere();
        send(request, permit, false, elsewhere, now, steps);
    }

    private int permit(long now, Steps steps) {
        int permit = breaker.isPresent() ? breaker.get().permit(now) : 0;
        if (permit != CircuitBreaker.REFUSED
                && throttle.isPresent()
                && !throttle.get().admits(now, steps.random())) {
            release(permit);
            refusal = Reason.THROTTLE;
            return CircuitBreaker.REFUSED;
        }
        if (permit == CircuitBreaker.REFUSED) {
            refusal = Reason.BREAKER;
        }
        return permit;
    }

    private long untilRetry(int request, Ended last, long now, Steps steps) {
        if (retries.isEmpty()) {
            return Retries.NO;
        }
        long delay = retries.get().next(request, last, now, steps.random());
        if (delay == Retries.NO && retries.get().hasLeft(request)) {
            Reason limit = retries.get().isFull() ? Reason.TOO_MANY_RETRIES : Reason.NO_BUDGET;
            steps.explain(request, retries.get().covers(last) ? limit : Reason.NOT_RETRIED);
        }
        return delay;
    }

    /** Returns true if a request has a retry left for when its attempt times out. */
    private boolean expectsRetry(int request, Retries rules) {
        return timeoutNanos != NEVER
                && attempts.live(request) > 0
                && rules.covers(Ended.TIMED_OUT)
                && rules.hasLeft(request);
    }

    private void hedgeLater(int request, long now, Steps steps) {
        long delay = hedges.get().after(request, now);
        if (delay != Hedges.NO) {
            steps.set(request, HEDGE, delay);
        }
    }

    private void send(int request, int permit, boolean hedge, boolean elsewhere, long now, Steps steps) {
        int place = attempts.add(request, permit, hedge, now);
        if (timeoutNanos != NEVER) {
            steps.set(request, TIMEOUT + place, timeoutNanos);
        }
        steps.send(request, elsewhere, Math.min(deadline[request], after(now, timeoutNanos)));
    }

    @Override
    public void answered(int request, int attempt, Ended ended, long now, Steps steps) {
        settle(request, attempts.place(request, attempt), ended, now, steps);
        if (ended.isOk()) {
            finish(request, Ended.OK, now, steps);
        } else {
            failed(request, ended, now, steps);
        }
    }

    @Override
    public void begun(int request, int attempt, long now, Steps steps) {
        steps.clear(request, HEDGE);
        for (int place = 0; place < attempts.places(); place++) {
            int other = attempts.number(request, place);
            if (other != Attempts.NONE && other != attempt) {
                settle(request, place, Ended.CANCELLED, now, steps);
                steps.giveUp(request, other, Ended.CANCELLED, tell);
            }
        }
    }

    @Override
    public void timer(int request, int timer, long now, Steps steps) {
        switch (timer) {
            case DEADLINE -> {
                steps.explain(request, Reason.DEADLINE);
                if (retries.isPresent() && expectsRetry(request, retries.get())) {
                    steps.explain(request, Reason.NO_TIME_TO_RETRY);
                }
                finish(request, Ended.TIMED_OUT, now, steps);
            }
            case RETRY -> {
                if (retries.isPresent()) {
                    retries.get().resumed(request);
                }
                launchLate(request, now, steps);
            }
            case HEDGE -> hedge(request, now, steps);
            default -> timedOut(request, timer - TIMEOUT, now, steps);
        }
    }

    private void hedge(int request, long now, Steps steps) {
        if (steps.isOrphaned(request) || steps.postpones(request, HEDGE)) {
            return;
        }
        int permit = permit(now, steps);
        if (permit == CircuitBreaker.REFUSED) {
            return;
        }
        if (!hedges.get().take(request, now)) {
            release(permit);
            return;
        }
        hedgeLater(request, now, steps);
        send(request, permit, true, true, now, steps);
    }

    private void release(int permit) {
        if (breaker.isPresent()) {
            breaker.get().released(permit);
        }
    }

    private void timedOut(int request, int place, long now, Steps steps) {
        int attempt = attempts.number(request, place);
        settle(request, place, Ended.TIMED_OUT, now, steps);
        steps.giveUp(request, attempt, Ended.TIMED_OUT, tell);
        failed(request, Ended.TIMED_OUT, now, steps);
    }

    /** Handles the failure of an attempt: waits for the other attempts of the try, retries, or ends the request. */
    private void failed(int request, Ended ended, long now, Steps steps) {
        if (attempts.live(request) > 0) {
            return;
        }
        steps.clear(request, HEDGE);
        long delay = steps.isOrphaned(request) ? Retries.NO : untilRetry(request, ended, now, steps);
        if (delay == Retries.NO) {
            finish(request, ended, now, steps);
        } else if (delay == 0) {
            launchLate(request, now, steps);
        } else {
            steps.set(request, RETRY, delay);
        }
    }

    /** Removes an attempt and updates breaker, throttle and budgets. */
    private void settle(int request, int place, Ended ended, long now, Steps steps) {
        long latencyNanos = now - attempts.sentAt(request, place);
        boolean judged = ended != Ended.CANCELLED;
        if (breaker.isPresent() && judged) {
            breaker.get().ended(!ended.isOk(), latencyNanos, now);
        } else {
            release(attempts.permit(request, place));
        }
        if (throttle.isPresent() && judged) {
            throttle.get().ended(ended, now);
        }
        if (retries.isPresent() && judged) {
            retries.get().ended(ended, now);
        }
        if (hedges.isPresent()) {
            updateHedges(hedges.get(), attempts.isHedge(request, place), ended, latencyNanos, now);
        }
        attempts.remove(request, place);
        if (timeoutNanos != NEVER) {
            steps.clear(request, TIMEOUT + place);
        }
    }

    private static void updateHedges(Hedges hedges, boolean isHedge, Ended ended, long latencyNanos, long now) {
        if (ended != Ended.CANCELLED) {
            hedges.ended(ended.isOk(), now);
        }
        boolean failedEarly = ended == Ended.FAILED || ended == Ended.REJECTED || ended == Ended.UNROUTED;
        if (isHedge) {
            hedges.returned();
        } else if (!failedEarly) {
            hedges.observed(latencyNanos, now);
        }
    }

    private void finish(int request, Ended ended, long now, Steps steps) {
        Ended others = ended == Ended.TIMED_OUT ? Ended.TIMED_OUT : Ended.CANCELLED;
        for (int place = 0; place < attempts.places() && attempts.live(request) > 0; place++) {
            int attempt = attempts.number(request, place);
            if (attempt != Attempts.NONE) {
                settle(request, place, others, now, steps);
                steps.giveUp(request, attempt, others, tell);
            }
        }
        if (retries.isPresent()) {
            retries.get().over(request);
        }
        if (hedges.isPresent()) {
            hedges.get().over();
        }
        if (gate.isPresent()) {
            boolean dropped = ended == Ended.TIMED_OUT || ended == Ended.REJECTED;
            gate.get().left(request, ended.isOk(), dropped, now, steps.random());
        }
        steps.end(request, ended);
        if (gate.isPresent()) {
            admit(gate.get(), now, steps);
        }
    }

    /** Starts waiting requests. A request that ends at once does not start another loop; the running loop continues. */
    private void admit(Gate open, long now, Steps steps) {
        if (admitting) {
            return;
        }
        admitting = true;
        while (open.isOpen() && open.waiting() > 0) {
            int request = open.next();
            open.enter(request, now);
            launchLate(request, now, steps);
        }
        admitting = false;
    }
}
