package dev.drydock.sim.service.information;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.LoadMeter;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.ServerObserver;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.InformationSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;

/** Reports of one service's servers to its balancers, besides answers, as far as the policy uses them. */
public final class ServerReports implements ServerObserver {
    private final Simulation simulation;
    private final SimServers servers;
    private final BalancerSpec spec;
    private final Information information;
    /** True once servers measure their load: from the start if the policy declares it, else from its first probe. */
    private boolean measured;

    private final List<LoadMeter> meters = new ArrayList<>();
    private final boolean loads;
    private final boolean idleness;
    private final int idleChoices;
    /** The servers that became idle while they could not say so. */
    private final BitSet idleUnreported = new BitSet();

    private final RandomStream random;
    private List<? extends IdleListener> balancers = List.of();

    /** Creates the reports of these servers, without any receivers. */
    public ServerReports(Simulation simulation, ServiceSpec service, SimServers servers) {
        this.simulation = simulation;
        this.servers = servers;
        this.spec = service.balancer();
        List<Hears> hears = spec.policy().hears();
        this.loads = hears.contains(Hears.LOAD);
        this.idleness = hears.contains(Hears.IDLENESS);
        this.idleChoices = Math.min(spec.signals().idleReports().choices(), spec.count());
        this.random = simulation.stream("service/" + service.streamName() + "/idle");
        this.measured = loads || hears.contains(Hears.PROBES);
        servers.all().forEach(server -> meter(server, simulation.now()));
        InformationSpec known = spec.policy().sees(spec.signals().information());
        Supplier<Information> source = () -> Information.of(known, simulation, service.streamName(), servers);
        boolean live = known.equals(InformationSpec.LIVE);
        this.information =
                spec.policy().readsServers() || live ? source.get() : new OnDemandInformation(servers, source);
        servers.observer(this);
        servers.reportJobs(measured || idleness || !live);
    }

    /** Sets the balancers that receive reports of idle servers. */
    public void listeners(List<? extends IdleListener> listening) {
        balancers = listening;
    }

    private void meter(SimServer server, long since) {
        if (measured) {
            long window = spec.signals().loadWindowNanos();
            meters.add(new LoadMeter(server.spec().cores(), window, since));
        }
    }

    @Override
    public void opened(SimServer server) {
        meter(server, simulation.now());
        information.opened();
    }

    /** Returns what can be known about all servers. */
    public Information information() {
        return information;
    }

    @Override
    public void cameUp(SimServer server) {
        if (idleness && mayReportIdle(server)) {
            idleTo().idle(server.number());
        }
    }

    private boolean mayReportIdle(SimServer server) {
        idleUnreported.set(server.number(), !server.speaks());
        return server.speaks();
    }

    @Override
    public void changed(SimServer server) {
        information.recovered(server.number());
        if (idleUnreported.get(server.number())) {
            reportIfIdle(server);
        }
    }

    @Override
    public void restarted(SimServer server) {
        if (measured) {
            meters.get(server.number()).restart(server.busyArea(), simulation.now());
        }
    }

    @Override
    public void took(SimServer server, Job job) {
        if (measured) {
            job.beside = servers.requestsAt(server.number());
        }
        information.changed(server.number());
    }

    @Override
    public void letGo(SimServer server) {
        information.changed(server.number());
        reportIfIdle(server);
    }

    private void reportIfIdle(SimServer server) {
        if (idleness && server.present() == 0 && mayReportIdle(server)) {
            idleTo().reportIdle(server.number());
        }
    }

    @Override
    public void answers(SimServer server, Job job, Ended ended) {
        if (measured) {
            meters.get(server.number()).answers(job.beside, job.arrived, ended, server.busyArea(), simulation.now());
            job.load = loads && server.speaks() ? load(server) : null;
        }
    }

    /** "Randomly, or to the one with the fewest of d" (Lu et al., 2011, section 2.2: SQ(d) at the secondary problem). */
    private IdleListener idleTo() {
        IdleListener best = balancers.get(random.nextInt(balancers.size()));
        for (int drawn = 1; drawn < idleChoices; drawn++) {
            IdleListener other = balancers.get(random.nextInt(balancers.size()));
            if (other.idleServers() < best.idleServers()) {
                best = other;
            }
        }
        return best;
    }

    /** Returns a server's current report of its load. */
    public Load load(SimServer server) {
        if (!measured) {
            measured = true;
            servers.reportJobs(true);
            servers.all().forEach(each -> meter(each, 0));
        }
        int number = server.number();
        return meters.get(number).load(servers.requestsAt(number), server.busyArea(), simulation.now());
    }
}
