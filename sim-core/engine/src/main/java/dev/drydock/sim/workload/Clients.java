package dev.drydock.sim.workload;

import dev.drydock.engine.client.IdleClients;
import dev.drydock.engine.node.ClientReply;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import dev.drydock.record.workload.ServedCheck;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.record.workload.WorkloadOperation;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.measure.HistoryLimit;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/**
 * All client processes. An open loop uses an idle process for each arrival, or a new one, so that a stalled system
 * delays no arrival; in a closed loop each process runs one operation after the other. A process whose operation ended
 * without an answer from the state machine is retired, because the state of its session is unknown. In the kinds other
 * than lin-kv, and for programs, only an unknown outcome retires it.
 */
public final class Clients extends Entity implements GroupEntry {
    /** Identifies a request that sets a node up, and that belongs to no operation: their sequence numbers are never 0. */
    public static final RequestId SET_UP = new RequestId(0, 0);

    private static final int ARRIVAL = 0;
    private static final int THOUGHT = 1;
    private static final int TURNED_AWAY = 2;

    final Simulation simulation;
    final WorkloadSpec spec;
    final RandomStream random;
    final ClientTable processes;

    /** The one group, or each shard. */
    final List<Destination> groups;

    /** Null for the kind lin-kv. */
    final KeylessLoad keyless;

    /** Null unless the scenario lists the requests. */
    final ListedLoad listed;

    /** True if each operation goes to one node only. */
    final boolean stay;

    /** True if that is another node each time, because a closed loop has too few clients to reach all nodes. */
    final boolean roam;

    /** True if a request goes to another node after a failed attempt. */
    final boolean resend;

    private final IntUnaryOperator shardOfKey;
    private final boolean nearReads;
    private final boolean nearOthers;
    private final long until;
    private final OperationObserver observer;
    private final Arrivals arrivals;
    private final Distribution think;
    private final KeyPicker keys;
    private final KeyTexts known = new KeyTexts();
    /** Null unless the loop is closed. */
    private final InstantLoop loop;

    private final OperationSource shared;
    private final IntFunction<ClientProcess> ofCaller;
    private final IdleClients<ClientProcess> idle;
    private final OperationLog log;
    private int outstanding;

    private final RegisterValues values;

    /** The number of clients that work at a time; 0 in an open loop. */
    private final int seats;

    /** Null unless the load is paced. */
    private final Pacer pacer;

    /** Null unless the nodes are programs. */
    ServedCheck served;

    private long begun;

    /** When a server last began an operation; -1 if none has. */
    private long lastCall = -1;

    /** True if its caller ended the last operation that got no answer. */
    boolean cutShort;

    private boolean rescued;

    /**
     * Creates clients that have not started.
     *
     * @param shardOfKey returns the index of the group that has a key, given by its number
     * @param window at its end they stop starting operations
     * @param callerSites how many of the network's sites, the last ones, are those of calling servers
     */
    public Clients(
            Simulation simulation,
            List<Destination> groups,
            IntUnaryOperator shardOfKey,
            WorkloadSpec spec,
            Window window,
            OperationObserver observer,
            int callerSites) {
        super(simulation);
        this.simulation = simulation;
        this.groups = groups;
        this.shardOfKey = shardOfKey;
        Network network = groups.getFirst().network;
        int nodes = groups.getFirst().diagnosis.nodes.size();
        this.spec = spec;
        this.processes = new ClientTable(network.sites(), callerSites);
        this.log = new OperationLog(processes.all);

        this.nearReads = spec.clients().reads().filter(Contact.NEAREST::equals).isPresent();
        this.nearOthers =
                spec.clients().contact().filter(Contact.NEAREST::equals).isPresent();
        this.until = window.endNanos();

        this.observer = observer;

        this.random = simulation.stream(Streams.CLIENTS);
        this.keys = new KeyPicker(spec.keys());

        this.keyless = spec.isKeyless()
                ? new KeylessLoad(spec, window.warmupNanos(), simulation.stream(Streams.DELTAS))
                : null;
        this.listed = spec.requests()
                .map(all -> new ListedLoad(all, spec.kindOrDefault()))
                .orElse(null);
        ArrivalSpec starts = spec.starts();
        this.stay = spec.stays();
        this.resend = spec.resend().orElse(true);
        this.seats = switch (starts) {
            case ArrivalSpec.Closed closed -> closed.clients();
            case ArrivalSpec.Paced paced -> paced.clients();
            default -> 0;
        };
        this.roam = spec.isKeyless() && spec.clients().stay().isEmpty() && seats > 0 && seats < nodes;
        this.values = new RegisterValues(spec.valueBytes());
        this.shared = source(Streams.OF_ALL);
        this.ofCaller = number -> new ClientProcess(this, number, shared, number);
        int round =
                groups.stream().mapToInt(group -> group.search.round()).max().orElseThrow()
                        / network.sites()
                        * processes.ownSites
                        * (stay ? nodes : 1);
        this.idle = new IdleClients<>(round, () -> newProcess(shared, processes.own()));
        this.pacer =
                starts instanceof ArrivalSpec.Paced paced ? new Pacer(simulation, paced, until, this::begin) : null;
        this.arrivals = seats > 0 ? null : Arrivals.of(starts, simulation.stream(Streams.ARRIVALS));
        this.think = starts instanceof ArrivalSpec.Closed each ? each.think().orElse(null) : null;
        this.loop = starts instanceof ArrivalSpec.Closed each
                ? new InstantLoop(each.clients(), "workload.arrivals", "network.latency")
                : null;
        groups.forEach(group -> group.serve(this));
    }

    /** Lets the clients write the values 1, 2, 3 and so on, before the load starts. */
    public void writeIntegers() {
        values.useIntegers();
    }

    /** Lets the clients send Maelstrom's values, and check that each kind of request succeeds. Call it before the load starts. */
    public void followMaelstrom() {
        values.useJepsens(simulation.stream(Streams.VALUES));
        served = new ServedCheck();
        log.answerers = new Answerers();
        if (keyless != null) {
            keyless.echoPrefix = "Please echo ";
        }
    }

    /** Returns whether each kind of request has succeeded; empty unless programs get a random load. */
    public Optional<Verdict> served() {
        return served == null || listed != null ? Optional.empty() : served.verdict();
    }

    /** Starts the load. */
    public void start() {
        if (seats > 0) {
            for (int i = 0; i < seats; i++) {
                think(newProcess(source(Streams.ofClient(i)), i));
            }
        } else {
            scheduleArrival();
        }
    }

    /**
     * Sends a final read to a node, once. It is checked and kept in the history, but is no part of the load.
     *
     * @param then takes it when it has ended, and true if the network lost the request or the reply
     */
    public void readLast(int node, WorkloadCommand read, BiConsumer<WorkloadOperation, Boolean> then) {
        ClientProcess process = newProcess(shared, node);
        process.afterFinalRead = then;
        process.begin(read);
        process.ask();
    }

    /** Returns the check of their answers; empty for the kind lin-kv, whose {@link #operations} are checked. */
    public Optional<WorkloadCheck> check() {
        return keyless == null ? Optional.empty() : Optional.of(keyless.check);
    }

    /** Returns the highest offset of each key of kafka that a send or a poll of the load has shown. */
    public Map<String, Long> lastOffsets() {
        return keyless.logs.lastOffsets;
    }

    /** Returns the number of commits since the warm-up that clients of kafka have sent after their polls. */
    public long commitsOfPolls() {
        return keyless == null ? 0 : keyless.commits;
    }

    /** Returns the number of those that failed, and whose poll began in the warm-up. */
    public long failedCommitsOfWarmup() {
        return keyless == null ? 0 : keyless.failedOfWarmup;
    }

    /** Returns the number of operations in progress. */
    public int outstanding() {
        return outstanding;
    }

    /** Returns when a server last began an operation, which may be after the load; -1 if none has. */
    public long lastCall() {
        return lastCall;
    }

    /** Returns true if its caller ended the last operation that got no answer, before the client would have. */
    public boolean wereCutShort() {
        return cutShort;
    }

    /** Returns the number of operations started. */
    public long begun() {
        return begun;
    }

    /** Limits the history, before the load starts. */
    public void limit(HistoryLimit limit) {
        if (keyless == null) {
            log.limit(limit);
        } else {
            keyless.limit(limit.whole());
        }
    }

    /** Returns the operations so far, as far as they are kept; those in progress have an unknown outcome. */
    public List<Operation> operations() {
        return keyless == null ? log.operations() : List.of();
    }

    /** Records a history without keys, or the check of one that has exceeded its limit, after the trial. */
    public void record(Recording recording) {
        if (keyless == null) {
            log.record(recording);
        } else {
            keyless.record(recording);
        }
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        if (kind == ARRIVAL) {
            begin(listed == null ? idle.next() : listed.client(node -> newProcess(shared, node)));
            scheduleArrival();
        } else if (kind == TURNED_AWAY) {
            groups.get((int) (argument >> Integer.SIZE)).receive((int) argument, payload);
        } else if (simulation.now() < until) {
            if (loop != null) {
                loop.starts(processes.rank(processes.get(argument)), simulation.now());
            }
            begin(processes.get(argument));
        }
    }

    private void scheduleArrival() {
        long at = arrivals.next();
        if (at < until) {
            simulation.schedule(this, at - simulation.now(), ARRIVAL, 0);
        }
    }

    private void begin(ClientProcess process) {
        Command given = listed == null ? null : listed.take();
        if (given instanceof KeyValueCommand keyed) {
            process.begin(log.begin(), keyed);
        } else if (keyless == null) {
            process.begin(log.begin());
        } else {
            WorkloadCommand command = given == null ? keyless.draw(process, simulation.now()) : (WorkloadCommand) given;
            keyless.check.begun(process.number(), simulation.now(), command);
            process.begin(command);
        }
        ask(process);
    }

    @Override
    public Started start(int site, OperationKind kind, int key, Listener listener) {
        lastCall = simulation.now();
        ClientProcess process = processes.borrow(site, ofCaller);
        process.begin(log.begin(), kind, key, listener);
        ask(process);
        return process;
    }

    @Override
    public Term term(OperationCause cause) {
        return groups.getFirst().diagnosis.causes.term(cause);
    }

    @Override
    public boolean isInTrouble() {
        return groups.stream().anyMatch(group -> group.diagnosis.condition.trouble(simulation.now()) != null);
    }

    /** Makes {@link #isRescued} true. */
    public void markRescued() {
        rescued = true;
    }

    @Override
    public boolean isRescued() {
        return rescued;
    }

    private void ask(ClientProcess process) {
        begun++;
        observer.invoked(process.group.diagnosis.shard, process.number() % process.group.network.sites());
        outstanding++;
        simulation.progressed();
        process.ask();
    }

    /** True if an operation goes to the nearest node rather than to the leader. */
    boolean asksNearest(boolean read) {
        return read ? nearReads : nearOthers;
    }

    /** Returns the group that has a key. */
    Destination ownerOf(int key) {
        return groups.get(shardOfKey.applyAsInt(key));
    }

    /** Lets a reply that no node has sent arrive as if from one, after this time. */
    void turnAway(int shard, int node, ClientReply reply, long nanos) {
        simulation.schedule(this, nanos, TURNED_AWAY, (long) shard << Integer.SIZE | node, reply);
    }

    /** Called when an operation has ended, with the node that answered it or -1. */
    void ended(ClientProcess process, int answerer, Operation operation, int attempts, Supplier<String> delay) {
        outstanding--;
        simulation.progressed();
        if (keyless == null) {
            log.end(process.position, operation);
            if (served != null) {
                count(operation);
                log.answerers.add(
                        operation, answerer < 0 ? Optional.empty() : Optional.of(process.group.nodeName(answerer)));
            }
        }
        observer.ended(process.group.diagnosis.shard, answerer, operation, attempts, delay);
    }

    /** As in Maelstrom, a read that finds no value has not succeeded. */
    private void count(Operation operation) {
        boolean ok = operation.outcome() == Outcome.OK;
        if (operation.action() instanceof Action.Read read) {
            served.ended("read", ok && read.value().isPresent());
        } else {
            served.ended(operation.action() instanceof Action.Cas ? "cas" : "write", ok);
            if (operation.outcome() != Outcome.INFO) {
                values.settled();
            }
        }
    }

    /** Called when a process has an answer and can continue. */
    void next(ClientProcess process) {
        if (process.isCalled()) {
            processes.release(process);
        } else if (arrivals == null) {
            think(process);
        } else if (listed != null) {
            listed.release(process);
        } else {
            idle.add(processes.rank(process), process);
        }
    }

    /** Called when a process had no answer: in a closed loop another one takes its place. */
    void retired(ClientProcess process) {
        if (arrivals == null && !process.isCalled()) {
            think(newProcess(process.source, process.seat()));
        }
    }

    private void think(ClientProcess process) {
        boolean commits = keyless != null && keyless.mustCommit(process);
        if (pacer != null && !commits) {
            pacer.add(process);
        } else {
            simulation.schedule(this, commits || think == null ? 0 : think.sample(random), THOUGHT, process.number());
        }
    }

    private ClientProcess newProcess(OperationSource source, int seat) {
        return processes.add(new ClientProcess(this, processes.nextNumber(), source, seat));
    }

    private OperationSource source(String who) {
        return new OperationSource(OperationDraws.of(spec, keys, who, simulation::stream), keys, known, values);
    }
}
