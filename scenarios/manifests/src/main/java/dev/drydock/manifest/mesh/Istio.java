package dev.drydock.manifest.mesh;

import dev.drydock.balance.proxy.Proxy;
import dev.drydock.balance.proxy.Unit;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what DestinationRules and VirtualServices say about a host. Invalid fields throw an {@code InputException}. */
public final class Istio {
    /** The end of the host names of Services. */
    public static final String DOMAIN = ".svc.cluster.local";

    private static final String SERVICE = "[\\w-]+\\.[\\w-]+" + DOMAIN;
    private static final Pattern HARMLESS =
            Pattern.compile("name|hosts|gateways|exportto|port|weight|headers|rewrite|corspolicy|proxyprotocol");

    private final Map<String, Field> rules = new LinkedHashMap<>();
    private final Map<String, List<Field>> routes = new LinkedHashMap<>();
    private final Map<Field, Field> objectOfRoute = new HashMap<>();
    private final Map<String, String> protocols = new HashMap<>();
    private final Set<String> namespaces;
    private final Set<Field> applied = new HashSet<>();

    /**
     * @param namespaces those in the files; an object without one is taken to be applied in any other that it names
     */
    public Istio(Set<String> namespaces) {
        this.namespaces = Set.copyOf(namespaces);
    }

    /** Returns true for the kinds that {@link #add} takes. */
    public static boolean reads(String kind, String version) {
        return (version.startsWith("networking.istio.io/") && kind.matches("DestinationRule|VirtualService"))
                || (kind.equals("Service") && version.equals("v1"));
    }

    /** Returns an object of a file as a field that is named after its kind. */
    public static Field object(String file, String kind, YamlValue value) {
        return new Field(file, kind, value.placeOf("kind"), Optional.of(value));
    }

    /** Adds an object. Of several rules for one host, the first with a policy counts. */
    public void add(Field object) {
        Field spec = object.at("spec");
        if (object.name().equals("Service")) {
            Field port = spec.at("ports").first();
            protocols.put(
                    host(object.at("metadata.name"), object),
                    port.at("appProtocol").or(port.at("name")).word());
        } else if (object.name().equals("DestinationRule")
                && !spec.at("workloadSelector").isPresent()) {
            rules.merge(
                    host(spec.at("host"), object),
                    object,
                    (old, next) -> old.at("spec.trafficPolicy").isPresent() ? old : next);
        }
        for (Field route : spec.at("http").each()) {
            objectOfRoute.put(route.settle(), object);
            route.at("route").each().stream()
                    .map(target -> host(target.at("destination.host"), object))
                    .distinct()
                    .forEach(host -> routes.computeIfAbsent(host, key -> new ArrayList<>())
                            .add(route));
        }
    }

    private String host(Field host, Field object) {
        String namespace = object.at("metadata.namespace").text();
        String[] parts = host.text().split("\\.", 3);
        if (namespace.isEmpty() && host.text().matches(SERVICE) && !namespaces.contains(parts[1])) {
            return parts[0] + ".default" + DOMAIN;
        }
        return host.text().contains(".") || host.text().equals("*")
                ? host.text()
                : host.text() + "." + (namespace.isEmpty() ? "default" : namespace) + DOMAIN;
    }

    /** Returns the Services that the objects name. */
    public List<String> hosts() {
        return Stream.concat(rules.keySet().stream(), routes.keySet().stream())
                .filter(host -> host.matches(SERVICE))
                .distinct()
                .toList();
    }

    /** Returns true if an object has had no effect on any {@link #upstream} so far, although it could have. */
    public boolean isUnused(Field object) {
        return !applied.contains(object) && !object.name().equals("Service");
    }

    /** Returns the settings for a host; empty if no object names it, or if its first port does not speak HTTP. */
    public Optional<Upstream> upstream(String host) {
        Field rule = rules.get(host);
        for (int i = 0; rule == null && i <= Math.min(host.length(), 253); i++) {
            rule = rules.get("*" + host.substring(i));
        }
        List<Field> own = new ArrayList<>(routes.getOrDefault(host, List.of()));
        String protocol = protocols.getOrDefault(host, "");
        if ((rule == null && own.isEmpty()) || protocol.matches("(TCP|TLS|HTTPS|MONGO|MYSQL|REDIS)(-.*)?")) {
            return Optional.empty();
        }
        Field none = (rule == null ? own.getFirst() : rule).absent();
        Field spec = rule == null ? none : rule.at("spec");
        Field hash = spec.at("trafficPolicy.loadBalancer.consistentHash");
        own.sort(Comparator.comparing(route -> !takesAll(route)));
        Upstream upstream = new Upstream(Proxy.ISTIO);
        upstream.routes(own.isEmpty() ? List.of(none) : own, (to, route) -> route(to, route, hash.isPresent()));
        balancing(upstream, spec.at("trafficPolicy"), hash);
        pool(upstream, spec.at("trafficPolicy"), protocol.matches("(GRPC|HTTP2)(-.*)?|.*/H2C"));
        List<Field> read = new ArrayList<>(own);
        read.add(spec);
        for (Field route : own) {
            if (route.at("route").each().size() > 1) {
                upstream.gap(route.at("route"), "the service's own traffic, without a split");
            }
            if (applied.add(objectOfRoute.get(route))) {
                read.add(objectOfRoute.get(route).at("spec"));
            }
        }
        applied.add(rule);
        read.forEach(each -> each.unread(HARMLESS).forEach(field -> upstream.gap(field, "")));
        return Optional.of(upstream);
    }

    private static boolean takesAll(Field route) {
        Field match = route.at("match").settle().first();
        return !match.isPresent()
                || (match.parts().size() == 1 && match.at("uri.prefix").text().equals("/"));
    }

    private static void route(Upstream to, Field route, boolean hashes) {
        if (!takesAll(route)) {
            to.gap(route.at("match"), "this route for all requests");
        }
        to.rows("", route);
        Field retries = route.at("retries");
        if (retries.isPresent() && retries.at("attempts").count(0) == 0) {
            to.gap(retries.settle().at("perTryTimeout"), "no limit, as Istio drops it without attempts");
            return;
        }
        to.rows("retries.", retries);
        Field elsewhere = retries.at("retryIgnorePreviousHosts");
        to.set(Upstream.RETRIES + ".elsewhere", elsewhere.isPresent() ? elsewhere.as(Unit.FLAG) : !hashes, elsewhere);
        to.retryOn(retries.at("retryOn"), "connect-failure");
    }

    private static void balancing(Upstream to, Field policy, Field hash) {
        Field simple = policy.at("loadBalancer.simple");
        if (hash.isPresent()) {
            String kind = hash.at("maglev").isPresent() ? "maglev" : "ringHash";
            to.rows("loadBalancer.consistentHash." + kind + ".", hash.at(kind).or(hash));
            to.gap(hash, "a hash of traffic.keys");
            to.policy(kind, hash);
        }
        to.policy(simple.word(), simple);
        to.rows("loadBalancer.", policy.at("loadBalancer"));
        to.rowsIfPresent("loadBalancer.warmup.", policy.at("loadBalancer.warmup"));
        Field outliers = policy.at("outlierDetection");
        if (outliers.isPresent()) {
            to.rows("outlierDetection.", outliers);
            Field gateway = outliers.at("consecutiveGatewayErrors");
            to.gatewayErrors(gateway.count(0), gateway);
            if (outliers.at("maxEjectionPercent").count(1) == 0) {
                to.remove(Upstream.OUTLIERS + ".maxEjectionShare");
            }
        }
    }

    private static void pool(Upstream to, Field policy, boolean isHttp2) {
        Field tcp = policy.at("connectionPool.tcp");
        Field http = policy.at("connectionPool.http");
        policy.at("tls").settle();
        to.rows("connectionPool.tcp.", tcp);
        to.rows("connectionPool.http.", http);
        to.rowsIfPresent("retryBudget.", policy.at("retryBudget"));
        boolean isHttp1 = !http.at("h2UpgradePolicy").word().equals("UPGRADE") && !isHttp2;
        to.set(Upstream.CONNECTIONS + ".protocol", isHttp1 ? "http1" : "grpc", http.at("h2UpgradePolicy"));
        if (isHttp1) {
            to.remove(Upstream.CONNECTIONS + ".streams");
        }
        Field pending = http.at("http1MaxPendingRequests");
        to.limits(http.at("http2MaxRequests"), tcp.at("maxConnections"), pending, isHttp1, Integer.MAX_VALUE);
    }
}
