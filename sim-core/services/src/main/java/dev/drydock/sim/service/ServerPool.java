package dev.drydock.sim.service;

import dev.drydock.engine.Boot;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Trouble;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.registry.Staleness;
import dev.drydock.sim.service.cause.OverloadedCallee;
import dev.drydock.sim.service.cause.Replicas;
import dev.drydock.sim.service.cause.Reset;
import dev.drydock.sim.service.server.CpuSupply;
import dev.drydock.sim.service.server.DirectChecks;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The servers of one service that start and stop, as reported by whatever runs them: the state of each server and,
 * separately, the list given to balancers. Balancers see only that list and the outcome of their attempts: an attempt
 * at a listed but dead server is refused, or lost.
 *
 * <p>Servers are numbered from 0 in the order in which they open. Numbers are never reused, so that knowledge of one
 * server is never applied to another.
 */
public final class ServerPool {
    /** Causes that end when a process ends, or when another starts in its place. */
    private static final Set<Cause> ENDED_BY_RESTART = EnumSet.complementOf(EnumSet.of(Cause.CUT));

    private final Simulation simulation;
    private final SimServers servers;
    private final Users users;

    /** Null until it is set. */
    private Replicas replicas;

    Optional<OverloadedCallee> behind = Optional.empty();

    /** Specification of every server. */
    private final ServerSpec usual;

    private final Staleness staleness = new Staleness(1);
    private final List<Set<Cause>> causes = new ArrayList<>();
    private int[] listed = {};
    /** By server: whether it has been listed, or will never be listed for the first time. */
    private boolean[] introduced = {};

    /** Null until the first check. */
    private DirectChecks checks;
    /** By server: number of checks that it accepted and that have ended. */
    private long[] checked = {};

    /** Reasons why a server does not answer. */
    private enum Cause {
        LEAVING(new Trouble.Drain()),
        CLOSING(new Trouble.Closing()),
        DOWN(new Trouble.Crash(false)),
        SILENT(new Trouble.Crash(true)),
        HANGING(new Trouble.BlackHole()),
        FROZEN(new Trouble.Pause()),
        CUT(new Trouble.Cut());

        @SuppressWarnings("ImmutableEnumChecker") // an immutable record
        private final Trouble trouble;

        Cause(Trouble trouble) {
            this.trouble = trouble;
        }
    }

    /** What sends requests to the servers. */
    interface Users {
        /** For servers that pull their work, and so need no list. */
        Users NONE = new Users() {};

        /** There is a new server, which has not started. */
        default void opened(ServerSpec server) {}

        /** Requests are now routed to the servers with these numbers. */
        default void listed(int[] numbers) {}

        /** A server has been listed for the first time. */
        default void introduced(SimServer server) {}

        /** Returns the registry in which they look for servers; empty if they are given a list. */
        default Optional<DiscoverySpec> registry() {
            return Optional.empty();
        }

        /** A new server on this machine registers there. */
        default void registers(SimServer server, int machine) {}

        /** This explains from now on why servers do not answer. */
        default void runIn(Replicas replicas) {}
    }

    ServerPool(Simulation simulation, ServerSpec usual, SimServers servers, Users users) {
        this.simulation = simulation;
        this.usual = usual;
        this.servers = servers;
        this.users = users;
    }

    /**
     * Adds a server that is up. Balancers do not know it yet.
     *
     * @param speed factor on the speed of the service's servers; at least 0
     * @param zone empty where there are no zones
     * @param group of the container whose processor time its jobs use; null if it has cores of its own
     * @return its number
     */
    public int open(double speed, String zone, ControlGroup group) {
        ServerSpec spec = new ServerSpec(usual.cores(), usual.speed(), usual.weight(), zone, usual.changes());
        int server = servers.count();
        SimServer opened = servers.add(spec, group);
        users.opened(spec);
        speed(server, speed);
        opened.start();
        causes.add(EnumSet.noneOf(Cause.class));
        if (server >= checked.length) {
            introduced = Arrays.copyOf(introduced, 2 * server + 1);
            checked = Arrays.copyOf(checked, 2 * server + 1);
        }
        judge(server);
        return server;
    }

    /** Sets what explains why servers do not answer. */
    public void explainedBy(Replicas replicas) {
        this.replicas = replicas;
        users.runIn(replicas);
    }

    /** Returns the last reset of the number of replicas; empty if there was none. */
    Optional<Reset> reset() {
        return replicas == null ? Optional.empty() : replicas.reset();
    }

    /** Returns the overloaded service for which the servers wait; known once the trial is measured. */
    public Optional<OverloadedCallee> behind() {
        return behind;
    }

    /** Sets what explains why servers lack processor time. */
    public void suppliedBy(CpuSupply supply) {
        servers.cpuSupply(supply);
    }

    /** Returns the simulation in which the servers run. */
    public Simulation simulation() {
        return simulation;
    }

    /** Returns the server with this number. */
    public SimServer server(int number) {
        return servers.at(number);
    }

    /** Returns the number of servers opened so far. */
    public int opened() {
        return causes.size();
    }

    /** Sets a server's speed, as a factor on the speed of the service's servers. */
    public void speed(int server, double speed) {
        servers.at(server).usual(usual.speed() * speed);
    }

    /** Returns the registry in which balancers look for servers; empty if they are given a {@linkplain #list list}. */
    public Optional<DiscoverySpec> registry() {
        return users.registry();
    }

    /** Registers the server that was opened last. From then on its process keeps the registry informed, also after restarts. */
    public void register(int server, int machine) {
        users.registers(servers.at(server), machine);
    }

    /** Makes a server deregister, while it still accepts requests. */
    public void leaves(int server) {
        change(server, true, Cause.LEAVING);
    }

    /** Makes a server refuse new requests and finish those it holds, after its stop signal. */
    public void closes(int server) {
        change(server, true, Cause.CLOSING);
    }

    /** Runs an action once the process of a server has run for this long, not counting freezes; never if it ends first. */
    public void afterRunning(int number, long nanos, Runnable action) {
        SimServer server = servers.at(number);
        Boot boot = server.life().boot();
        long frozen = server.frozenNanos();
        if (nanos <= 0) {
            boot.run(action);
            return;
        }
        long due = simulation.now() + nanos;
        simulation
                .timer(() -> boot.run(
                        () -> afterRunning(number, due + server.frozenNanos() - frozen - simulation.now(), action)))
                .arm(nanos);
    }

    /**
     * Ends a server's process. The requests it holds fail, and new ones are refused.
     *
     * @param silent whether requests are never answered instead, as when its machine has lost power
     */
    public void ends(int server, boolean silent) {
        change(server, EnumSet.of(silent ? Cause.SILENT : Cause.DOWN), ENDED_BY_RESTART);
    }

    /** Starts a server again, without any requests. */
    public void starts(int server) {
        change(server, EnumSet.noneOf(Cause.class), ENDED_BY_RESTART);
    }

    /** Makes a server accept requests without answering them, or ends that; requests accepted meanwhile are dropped. */
    public void hangs(int server, boolean now) {
        change(server, now, Cause.HANGING);
    }

    /** Stops a server's process without ending it, or lets it go on. */
    public void freezes(int server, boolean now) {
        change(server, now, Cause.FROZEN);
    }

    /** Cuts a server off, so that neither requests nor answers get through, or reconnects it. */
    public void cut(int server, boolean off) {
        change(server, off, Cause.CUT);
    }

    private void change(int server, boolean begins, Cause cause) {
        Set<Cause> now = causes.get(server);
        if (begins ? now.add(cause) : now.remove(cause)) {
            changed(server);
        }
    }

    private void change(int server, Set<Cause> begun, Set<Cause> over) {
        Set<Cause> now = causes.get(server);
        Set<Cause> before = EnumSet.copyOf(now);
        now.removeAll(over);
        now.addAll(begun);
        if (!now.equals(before)) {
            changed(server);
        }
    }

    private void changed(int server) {
        List<Trouble> troubles = new ArrayList<>();
        for (Cause cause : causes.get(server)) {
            troubles.add(cause.trouble);
        }
        servers.at(server).condition(Condition.of(troubles));
        judge(server);
    }

    private void judge(int server) {
        staleness.up(server, answers(server), simulation.now());
    }

    /** Returns true if a server accepts requests and answers them. */
    public boolean answers(int server) {
        return causes.get(server).isEmpty();
    }

    /**
     * Sets the list of servers from which balancers choose, regardless of their state.
     *
     * @param numbers of servers, ascending
     */
    public void list(int[] numbers) {
        listed = numbers.clone();
        staleness.listed(0, listed, simulation.now());
        users.listed(listed);
        for (int server : listed) {
            if (!introduced[server]) {
                introduced[server] = true;
                users.introduced(servers.at(server));
            }
        }
    }

    /**
     * Sends a check from the server's own machine through its queue. It needs no work, and no answer of other services.
     *
     * @param answered is called in a later event, or never
     * @return gives the check up, unless it has been answered
     */
    public Runnable check(int server, Consumer<Ended> answered) {
        if (checks == null) {
            checks = new DirectChecks(servers);
        }
        SimServer asked = servers.at(server);
        long before = asked.taken();
        long[] uncounted = new long[1];
        Runnable count = () -> {
            checked[server] += uncounted[0];
            uncounted[0] = 0;
        };
        Runnable withdraw = checks.send(server, ended -> {
            count.run();
            answered.accept(ended);
        });
        uncounted[0] = asked.taken() - before;
        return () -> {
            withdraw.run();
            count.run();
        };
    }

    /** Returns the number of requests and checks at a server, waiting or in service. */
    public int present(int server) {
        return servers.at(server).present();
    }

    /** Returns the total time for which the threads of all servers have had a job, in nanoseconds. */
    public double busyNanos() {
        return servers.busyArea();
    }

    /** Returns the calls that the servers make. */
    public CallsSpec calls() {
        return servers.calls();
    }

    /** Returns the number of cores of a server. */
    public int cores() {
        return usual.cores();
    }

    /** Returns the number of requests that a server has served or given up, without {@linkplain #check checks}. */
    public long departed(int server) {
        return servers.at(server).departed() - checked[server];
    }

    /** Returns the time during which the list differed from the servers that answer, in nanoseconds. */
    double staleNanos() {
        return staleness.meanNanos(simulation.now());
    }
}
