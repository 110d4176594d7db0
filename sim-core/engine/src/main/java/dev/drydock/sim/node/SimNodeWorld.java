package dev.drydock.sim.node;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.engine.node.NodeWorld;
import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Hosting;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.record.course.Counts;
import dev.drydock.sim.disk.CheckpointRecord;
import dev.drydock.sim.disk.Disk;
import dev.drydock.sim.network.Bandwidth;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.trace.DetailListener;
import dev.drydock.sim.trace.Tracing;
import java.util.List;
import java.util.Optional;

/** Connects a simulated node to its disk, its processor, its timers and the network. */
final class SimNodeWorld<M extends Message> implements NodeWorld<M> {
    private final SimNode<?, M> node;
    private final NodeSteps<?, M> steps;
    private final Counts counts;
    private final int index;
    private final Network network;
    private final Disk disk;
    private final NodeTimers<M> timers;
    private final Tracing tracing;
    private final NodeProcessor processor;
    private final Replicas replicas;

    private long nonces;

    SimNodeWorld(
            SimNode<?, M> node,
            NodeSteps<?, M> steps,
            Surroundings around,
            NodeTimers<M> timers,
            NodeProcessor processor,
            Replicas replicas) {

        this.node = node;
        this.steps = steps;
        this.counts = around.simulation().counts();
        this.index = node.index();
        this.network = around.network();
        this.disk = node.disk();
        this.timers = timers;
        this.tracing = around.tracing();
        this.processor = processor;
        this.replicas = replicas;
    }

    @Override
    public long append(JournalRecord record) {
        if (!disk.append(record)) {
            node.writeFailed();
            return FULL;
        }
        tracing.tell(What.PERSIST, node.name(), "-", record);
        if (!disk.instant() && steps.waits != null) {
            steps.waits.writes(disk.appended());
        }
        return disk.appended();
    }

    @Override
    public long replace(List<JournalRecord> records) {
        return append(new CheckpointRecord(records));
    }

    @Override
    public long durable() {
        return disk.instant() ? Long.MAX_VALUE : disk.durable();
    }

    @Override
    public void send(NodeId to, M message) {
        int receiver = to.number() - 1;
        network.announce(index, receiver, message);
        if (steps.outbox == null || !steps.outbox.add(receiver, message, message.bytes(), message.carriedEntries())) {
            sendNow(receiver, message);
        }
    }

    /** Sends a message or a reply whose work the processor has done. */
    void sendQueued(int to, Object message) {
        processor.work.sent(message);
        if (message instanceof ClientReply reply) {
            noteReply(reply);
            network.sendAnnounced(index, to, reply.bytes(), reply);
        } else {
            sendNow(to, (Message) message);
        }
    }

    /** Loses a message or a reply that still waited for the processor. */
    void dropQueued(int to, Object message) {
        network.withdraw(index, to, message);
    }

    private void sendNow(int to, Message message) {
        network.sendAnnounced(index, to, message.bytes(), message);
        if (steps.waits != null) {
            steps.waits.sends(
                    message,
                    to,
                    Bandwidth.of(network).isLimited() ? Bandwidth.of(network).cardWait(index, to) : 0);
        }
    }

    private void noteReply(ClientReply message) {
        if (steps.waits != null) {
            steps.waits.observer.replied(message.request(), message.reply(), steps.waits);
        }
    }

    @Override
    public void reply(RequestId request, Reply reply) {
        ClientReply message = new ClientReply(request, reply);
        if (steps.applies == null || !(reply instanceof Reply.Answered) || !steps.applies.holds(message)) {
            replyNow(message);
        }
    }

    /** Sends a reply that does not wait for the state machine. */
    void replyNow(ClientReply message) {
        int site = network.site(message.request().session());
        if (steps.outbox != null && steps.outbox.add(site, message, message.bytes(), 0)) {
            network.announce(index, site, message);
        } else {
            noteReply(message);
            network.send(index, site, message.bytes(), message);
        }
    }

    @Override
    public void follow(Input<M> input) {
        steps.scheduleNext(input);
    }

    @Override
    public void readClock() {
        steps.scheduleNext(null);
    }

    @Override
    public void drawNonce() {
        follow(new Input.ClockReading<>(++nonces));
    }

    @Override
    public void setTimer(TimerName timer, long minNanos, long maxNanos) {
        timers.set(timer, minNanos, maxNanos);
    }

    @Override
    public void cancelTimer(TimerName timer) {
        timers.cancel(timer);
    }

    @Override
    public void applying(long index, ClientRequest request) {
        node.events().applying(index, request);
        if (processor.chargesApplying) {
            replicas.reaches(this.index, index);
            steps.applies.add(index, request, processor.drawApplying());
        } else {
            applied(index, request);
        }
    }

    /** Notes that the processor has done the work for an entry. */
    void applied(long index, ClientRequest request) {
        if (tracing.on()) {
            tracing.tell(What.APPLY, node.name(), "-", new DetailListener.Applied(index, request));
        }
        replicas.applies(this.index, index);
        processor.work.applies();
    }

    @Override
    public void took(Bytes snapshot) {
        replicas.takes(index, snapshot);
        processor.take(snapshot);
    }

    @Override
    public void restored(Bytes snapshot) {
        replicas.restores(index, snapshot, !steps.isBooting());
        processor.restore(snapshot);
        if (steps.applies != null && steps.isBooting()) {
            steps.applies.resumeUpTo(replicas.lastIndexOf(snapshot));
        } else if (steps.applies != null) {
            steps.applies.skipAll();
        }
    }

    @Override
    public void note(Note note) {
        node.events().noted(note);
    }

    @Override
    public void count(String name, long amount) {
        counts.add(name, amount);
    }

    @Override
    public Optional<Hosting> hosting() {
        return Optional.of(node.hosting());
    }
}
