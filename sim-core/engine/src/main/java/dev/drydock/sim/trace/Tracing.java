package dev.drydock.sim.trace;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.engine.node.Witness;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.Entity;
import dev.drydock.sim.EventHook;
import dev.drydock.sim.Simulation;
import java.util.function.Consumer;
import java.util.function.Function;

/** Collects the events of a run: always in its hash, and in a trace if there is a listener. */
public final class Tracing {
    private final Simulation simulation;
    private final Consumer<TraceEvent> sink;
    private final Witness witness;
    private final ServiceWitness serviceWitness;
    private TraceHash hash = new TraceHash();
    private int shard = 1;
    private NodeNaming naming = NodeNaming.FROM_ONE;
    private Function<Object, String> wording = String::valueOf;
    private Consumer<GuestOutput> outputs = output -> {};
    private Consumer<TraceEvent> logs = line -> {};
    private boolean keepsLogs;

    /**
     * Creates the tracing of one run.
     *
     * @param sink receives every event; or null
     */
    public Tracing(Simulation simulation, Consumer<TraceEvent> sink) {
        this(simulation, sink, null, null);
    }

    /**
     * Creates the tracing of one run.
     *
     * @param sink receives every event as text; or null
     * @param witness sees everything that happens to nodes; or null
     * @param serviceWitness sees everything that happens to services; or null
     */
    public Tracing(Simulation simulation, Consumer<TraceEvent> sink, Witness witness, ServiceWitness serviceWitness) {
        this.simulation = simulation;
        this.sink = sink;
        this.witness = witness;
        this.serviceWitness = serviceWitness;
    }

    /** Chooses the one shard, from 1, that the listener and the witness see. Call it before the parts are created. */
    public void showShard(int number) {
        shard = number;
    }

    /** Sets the names of the nodes. Call it before they are created. */
    public void nameNodes(NodeNaming names) {
        naming = names;
    }

    /** Sets what converts the details of events to text. */
    public void wordDetails(Function<Object, String> words) {
        wording = words;
    }

    /** Returns the names of the nodes. */
    public NodeNaming naming() {
        return naming;
    }

    /** Returns the shard that is shown, from 1. */
    public int shownShard() {
        return shard;
    }

    /** Returns a tracing that only adds to the hash of this one. */
    public Tracing muted() {
        Tracing muted = new Tracing(simulation, null);
        muted.hash = hash;
        return muted;
    }

    /** Returns the witness of everything that happens to nodes; null if there is none. */
    public Witness witness() {
        return witness;
    }

    /** Returns the witness of everything that happens to services; null if there is none. */
    public ServiceWitness serviceWitness() {
        return serviceWitness;
    }

    /** Returns the hash of the run. */
    public TraceHash hash() {
        return hash;
    }

    /** Adds every later event of the simulation to the hash: its time, its entity and its kind. */
    public void hashEvents() {
        simulation.afterEachEvent(new EventHash(simulation, hash));
    }

    private record EventHash(Simulation simulation, TraceHash hash) implements EventHook {
        @Override
        public void after(Entity target, int kind) {
            hash.fold(simulation.now());
            hash.fold(((long) target.id() << 8) | kind);
        }
    }

    /** Sets what receives the messages and replies of guests. */
    public void passOutputsTo(Consumer<GuestOutput> listener) {
        outputs = listener;
    }

    /** Adds the content of a guest's message or reply to the hash; a protocol's follows from its inputs. */
    public void output(GuestOutput output) {
        hash.fold(output.content());
        outputs.accept(output);
    }

    /** Sets what receives the lines that guests log. */
    public void passLogsTo(Consumer<TraceEvent> listener) {
        logs = listener;
        keepsLogs = true;
    }

    /** Returns true if anything receives the lines that guests log. */
    public boolean keepsLogs() {
        return keepsLogs || on();
    }

    /** Passes on a line that a guest logs. It is not hashed, so that a line added for debugging leaves the hash alone. */
    public void log(String node, String line) {
        TraceEvent event = new TraceEvent(simulation.now(), node, What.REMARK, TraceEvent.STDERR, line);
        logs.accept(event);
        if (sink != null) {
            sink.accept(event);
        }
    }

    /** True if there is a listener; without one, callers can save the work of describing events. */
    public boolean on() {
        return sink != null;
    }

    /**
     * Passes an event that happens at this moment to the listener, if any.
     *
     * @param peer the other end, or {@code -}
     * @param detail converted to text only if there is a listener
     */
    public void tell(What what, String node, String peer, Object detail) {
        if (sink != null) {
            TraceEvent event =
                    new TraceEvent(simulation.now(), naming.of(node), what, naming.of(peer), wording.apply(detail));
            if (sink instanceof DetailListener listener) {
                listener.accept(event, detail);
            } else {
                sink.accept(event);
            }
        }
    }
}
