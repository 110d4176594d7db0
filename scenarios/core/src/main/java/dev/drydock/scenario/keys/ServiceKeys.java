package dev.drydock.scenario.keys;

import static dev.drydock.scenario.form.DeferredForm.deferred;
import static dev.drydock.scenario.form.Forms.count;
import static dev.drydock.scenario.keys.TimeForms.DISTRIBUTION;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.balance.proxy.Proxy;
import dev.drydock.scenario.Drawn;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.TimeShape;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.MapForm;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.scenario.form.OneOrMoreForm;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.Assignment;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.FanOutSpec;
import dev.drydock.sim.service.spec.MaxconnSpec;
import dev.drydock.sim.service.spec.MeasuredSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.Signals;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.spec.WorkPer;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys under {@code services}. Those of a service and its balancers are described here rather than on their records,
 * because some defaults depend on other keys, and the policies on plug-ins.
 */
final class ServiceKeys {
    private ServiceKeys() {}

    /** Returns the form of {@code services} with these policies. */
    static Form<List<ServiceSpec>> form(Protocols protocols) {
        return new MapForm<>("names of services", service(protocols)).as(ServiceKeys::named, ServiceKeys::byName);
    }

    /** Gives services or queues their names. */
    static List<ServiceSpec> named(Map<String, ServiceSpec> services) {
        List<ServiceSpec> named = new ArrayList<>();
        services.forEach((name, service) -> named.add(service.withName(name)));
        return named;
    }

    /** Returns the services and then the queues, each with its random streams. */
    static List<ServiceSpec> together(List<ServiceSpec> services, List<ServiceSpec> queues) {
        List<ServiceSpec> all = new ArrayList<>();
        Stream.concat(services.stream(), queues.stream())
                .forEach(each -> all.add(each.withStreams(streams(all.size()))));
        return all;
    }

    /** Identifies random streams by a service's place in the file. That of the first is the usual name, which stored runs have used. */
    private static String streams(int place) {
        return place == 0 ? "api" : String.valueOf(place + 1);
    }

    static Map<String, ServiceSpec> byName(List<ServiceSpec> services) {
        Map<String, ServiceSpec> byName = new LinkedHashMap<>();
        services.forEach(service -> byName.put(service.name(), service));
        return byName;
    }

    private static RecordForm<ServiceSpec> service(Protocols protocols) {
        return RecordForm.<ServiceSpec>of("a service, a map with keys such as work and servers")
                .optional(
                        "traffic",
                        OptionKeys.of(TrafficSpec.class),
                        "Requests from outside. Default: none.",
                        "{ arrivals: { poisson: 900/s } }",
                        ServiceSpec::traffic)
                .optional(
                        "work",
                        DISTRIBUTION,
                        "How long a core of speed 1 works on a request. In a container all of it is CPU time; put waiting under calls."
                                + " Default: exponential with mean 10ms, or as"
                                + " recorded in the trace of the arrivals.",
                        "{ exponential: 10ms }",
                        ServiceKeys::writtenWork)
                .optional(
                        "workPer",
                        Forms.constant("a value", WorkPer.class),
                        "attempt: the work of each retry and hedge is drawn separately; request: all attempts of a"
                                + " request have the same work. Without a caller, it applies to the servers of a fanOut. Default: attempt, or request if a trace contains the"
                                + " work.",
                        "attempt",
                        service -> service.workPer() == ServiceSpec.usualWorkPer(service.traffic())
                                ? Optional.empty()
                                : Optional.of(service.workPer()))
                .key("servers", ServerKeys.FORM, ServerKeys.DEFAULT, "The servers.", ServiceSpec::servers)
                .optional(
                        "balancer",
                        balancer(protocols),
                        "The balancers. Default for containers: one that chooses as their orchestrator's does.",
                        "{ policy: random }",
                        service -> service.balancer().equals(BalancerSpec.ROUTED)
                                ? Optional.empty()
                                : Optional.of(service.balancer()))
                .optional(
                        "caller",
                        deferred(() -> new NamedForm<>("caller", OptionKeys.of(CallerOptions.class))),
                        "Timeouts, retries and the like. Each balancer has one caller, whose state outlives the servers that call through it. Default: each request is sent once and waited for.",
                        "{ timeout: 1s, retries: { most: 3 } }",
                        service -> service.caller().map(CallerOptions.class::cast))
                .optional(
                        "fanOut",
                        deferred(() -> OptionKeys.of(FanOutSpec.class)),
                        "A request asks several servers. Default: one.",
                        "{ count: 3, need: 2, spread: by-policy }",
                        ServiceSpec::fanOut)
                .including(OptionKeys.of(CallsSpec.class), ServiceSpec::calls)
                .optional(
                        "ignored",
                        new ListForm<>(Forms.TEXT, true),
                        "What the real service has, but the scenario leaves out or approximates. It changes no trial, and is named in a warning. Default: nothing.",
                        "[cookie]",
                        service -> Optional.empty())
                .optional(
                        "measured",
                        deferred(() -> OptionKeys.of(MeasuredSpec.class)),
                        "Latency of the real service, which a run shows beside a simulation at that load. `drydock import` writes it. Default: none.",
                        "{ rate: 40/s, p50: 12ms, p99: 77ms }",
                        ServiceSpec::measured)
                .optional(
                        "proxy",
                        Forms.constant("a proxy", Proxy.class).as(Proxy::word, Proxy::named),
                        "The real proxy: haproxy, nginx, envoy or istio. The winner of a comparison and a cure are then"
                                + " also given as lines for its file. It changes no result and no default. Default: none.",
                        "haproxy",
                        ServiceSpec::proxy)
                .build(map -> service(map).withProxy(map.maybe("proxy")));
    }

    private static ServiceSpec service(MapOf map) {
        Optional<TrafficSpec> traffic = map.maybe("traffic");
        ServersSpec servers = map.the("servers");
        BalancerSpec balancer = map.<BalancerSpec>maybe("balancer").orElse(BalancerSpec.ROUTED);
        if (balancer.policies().isEmpty() && servers.containers().isEmpty()) {
            throw new IllegalArgumentException("needs a policy, even for one server: add balancer: { policy: random }");
        }
        requireZones(servers, balancer);
        Optional<MeasuredSpec> measured = map.maybe("measured");
        if (traffic.isPresent()
                && measured.filter(spec -> spec.rate().isEmpty()).isPresent()) {
            throw new IllegalArgumentException(
                    "a service with traffic must say at which load it was measured: add measured.rate, such as 40/s");
        }
        return new ServiceSpec(
                "service",
                traffic,
                work(traffic, map.maybe("work")),
                servers,
                balancer,
                map.maybe("fanOut"),
                OptionKeys.of(CallsSpec.class).build().apply(map),
                map.maybe("caller"),
                map.<WorkPer>maybe("workPer").orElse(ServiceSpec.usualWorkPer(traffic)),
                "",
                Optional.empty(),
                Optional.empty(),
                measured);
    }

    private static void requireZones(ServersSpec servers, BalancerSpec balancer) {
        boolean without = servers.containers().isEmpty()
                && servers.servers().stream().allMatch(server -> server.zone().isEmpty());
        if (without && !balancer.zones().isEmpty()) {
            throw new IllegalArgumentException("balancers have zones, so servers must have zones too, such as"
                    + " servers: { groups: [ { count: 2, zone: a }, { count: 2, zone: b } ] }");
        }
    }

    private static boolean containsWork(Optional<TrafficSpec> traffic) {
        return traffic.isPresent() && traffic.get().containsWork();
    }

    /** Returns the work as a file states it; empty if a trace contains it. */
    static Optional<Distribution> writtenWork(ServiceSpec service) {
        return containsWork(service.traffic()) ? Optional.empty() : Optional.of(service.work());
    }

    static Distribution work(Optional<TrafficSpec> traffic, Optional<Distribution> said) {
        if (!containsWork(traffic)) {
            return said.orElse(new Drawn(new TimeShape.Exponential(10_000_000)));
        }
        if (said.isPresent()) {
            throw new IllegalArgumentException("the trace contains the work of each request: remove 'work'");
        }
        ArrivalSpec.Trace trace = (ArrivalSpec.Trace) traffic.orElseThrow().arrivals();
        return new Drawn(new TimeShape.Empirical(trace.workNanos()));
    }

    private static int usualCount(List<String> zones) {
        return Math.max(1, zones.size());
    }

    private static RecordForm<BalancerSpec> balancer(Protocols protocols) {
        return RecordForm.<BalancerSpec>of("balancers such as { policy: random }")
                .optional(
                        "policy",
                        new OneOrMoreForm<>(PolicyKeys.form(protocols)),
                        "How a server is chosen; `drydock list policies` lists all. A list runs one variant for each."
                                + " Required except for containers, which default to their orchestrator's own policy.",
                        "random",
                        balancer -> balancer.policies().isEmpty() ? Optional.empty() : Optional.of(balancer.policies()))
                .optional(
                        "count",
                        count(1),
                        "Number of balancers, each of which knows only its own requests. Default: 1, or one for each"
                                + " of zones.",
                        "3",
                        balancer -> balancer.count() == usualCount(balancer.zones())
                                ? Optional.empty()
                                : Optional.of(balancer.count()))
                .optional(
                        "latency",
                        DISTRIBUTION,
                        "One-way delay between a balancer and a server. Default: none.",
                        "1ms",
                        BalancerSpec::latency)
                .key(
                        "zones",
                        new ListForm<>(Forms.TEXT, true),
                        List.of(),
                        "Zones of the balancers, b1 first, repeated if there are more balancers. Default: the"
                                + " servers' zones in turn.",
                        BalancerSpec::zones)
                .optional(
                        "betweenZones",
                        DISTRIBUTION,
                        "One-way delay between a balancer and a server of another zone. Default: as latency.",
                        "1ms",
                        BalancerSpec::betweenZones)
                .optional(
                        "health",
                        deferred(() -> OptionKeys.of(HealthOptions.class)),
                        "Health checks and ejection of servers. Default: all known servers count as healthy.",
                        "{ outliers: { consecutiveErrors: 5 } }",
                        balancer -> balancer.health().map(HealthOptions.class::cast))
                .optional(
                        "discovery",
                        deferred(() -> DiscoveryKeys.FORM),
                        "Balancers learn the servers from ZooKeeper, etcd, Consul or a generic registry, whose nodes are the group. Default: they know them.",
                        "{ ttl: 3s, heartbeat: 1s }",
                        BalancerSpec::discovery)
                .optional(
                        "connections",
                        deferred(() -> ConnectionKeys.FORM),
                        "Each balancer is a client that keeps connections, as with gRPC or HTTP keep-alive. Default:"
                                + " every request chooses its server anew, and needs no connection.",
                        "{ maxAge: 30s }",
                        BalancerSpec::connections)
                .including(OptionKeys.of(MaxconnSpec.class), BalancerSpec::slots)
                .including(OptionKeys.of(Signals.class), BalancerSpec::signals)
                .key(
                        "assign",
                        Forms.constant("a way to assign requests", Assignment.class),
                        Assignment.RANDOM,
                        "How requests are assigned to several balancers.",
                        BalancerSpec::assignment)
                .build(map -> new BalancerSpec(
                        map.<List<PolicySpec<?>>>maybe("policy").orElse(List.of()),
                        map.<Integer>maybe("count").orElse(usualCount(map.the("zones"))),
                        map.maybe("latency"),
                        map.maybe("health"),
                        map.maybe("discovery"),
                        OptionKeys.of(Signals.class).build().apply(map),
                        map.the("assign"),
                        map.the("zones"),
                        map.maybe("betweenZones"),
                        map.maybe("connections"),
                        OptionKeys.of(MaxconnSpec.class).build().apply(map)));
    }
}
