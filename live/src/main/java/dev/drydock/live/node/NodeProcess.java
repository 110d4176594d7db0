package dev.drydock.live.node;

import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.node.HeadStart;
import dev.drydock.engine.node.NodeClock;
import dev.drydock.live.journal.NodeJournal;
import dev.drydock.live.node.Counters.Ended;
import dev.drydock.live.node.Driver.Components;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.process.InternalErrors;
import dev.drydock.live.process.LiveEvent.What;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.live.transport.Transport;
import dev.drydock.live.wire.Codec;
import dev.drydock.live.wire.MalformedException;
import dev.drydock.live.wire.ProtocolCodecs;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Start;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node of a group: runs one protocol with real time, connections and disks. It listens to peers and clients
 * immediately. Its protocol starts when the run begins, or after a restart as soon as it is released.
 *
 * @param <S> the state of the protocol
 * @param <M> the protocol's messages
 */
public final class NodeProcess<S, M extends Message> implements AutoCloseable, ClientPort.Handler {
    private static final int INPUTS = 1 << 16;
    private static final int REQUESTS = 1 << 12;
    private static final long LEAST_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final NodePart part;
    private final RestartState restartState;
    private final Counters counters = new Counters();
    private final StepTimes times;
    private final EventLoop loop;
    private final NodeClock clock = new NodeClock(0, 0);
    private final WaitingRequests requests;
    private final JournalProgress progress;
    private final NodeStatus status;
    private final NodeEvents nodeEvents;
    private final NodeEnvironment environment;
    private final SelectedProtocol<S, M> selected;
    private final Codec<JournalRecord> codec;
    private final boolean restarted;
    private final Life life = new Life(this::runDue);
    private final Transport<M> transport;
    private final ClientPort clients;
    private final byte[] authorization;
    private NodeJournal journal;
    private Driver<S, M> driver;
    private Start start;
    private long beginAt = Long.MAX_VALUE;
    private boolean begun;
    private long beganAt;

    /**
     * Starts a node with the network and the disk of its plan.
     *
     * @throws IOException when a port or the journal's folder cannot be used
     * @throws IllegalArgumentException when the plan is inconsistent; the message is for the user
     */
    public static AutoCloseable start(ProcessContext context, NodePart part) throws IOException {
        return start(context, part, new LiveEnvironment(context, part));
    }

    /** Starts a node with this network and disk. */
    static NodeProcess<?, ?> start(ProcessContext context, NodePart part, NodeEnvironment environment)
            throws IOException {
        return start(context, part, environment, SelectedProtocol.of(part));
    }

    private static <S, M extends Message> NodeProcess<S, M> start(
            ProcessContext context, NodePart part, NodeEnvironment environment, SelectedProtocol<S, M> selected)
            throws IOException {
        NodeProcess<S, M> node = new NodeProcess<>(context, part, environment, selected);
        node.loop.start();
        return node;
    }

    private NodeProcess(
            ProcessContext context, NodePart part, NodeEnvironment environment, SelectedProtocol<S, M> selected)
            throws IOException {
        this.part = part;
        this.environment = environment;
        this.selected = selected;
        requests = new WaitingRequests(REQUESTS, Math.max(LEAST_PATIENCE_NANOS, part.giveUpNanos()));
        Path folder = Path.of(part.folder());
        Files.createDirectories(folder);
        restartState = new RestartState(folder);
        authorization = ("Bearer " + context.plan().token()).getBytes(StandardCharsets.UTF_8);
        NodeId self = new NodeId(part.self());
        List<NodeId> members = part.members().stream().map(NodeId::new).toList();
        times = new StepTimes(self.toString());
        status = new NodeStatus(self, members);
        nodeEvents = new NodeEvents(context.events(), status, part.trace());
        loop = new EventLoop("node", INPUTS, this::runDue, this::failed);
        progress = new JournalProgress(loop::signal);
        ProtocolCodecs<M> codecs = ProtocolCodecs.of(selected.provider());
        codec = codecs.records();
        restarted = restartState.load().isPresent();
        transport = environment.connect(codecs.messages(), this::receive);
        recover();
        hold(context.plan().held());
        restartState.load().ifPresent(saved -> {
            clock.set(saved.clock());
            beganAt = saved.beganAt();
            beginAt = System.nanoTime();
        });
        clients = new ClientPort(
                part.clients().get(part.self()),
                this,
                ClientPort.limits(part.valueBytes()),
                (who, why) -> context.events().emit(What.REFUSED, who + ": " + why));
        new NodeControl<>(this, environment, transport).registerAll(context.control());
        new NodeMetrics(status, counters, times)
                .register(
                        context.metrics(),
                        new NodeMetrics.Gauges(
                                loop::waiting,
                                requests::size,
                                () -> clients.connections(),
                                environment::syncs,
                                environment::counters));
    }

    /** Opens the journal, and prepares the protocol to start from it. */
    private void recover() throws IOException {
        journal = environment.open(progress);
        start = new Start(
                new NodeId(part.self()),
                part.members().stream().map(NodeId::new).toList(),
                recovered(),
                journal.found().condition());
        boolean headStart = part.firstLeader() > 0 && !restarted;
        driver = new Driver<>(
                headStart ? new HeadStart<>(selected.protocol(), new NodeId(part.firstLeader())) : selected.protocol(),
                new Components<>(journal, codec, transport, clock, requests, status, nodeEvents, counters),
                times);
        driver.blockBehindDisk(part.blockingDisk());
    }

    /** Damages the journal. A node whose restart is still held finds that, as if it had happened while it was down. */
    void damageJournal(Runnable damage) {
        damage.run();
        loop.call(() -> {
            if (restarted && !begun) {
                journal.close();
                recover();
            }
            return null;
        });
    }

    /** Makes inputs, timers and the start of the protocol wait, or lets them go on. Runs on the loop. */
    void hold(boolean holds) {
        life.set(Hold.FROZEN, this, holds);
    }

    private List<JournalRecord> recovered() throws IOException {
        List<byte[]> found = journal.found().records();
        if (found.isEmpty() && !selected.initial().isEmpty() && !restarted) {
            long last = 0;
            for (JournalRecord record : selected.initial()) {
                last = journal.append(codec.encode(record));
            }
            progress.await(last);
            return selected.initial();
        }
        List<JournalRecord> records = new ArrayList<>(found.size());
        for (byte[] bytes : found) {
            try {
                records.add(codec.decode(ByteBuffer.wrap(bytes)));
            } catch (MalformedException e) {
                throw new IOException(
                        "cannot read the journal in " + part.folder() + "; another version may have written it: "
                                + e.getMessage(),
                        e);
            }
        }
        return records;
    }

    NodePart part() {
        return part;
    }

    EventLoop loop() {
        return loop;
    }

    NodeClock clock() {
        return clock;
    }

    /** Changes the drift of the clock. For the loop's thread. */
    void drift(long now, double ppm) {
        driver.drift(now, ppm);
    }

    Counters counters() {
        return counters;
    }

    StepTimes times() {
        return times;
    }

    /**
     * Starts the protocol at this time unless it has started, and stores the time for later restarts. Runs on the loop.
     */
    void begin(long at) throws IOException {
        if (!begun && beginAt == Long.MAX_VALUE) {
            beganAt = at;
            clock.set(new NodeClock.Setting(
                    at, at + part.clock().offsetNanos(), part.clock().driftPpm()));
            saveRestartState();
            beginAt = at;
        }
    }

    /** Stores the clock's setting for later restarts. Runs on the loop. */
    void saveRestartState() throws IOException {
        restartState.save(new RestartState.Saved(beganAt, clock.setting()));
    }

    private void receive(int from, M message) {
        if (!offer(() -> driver.receive(new NodeId(from), message))) {
            counters.lost();
        }
    }

    private boolean offer(Runnable input) {
        return loop.offer(() -> life.boot().run(input));
    }

    private long runDue() {
        if (!life.runs()) {
            return Long.MAX_VALUE;
        }
        if (progress.failure() != null) {
            nodeEvents.diskFailed();
            driver.halt(progress.failure());
        }
        if (!begun && beginAt - System.nanoTime() <= 0) {
            begun = true;
            if (start.condition() == Start.Condition.CORRUPT) {
                nodeEvents.diskFailed();
            }
            nodeEvents.started(start.condition() + ", " + start.journal().size() + " records");
            driver.start(start);
        }
        driver.durable(progress.durable());
        long next = driver.runDue();
        return begun ? next : Math.min(next, beginAt);
    }

    private void failed(Throwable why) {
        InternalErrors.report(why);
        driver.halt("internal error: " + why);
    }

    @Override
    public boolean accept(PendingRequest pending) {
        return offer(() -> driver.request(pending));
    }

    @Override
    public void disconnected(PendingRequest pending) {
        loop.submit(() -> life.boot().run(() -> driver.drop(pending)));
    }

    @Override
    public byte[] status() {
        NodeStatus.View now = status.view();
        ObjectNode json = Plans.json()
                .createObjectNode()
                .put("node", now.self().toString())
                .put("role", now.role().name())
                .put("term", now.term())
                .put("leader", now.leader().map(NodeId::toString).orElse(null))
                .put("applied", status.applied())
                .put("begun", now.begun())
                .put("halted", now.halted().orElse(null));
        now.members().forEach(member -> json.withArray("members").add(member.toString()));
        return Plans.json().writeValueAsBytes(json);
    }

    @Override
    public boolean mayAdministrate(String shown) {
        return shown != null && MessageDigest.isEqual(shown.getBytes(StandardCharsets.UTF_8), authorization);
    }

    @Override
    public void ended(String kind, PendingRequest.Outcome how) {
        counters.ended(new Ended(kind, how));
    }

    /** Ends the node immediately, without a clean shutdown of the protocol. */
    @Override
    public void close() {
        loop.close();
        clients.close();
        transport.close();
        journal.close();
    }
}
