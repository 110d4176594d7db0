package dev.drydock.sim.service.call;

import dev.drydock.engine.Boot;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.balancer.Balancers;
import dev.drydock.sim.service.balancer.SimRequest;
import dev.drydock.sim.service.cause.Inquiry;
import dev.drydock.sim.service.cause.RequestBlame;
import dev.drydock.sim.service.cause.Trail;
import dev.drydock.sim.service.server.Rows;
import dev.drydock.sim.service.spec.FanOutSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.service.traffic.RequestOrigin;
import dev.drydock.sim.service.traffic.RequestTarget;
import java.util.stream.LongStream;

/**
 * Requests of a service that ask several servers each. The part for one server is called a leg: a separate request to
 * the service's balancers, as a request is what a caller retries, hedges and gives up.
 */
public final class FanOut implements RequestTarget, RequestOrigin, Inquiry {
    private final Simulation simulation;
    private final FanOutSpec spec;
    private final Distribution work;
    private final boolean sameWork;
    private final ServiceStats stats;
    private final Balancers balancers;
    private final RandomStream works = new RandomStream(0);
    private final RequestDraw leg = new RequestDraw();
    private final Rows<Whole> wholes;
    private int underWay;

    /** Where the time of the leg went that decided the last request, if it cancelled others; they end before the request does. */
    private final Trail decisive = new Trail();

    /** Why the leg failed that last failed a request. */
    private RequestBlame blame;

    /** A request and its legs. */
    private static final class Whole {
        private final int row;
        private long arrived;
        private int answered;
        private int failed;
        /** Number of legs in progress. */
        private int out;
        /** Null once the request is over, even if legs are still in progress. */
        private RequestOrigin origin;

        private int tag;
        private Boot sender;
        /** The legs in progress, if legs are cancelled. */
        private final SimRequest[] legs;

        /** The number that each leg has, or had, at the balancers. */
        private final int[] numbers;

        Whole(int row, FanOutSpec spec) {
            this.row = row;
            this.legs = new SimRequest[spec.cancel() ? spec.count() : 0];
            this.numbers = new int[spec.count()];
        }
    }

    /** Creates the fan-out of a service. */
    public FanOut(Simulation simulation, ServiceSpec service, ServiceStats stats, Balancers balancers) {
        this.simulation = simulation;
        this.spec = service.fanOut().orElseThrow();
        this.work = service.work();
        this.sameWork = service.legsShareWork();
        this.stats = stats;
        this.balancers = balancers;
        this.wholes = new Rows<>(row -> new Whole(row, spec));
    }

    @Override
    public void begin(RequestDraw demand, RequestOrigin origin, int tag) {
        Whole whole = wholes.open();
        whole.arrived = simulation.now();
        whole.answered = 0;
        whole.failed = 0;
        whole.out = spec.count();
        whole.origin = origin;
        whole.tag = tag;
        whole.sender = origin.sender(tag);
        underWay++;
        stats.began(whole.arrived);
        if (balancers.distinct() != null) {
            balancers.distinct().next();
        }
        long seed = demand.seed;
        long key = demand.key;
        int priority = demand.priority;
        for (int part = 0; part < spec.count(); part++) {
            leg.seed = RequestDraw.part(seed, part);
            works.reset(sameWork ? RequestDraw.part(seed, 0) : leg.seed);
            leg.work = work.sample(works);
            leg.key = RequestDraw.keyOfPart(key, part);
            leg.priority = priority;
            SimRequest request = balancers.open(leg, this, whole.row * spec.count() + part);
            whole.numbers[part] = request.number();
            if (spec.cancel()) {
                whole.legs[part] = request;
            }
            request.begin();
        }
    }

    @Override
    public Boot sender(int number) {
        return wholes.at(number / spec.count()).sender;
    }

    /** Handles the end of a leg. */
    @Override
    public void done(int number, Ended ended, long waited) {
        Whole whole = wholes.at(number / spec.count());
        if (spec.cancel()) {
            whole.legs[number % spec.count()] = null;
        }
        whole.out--;
        if (ended == Ended.OK) {
            whole.answered++;
        } else {
            whole.failed++;
        }
        RequestOrigin origin = whole.origin;
        boolean decided = whole.answered == spec.needed() || whole.failed > spec.count() - spec.needed();
        if (origin != null && decided) {
            whole.origin = null;
            underWay--;
            stats.ended(simulation.now(), whole.arrived, waited, ended);
            count(whole, ended);
            int tag = whole.tag;
            if (spec.cancel()) {
                cancel(whole);
            }
            release(whole);
            origin.done(tag, ended, waited);
        } else {
            release(whole);
        }
    }

    /** Counts a request under the cause, or with the times, of the leg that has just decided it. */
    private void count(Whole whole, Ended ended) {
        if (ended != Ended.OK) {
            blame = balancers.diagnosis().blame();
            balancers.causes().failed(whole.arrived, simulation.now(), blame);
            return;
        }
        if (spec.cancel()) {
            balancers.diagnosis().explain(decisive.clear());
        }
        balancers.causes().succeeded(whole.arrived, simulation.now(), this);
    }

    /** Counts the requests that are still in progress after the trial. */
    public void countUnanswered() {
        Trail soFar = new Trail();
        wholes.all().filter(whole -> whole.origin != null).forEach(whole -> {
            follow(whole.row, whole.origin, whole.tag, soFar.clear());
            balancers.causes().unanswered(whole.arrived, soFar);
        });
    }

    @Override
    public int next() {
        return wholes.next();
    }

    /** Follows the first leg that is still in progress. */
    @Override
    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    public boolean follow(int number, RequestOrigin origin, int tag, Trail into) {
        Whole whole = wholes.at(number);
        for (int part = 0; whole.origin == origin && whole.tag == tag && part < spec.count(); part++) {
            if (balancers.diagnosis().follow(whole.numbers[part], this, number * spec.count() + part, into)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void explain(Trail into) {
        if (spec.cancel()) {
            into.add(decisive);
        } else {
            balancers.diagnosis().explain(into);
        }
    }

    @Override
    public RequestBlame blame() {
        return blame;
    }

    private void release(Whole whole) {
        if (whole.out == 0) {
            wholes.close(whole.row);
        }
    }

    /** Cancels the legs that have been sent; the others are still sent, and end normally. */
    private void cancel(Whole whole) {
        whole.out++;
        for (SimRequest each : whole.legs) {
            if (each != null) {
                each.cancel();
            }
        }
        whole.out--;
    }

    /** Returns the number of requests in progress. */
    public int underWay() {
        return underWay;
    }

    /** Returns the number of legs in progress. */
    public int legs() {
        return wholes.all().mapToInt(whole -> whole.out).sum();
    }

    /** Returns when each request in progress arrived. */
    public LongStream arrivals() {
        return wholes.all().filter(whole -> whole.origin != null).mapToLong(whole -> whole.arrived);
    }
}
