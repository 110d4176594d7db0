package dev.drydock.scenario.recount;

import dev.drydock.engine.node.NodeWorld;
import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Start;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.trace.DetailListener;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A trial with the raw events of its group, or of one shard. */
final class GroupTrial {

    /**
     * An event of the trace, or an effect of a node.
     *
     * @param time 0 in the prelude
     * @param age the time since the nodes started
     * @param node from 0; for a client's request or reply, the node at the other end
     * @param kind the name of a {@link TraceEvent.What} or of a method of {@link NodeWorld}, or of {@link Witness}
     */
    record Event(
            long time, long age, boolean inPrelude, String kind, int node, String who, String peer, Object detail) {
        boolean is(String other) {
            return kind.equals(other);
        }
    }

    final List<Event> events = new ArrayList<>();
    final ClusterSpec spec;
    final ClusterRun<?, ?> group;
    final List<? extends SimNode<?, ?>> nodes;
    final Simulation simulation;
    final Simulation ofNodes;
    Consumer<Event> listener = event -> {};
    TrialOutcome outcome;

    private final TrialRun run;
    private final long seed;

    GroupTrial(TrialSpec trial, long seed, int shard) {
        DetailListener trace = (event, detail) -> {
            int node = index(index(event.node()) < 0 ? event.peer() : event.node());
            if (node >= 0 && event.what() != TraceEvent.What.DELIVER) {
                add(event.what().name(), node, event.node(), event.peer(), detail);
            }
        };
        Witness witness = GroupModel.proxy(Witness.class, (self, method, arguments) -> {
            if (method.getName().equals("stepped")) {
                if (arguments[2] instanceof Input.Request) {
                    add("asked", ((NodeId) arguments[1]).number() - 1, null);
                }
                add("stepped", ((NodeId) arguments[1]).number() - 1, arguments[3]);
            } else if (method.getName().equals("started")) {
                add("stepped", ((Start) arguments[1]).self().number() - 1, arguments[2]);
            } else if (method.getName().equals("wiped")) {
                add("wiped", ((NodeId) arguments[1]).number() - 1, null);
            }
            return null;
        });
        this.seed = seed;
        spec = trial.cluster().orElseThrow();
        run = Trials.of(trial, seed, trace, witness, null, shard + 1);
        GroupModel.<Tracing>read(run, "tracing").wordDetails(detail -> "");
        group = (ClusterRun<?, ?>) run.parts().stream()
                .filter(ClusterRun.class::isInstance)
                .findFirst()
                .orElseThrow();
        nodes = group.nodes();
        ofNodes = GroupModel.read(nodes.getFirst(), "simulation");
        simulation = ofNodes.main();
        for (SimNode<?, ?> node : nodes) {
            GroupModel.overhear(node, (effect, arguments) -> {
                switch (effect) {
                    case "note", "took", "restored", "applying" -> add(effect, node.index(), arguments[0]);
                    case "count" -> add((String) arguments[0], node.index(), arguments[1]);
                    default -> {}
                }
            });
        }
        // An empty event shows the state at time 0.
        simulation.timer(() -> {}).arm(0);
    }

    /** Returns the same trial once for each shard, not yet run. */
    static List<GroupTrial> ofShards(TrialSpec spec, long seed) {
        return IntStream.range(0, spec.cluster().orElseThrow().division().shards())
                .mapToObj(shard -> new GroupTrial(spec, seed, shard))
                .toList();
    }

    void run(Runnable afterEachEvent) {
        while (run.step()) {
            afterEachEvent.run();
        }
        outcome = run.outcome(seed, 1);
    }

    void add(String kind, int node, Object detail) {
        add(kind, node, "", "", detail);
    }

    private void add(String kind, int node, String who, String peer, Object detail) {
        events.add(new Event(simulation.now(), ofNodes.now(), simulation.inPrelude(), kind, node, who, peer, detail));
        listener.accept(events.getLast());
    }

    static int index(String name) {
        return name.startsWith("n") ? Integer.parseInt(name.substring(1)) - 1 : -1;
    }

    /** The instant at which a warm-up ends belongs to it, and that at which the load ends belongs to the load. */
    boolean isMeasured(long time) {
        return isAfterWarmup(time) && time <= spec.measure().durationNanos();
    }

    boolean isMeasured(Event event) {
        return !event.inPrelude() && isMeasured(event.time());
    }

    boolean isAfterWarmup(long time) {
        return time > spec.measure().warmupNanos() || spec.measure().warmupNanos() == 0;
    }

    Stream<Event> all(String kind) {
        return events.stream().filter(event -> event.is(kind));
    }

    Stream<Event> measured(String kind) {
        return all(kind).filter(this::isMeasured);
    }

    /** Returns the events up to the end of the load. */
    List<Event> untilEnd() {
        return events.stream()
                .filter(event -> event.time() <= spec.measure().durationNanos())
                .toList();
    }
}
