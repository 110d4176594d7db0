package dev.drydock.imports.nginx;

import dev.drydock.balance.proxy.Directive;
import dev.drydock.balance.proxy.Proxy;
import dev.drydock.balance.proxy.ProxyTable;
import dev.drydock.balance.proxy.Unit;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Ignored;
import dev.drydock.imports.draft.Settings;
import dev.drydock.imports.draft.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Turns an upstream, or the address in a {@code proxy_pass}, into the settings of a service. */
final class Upstream {
    private static final ProxyTable TABLE = Proxy.NGINX.table();
    private static final String METHODS = "least_conn|random|hash|ip_hash";
    private static final String CONDITIONS =
            "on|off|error|timeout|denied|invalid_\\w+|not_found|non_idempotent|http_\\d+";
    private static final int MOST_RETRIES = 100;

    private final DraftService service;
    private final Statement where;
    private final Scope block;
    private final List<Route> routes;
    private final Route main;
    private final Set<Ignored> listed = new LinkedHashSet<>();

    /** The parameters of each server that is not down. */
    private final List<Scope> servers = new ArrayList<>();

    /** Takes the settings of the first route. */
    Upstream(DraftService service, Statement where, List<Route> routes) {
        this.service = service;
        this.where = where;
        this.block = new Scope(where, where.body(), null);
        this.routes = routes;
        this.main = routes.getFirst();
    }

    void read() {
        set("proxy", "nginx", Optional.of(where));
        set("balancer.policy", TABLE.method("round robin").orElseThrow().policy(), Optional.empty());
        for (Statement each : where.body()) {
            Vocabulary.check(each);
            if (each.is("server")) {
                server(each);
            } else if (each.name().matches(METHODS)) {
                method(each);
            } else if (!each.name().matches("zone|keepalive(_requests|_time|_timeout)?|resolver(_timeout)?")) {
                list(each, each.is("include") ? "not found" : "");
            }
        }
        servers();
        String setting = main.isStream() ? "timeout" : "read_timeout";
        String timeout = apply("proxy_" + setting, main.find(setting));
        boolean retriesErrors = retries(nanos(timeout));
        // The only server is never ejected, but one that is down counts as a second.
        if (block.own("server").size() > 1 && !servers.isEmpty()) {
            ejection(retriesErrors, timeout);
        }
        boolean limited = limit();
        connections(limited, nanos(timeout));
        if (block.find("zone").map(zone -> zone.arguments(1, 2)).isEmpty() && (limited || servers.size() > 1)) {
            workers();
        }
        routes.forEach(this::route);
        service.ignored().addAll(listed);
    }

    private void server(Statement line) {
        for (Statement each : line.parameters()) {
            if (!each.name().matches(each.arguments().isEmpty() ? "backup|down|drain|resolve" : "[a-z_]{1,20}")) {
                throw line.place().error("a server must have parameters such as weight=2 or backup; is a ; missing?");
            } else if (!each.name().matches("weight|backup|down|drain|max_fails|fail_timeout|max_conns")) {
                list(each, "");
            }
        }
        Scope server = new Scope(line, line.parameters(), null);
        if (server.find("down").or(() -> server.find("drain")).isEmpty()) {
            servers.add(server);
        }
    }

    private void servers() {
        boolean onlyBackups =
                servers.stream().allMatch(server -> server.find("backup").isPresent());
        for (Scope server : servers) {
            Settings settings = new Settings();
            Source source = Source.file(server.block.place());
            int weight = server.find("weight").map(Statement::count).orElse(1);
            if (weight == 0) {
                throw server.block.place().error("weight must be at least 1, not 0; write down instead");
            } else if (weight > 1) {
                settings.set("weight", Integer.toString(weight), source);
            }
            server.find("backup")
                    .filter(flag -> !onlyBackups)
                    .ifPresent(flag -> settings.set("backup", "true", source));
            service.servers().add(settings);
        }
        if (where.is("upstream") && servers.isEmpty()) {
            list(where, "no server is listed and up; guessed ones have no retries or ejection");
        } else if (servers.size() < 2) {
            String address = servers.isEmpty()
                    ? main.target()
                    : servers.getFirst().block.arguments().getFirst();
            boolean one = address.matches("(unix:|\\[).*|(localhost|[\\d.]+)(:\\d+)?");
            service.servers().clear();
            service.settings()
                    .set(
                            "servers.count",
                            "1",
                            one ? Source.file(where.place()) : Source.guess("a name can stand for several servers"));
        }
    }

    private void method(Statement method) {
        List<String> words =
                method.arguments(method.is("hash") ? 1 : 0, method.name().matches("least_conn|ip_hash") ? 0 : 2);
        String name = method.is("random") && !words.isEmpty() ? "random " + words.getFirst() : method.name();
        String policy = TABLE.method(name)
                .orElseThrow(() -> method.place().error("random must be followed by two, or by ;"))
                .policy();
        set("balancer.policy", policy, Optional.of(method));
        if (name.endsWith("hash")) {
            list(method, "a ring, with a new key for each request unless you set traffic.keys");
        } else if (words.size() == 2 && !words.contains("least_conn")) {
            list(method, "the policy " + policy);
        }
    }

    /** Returns true if error answers, which are taken to have status 500, are retried. */
    private boolean retries(long timeoutNanos) {
        Optional<Statement> next = main.find("next_upstream");
        List<String> words = next.map(each -> each.arguments(1, 20))
                .orElse(main.isStream() ? List.of("on") : List.of("error", "timeout"));
        if (!words.stream().allMatch(word -> word.matches(CONDITIONS))) {
            throw next.orElseThrow()
                    .place()
                    .error(next.orElseThrow().name() + " must list conditions such as error or http_500");
        }
        Optional<Statement> tries = main.find("next_upstream_tries").filter(each -> each.count() > 0);
        int most = Math.min(servers.size(), tries.map(Statement::count).orElse(servers.size())) - 1;
        // Unlike a deadline, this limit never ends an attempt.
        Optional<Statement> limit =
                main.find("next_upstream_timeout").filter(each -> nanos(each.value(Unit.SECONDS)) > 0);
        limit.filter(each -> servers.size() > 1)
                .ifPresent(each -> list(each, "it only decides whether timeouts are retried"));
        if (most < 1 || words.contains("off")) {
            return false;
        }
        List<String> on = new ArrayList<>();
        // Every gRPC call is a POST, which nginx does not repeat once it was sent.
        boolean resends = !main.pass().is("grpc_pass") || words.contains("non_idempotent");
        if (resends && words.contains("http_500")) {
            on.add("failed");
        }
        if (words.contains("error") || words.contains("on") || (resends && words.contains("http_503"))) {
            on.add("rejected");
        }
        if (resends
                && words.contains("timeout")
                && limit.filter(each -> nanos(each.value()) <= timeoutNanos).isEmpty()) {
            on.add("timed-out");
        }
        if (!main.isStream() && !words.containsAll(List.of("error", "http_500", "http_503"))) {
            list(
                    main.name("next_upstream"),
                    next,
                    "a broken connection is treated as status 500, and status 503 as a refused connection");
        }
        if (!on.isEmpty()) {
            set("caller.retries.most", Integer.toString(Math.min(most, MOST_RETRIES)), tries);
            set("caller.retries.on", on.toString(), next);
        }
        return on.contains("failed");
    }

    private void ejection(boolean retriesErrors, String timeout) {
        Optional<Statement> fails = commonest("max_fails", Unit.COUNT);
        Optional<Statement> time = commonest("fail_timeout", Unit.SECONDS);
        int count = fails.map(Statement::count).orElse(1);
        if (count > 0 && time.filter(each -> nanos(each.value()) == 0).isPresent()) {
            list(time.orElseThrow(), "no ejection, where nginx ejects for the rest of the second");
        } else if (count > 0 && retriesErrors) {
            apply("max_fails", fails);
            apply("fail_timeout", time);
            fails.filter(each -> count > 1).ifPresent(each -> list(each, "only consecutive failures count"));
        } else if (count > 0) {
            // Outliers would eject for error answers, which this nginx passes on. Shallow checks overlook them too.
            // A server that recovers has, on average, half of its fail_timeout left.
            long passes = nanos(time.map(Statement::value).orElse(usual("fail_timeout"))) / 2_000_000_000L + 1;
            BiConsumer<String, String> check = (key, value) -> service.settings()
                    .set(TABLE, "balancer.health.active." + key, value, Source.standIn("stands in for max_fails"));
            check.accept("deep", "false");
            // Requests leave a queue at their timeout, so a check with all of that time would never find overload.
            check.accept("timeout", Math.ceilDiv(nanos(timeout), 2_000_000) + "ms");
            check.accept("unhealthyThreshold", "1");
            check.accept("healthyThreshold", Long.toString(passes));
            list("max_fails", fails, "simulated as a health check every second that ignores HTTP errors");
        }
    }

    private boolean limit() {
        Optional<Statement> limit = commonest("max_conns", Unit.COUNT).filter(each -> each.count() > 0);
        if (limit.isPresent()) {
            apply("max_conns", limit);
            if (!block.own("hash").isEmpty() || !block.own("ip_hash").isEmpty()) {
                set("balancer.hashPreserveAffinity", "maxconn", Optional.empty());
            }
            if (service.servers().stream().anyMatch(server -> server.has("backup"))) {
                list("max_conns", limit, "backups stay in reserve while the others are full");
            }
        }
        return limit.isPresent();
    }

    /** Returns a parameter as most servers have it, and lists the servers that differ. Backups have no say. */
    private Optional<Statement> commonest(String name, Unit unit) {
        Map<String, List<Scope>> groups = new LinkedHashMap<>();
        for (Scope server : servers) {
            String value = server.find(name).map(each -> each.value(unit)).orElse(usual(name));
            groups.computeIfAbsent(value, absent -> new ArrayList<>()).add(server);
        }
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        List<Scope> most = groups.remove(Collections.max(
                groups.keySet(),
                Comparator.comparingLong(value -> groups.get(value).stream()
                        .filter(server -> server.own("backup").isEmpty())
                        .count())));
        groups.values()
                .forEach(group -> group.forEach(
                        server -> list(name, Optional.of(server.block), "uses the value that most servers have")));
        return most.getFirst().find(name);
    }

    private void connections(boolean limited, long timeoutNanos) {
        Optional<Statement> connect = main.find("connect_timeout");
        Optional<Statement> pool = block.find("keepalive");
        int idle = pool.map(each -> each.without("local").count()).orElse(0);
        if (idle > 0 && !main.keepsConnections()) {
            list(
                    "keepalive",
                    pool,
                    main.pass().is("proxy_pass")
                            ? "no reuse: before nginx 1.29.7, it needs proxy_http_version 1.1 and an empty Connection header"
                            : "no reuse: the location closes its connections");
            idle = 0;
        }
        if (limited) {
            connect.ifPresent(each -> list(each, ""));
            pool.filter(each -> main.keepsConnections()).ifPresent(each -> list(each, ""));
        } else if (idle > 0 || connect.isPresent() || timeoutNanos > nanos(usual("proxy_connect_timeout"))) {
            apply("proxy_connect_timeout", connect);
            set(
                    "balancer.connections.maxIdle",
                    Integer.toString(Math.ceilDiv(idle, Math.max(1, servers.size()))),
                    pool);
            if (idle > 0) {
                List.of("keepalive_requests", "keepalive_timeout", "keepalive_time")
                        .forEach(name -> apply(name, block.find(name)));
            }
            if (idle > 0 && servers.size() > 1) {
                list("keepalive", pool, "divided evenly among the servers");
            }
        }
    }

    /** Makes each worker a balancer, because without a zone it has its own counts and ejections. */
    private void workers() {
        Optional<Statement> workers = main.scope().find("worker_processes");
        if (workers.filter(each -> each.value().equals("auto")).isPresent()) {
            service.settings().set("balancer.count", "4", Source.guess("one worker for each of nginx's cores"));
        } else if (workers.filter(each -> each.count() > 1).isPresent()) {
            set("balancer.count", workers.orElseThrow().value(Unit.COUNT), workers);
            list(workers.orElseThrow(), "workers get equal shares, as with reuseport");
        } else if (!main.scope().isIn("http") && !main.scope().isIn("stream")) {
            service.settings().set("balancer.count", "1", Source.guess("worker_processes is not in this file"));
        }
    }

    private void route(Route route) {
        String instead = "as in the location of line " + main.pass().place().line();
        for (String setting : Route.SETTINGS) {
            if (!route.find(setting)
                    .map(Statement::arguments)
                    .equals(main.find(setting).map(Statement::arguments))) {
                list(route.name(setting), route.find(setting).or(() -> Optional.of(route.pass())), instead);
            }
        }
        if (block.find("keepalive").isPresent() && route.keepsConnections() != main.keepsConnections()) {
            list("keepalive", Optional.of(route.pass()), instead);
        }
        if (route.isVariable()) {
            list(route.pass(), "its variable is assumed to select this service");
        }
        // These entries also tell later advice which module's directives to write.
        if (route.isStream()) {
            list("stream", Optional.of(route.pass()), "each TCP connection carries one request");
        } else if (!route.pass().is("proxy_pass") || !main.pass().is("proxy_pass")) {
            List.of(main, route).forEach(each -> list(each.pass(), "simulated as plain requests"));
        }
    }

    /** Sets the keys of a directive of the table to the given value or its default, and returns that. */
    private String apply(String name, Optional<Statement> given) {
        Directive row = TABLE.directive(name).orElseThrow();
        String value = given.map(each -> each.value(row.unit() == Unit.LIMIT ? Unit.COUNT : row.unit()))
                .or(row::byDefault)
                .orElseThrow();
        if (value.matches("0s?")) {
            list(given.orElseThrow(), "the default, because 0 cannot be simulated");
            return apply(name, Optional.empty());
        }
        TABLE.directives().stream()
                .filter(each -> each.name().equals(name))
                .forEach(each -> set(each.key(), value, given));
        return value;
    }

    private void set(String key, String value, Optional<Statement> given) {
        service.settings().set(TABLE, key, value, Source.of(given.map(Statement::place)));
    }

    private void list(Statement statement, String instead) {
        list(statement.name(), Optional.of(statement), instead);
    }

    /** Lists a directive; a default gets the line of the upstream. */
    private void list(String name, Optional<Statement> given, String instead) {
        listed.add(new Ignored(name, given.orElse(where).place(), instead));
    }

    private static String usual(String name) {
        return TABLE.directive(name).orElseThrow().byDefault().orElse("0");
    }

    private static long nanos(String time) {
        return Unit.SECONDS.nanos(time).orElseThrow();
    }
}
