package dev.drydock.sim.service.measure;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.engine.server.Condition;
import dev.drydock.record.course.ListStats;
import dev.drydock.record.course.LookupStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.registry.Staleness;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;

/** Stands between one service and its registry, and measures how well the lists match the servers. */
public final class MeteredDiscovery implements Discovery {
    private final BitSet interrupted = new BitSet();
    private final Simulation simulation;
    private final String name;
    private final Directory directory;
    private final Staleness staleness;
    private final ListStats lists;
    private Runnable unserved = () -> {};

    /** Creates the meter of a service that the directory lists. */
    public MeteredDiscovery(Simulation simulation, ServiceSpec spec, Window window, Directory directory) {
        this.simulation = simulation;
        this.name = spec.name();
        this.directory = directory;
        this.staleness = new Staleness(spec.balancer().count());
        int servers = spec.servers().containers().isPresent()
                ? 0
                : spec.servers().servers().size();
        IntStream.range(0, servers).forEach(server -> staleness.up(server, true, 0));
        this.lists = new ListStats(window, servers, spec.balancer().count());
    }

    /** Adds the next server of a service in containers, which answers from now on. */
    public void add(int server, int machine) {
        staleness.up(server, true, simulation.now());
        lists.add(simulation.now());
        directory.add(name, machine);
    }

    /** Returns what a server in this condition can do. */
    public static ListStats.State stateOf(Condition condition) {
        if (!condition.speaks() || condition.errors() == 1 || condition.loses() == 1) {
            return ListStats.State.DEAD;
        }
        return condition.drained() ? ListStats.State.LEAVING : ListStats.State.ANSWERS;
    }

    @Override
    public void checks(String service, Checks checks) {
        directory.checks(service, checks);
    }

    @Override
    public void subscribe(String service, int balancer, Subscriber subscriber) {
        directory.subscribe(service, balancer, new Subscriber() {
            @Override
            public void unserved() {
                unserved.run();
            }

            @Override
            public Optional<LookupStats> lookups() {
                return Optional.of(lists.lookups());
            }

            @Override
            public void listed(int[] servers) {
                staleness.listed(balancer, servers, simulation.now());
                lists.listed(balancer, servers, simulation.now());
                subscriber.listed(servers);
            }
        });
    }

    /** Reports failed look-ups to a witness, which knows the service by this number. */
    public void watch(ServiceWitness witness, int service) {
        unserved = () -> witness.errand(simulation.now(), service, ServiceWitness.Errand.FAILED_LOOKUP);
    }

    /** Returns true if a server has neither gone down nor left so far. */
    public boolean wasAlwaysUp(int server) {
        return !interrupted.get(server);
    }

    @Override
    public void became(String service, int server, Condition condition) {
        ListStats.State state = stateOf(condition);
        lists.became(server, state, simulation.now());
        staleness.up(server, state == ListStats.State.ANSWERS, simulation.now());
        directory.became(service, server, condition);
    }

    @Override
    public void up(String service, int server) {
        directory.up(service, server);
    }

    @Override
    public void down(String service, int server) {
        interrupted.set(server);
        directory.down(service, server);
    }

    @Override
    public void paused(String service, int server, boolean paused) {
        directory.paused(service, server, paused);
    }

    @Override
    public void leaves(String service, int server) {
        interrupted.set(server);
        directory.leaves(service, server);
    }

    /** Returns the statistics of the lists. */
    public ListStats lists() {
        return lists;
    }

    /** Returns how long a balancer's list has differed from the servers that could answer, as a mean in nanoseconds. */
    public double staleNanos() {
        return staleness.meanNanos(simulation.now());
    }

    /** Returns how many registrations the registry has ended by itself so far. */
    long expired() {
        return directory.expired(name);
    }
}
