package dev.drydock.live.load;

import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.TrafficPart;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.ProcessContext;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Starts load generators as part of a process, with their commands at its control port:
 *
 * <ul>
 *   <li>{@code POST /control/begin {"at": nanoTime, "interval": nanos}}: begins the load at this time; the interval, which is optional, is that of the quantiles in its metrics
 *   <li>{@code POST /control/end}: ends the load now; answers with {@code {"at": nanoTime}}
 *   <li>{@code POST /control/forget}: forgets how late the generator was so far, at the end of the warm-up
 *   <li>{@code GET /control/progress}: returns a {@link Generator.Progress}
 *   <li>{@code GET /control/result}: returns lines for {@link LoadResults}
 *   <li>for clients of a store also {@code POST /control/final-reads}, which answers with a {@link StoreLoad.Read} when
 *     they are complete; {@code /control/members {"members":[1,2,3],"changing":false}} when a change of members begins or ends; {@code
 *     /control/cut {"to":[2,3]}} and {@code /control/impair {"loss","reorder","slower"}} for the network between clients and
 *     nodes
 *   <li>for those also {@code POST /control/leader {"node":3}}, if the group has a leader before the run begins
 *   <li>for clients of a real store also {@code POST /control/warm-up}, before the run begins
 * </ul>
 */
public final class LoadProcesses {
    private static final int MOST_NODES = 1_024;

    private LoadProcesses() {}

    /** Starts the clients of a store. */
    public static Generator start(ProcessContext context, StoreLoadPart part) {
        StoreLoad load = new StoreLoad(part);
        ControlPort control = context.control();
        registerCommon(context, load);
        registerClients(control, load.clients);
        control.register("/control/also-read", body -> {
            load.alsoRead(Plans.json().treeToValue(body, Keys.class).keys());
            return null;
        });
        control.register("/control/final-reads", body -> load.finalReads());
        control.register("/control/cut", body -> {
            load.cut(new TreeSet<>(numbers(body, "to")));
            return null;
        });
        return load;
    }

    /** The body of {@code /control/also-read}: keys that servers tried to write, for the final reads. */
    public record Keys(List<Integer> keys) {}

    /** Registers the commands for all clients of a store, also those in servers. */
    static void registerClients(ControlPort control, StoreClients clients) {
        control.register("/control/warm-up", body -> {
            clients.warmUp();
            return null;
        });
        control.register(
                "/control/members",
                body -> clients.loop.call(() -> {
                    clients.members(
                            numbers(body, "members"), body.path("changing").asBoolean(false));
                    return null;
                }));
        control.register(
                "/control/leader",
                body -> clients.loop.call(() -> {
                    clients.knowLeader((int) amount(body, "node", 0));
                    return null;
                }));
        control.register(
                "/control/impair",
                body -> clients.loop.call(() -> {
                    clients.network.impair(
                            amount(body, "loss", 0), amount(body, "reorder", 0), amount(body, "slower", 1));
                    return null;
                }));
    }

    /** Starts the traffic of a service. */
    public static Generator start(ProcessContext context, TrafficPart part) {
        TrafficLoad load = new TrafficLoad(part);
        registerCommon(context, load);
        return load;
    }

    private static void registerCommon(ProcessContext context, Generator load) {
        MultiCollector metrics = () -> load.loop.call(load::metrics);
        context.metrics().register(metrics);
        ControlPort control = context.control();
        control.register("/control/begin", body -> {
            if (body == null || !body.path("at").canConvertToLong()) {
                throw new IllegalArgumentException(
                        "the body must be {\"at\": NANOSECONDS}, a time of the machine's monotonic clock");
            }
            long interval = body.path("interval").asLong(0);
            if (interval > 0) {
                load.loop.soon(() -> load.loop.metrics.interval(interval));
            }
            load.begin(body.get("at").asLong());
            return null;
        });
        control.register("/control/end", body -> Map.of("at", load.end()));
        control.register("/control/forget", body -> {
            load.forgetLateness();
            return null;
        });
        control.register("/control/progress", body -> load.progress());
        control.registerText("/control/result", "application/jsonl", load::result);
    }

    private static List<Integer> numbers(JsonNode body, String name) {
        JsonNode list = body == null ? null : body.get(name);
        if (list == null || !list.isArray() || list.size() > MOST_NODES) {
            throw new IllegalArgumentException("the body must list nodes by number: {\"" + name + "\": [1, 2]}");
        }
        List<Integer> numbers = new ArrayList<>();
        for (JsonNode number : list) {
            if (!number.canConvertToInt()) {
                throw new IllegalArgumentException("nodes must be listed by number, not " + number);
            }
            numbers.add(number.asInt());
        }
        return numbers;
    }

    private static double amount(JsonNode body, String name, double otherwise) {
        return body == null ? otherwise : body.path(name).asDouble(otherwise);
    }
}
