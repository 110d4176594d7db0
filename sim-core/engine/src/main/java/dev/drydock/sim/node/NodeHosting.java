package dev.drydock.sim.node;

import dev.drydock.engine.Closing;
import dev.drydock.engine.node.NodeClock;
import dev.drydock.engine.node.guest.ClientTrace;
import dev.drydock.protocol.Hosting;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.trace.GuestOutput;
import dev.drydock.sim.trace.Tracing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** What a simulated node gives to a guest. */
final class NodeHosting implements Hosting, ClientTrace {
    private final Simulation simulation;
    private final SimNode<?, ?> node;
    private final NodeClock clock;
    private final Tracing tracing;
    private final List<Runnable> closers = new ArrayList<>();

    long messagesSent;

    NodeHosting(Simulation simulation, SimNode<?, ?> node, NodeClock clock, Tracing tracing) {
        this.tracing = tracing;
        this.simulation = simulation;
        this.node = node;
        this.clock = clock;
    }

    @Override
    public long clockNanos() {
        return clock.read(simulation.now());
    }

    @Override
    public long steadyNanos() {
        return clock.readSteady(simulation.now());
    }

    @Override
    public long seed() {
        return simulation.stream("guest/" + node.name() + "/" + node.downs()).nextLong();
    }

    @Override
    public void sent(NodeId to, String content) {
        messagesSent++;
        output(tracing.naming().of(to), content);
    }

    @Override
    public void replied(RequestId request, String content) {
        output("c" + request.session(), content);
    }

    @Override
    public boolean keepsLog() {
        return tracing.keepsLogs();
    }

    @Override
    public void logged(String line) {
        tracing.log(node.name(), line);
    }

    @Override
    public void fromClient(String client, Object message) {
        tracing.tell(What.DELIVER, node.name(), client, message);
    }

    @Override
    public void toClient(String client, Object message) {
        tracing.tell(What.SEND, node.name(), client, message);
    }

    private void output(String to, String content) {
        boolean early = simulation.main().inPrelude();
        tracing.output(
                new GuestOutput((early ? simulation : simulation.main()).now(), early, node.name(), to, content));
    }

    @Override
    public void whenStopped(Runnable action) {
        closers.add(action);
    }

    /** Runs the actions that wait for the node to stop. */
    void stop() {
        while (!closers.isEmpty()) {
            List<Runnable> due = new ArrayList<>(closers);
            closers.clear();
            Collections.reverse(due);
            Closing.all(due, Runnable::run);
        }
    }
}
