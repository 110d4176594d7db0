package dev.drydock.live.balancer;

import dev.drydock.live.http.Loop;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.protocol.balance.Ended;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The commands of the run's controller to a balancer, and its metrics. */
final class BalancerControl {
    private BalancerControl() {}

    static void registerAll(ProcessContext context, Loop loop, BalancerProcess balancer) {
        context.control().register("/control/begin", body -> {
            long at = begin(body);
            return loop.call(() -> {
                balancer.begin(at);
                return null;
            });
        });
        context.control()
                .register(
                        "/control/forget",
                        body -> loop.call(() -> {
                            balancer.proxy().measures().forget();
                            return null;
                        }));
        context.control()
                .register(
                        "/control/measured",
                        body -> loop.call(
                                () -> balancer.proxy().measures().toProcessMeasures(balancer.proxy(), loop.now())));
        context.control()
                .register(
                        "/control/servers",
                        body -> loop.call(() -> {
                            balancer.proxy()
                                    .list(listed(body, balancer.part().servers().size()));
                            return null;
                        }));
        context.control()
                .register(
                        "/control/progress",
                        body -> loop.call(() -> Map.of("over", balancer.proxy().inProgress() == 0)));
        context.control().register("/control/listed", body -> loop.call(balancer::listed));
        context.control()
                .register(
                        "/control/unserved",
                        body -> loop.call(() -> balancer.proxy().unserved()));
        context.control().register(ControlPort.ALIVE, body -> loop.call(() -> true));
        show(context, loop, balancer);
    }

    /** Reads the numbers of the servers that may be chosen. */
    private static int[] listed(JsonNode body, int servers) {
        JsonNode numbers = body == null ? null : body.get("listed");
        if (numbers == null || !numbers.isArray() || numbers.size() > servers) {
            throw new IllegalArgumentException("the body must list servers by number, from 0: {\"listed\": [0, 2]}");
        }
        int[] listed = new int[numbers.size()];
        for (int i = 0; i < listed.length; i++) {
            listed[i] = numbers.get(i).isIntegralNumber() ? numbers.get(i).asInt() : -1;
            if (listed[i] < (i == 0 ? 0 : listed[i - 1] + 1) || listed[i] >= servers) {
                throw new IllegalArgumentException(
                        "the numbers of servers must be ascending, from 0 to " + (servers - 1));
            }
        }
        return listed;
    }

    /** Reads the time at which the run begins. */
    private static long begin(JsonNode body) {
        if (body == null || !body.path("at").isIntegralNumber()) {
            throw new IllegalArgumentException(
                    "the body must be {\"at\": NANOSECONDS}, a time of the machine's monotonic clock");
        }
        return body.path("at").asLong();
    }

    private static void show(ProcessContext context, Loop loop, BalancerProcess balancer) {
        CounterWithCallback.builder()
                .name("drydock_balancer_requests_total")
                .help("Completed requests since the run began")
                .labelNames("ended")
                .callback(each -> {
                    for (Ended ended : Ended.values()) {
                        each.call(loop.call(() -> balancer.proxy().measures().requests(ended)), ended.name());
                    }
                })
                .register(context.metrics());
        CounterWithCallback.builder()
                .name("drydock_balancer_picks_total")
                .help("Attempts sent to each server since the run began")
                .labelNames("server")
                .callback(each -> {
                    for (int server = 0; server < balancer.part().servers().size(); server++) {
                        int which = server;
                        each.call(
                                loop.call(() -> balancer.proxy().measures().picks(which)),
                                balancer.part().servers().get(server).name());
                    }
                })
                .register(context.metrics());
        GaugeWithCallback.builder()
                .name("drydock_balancer_in_flight")
                .help("Requests in progress")
                .callback(each -> each.call(loop.call(() -> balancer.proxy().inProgress())))
                .register(context.metrics());
        GaugeWithCallback.builder()
                .name("drydock_balancer_servers")
                .help("Servers available to the policy")
                .callback(each ->
                        each.call(loop.call(() -> balancer.proxy().roster().count())))
                .register(context.metrics());
    }
}
