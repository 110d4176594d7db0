package dev.drydock.live.load;

import dev.drydock.engine.client.IdleClients;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreScript;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All clients of a group's store. An open loop uses an idle process for each arrival, or a new one, so that a stalled
 * system delays no arrival; in a closed loop each process executes one operation after the other. A process whose
 * operation ended without an answer from the state machine is retired, because the state of its session is unknown.
 */
public final class StoreLoad extends Generator {
    private final StoreLoadPart part;
    private final StoreScript script;
    final StoreClients clients;
    private final List<ClientProcess> processes = new ArrayList<>();
    private final IdleClients<ClientProcess> idle;
    /** Delayed arrivals: indices into the script. */
    private final ArrayDeque<Integer> waiting = new ArrayDeque<>();
    /** Position in each sequence of the script. */
    private final long[] positions;

    /** The keys that the clients of servers tried to write. */
    private volatile List<Integer> writtenByOthers = List.of();

    private long failed;
    private FinalReads proof;
    /** Number of operations begun before the final reads. */
    private int beforeProof = Integer.MAX_VALUE;

    /** Creates a generator that is not started. */
    public StoreLoad(StoreLoadPart part) {
        super(
                part.bounds(),
                part.seed(),
                part.script().arrivals(),
                part.script().thinks(),
                part.untilNanos());
        this.part = part;
        this.script = part.script();
        this.positions = new long[script.operations().size()];
        this.clients = new StoreClients(part, loop, this::answered, this::givenUp);
        this.idle = new IdleClients<>(clients.search.round(), () -> newProcess(0));
    }

    @Override
    void start() {
        clients.start();
        if (script.isClosed()) {
            for (int client = 0; client < positions.length; client++) {
                think(newProcess(client), 0);
            }
        }
    }

    /** Drops all messages to and from these nodes from now on. */
    public void cut(Set<Integer> nodes) {
        loop.call(() -> {
            clients.network.cut(nodes);
            return null;
        });
    }

    /** Adds keys to the {@link #finalReads}. */
    void alsoRead(List<Integer> keys) {
        writtenByOthers = keys;
    }

    @Override
    void arrive(int arrival) {
        if (clients.outstanding() < part.bounds().outstanding() && waiting.isEmpty()) {
            open(arrival);
        } else {
            waiting.add(arrival);
        }
    }

    /** Begins the operation of an arrival. */
    private void open(int arrival) {
        begin(
                idle.next(),
                script.operations().getFirst().at(arrival),
                script.arrivals().at(arrival));
    }

    private void begin(ClientProcess process, long code, long intended) {
        loop.begun(intended, loop.now());
        long giveUpAt = intended + part.patience().giveUpNanos();
        clients.begin(process, StoreScript.kind(code), key(process, code), intended, giveUpAt);
    }

    private static int key(ClientProcess process, long code) {
        return StoreScript.key(code) == StoreScript.OWN ? process.number() + 1 : StoreScript.key(code);
    }

    /** Returns the arrivals that are held back as operations of unknown outcome, each of a process of its own. */
    private List<StartedOperation> heldBack() {
        List<StartedOperation> all = new ArrayList<>();
        for (int arrival : waiting) {
            ClientProcess process = newProcess(0);
            long code = script.operations().getFirst().at(arrival);
            long intended = script.arrivals().at(arrival);
            all.add(process.begin(StoreScript.kind(code), key(process, code), intended, intended));
        }
        return all;
    }

    /** Schedules the next operation of a closed-loop process after its think time. */
    private void think(ClientProcess process, long from) {
        think(from, until -> startNext(process, until));
    }

    private void startNext(ClientProcess process, long intended) {
        if (proof == null && !loop.hasEnded() && loop.now() < part.untilNanos()) {
            long code = script.operations().get(process.loop).around(positions[process.loop]++);
            begin(process, code, intended);
        }
    }

    private void answered(ClientProcess process) {
        if (proof != null) {
            proof.answered(process);
        } else if (script.isClosed()) {
            startNextLater(process);
        } else {
            idle.add(process.number(), process);
            admit();
        }
    }

    private void givenUp(ClientProcess process) {
        failed++;
        if (proof != null) {
            proof.givenUp(process);
        } else if (script.isClosed()) {
            startNextLater(newProcess(process.loop));
        } else {
            // In a separate task, because the next operation may be given up immediately too.
            loop.soon(this::admit);
        }
    }

    /** Continues in a separate task: an operation can end inside a call of another one. */
    private void startNextLater(ClientProcess process) {
        long now = loop.now();
        if (script.thinks().size() > 0) {
            think(process, now);
        } else {
            loop.soon(() -> startNext(process, now));
        }
    }

    private void admit() {
        while (!waiting.isEmpty()
                && !loop.hasEnded()
                && clients.outstanding() < part.bounds().outstanding()) {
            open(waiting.remove());
        }
    }

    private ClientProcess newProcess(int sequence) {
        ClientProcess process = new ClientProcess(clients, processes.size(), sequence);
        processes.add(process);
        return process;
    }

    @Override
    public Progress progress() {
        return loop.call(() ->
                progress(clients.operations().size(), clients.done(), failed, clients.outstanding(), waiting.size()));
    }

    /**
     * Reads every key that any client tried to write, once each, until all are answered or time runs out. Called after
     * a run; operations in progress continue in parallel.
     *
     * @throws IllegalArgumentException when the reads were done before, or the run has not begun
     */
    public Read finalReads() {
        CompletableFuture<Read> over = loop.call(() -> {
            if (!hasBegun() || proof != null) {
                throw new IllegalArgumentException("the final reads can be done only once, after the run has begun");
            }
            clients.operations().addAll(heldBack());
            waiting.clear();
            endArrivals();
            beforeProof = clients.operations().size();
            proof = new FinalReads(clients, loop, () -> newProcess(0));
            return proof.start(loop.now() + part.patience().proofNanos(), writtenByOthers);
        });
        return over.join();
    }

    /**
     * The result of the final reads.
     *
     * @param keys that any client tried to write
     * @param answered number of keys that were read
     */
    public record Read(int keys, int answered) {}

    @Override
    MetricSnapshots metrics() {
        return loop.metrics.ofGroup(loop.now());
    }

    @Override
    ResultLine.Head head() {
        return ResultLine.Head.of("operations", part.valueBytes(), loop);
    }

    /** Returns all operations at once, in order of their beginning; those in progress with their current state. */
    @Override
    List<ResultLine.Ran> lines(int from) {
        List<StartedOperation> all = from > 0
                ? List.of()
                : Stream.concat(clients.operations().stream(), heldBack().stream())
                        .toList();
        long now = loop.now();
        return IntStream.range(0, all.size())
                .mapToObj(i -> ResultLine.Ran.of(all.get(i), part.valueBytes(), now, i >= beforeProof))
                .toList();
    }
}
