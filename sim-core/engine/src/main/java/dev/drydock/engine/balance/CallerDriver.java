package dev.drydock.engine.balance;

import dev.drydock.engine.Boot;
import dev.drydock.engine.World;
import dev.drydock.protocol.balance.Caller;
import dev.drydock.protocol.balance.CallerFactory;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.balance.Setup;
import java.util.Optional;

/**
 * Carries out what a {@link Caller} decides about requests: timeouts, retries and hedges. Subclasses say what an attempt is:
 * a request to a server, or an operation of a group.
 *
 * @param <R> requests
 * @param <A> attempts
 */
public abstract class CallerDriver<R extends PendingRequest, A extends Attempt> {
    private final World world;

    /** Null if each request is sent once, without a time-out. */
    private final Caller caller;

    private final Steps steps;
    private final boolean hearsBegun;
    /**
     * Number of calls of the caller that have not returned. While it is above 0, no answer may be passed to the caller.
     */
    private int calls;

    /** Creates the caller, if there is one. */
    protected CallerDriver(
            World world, Setup setup, Optional<? extends CallerFactory> caller, Randomness callerRandom) {
        this.world = world;
        this.caller = caller.map(each -> each.create(setup)).orElse(null);
        this.hearsBegun = this.caller != null && this.caller.hearsBegun();
        this.steps = new Steps(callerRandom);
    }

    /** Returns the environment in which it runs. */
    protected final World world() {
        return world;
    }

    /** Returns the request of this number. */
    protected abstract R request(int number);

    /** Ends a request; its number can be reused. */
    protected abstract void finish(R request, Ended ended);

    /** Sends the next attempt of a request, and passes it to {@link #sent}; see {@link Caller.Steps#send}. */
    protected abstract void attempt(R request, boolean elsewhere, long deadline);

    /** Handles an attempt whose answer is no longer needed; see {@link Caller.Steps#giveUp}. */
    protected abstract void givenUp(A attempt, Ended as, boolean notifyServer);

    /** Handles the caller's reason for not going on with a request. */
    protected void explained(R request, Caller.Reason reason) {}

    /** Starts a new request. */
    public final void begin(R request) {
        if (caller == null) {
            request.reset();
            attempt(request, false, Long.MAX_VALUE);
        } else {
            request.reset(this);
            calls++;
            caller.begin(request.number(), world.now(), steps);
            calls--;
        }
    }

    /** Notes that an attempt is under way. */
    protected final void sent(R request, A attempt) {
        request.add(attempt);
    }

    /** Handles the answer to an attempt that is still under way. It must not be called while {@link #isBusy}. */
    protected final void answered(R request, A attempt, Ended ended) {
        request.remove(attempt);
        proceed(request, attempt.number(), ended, world.now());
    }

    /** Goes on with a request after an attempt of this number was answered and removed. */
    final void proceed(R request, int number, Ended ended, long now) {
        if (caller == null) {
            finish(request, ended);
        } else {
            calls++;
            caller.answered(request.number(), number, ended, now, steps);
            calls--;
        }
    }

    final boolean hasCaller() {
        return caller != null;
    }

    @SuppressWarnings("unchecked") // A request has such attempts only.
    private void giveUp(R request, Attempt attempt, Ended as, boolean notifyServer) {
        request.remove(attempt);
        givenUp((A) attempt, as, notifyServer);
    }

    /** Cancels a request whose answer is no longer needed, with all its attempts. */
    public final void cancel(R request) {
        end(request, Ended.CANCELLED);
    }

    private void end(R request, Ended ended) {
        while (request.latest() != null) {
            giveUp(request, request.latest(), Ended.CANCELLED, true);
        }
        request.clearTimers();
        finish(request, ended);
    }

    /** Handles the start of service of an attempt that is still under way. */
    public final void begun(R request, A attempt) {
        if (hearsBegun) {
            calls++;
            caller.begun(request.number(), attempt.number(), world.now(), steps);
            calls--;
        }
    }

    /** Handles a timer of a request that fired. */
    final void fired(int request, int timer) {
        calls++;
        caller.timer(request, timer, world.now(), steps);
        calls--;
    }

    /** Returns true while the caller is executing a call, so that answers must be delivered later. */
    protected final boolean isBusy() {
        return calls > 0;
    }

    /** Returns true if {@link #begun} must be called. */
    protected final boolean hearsBegun() {
        return hearsBegun;
    }

    /** Returns how often circuit breakers have opened. */
    public final long breakerOpenings() {
        return caller == null ? 0 : caller.breakerOpenings();
    }

    /** Carries out the caller's actions. */
    private final class Steps implements Caller.Steps {
        private final Randomness draws;

        Steps(Randomness draws) {
            this.draws = draws;
        }

        @Override
        public Randomness random() {
            return draws;
        }

        @Override
        public void send(int request, boolean elsewhere, long deadline) {
            attempt(request(request), elsewhere, deadline);
        }

        @Override
        public void giveUp(int request, int attempt, Ended as, boolean notifyServer) {
            R of = request(request);
            CallerDriver.this.giveUp(of, of.awaited(attempt), as, notifyServer);
        }

        @Override
        public void set(int request, int timer, long delayNanos) {
            request(request).set(timer, delayNanos);
        }

        @Override
        public void clear(int request, int timer) {
            request(request).clear(timer);
        }

        @Override
        public void end(int request, Ended ended) {
            CallerDriver.this.end(request(request), ended);
        }

        @Override
        public void explain(int request, Caller.Reason reason) {
            explained(request(request), reason);
        }

        @Override
        public boolean isOrphaned(int request) {
            Boot sender = request(request).sender();
            return sender != null && sender.isOver();
        }

        @Override
        public boolean postpones(int request, int timer) {
            return request(request).postpone(timer);
        }
    }
}
