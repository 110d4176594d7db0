package dev.drydock.sim.service.traffic;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.workload.Arrivals;
import dev.drydock.sim.workload.InstantLoop;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Traffic of one service: requests that arrive at random times, or when the previous one is over. */
public final class ServiceTraffic extends Entity implements RequestOrigin {
    private static final int ARRIVAL = 0;

    private final Simulation simulation;
    private final RequestTarget service;
    private final RequestDraws demands;
    private final RequestDraw demand = new RequestDraw();
    private final boolean needsSeeds;
    /** Null in a closed loop. */
    private final Arrivals arrivals;

    /** Null in an open loop. */
    private final InstantLoop loop;

    private final long end;
    /** By client of a closed loop: when it sent the request that it waits for; -1 if there is none. */
    private final long[] waitsSince;

    private long sent;

    /** Arrival times that are drawn ahead, for the same reason as {@link Samples}. */
    private final long[] times = new long[Samples.BATCH];

    private int drawn;
    private int taken;
    private boolean drawnAll;

    /**
     * Creates the traffic of a service.
     *
     * @param service the target of the requests
     * @param end when the last request may arrive, in nanoseconds
     */
    public ServiceTraffic(Simulation simulation, ServiceSpec spec, RequestTarget service, long end) {
        super(simulation);
        this.simulation = simulation;
        this.service = service;
        this.end = end;
        this.needsSeeds = spec.drawsParts() || spec.drawsAttempts();
        this.demands = new RequestDraws(spec, simulation::stream);
        this.arrivals = demands.clients() > 0 ? null : demands.arrivals();
        this.waitsSince = new long[demands.clients()];
        Arrays.fill(waitsSince, -1);
        boolean queue = spec.queue().isPresent();
        this.loop = arrivals == null
                ? new InstantLoop(
                        demands.clients(), spec.arrivalsKey(), spec.key() + (queue ? ".latency" : ".balancer.latency"))
                : null;
    }

    /** Sends requests at once, for which no client waits. */
    public void preload(int count) {
        RequestOrigin nobody = (tag, ended, waited) -> {};
        for (int i = 0; i < count; i++) {
            demands.next(demand, needsSeeds);
            sent++;
            service.begin(demand, nobody, 0);
        }
    }

    /** Starts the arrivals. */
    public void start() {
        service.expects(demands.keys);
        for (int client = 0; client < demands.clients(); client++) {
            think(client);
        }
        if (arrivals != null) {
            next();
        }
    }

    private void next() {
        if (taken < drawn || drawTimes()) {
            simulation.schedule(this, times[taken++] - simulation.now(), ARRIVAL, 0);
        }
    }

    /** Draws the next batch of arrival times; returns false if none is left before the end. */
    private boolean drawTimes() {
        taken = 0;
        drawn = 0;
        while (drawn < times.length && !drawnAll) {
            times[drawn] = arrivals.next();
            drawnAll = times[drawn] >= end;
            drawn += drawnAll ? 0 : 1;
        }
        return drawn > 0;
    }

    private void think(int client) {
        long delay = demands.think();
        if (simulation.now() + delay < end) {
            simulation.schedule(this, delay, ARRIVAL, client);
        }
    }

    @Override
    protected void handle(int kind, long client, Object payload) {
        if (arrivals != null) {
            next();
        } else {
            loop.starts((int) client, simulation.now());
            waitsSince[(int) client] = simulation.now();
        }
        simulation.progressed();
        demands.next(demand, needsSeeds);
        sent++;
        service.begin(demand, this, (int) client);
    }

    /** Returns when the requests arrived that clients of a closed loop still wait for. */
    public LongStream awaited() {
        return Arrays.stream(waitsSince).filter(since -> since >= 0);
    }

    /** Returns the number of requests since the start of the trial. */
    public long sent() {
        return sent;
    }

    @Override
    public void done(int client, Ended ended, long waited) {
        simulation.progressed();
        if (arrivals == null) {
            waitsSince[client] = -1;
            think(client);
        }
    }
}
