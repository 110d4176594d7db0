package dev.drydock.live.server;

import dev.drydock.engine.server.Condition;
import dev.drydock.live.http.Loop;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.protocol.balance.Ended;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The commands of the run's controller to a server, and its metrics. */
final class ServerControl {
    private ServerControl() {}

    static void registerAll(ProcessContext context, Loop loop, ServerProcess server) {
        context.control().register("/control/begin", body -> {
            long at = begin(body);
            return loop.call(() -> {
                server.begin(at);
                return null;
            });
        });
        context.control().register(ControlPort.RELEASE, body -> {
            server.release();
            return null;
        });
        context.control().register("/control/server", body -> {
            if (body != null) {
                server.change(condition(body));
            }
            return loop.call(() -> server.queue().condition());
        });
        context.control()
                .register(
                        "/control/silence",
                        body -> loop.call(() -> {
                            server.fallSilent();
                            return null;
                        }));
        context.control()
                .register(
                        "/control/forget",
                        body -> loop.call(() -> {
                            server.measures().forget();
                            return null;
                        }));
        context.control()
                .register(
                        "/control/measured",
                        body -> loop.call(() -> server.measures()
                                .toProcessMeasures(
                                        server.queue(), server.part().cores(), server.metered(), loop.now())));
        server.metered()
                .ifPresent(cores -> context.control().register("/control/steady", body -> {
                    double wanted = steadyCores(body);
                    return loop.call(() -> {
                        cores.steadyUse(wanted);
                        return null;
                    });
                }));
        server.registrant()
                .ifPresent(registrant -> context.control().register("/control/register", body -> {
                    registrant.registerBeforeRun();
                    return null;
                }));
        context.control().register(ControlPort.ALIVE, body -> loop.call(() -> true));
        show(context, loop, server);
    }

    /** Reads the time at which the run begins. */
    private static long begin(JsonNode body) {
        if (body == null || !body.path("at").isIntegralNumber()) {
            throw new IllegalArgumentException(
                    "the body must be {\"at\": NANOSECONDS}, a time of the machine's monotonic clock");
        }
        return body.path("at").asLong();
    }

    private static double steadyCores(JsonNode body) {
        double cores = body == null || !body.path("cores").isNumber()
                ? -1
                : body.path("cores").asDouble();
        if (cores < 0 || cores > ServerPart.MOST_CORES) {
            throw new IllegalArgumentException(
                    "the body must be {\"cores\": N}, with N from 0 to " + ServerPart.MOST_CORES);
        }
        return cores;
    }

    /** Reads the condition of the server; missing fields mean that nothing is wrong. */
    private static Condition condition(JsonNode body) {
        ObjectNode whole = Plans.json().valueToTree(Condition.WELL);
        body.properties().forEach(each -> whole.set(each.getKey(), each.getValue()));
        return Plans.json().treeToValue(whole, Condition.class);
    }

    private static void show(ProcessContext context, Loop loop, ServerProcess server) {
        CounterWithCallback.builder()
                .name("drydock_server_requests_total")
                .help("Requests answered since the run began")
                .labelNames("ended")
                .callback(each -> {
                    for (Ended ended : new Ended[] {Ended.OK, Ended.FAILED, Ended.REJECTED}) {
                        each.call(loop.call(() -> server.measures().count(ended)), ended.name());
                    }
                })
                .register(context.metrics());
        GaugeWithCallback.builder()
                .name("drydock_server_present")
                .help("Requests at the server, waiting or in service")
                .callback(each -> each.call(loop.call(() -> server.queue().requests())))
                .register(context.metrics());
        CounterWithCallback.builder()
                .name("drydock_server_busy_seconds_total")
                .help("Total time that cores were busy")
                .callback(each -> each.call(loop.call(() -> server.queue().busyArea()) / 1e9))
                .register(context.metrics());
    }
}
