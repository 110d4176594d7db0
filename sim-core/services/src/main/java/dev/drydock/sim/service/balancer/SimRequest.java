package dev.drydock.sim.service.balancer;

import dev.drydock.engine.Boot;
import dev.drydock.engine.balance.PendingRequest;
import dev.drydock.record.course.ListStats;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.service.traffic.RequestOrigin;

/** A request to one server that is in progress. The object is reused. */
public final class SimRequest extends PendingRequest {
    /** Time of arrival. */
    long arrived;
    /** Work of the latest attempt, in nanoseconds of a core of speed 1. */
    long work;
    /** Seed of the draws for its parts. */
    long seed;
    /** The balancer that received it. */
    private Balancer balancer;
    /** Time it waited at servers, in attempts that were answered. */
    long waited;
    /** Is notified when the request is over, with the tag by which it knows the request. */
    RequestOrigin origin;

    int tag;
    /** False once the request is over. */
    boolean inProgress;
    /** The mistake of a list that misled one of its attempts; null if none did, and once it is over. */
    ListStats.Mistake misled;

    /** Row of the job of its last successful attempt; that of an earlier request until it has one. */
    int answer = -1;

    /** True once it has failed, been refused or been repeated. */
    boolean isSetBack;

    /** Null until it is first needed. */
    private RequestSetbacks setbacks;

    SimRequest(int number) {
        super(number);
    }

    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    void arrives(RequestDraw demand, RequestOrigin from, Balancer at, long now) {
        about(demand.key, demand.priority);
        arrived = now;
        work = demand.work;
        seed = demand.seed;
        waited = 0;
        inProgress = true;
        isSetBack = false;
        // Reads are cheaper than writing unchanged references, which the garbage collector has to note.
        if (balancer != at || origin != from) {
            balancer = at;
            origin = from;
        }
    }

    Balancer balancer() {
        return balancer;
    }

    /** Returns what has gone wrong for it; null if nothing has. */
    RequestSetbacks setbacks() {
        return isSetBack ? setbacks : null;
    }

    /** Returns its setbacks, which begin if it had none, with the time of its first attempt. */
    RequestSetbacks setBack(long firstSent) {
        if (!isSetBack) {
            isSetBack = true;
            setbacks = setbacks == null ? new RequestSetbacks() : setbacks;
            setbacks.begin(firstSent, work);
        }
        return setbacks;
    }

    /** Hands the request to its balancer. */
    public void begin() {
        balancer.begin(this);
    }

    /** Cancels the request, as its answer is no longer needed. */
    public void cancel() {
        balancer.cancel(this);
    }

    @Override
    public long work() {
        return work;
    }

    @Override
    public Boot sender() {
        return origin.sender(tag);
    }
}
