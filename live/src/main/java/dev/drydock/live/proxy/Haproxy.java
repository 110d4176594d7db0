package dev.drydock.live.proxy;

import dev.drydock.balance.health.CheckOptions;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.balance.proxy.Method;
import dev.drydock.balance.proxy.Proxy;
import dev.drydock.balance.proxy.ProxyTable;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.plan.ProxyPart.Pool;
import dev.drydock.live.system.Program;
import dev.drydock.protocol.balance.Ended;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** HAProxy, with one thread. Servers are drained through a socket in its folder. */
final class Haproxy implements ProxySystem {
    private static final ProxyTable TABLE = Proxy.HAPROXY.table();
    private static final String FILE = "haproxy.cfg";
    private static final String SOCKET = "admin.sock";
    private static final int RING_POINTS = 16;

    @Override
    public String name() {
        return "haproxy";
    }

    @Override
    public Installation installation() {
        return Installation.ofServer("haproxy", "install it with 'apt-get install haproxy'");
    }

    @Override
    public String version(Path programs) throws IOException {
        return Program.version(programs.resolve("haproxy"), "-v");
    }

    @Override
    public boolean hasMaxconn() {
        return true;
    }

    @Override
    public List<String> notes(ProxyPart part, String version) {
        if (version.isEmpty()) {
            return List.of();
        }
        String system = "haproxy " + version;
        JsonNode options = part.policyOptions();
        boolean byRate = isAtLeast(version, 3, 4);
        return switch (part.policy()) {
            case "haproxy-leastconn" ->
                isAtLeast(version, 3, 2)
                        ? List.of(
                                system
                                        + " chooses among equally loaded servers partly at random; in the simulation they take turns.")
                        : List.of();
            case "haproxy-random", "two-choices", "power-of-d" ->
                draws(options) > 1
                                && byRate != options.path("ties").asString("").equalsIgnoreCase("rate")
                        ? List.of(system + " breaks ties as the policy haproxy-random does with ties: "
                                + (byRate ? "rate." : "random."))
                        : List.of();
            default -> List.of();
        };
    }

    private static boolean isAtLeast(String version, int major, int minor) {
        int[] parts = Arrays.stream(version.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
        return Arrays.compare(parts, new int[] {major, minor}) >= 0;
    }

    private static String set(String key, Object value) {
        return ProxySettings.directive(TABLE, key, " ", value);
    }

    private static String time(String key, long nanos, ProxySettings settings) {
        return set(key, settings.millis(nanos, key) + "ms");
    }

    private static int draws(JsonNode options) {
        return options.path("draws").asInt(options.path("d").asInt(2));
    }

    @Override
    public Configuration configure(ProxyPart part) {
        ProxySettings settings = new ProxySettings(part);
        List<String> backend = new ArrayList<>();
        List<Integer> weights = balance(part, settings, backend);
        retries(settings, backend);
        if (settings.hasBackups()) {
            backend.add("option allbackups");
        }
        String health = health(part.health(), settings, backend);
        String maxconn = part.maxconn()
                .map(limit -> maxconn(limit, part, settings, backend))
                .orElse("");
        backend.add("default-server" + health + maxconn + pool(part, settings));
        for (int i = 0; i < weights.size(); i++) {
            ProxyPart.Server server = part.servers().get(i);
            backend.add("server " + server.name() + " " + server.address() + " weight " + weights.get(i)
                    + (server.backup() ? " backup" : "") + (server.drained() ? " disabled" : ""));
        }
        return settings.configuration(FILE, text(part, settings, backend));
    }

    private static String text(ProxyPart part, ProxySettings settings, List<String> backend) {
        return """
                # Written by Drydock for the policy %s.
                global
                  nbthread 1
                  maxconn %d
                  no strict-limits
                  noreuseport
                  stats socket unix@%s mode 600 level admin

                defaults
                  mode http
                  option abortonclose
                  timeout client 1h
                  %s
                  %s
                  %s

                frontend clients
                  bind %s
                  monitor-uri /healthz
                  default_backend servers
                  # What the load generator learns about each request.
                  http-after-response set-var-fmt(txn.retries) %%rc
                  http-after-response set-var-fmt(txn.state) %%ts
                  http-after-response set-header x-drydock-attempts %%[var(txn.retries),add(1)]
                  http-after-response set-header x-drydock-server %%[srv_name] if { srv_name -m found }
                  http-after-response set-header x-drydock-ended UNROUTED if { status 503 } !{ srv_name -m found }
                  http-after-response set-header x-drydock-ended TIMED_OUT if { var(txn.state) -m beg s }%s

                backend servers
                  http-reuse always
                  %s
                """.formatted(
                        part.policy(),
                        HttpLimits.DEFAULT.connections(),
                        SOCKET,
                        set("balancer.connections.connectTimeout", settings.connectMillis() + "ms"),
                        set("caller.timeout", settings.timeoutMillis() + "ms"),
                        set("balancer.queueTimeout", settings.timeoutMillis() + "ms"),
                        part.address(),
                        queueExpires(part, settings) ? " !{ var(txn.state) -m str sQ }" : "",
                        String.join("\n  ", backend));
    }

    /** Adds the lines of the policy, and returns the weights of the servers. */
    private static List<Integer> balance(ProxyPart part, ProxySettings settings, List<String> backend) {
        JsonNode options = part.policyOptions();
        Method method = settings.method(TABLE);
        switch (part.policy()) {
            case "weighted-round-robin" ->
                settings.note("gives servers the same shares as weighted-round-robin, but in another order");
            case "least-outstanding", "least" -> {
                settings.requireOutstanding();
                settings.note("lets equally loaded servers take turns, as the policy haproxy-leastconn does");
            }
            case "random", "weighted-random" -> {
                return random(1, part, settings, backend);
            }
            case "haproxy-random" -> {
                return random(draws(options), part, settings, backend);
            }
            case "two-choices", "power-of-d" -> {
                settings.requireOutstanding();
                int draws = draws(options);
                if (draws > 1 && !options.path("replacement").asBoolean(false)) {
                    settings.note("may draw a server twice, as the policy power-of-d does with replacement: true");
                }
                return random(draws, part, settings, backend);
            }
            case "ring-hash", "bounded-ring-hash" -> {
                backend.addAll(
                        List.of(method.line().replace("KEY", "x-drydock-key").split(" \\+ ", -1)));
                if (options.has("balanceFactor")) {
                    double percent = 100 * options.path("balanceFactor").asDouble();
                    settings.refuseIf(
                            Math.abs(percent - Math.rint(percent)) > 1e-6 || percent > 1e6,
                            "use a balanceFactor with more than two decimals, or above 10000",
                            "round it");
                    backend.add(
                            set("balancer.policy.bounded-ring-hash.balanceFactor", Long.toString(Math.round(percent))));
                }
                return settings.ringWeights(RING_POINTS);
            }
            default -> {}
        }
        backend.add(method.line());
        return settings.weights();
    }

    /** A draw is a random place on the ring of consistent hashing, whose shares are even only with large weights. */
    private static List<Integer> random(int draws, ProxyPart part, ProxySettings settings, List<String> backend) {
        if (part.maxconn().isPresent() && !part.policy().equals("haproxy-random")) {
            settings.note(
                    "queues a request whose drawn server is full even if others have room, as the policy haproxy-random does");
        }
        backend.add("balance random(" + draws + ")");
        List<Integer> weights = settings.weights();
        int factor = ProxySettings.HEAVIEST / Collections.max(weights);
        return weights.stream().map(weight -> weight * factor).toList();
    }

    private static void retries(ProxySettings settings, List<String> backend) {
        backend.add(set("caller.retries.most", settings.retries()));
        if (settings.retries() == 0) {
            return;
        }
        backend.add("option redispatch 1");
        backend.add("retry-on"
                + (settings.retries(Ended.FAILED) ? " empty-response junk-response 500" : "")
                + (settings.retries(Ended.REJECTED) ? " conn-failure 503" : "")
                + (settings.retries(Ended.TIMED_OUT) ? " response-timeout" : ""));
        if (settings.retries(Ended.TIMED_OUT) != settings.retries(Ended.REJECTED)) {
            settings.note("treats a timeout while it connects as a rejection when it decides on a retry");
        }
        if (settings.hasBackups()) {
            settings.note("sends no retry to a backup while it considers another server healthy");
        }
    }

    /** Adds the lines of health checks, and returns the options of servers. */
    private static String health(HealthOptions health, ProxySettings settings, List<String> backend) {
        StringBuilder options = new StringBuilder();
        health.active().ifPresent(checks -> options.append(checks(checks, settings, backend)));
        health.outliers().ifPresent(outliers -> {
            settings.refuseIf(
                    health.active().isEmpty() || !outliers.checkUnejects(),
                    "return an ejected server except by health checks",
                    "add balancer.health.active, and leave outliers.checkUnejects on");
            settings.note("returns an ejected server after healthyThreshold checks, whatever the ejection times");
            options.append(" observe layer7 on-error mark-down ")
                    .append(set(
                            "balancer.health.outliers.consecutiveErrors",
                            outliers.rules().consecutiveErrors()));
        });
        health.slowStart().ifPresent(start -> {
            settings.refuseIf(
                    start.aggression() != 1,
                    "raise a weight other than linearly",
                    "remove balancer.health.slowStart.aggression");
            settings.note("starts a server slowly from almost no weight, whatever minimumWeight is");
            options.append(' ')
                    .append(time(
                            "balancer.health.slowStart.window", start.window().toNanos(), settings));
        });
        return options.toString();
    }

    /** Checks ask {@code /healthz}, where they wait in the server's queue as the simulated ones do. */
    private static String checks(CheckOptions checks, ProxySettings settings, List<String> backend) {
        backend.add("option httpchk");
        backend.add("http-check send meth GET uri /healthz hdr x-drydock-work " + checks.costNanos());
        backend.add("http-check expect status " + (checks.deep() ? "200" : "200,500"));
        backend.add(time("balancer.health.active.timeout", checks.timeout().toNanos(), settings));
        if (checks.unhealthyThreshold() > 1 && !checks.errorsCount()) {
            settings.note("takes a server out after unhealthyThreshold failed checks; the simulation does so at"
                    + " the first that is answered with an error, unless health.active.errorsCount is true");
        }
        return " check "
                + time("balancer.health.active.interval", checks.interval().toNanos(), settings) + " "
                + set("balancer.health.active.unhealthyThreshold", checks.unhealthyThreshold()) + " "
                + set("balancer.health.active.healthyThreshold", checks.healthyThreshold());
    }

    /** Adds the lines of the queue, and returns the option of servers. */
    private static String maxconn(
            ProxyPart.Maxconn limit, ProxyPart part, ProxySettings settings, List<String> backend) {
        queues(part, settings, "balancer.maxconn");
        limit.queueTimeoutNanos().ifPresent(nanos -> {
            settings.refuseIf(nanos == 0, "do without a queue", "set balancer.queueTimeout to at least 1ms");
            long millis = settings.millis(nanos, "balancer.queueTimeout");
            if (queueExpires(part, settings)) {
                backend.add(set("balancer.queueTimeout", millis + "ms"));
            }
            if (part.caller().retries().isPresent()) {
                settings.note("does not retry a request whose time in the queue has run out");
            }
        });
        if (limit.keysMove()) {
            // Versions before 3.2 refuse this line.
            backend.add(set("balancer.hashPreserveAffinity", "maxconn"));
        }
        return " " + set("balancer.maxconn", limit.requests());
    }

    /** Returns true if requests leave the queue by its own timeout, and not by that of their caller. */
    private static boolean queueExpires(ProxyPart part, ProxySettings settings) {
        return part.maxconn()
                .flatMap(ProxyPart.Maxconn::queueTimeoutNanos)
                .filter(nanos -> nanos / 1_000_000 < settings.timeoutMillis())
                .isPresent();
    }

    private static void queues(ProxyPart part, ProxySettings settings, String key) {
        settings.refuseIf(
                part.caller().deadlineNanos().isPresent(),
                "count the wait for a connection towards a deadline",
                "remove caller.deadline or " + key);
        if (part.caller().timeoutNanos().isPresent()) {
            settings.note("applies the timeout twice: to the wait for a connection, and again to the answer");
        }
    }

    /** Returns the options of servers for their connections. */
    private static String pool(ProxyPart part, ProxySettings settings) {
        StringBuilder options = new StringBuilder();
        part.pool().ifPresent(pool -> {
            settings.refuseIf(
                    pool.maxAgeNanos().isPresent(),
                    "close connections at an age",
                    "replace balancer.connections.maxAge by maxRequests");
            pool.size().ifPresent(size -> {
                settings.note(
                        "passes over servers whose connections are all busy, and keeps one queue for all, as with balancer.maxconn");
                queues(part, settings, "balancer.connections.size");
                options.append(' ').append(set("balancer.maxconn", size));
            });
            pool.maxIdle().ifPresent(most -> options.append(' ').append(set("balancer.connections.maxIdle", most)));
            pool.maxRequests()
                    .ifPresent(most -> options.append(' ').append(set("balancer.connections.maxRequests", most)));
        });
        if (part.pool().flatMap(Pool::idleTimeoutNanos).isPresent()) {
            settings.note("closes only half of the idle connections in each idleTimeout");
            options.append(' ').append(set("balancer.connections.idleTimeout", settings.idleMillis() + "ms"));
        }
        return options.toString();
    }

    @Override
    public List<String> command(ProxyPart part, Path programs) {
        return List.of(programs.resolve("haproxy").toString(), "-db", "-f", FILE);
    }

    @Override
    public void update(ProxyPart part, Path programs) throws IOException {
        // The address of a socket may have only about a hundred characters.
        Path socket = Path.of("")
                .toRealPath()
                .relativize(Path.of(part.folder(), SOCKET).toRealPath());
        for (ProxyPart.Server server : part.servers()) {
            String command = "set server servers/" + server.name() + " state " + (server.drained() ? "maint" : "ready");
            try (SocketChannel admin = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
                Channels.newOutputStream(admin).write((command + "\n").getBytes(StandardCharsets.US_ASCII));
                String answer = new String(Channels.newInputStream(admin).readAllBytes(), StandardCharsets.UTF_8);
                if (!answer.isBlank()) {
                    throw new IOException("haproxy did not accept '" + command + "': " + answer.strip());
                }
            }
        }
    }
}
