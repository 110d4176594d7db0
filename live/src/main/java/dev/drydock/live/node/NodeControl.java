package dev.drydock.live.node;

import dev.drydock.engine.node.NodeClock;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.ProcessorTime;
import dev.drydock.live.transport.Transport;
import dev.drydock.live.transport.Transport.Impairment;
import dev.drydock.record.LiveCounters;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.sim.fault.Damage;
import dev.drydock.sim.fault.DriftLimits;
import dev.drydock.sim.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;
import org.HdrHistogram.Histogram;
import tools.jackson.databind.JsonNode;

/** The commands of the run's controller to a node. */
final class NodeControl<M> {
    private static final long SHORTEST_BUCKET_NANOS = 125_000;
    private static final long LONGEST_BUCKET_NANOS = 256_000_000;

    private final NodeProcess<?, ?> node;
    private final NodeEnvironment environment;
    private final Transport<M> transport;

    NodeControl(NodeProcess<?, ?> node, NodeEnvironment environment, Transport<M> transport) {
        this.node = node;
        this.environment = environment;
        this.transport = transport;
    }

    /** Registers all commands. */
    void registerAll(ControlPort control) {
        control.register("/control/begin", body -> {
            long at = whole(body, "at");
            return node.loop().call(() -> {
                node.begin(at);
                return null;
            });
        });
        control.register(ControlPort.DYING, body -> {
            transport.aboutToStop(true);
            return null;
        });
        control.register(ControlPort.HOLD, body -> hold(true));
        control.register(ControlPort.RELEASE, body -> hold(false));
        control.register("/control/cut", this::cut);
        control.register("/control/impair", this::impair);
        control.register("/control/tear", body -> {
            node.damageJournal(environment::tear);
            return null;
        });
        control.register("/control/wipe", body -> {
            node.damageJournal(environment::wipe);
            return null;
        });
        for (Damage damage : Damage.values()) {
            control.register("/control/" + damage.text(), body -> {
                damage(damage, body == null ? Double.NaN : body.path("amount").asDouble(Double.NaN));
                return null;
            });
        }
        control.register("/control/ran-out", body -> Map.of("ranOut", environment.ranOut()));
        control.register(ControlPort.ALIVE, body -> node.loop().call(() -> true));
        control.register(
                "/control/measured",
                body -> measured(body == null || body.path("timings").asBoolean(true)));
        control.register("/control/forget", body -> {
            node.times().forget();
            environment.forget();
            return null;
        });
    }

    private Object hold(boolean holds) {
        // Unlike a call, this treats an exception of the protocol as in any other step.
        node.loop().submit(() -> node.hold(holds));
        transport.aboutToStop(holds);
        return null;
    }

    private Object cut(JsonNode body) {
        transport.cut(nodes(required(body, "to")), nodes(body.path("from")));
        return null;
    }

    private Set<Integer> nodes(JsonNode numbers) {
        Set<Integer> nodes = new TreeSet<>();
        for (JsonNode number : numbers) {
            if (!number.isInt() || !node.part().peers().containsKey(number.intValue())) {
                throw new IllegalArgumentException("unknown node number " + number);
            }
            nodes.add(number.intValue());
        }
        return nodes;
    }

    private Object impair(JsonNode body) {
        transport.impair(new Impairment(
                share(body, "loss"),
                share(body, "duplicate"),
                share(body, "reorder"),
                factor(body == null ? 1 : body.path("slower").asDouble(1))));
        return null;
    }

    private void damage(Damage damage, double amount) {
        switch (damage) {
            case SLOW_PROCESSOR ->
                throw new IllegalArgumentException("a node cannot slow its CPU; limit its container instead");
            case SLOW_DISK -> environment.slow(factor(amount));
            case FULL_DISK -> environment.full(amount > 0);
            case LYING_DISK -> throw new IllegalArgumentException("a live node's disk cannot lie about syncs");
            case CLOCK_DRIFT -> {
                double drift = Double.isNaN(amount) ? node.part().clock().driftPpm() : amount;
                DriftLimits.require(drift);
                setClock((clock, now) -> node.drift(now, drift));
            }
            case CLOCK_JUMP -> setClock((clock, now) -> clock.jump(now, (long) amount));
            case CORRUPT_JOURNAL -> node.damageJournal(environment::corrupt);
        }
    }

    private void setClock(ObjLongConsumer<NodeClock> change) {
        node.loop().call(() -> {
            change.accept(node.clock(), System.nanoTime());
            node.saveRestartState();
            return null;
        });
    }

    private Object measured(boolean timings) {
        SortedMap<String, Long> counters = node.counters().all();
        counters.putAll(environment.counters());
        ProcessorTime.of(ProcessHandle.current()).ifPresent(nanos -> counters.put(LiveCounters.PROCESSOR, nanos));
        Histogram syncs = environment.syncs();
        counters.put(LiveCounters.SYNCS, syncs.getTotalCount());
        counters.put(LiveCounters.SYNC_TIME, Math.round(syncs.getMean() * syncs.getTotalCount()));
        for (long nanos = SHORTEST_BUCKET_NANOS; nanos <= LONGEST_BUCKET_NANOS; nanos *= 2) {
            counters.put(LiveCounters.SYNCS_WITHIN + nanos, syncs.getCountBetweenValues(0, nanos));
        }
        if (!timings) {
            return Map.of("counters", counters);
        }
        List<Sampled> sampled = new ArrayList<>(node.times().sampled());
        sampled.addAll(environment.sampled());
        return Map.of("sampled", sampled, "counters", counters);
    }

    private static JsonNode required(JsonNode body, String name) {
        if (body == null || !body.has(name)) {
            throw new IllegalArgumentException("'" + name + "' is missing");
        }
        return body.get(name);
    }

    private static long whole(JsonNode body, String name) {
        JsonNode value = required(body, name);
        if (!value.isIntegralNumber()) {
            throw new IllegalArgumentException(name + " must be a whole number, not " + value);
        }
        return value.longValue();
    }

    private static double share(JsonNode body, String name) {
        double share = body == null ? 0 : body.path(name).asDouble(0);
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException(name + " must be between 0 and 1, not " + share);
        }
        return share;
    }

    private static double factor(double slower) {
        if (!(slower >= 1 && slower <= Fault.SLOWEST)) {
            throw new IllegalArgumentException(
                    "a slowdown factor must be from 1 to " + Fault.SLOWEST + ", not " + slower);
        }
        return slower;
    }
}
