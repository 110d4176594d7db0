package dev.drydock.imports.envoy;

import dev.drydock.balance.proxy.Proxy;
import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Ignored;
import dev.drydock.manifest.mesh.Field;
import dev.drydock.manifest.mesh.Upstream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Follows the listeners of one file to their clusters, each of which becomes a service. */
final class Bootstrap {
    /** Names and addresses, telemetry, TLS, headers, DNS, and what only matters with a field that is listed. */
    private static final Pattern HARMLESS = Pattern.compile(
            "@type|name|node|admin(layer)?|address|hostname|domains|clustername|servername|metadata|trafficdirection|runtimekey"
                    + "|stats.*|statprefix|altstatname|accesslog.*|eventlog.*|alwayslog.*|tracing|decorator|virtualclusters"
                    + "|secrets|transportsocket.*|tlscontext|requiretls|.*clientcertdetails|upstreamhttpprotocoloptions"
                    + "|.*headersto(add|remove)|.*rewrite(literal|header)?|cors|.*requestid|useremoteaddress|xff.*"
                    + "|adduseragent|codectype|normalizepath|mergeslashes|strip.*|upgradeconfigs|httpprotocoloptions"
                    + "|filterchainmatch|dns.*|respectdnsttl|notraffic.*|healthcheckconfig|locality|loadbalancingweight");

    private static final Pattern HARMLESS_FILTER = Pattern.compile("router|cors|grpcweb|grpcstats|grpcjsontranscoder"
            + "|(de)?compressor|gzip|healthcheck|headermutation|(tls|http)inspector|proxyprotocol");

    private final Draft draft;
    private final Map<String, List<Field>> routes = new LinkedHashMap<>();

    /** The virtual host of each route; a tcp_proxy has none. */
    private final Map<Field, Field> hosts = new HashMap<>();

    private final Set<Field> takeAll = new HashSet<>();
    private boolean hasUnknownRoutes;

    Bootstrap(Draft draft) {
        this.draft = draft;
    }

    void read(Field root) {
        List<Field> listeners = root.at("static_resources.listeners").each();
        hasUnknownRoutes = list(root.at("dynamic_resources.lds_config")) || listeners.isEmpty();
        for (Field listener : listeners) {
            listener.at("listener_filters").each().forEach(this::filter);
            for (String chains : List.of("filter_chains", "default_filter_chain")) {
                listener.at(chains)
                        .each()
                        .forEach(chain -> chain.at("filters").each().forEach(this::filter));
            }
        }
        List<Field> clusters = root.at("static_resources.clusters").settle().each();
        root.at("layered_runtime.layers").parts();
        root.unread(HARMLESS).forEach(this::list);
        Set<String> auxiliary = new HashSet<>();
        mentions(root.unseen(), auxiliary);
        for (Field cluster : clusters) {
            String name = cluster.at("name").text();
            if (name.isEmpty() || draft.find(name).isPresent()) {
                throw cluster.at("name").error("must be given, and differ from that of every other cluster");
            } else if (routes.containsKey(name)) {
                service(cluster, routes.remove(name));
            } else if (!auxiliary.contains(name) && hasUnknownRoutes) {
                service(cluster, new ArrayList<>(List.of(cluster.at("route"))));
            } else if (!auxiliary.contains(name)) {
                draft.ignored().add(new Ignored("cluster without a route", EnvoyFiles.place(cluster)));
            }
        }
        routes.values()
                .forEach(lost -> draft.ignored()
                        .add(new Ignored("route to an unknown cluster", EnvoyFiles.place(lost.getFirst()))));
    }

    /** Finds the clusters that tracing, xDS and filters name. */
    private static void mentions(Field field, Set<String> names) {
        if (field.name().matches("(?i).*cluster(_?names?)?")) {
            field.each().forEach(name -> names.add(name.text()));
        }
        if (!field.name().matches("node|routes|load_?[aA]ssignment")) {
            field.parts().forEach(part -> mentions(part, names));
        }
    }

    private boolean list(Field field) {
        return field.settle().isPresent() && draft.ignored().add(EnvoyFiles.ignored(field));
    }

    private void filter(Field filter) {
        Field config = filter.at("typed_config").or(filter.at("config"));
        String type = config.at("@type").text();
        String full = type.contains("/envoy.")
                ? type.substring(type.indexOf('/') + 1)
                : filter.at("name").text();
        String name = full.matches("envoy\\.[\\w.]{1,150}")
                ? full.replaceFirst("\\.v\\d\\w*\\.\\w+$", "").replaceFirst(".*\\.", "")
                : "custom";
        String kind = name.replace("_", "").toLowerCase(Locale.ROOT);
        if (kind.equals("tcpproxy")) {
            target(config);
        } else if (kind.equals("httpconnectionmanager")) {
            config.at("http_filters").each().forEach(this::filter);
            hasUnknownRoutes |= list(config.at("rds").or(config.at("scoped_routes")));
            config.at("route_config.virtual_hosts").each().forEach(this::virtualHost);
        } else {
            filter.settle();
            if (!HARMLESS_FILTER.matcher(kind).matches()) {
                draft.ignored().add(new Ignored(name + " filter", EnvoyFiles.place(filter)));
            }
        }
    }

    private void virtualHost(Field host) {
        host.at("retry_policy").settle();
        hasUnknownRoutes |= list(host.at("matcher"));
        for (Field entry : host.at("routes").each()) {
            Field match = entry.at("match").settle();
            list(match.at("runtime_fraction"));
            if (!entry.at("redirect").or(entry.at("direct_response")).settle().isPresent()) {
                Field route = entry.at("route");
                hosts.put(route, host);
                target(route);
                if (match.parts().size() == 1 && match.at("prefix").text().equals("/")) {
                    takeAll.add(route);
                }
            }
        }
    }

    private void target(Field route) {
        List<Field> names = new ArrayList<>(route.at("cluster").each());
        route.at("weighted_clusters.clusters").each().forEach(part -> names.add(part.at("name")));
        list(route.at("weighted_clusters"));
        hasUnknownRoutes |= names.isEmpty();
        names.forEach(name ->
                routes.computeIfAbsent(name.text(), key -> new ArrayList<>()).add(route.settle()));
    }

    private void service(Field cluster, List<Field> own) {
        own.sort(Comparator.comparing(route -> !takeAll.contains(route)));
        Upstream upstream = new Upstream(Proxy.ENVOY);
        upstream.routes(own, this::route);
        DraftService service = draft.service(cluster.at("name").text(), EnvoyFiles.place(cluster));
        new Cluster(cluster, upstream, service).read(isTcp(own.getFirst()));
        own.add(cluster);
        own.forEach(each -> each.unread(HARMLESS).forEach(field -> upstream.gap(field, "")));
        EnvoyFiles.copy(upstream, service);
    }

    private boolean isTcp(Field route) {
        return route.isPresent() && !hosts.containsKey(route);
    }

    private void route(Upstream to, Field route) {
        to.gap(route.at("hash_policy"), "a hash of traffic.keys");
        if (isTcp(route)) {
            Field attempts = route.at("max_connect_attempts");
            if (attempts.count(1) > 1) {
                to.set(Upstream.RETRIES + ".most", attempts.count(1) - 1, attempts);
                to.set(Upstream.RETRIES + ".on", "[rejected]", attempts);
            }
            return;
        }
        to.rows("route.", route);
        Field limit = route.at("max_stream_duration");
        if (!limit.parts().stream().allMatch(time -> time.text().equals("0s"))) {
            to.gap(limit, "");
        }
        Field policy =
                route.at("retry_policy").or(hosts.getOrDefault(route, route).at("retry_policy"));
        to.rows("route.retry_policy.", policy);
        to.rows("route.retry_policy.retry_back_off.", policy.at("retry_back_off"));
        Field predicate = policy.at("retry_host_predicate").first().settle();
        boolean avoids = predicate.at("name").text().endsWith("previous_hosts");
        to.set(Upstream.RETRIES + ".elsewhere", avoids, predicate);
        if (policy.at("host_selection_retry_max_attempts").count(1) < 3 || !avoids) {
            to.gap(predicate, avoids ? "retries that always find another server" : "");
        }
        to.retryOn(policy.at("retry_on"), "");
        policy.unread(HARMLESS).forEach(field -> to.gap(field, ""));
    }
}
