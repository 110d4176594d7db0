package dev.drydock.sim.node;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.engine.node.NodeWorld;
import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.disk.CheckpointRecord;
import dev.drydock.sim.disk.Disk;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.trace.Tracing;
import java.util.List;

/** Connects a simulated node to its disk, its processor, its timers and the network. */
final class SimNodeWorld<M extends Message> implements NodeWorld<M> {
    private final SimNode<?, M> node;
    private final int index;
    private final Network network;
    private final Disk disk;
    private final NodeTimers<M> timers;
    private final Tracing tracing;
    private final NodeProcessor processor;
    private final Replicas replicas;

    SimNodeWorld(
            SimNode<?, M> node, Surroundings around, NodeTimers<M> timers, NodeProcessor processor, Replicas replicas) {
        this.node = node;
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
        if (!disk.instant() && node.waits() != null) {
            node.waits().writes(disk.appended());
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
        if (node.waits() != null) {
            node.waits().sends(message);
        }
        network.send(index, to.number() - 1, message.bytes(), message);
    }

    @Override
    public void reply(RequestId request, Reply reply) {
        if (node.waits() != null) {
            node.waits().observer.replied(request, reply, node.waits());
        }
        ClientReply message = new ClientReply(request, reply);
        network.send(index, network.site(request.session()), message.bytes(), message, processor.blockedFor());
    }

    @Override
    public void follow(Input<M> input) {
        node.follow(input);
    }

    @Override
    public void readClock() {
        node.readClock();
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
        if (tracing.on()) {
            tracing.tell(What.APPLY, node.name(), "-", "#" + index + " " + request);
        }
        node.events().applying(index, request);
        replicas.applies(this.index, index);
        processor.apply();
    }

    @Override
    public void took(Bytes snapshot) {
        replicas.takes(index, snapshot);
        processor.take(snapshot);
    }

    @Override
    public void restored(Bytes snapshot) {
        replicas.restores(index, snapshot, !node.isBooting());
        processor.restore(snapshot);
    }

    @Override
    public void note(Note note) {
        node.events().noted(note);
    }

    @Override
    public void count(String name, long amount) {
        node.counts().add(name, amount);
    }
}
