package dev.drydock.live.outcome;

import dev.drydock.live.process.LiveEvent;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Tuning;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Operation;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.Track;
import dev.drydock.record.course.Miss;
import dev.drydock.record.course.Window;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.DoublePredicate;
import java.util.function.Function;

/**
 * Everything recorded in one live trial, in no particular order. Times of processes and of the controller ({@link
 * LiveEvent}, {@link ControllerAction}, {@link CounterReading}) are by {@link System#nanoTime}; those of operations and
 * requests are since the start of the run.
 *
 * @param number of the trial, from 1
 * @param seed of its load and faults
 * @param beganNanos when the run began, by {@link System#nanoTime}
 * @param window in which measures are taken
 * @param nodes names of the group's nodes, ordered by number; empty without a group
 * @param members names of the initial members
 * @param events of the processes, including those before restarts
 * @param actions actions of the controller
 * @param operations of clients; absent without clients
 * @param services with load, the one with external requests first
 * @param missing planned node faults and operator tasks that did not take place
 * @param counted readings of the processes' counters
 * @param operationsOffered number of operations that clients were to begin
 * @param lists what was measured of the balancers' lists, if the nodes are those of a real registry
 * @param layout where the clients are, and where the leader is to be
 * @param tenants what the containers of the scenario used
 */
public record TrialData(
        int number,
        long seed,
        long beganNanos,
        Window window,
        List<String> nodes,
        List<String> members,
        List<LiveEvent> events,
        List<ControllerAction> actions,
        Optional<List<Attempted>> operations,
        List<Served> services,
        List<Miss> missing,
        List<CounterReading> counted,
        long operationsOffered,
        Optional<Lists> lists,
        Layout layout,
        List<TenantUse> tenants) {
    public TrialData {
        nodes = List.copyOf(nodes);
        members = List.copyOf(members);
        events = List.copyOf(events);
        actions = List.copyOf(actions);
        operations = operations.map(List::copyOf);
        services = List.copyOf(services);
        missing = List.copyOf(missing);
        counted = List.copyOf(counted);
        tenants = List.copyOf(tenants);
    }

    /**
     * The clients of a group, and the place of its leader.
     *
     * @param clientPlaces as in {@link dev.drydock.record.History#places}
     * @param leaders the nodes that are asked to lead; empty if any may
     * @param closedLoop true if clients wait for an answer before their next operation
     * @param realNodes true if the nodes are those of a real system
     * @param patience needed for the causes of operations
     * @param learners the nodes that begin without a vote
     * @param running true if the group is at work when the load begins, so that the first wait is not that of a cold start
     * @param lastingRate per second, at which the arrivals would go on; empty if it is not known
     * @param spike finds a spike of the arrivals that is over by the end of the load, given which rates were too much for the group
     */
    public record Layout(
            List<String> clientPlaces,
            List<NodeId> leaders,
            boolean closedLoop,
            boolean realNodes,
            Optional<Patience> patience,
            List<NodeId> learners,
            boolean running,
            Optional<Double> lastingRate,
            Function<DoublePredicate, Optional<FaultBand>> spike) {
        /** Creates the layout of a cold start without learners and spikes, whose operations get no causes. */
        public Layout(List<String> clientPlaces, List<NodeId> leaders, boolean closedLoop, boolean realNodes) {
            this(
                    clientPlaces,
                    leaders,
                    closedLoop,
                    realNodes,
                    Optional.empty(),
                    List.of(),
                    false,
                    Optional.empty(),
                    tooMuch -> Optional.empty());
        }

        /** All clients at one place, and any leader. */
        public static final Layout NONE = new Layout(List.of(), List.of(), false, false);
    }

    /** How long clients wait for an attempt and for an operation, and the options that let nodes wait. */
    public record Patience(long timeoutNanos, long giveUpNanos, Tuning tuning) {}

    /**
     * How well the lists of balancers matched the servers.
     *
     * @param censored those of the measures that are lower bounds
     */
    public record Lists(
            SortedMap<String, Double> measures,
            SortedMap<String, Double> censored,
            List<Track> tracks,
            List<TimelineEvent> timeline) {}

    /**
     * An operation of a client.
     *
     * @param endedNanos when it ended for its client, since the start of the run; if its outcome is unknown, when it
     *     was given up
     * @param attempts number of times it was sent; at least 1
     * @param failures in order
     */
    public record Attempted(Operation operation, long endedNanos, int attempts, List<FailedAttempts> failures) {
        /** Creates an operation of whose attempts nothing more is known. */
        public Attempted(Operation operation, long endedNanos, int attempts) {
            this(operation, endedNanos, attempts, List.of());
        }
    }

    /**
     * The requests to one service.
     *
     * @param requests all that arrived, in any order
     * @param servers ordered by number
     * @param balancers names of the balancers' processes
     * @param offered number of requests that were to be sent
     * @param clients of its closed loop; 0 without one
     * @param workload whose replicas its servers are, if they are containers
     * @param calls of its servers
     * @param passing finds its faults and spikes that are over by the end of the load, given which rates were too much for it
     */
    public record Served(
            String service,
            List<Request> requests,
            List<Server> servers,
            List<String> balancers,
            long offered,
            int clients,
            Optional<String> workload,
            Calls calls,
            Function<DoublePredicate, List<FaultBand>> passing) {
        /** How long clients wait for an answer after the load, and so at least for each. */
        public static final long PATIENCE_NANOS = 30_000_000_000L;

        public Served {
            requests = List.copyOf(requests);
            servers = List.copyOf(servers);
            balancers = List.copyOf(balancers);
        }
    }

    /**
     * A request to a service. Times are since the start of the run.
     *
     * @param arrivedNanos intended arrival
     * @param endedNanos when it ended; {@link Long#MAX_VALUE} if it never did
     * @param ended outcome; undefined if it never ended
     * @param waitedNanos how long it waited at servers, according to their answers
     * @param attempts number of attempts sent to servers
     * @param symptom empty if it succeeded
     * @param id by which its calls refer to it
     * @param patienceNanos how long its client has waited at least, if it never ended
     */
    public record Request(
            long arrivedNanos,
            long endedNanos,
            Ended ended,
            long waitedNanos,
            int attempts,
            Optional<Symptom> symptom,
            long id,
            long patienceNanos) {

        /** Returns what is known of it if the run was stopped at this time: later ends can be the work of the stop. */
        public Request stoppedAt(long nanos) {
            return awaitedUntil() <= nanos
                    ? this
                    : new Request(
                            arrivedNanos,
                            Long.MAX_VALUE,
                            Ended.TIMED_OUT,
                            0,
                            0,
                            Optional.empty(),
                            id,
                            Math.max(0, nanos - arrivedNanos));
        }

        /** Returns when it ended, or its client stopped waiting. */
        long awaitedUntil() {
            return endedNanos == Long.MAX_VALUE ? arrivedNanos + patienceNanos : endedNanos;
        }
    }

    /**
     * A server of a service.
     *
     * @param process its name in the run, such as {@code api-s2}
     * @param cores number of requests that it works on at the same time
     */
    public record Server(String process, int cores) {}

    /**
     * The calls of a service's servers.
     *
     * @param made in any order; operations are the same objects as among those of the trial
     * @param holdsCore true if a core waits for them
     * @param toGroup true if they lead to the group, also through other services
     * @param needed the services whose answers it waits for
     * @param workPerCall its own mean work for a request, in nanoseconds, divided by the number of calls
     */
    public record Calls(
            List<MadeCall> made, boolean holdsCore, boolean toGroup, List<String> needed, double workPerCall) {
        /** No calls. */
        public static final Calls NONE = new Calls(List.of(), false, false, List.of(), 0);
    }
}
