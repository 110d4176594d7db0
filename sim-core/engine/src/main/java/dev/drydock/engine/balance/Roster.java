package dev.drydock.engine.balance;

import dev.drydock.engine.Phase;
import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Health;
import dev.drydock.protocol.balance.HealthFactory;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * The servers available to one balancer: those that discovery lists, filtered by its health view and by their priorities.
 * Also runs the active health checks and the ticks of the health view.
 */
public final class Roster {
    private static final int[] NONE = {};

    private final World world;
    private final Owner owner;
    private final List<Servers.Server> all;
    private final int balancer;
    private final Randomness phases;
    private final TimelineNotes notes;
    /** Null if every listed server counts as healthy. */
    private final Health health;

    /** Null if there is no health view. */
    private final HealthFactory rules;
    /** Null if all servers have the same priority. */
    private final PriorityPolicy priorities;

    private final BitSet unreachable = new BitSet();
    private final BitSet everListed = new BitSet();
    private final Timer tick;
    private final long firstTick;
    private final List<Checks> checks = new ArrayList<>();
    private int[] listed = NONE;

    /** The last list from discovery, which a cache may hold back. */
    private int[] offered = NONE;

    private Consumer<int[]> lists = this::adopt;
    private IntPredicate alreadyRunning = server -> false;
    /** The view before {@link #unreachable} and {@link #priorities} are applied. */
    private Servers healthy;

    private Servers view;

    /** The listed servers, if there is no health view. */
    private Servers discovered;
    /** True once there has been a server to use. */
    private boolean used;

    private boolean inPanic;
    private long panicSince;
    private long panicNanos;
    private boolean closed;

    /** The balancer to which the servers belong. */
    public interface Owner {
        /** Replaces the servers from which the balancer chooses. */
        void servers(Servers among);

        /**
         * Sends an active check to a server. Its answer must be passed to {@link Roster#checked}.
         *
         * @param costNanos time that a core of speed 1 needs for it
         * @return a handle for {@link #withdrawCheck}
         */
        long sendCheck(int server, int round, long costNanos);

        /** Drops a server's latest check, whose answer is no longer needed. */
        void withdrawCheck(int server, long check);
    }

    /**
     * Creates a roster with no servers listed.
     *
     * @param setup its random numbers decide the phases of checks and ticks
     * @param all every known server, by number; more may be added at the end
     * @param factory how the balancer determines the health of servers; null if every listed server counts as healthy
     */
    public Roster(
            World world,
            Owner owner,
            Setup setup,
            List<Servers.Server> all,
            HealthFactory factory,
            TimelineNotes notes) {
        this.world = world;
        this.owner = owner;
        this.all = all;
        this.balancer = setup.balancer();
        this.phases = setup.random();
        this.notes = notes;
        this.priorities =
                owner instanceof Dispatcher<?, ?> dispatcher && dispatcher.policy() instanceof PriorityPolicy levels
                        ? levels
                        : null;
        this.rules = factory;
        this.health = factory == null ? null : (priorities == null ? factory : factory.withoutPanic()).create(setup);
        this.view = Servers.of(all);
        this.healthy = view;
        this.discovered = view;
        this.tick = world.timer(this::tick);
        this.firstTick = health == null ? 0 : Phase.draw(phases, health.intervalNanos());
    }

    /** Gives the balancer an empty set of servers and starts the ticks of the health view. */
    public void start() {
        owner.servers(view);
        if (health != null && health.intervalNanos() > 0) {
            tick.arm(firstTick);
        }
    }

    /** Sets which servers have run since before the trial. Each is tested when it is first listed. */
    public void alreadyRunning(IntPredicate servers) {
        alreadyRunning = servers;
    }

    /** Replaces the listed servers, given by number in ascending order. */
    public void listed(int[] servers) {
        offered = servers;
        lists.accept(servers);
    }

    /** Returns the last list from discovery, even if a cache holds it back. It must not be changed. */
    public int[] offered() {
        return offered;
    }

    /** Returns true if a server is on that list. */
    public boolean isOffered(int server) {
        return Arrays.binarySearch(offered, server) >= 0;
    }

    /** Returns true if a server may be chosen. */
    public boolean uses(int server) {
        return view.contains(server);
    }

    /** Returns true if the health view has taken out a listed server. */
    public boolean keepsOut(int server) {
        return health != null && !healthy.contains(server) && lists(server);
    }

    /** Returns true if the health view has taken out every server. */
    public boolean isAllUnhealthy() {
        return health != null && (healthy.isEmpty() || (view.isEmpty() && unreachable.isEmpty()));
    }

    /** Returns true if so few servers are healthy that their health is ignored. */
    public boolean isInPanic() {
        return inPanic;
    }

    /** Returns the time between the active checks of a server; 0 if there are none. */
    public long checkNanos() {
        return health == null ? 0 : health.checkNanos();
    }

    /** Returns true if an error fails an active check. */
    public boolean checksDeeply() {
        return health != null && health.checksDeeply();
    }

    /** Sends further lists to a cache, which decides when to {@link #adopt} them. */
    public void cacheListsIn(Consumer<int[]> cache) {
        lists = cache;
    }

    /** Replaces the listed servers at once, even if lists are cached. */
    public void adopt(int[] servers) {
        if (Arrays.equals(servers, listed)) {
            return;
        }
        listed = servers;
        for (int server = unreachable.nextSetBit(0); server >= 0; server = unreachable.nextSetBit(server + 1)) {
            unreachable.set(server, lists(server));
        }
        if (health == null) {
            discovered = discovered.listing(all, listed);
            use(discovered);
            return;
        }
        for (int server : listed) {
            if (!everListed.get(server) && alreadyRunning.test(server)) {
                health.alreadyRunning(server);
            }
            everListed.set(server);
        }
        // A list can replace an unhealthy server by one of another priority without changing the health view.
        update(health.listed(all, listed, world.now()) || priorities != null);
        if (health.checkNanos() > 0) {
            checkTheListed();
        }
    }

    /** Returns true if a server is on the list that the balancer has. */
    public boolean lists(int server) {
        return Arrays.binarySearch(listed, server) >= 0;
    }

    /**
     * Takes a listed server out of use because no connection to it can be opened, or puts it back.
     *
     * @return true if that is a change
     */
    public boolean reachable(int server, boolean is) {
        boolean changes = unreachable.get(server) == is && lists(server);
        if (changes) {
            unreachable.set(server, !is);
            use(healthy);
            notePanic();
        }
        return changes;
    }

    /** Puts all unreachable servers back into use. */
    public void allReachable() {
        if (!unreachable.isEmpty()) {
            unreachable.clear();
            use(healthy);
            notePanic();
        }
    }

    /** Starts the checks of newly listed servers and stops those of removed ones. */
    private void checkTheListed() {
        for (int server = checks.size(); server < all.size(); server++) {
            checks.add(new Checks(server));
        }
        for (Checks each : checks) {
            each.list(lists(each.server));
        }
    }

    private void tick() {
        tick.arm(health.intervalNanos());
        update(health.tick(world.now()));
    }

    /** Handles the end of an attempt of the balancer. */
    public void finished(int server, Ended ended, long latencyNanos) {
        if (health != null && !closed) {
            update(health.finished(server, ended, latencyNanos, world.now()));
        }
    }

    /** Handles the answer to a check, which may have timed out already. */
    public void checked(int server, int round, Ended ended) {
        checks.get(server).answered(round, ended);
    }

    private void update(boolean changed) {
        if (changed) {
            use(health.view());
        }
        notePanic();
    }

    private void notePanic() {
        if (health != null && (priorities == null ? health.isInPanic() : view.isPanic()) != inPanic) {
            panicNanos = panicNanos();
            panicSince = world.now();
            inPanic = !inPanic;
            notes.panics(balancer, inPanic);
        }
    }

    private void use(Servers well) {
        healthy = well;
        Servers next = unreachable.isEmpty() ? well : withoutUnreachable(well);
        if (priorities != null) {
            next = priorities.divide(next, listed, rules);
        }
        if (used) {
            notes.changed(balancer, view, next);
        }
        used |= !next.isEmpty();
        view = next;
        owner.servers(next.outOf(listed));
    }

    private Servers withoutUnreachable(Servers servers) {
        int[] left = Arrays.stream(listed)
                .filter(server -> servers.contains(server) && !unreachable.get(server))
                .toArray();
        return servers.with(left, servers.listed(), servers.isPanic());
    }

    /** Returns the total time spent in panic so far. */
    public long panicNanos() {
        return panicNanos + (inPanic ? world.now() - panicSince : 0);
    }

    /** Returns the number of ejections of servers so far. */
    public long ejections() {
        return health == null ? 0 : health.ejections();
    }

    /** Returns the number of servers that may be chosen. */
    public int count() {
        return view.count();
    }

    /** Stops checks and ticks; afterwards the roster stays as it is. */
    public void close() {
        closed = true;
        tick.cancel();
        checks.forEach(each -> each.list(false));
    }

    /** The active checks of one server, one after the other. */
    private final class Checks {
        private final int server;
        private final Timer next = world.timer(this::begin);
        private final Timer timeout = world.timer(this::timedOut);
        private boolean isListed;
        /** Number of the current or last check. */
        private int round;

        private boolean awaited;
        /** The handle of the last check. */
        private long check;
        /** From the end of the current check to the next. The first is shorter, which gives the checks a random phase. */
        private long gap;

        Checks(int server) {
            this.server = server;
        }

        void list(boolean is) {
            if (is && !isListed) {
                gap = Phase.draw(phases, health.checkNanos());
                next.arm(0);
            } else if (!is && isListed) {
                next.cancel();
                giveUp();
            }
            isListed = is;
        }

        private void begin() {
            round++;
            timeout.arm(health.checkTimeoutNanos());
            awaited = true;
            check = owner.sendCheck(server, round, health.checkCostNanos());
        }

        private void giveUp() {
            timeout.cancel();
            if (awaited) {
                awaited = false;
                owner.withdrawCheck(server, check);
            }
        }

        private void timedOut() {
            giveUp();
            ended(Ended.TIMED_OUT);
        }

        /** The interval begins when a check ends, as in Envoy and HAProxy. */
        private void ended(Ended how) {
            next.arm(gap);
            gap = health.checkNanos();
            update(health.checked(server, how, world.now()));
        }

        void answered(int to, Ended ended) {
            if (awaited && round == to) {
                awaited = false;
                timeout.cancel();
                // A shallow check passes with any answer.
                ended(ended == Ended.FAILED && !health.checksDeeply() ? Ended.OK : ended);
            }
        }
    }
}
