package dev.drydock.live.proxy;

import dev.drydock.balance.proxy.Proxy;
import dev.drydock.balance.proxy.ProxyTable;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.plan.ProxyPart.Pool;
import dev.drydock.live.system.Program;
import dev.drydock.protocol.balance.Ended;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The free edition of nginx. It has one worker, whose counts of requests are those of the whole balancer. */
final class Nginx implements ProxySystem {
    private static final ProxyTable TABLE = Proxy.NGINX.table();
    private static final String FILE = "nginx.conf";
    private static final int RING_POINTS = 160;
    private static final int UNLIMITED = 1_000_000_000;

    @Override
    public String name() {
        return "nginx";
    }

    @Override
    public Installation installation() {
        return Installation.ofServer("nginx", "install it with 'apt-get install nginx'");
    }

    @Override
    public String version(Path programs) throws IOException {
        return Program.version(programs.resolve("nginx"), "-v");
    }

    @Override
    public boolean hasMaxconn() {
        return true;
    }

    @Override
    public Configuration configure(ProxyPart part) {
        ProxySettings settings = new ProxySettings(part);
        List<String> upstream = new ArrayList<>();
        method(part, settings).ifPresent(upstream::add);
        upstream.addAll(servers(part, settings));
        upstream.addAll(keepalive(part, settings));
        return settings.configuration(FILE, text(part, settings, upstream));
    }

    private static String text(ProxyPart part, ProxySettings settings, List<String> upstream) {
        List<String> names = part.servers().stream()
                .map(server -> "\"~(^| )\\Q" + server.address() + "\\E$\" " + server.name())
                .toList();
        // The address of each attempt is followed by a comma, or by a colon if the next went to a backup.
        List<String> attempts = IntStream.rangeClosed(0, settings.retries())
                .mapToObj(retries -> "\"~^([^ ]+(,| :) ){" + retries + "}[^ ]+$\" " + (retries + 1))
                .toList();
        return """
                # Written by Drydock for the policy %s.
                daemon off;
                worker_processes 1;
                pid nginx.pid;
                error_log stderr crit;
                events { worker_connections %d; }

                http {
                  access_log off;
                  client_body_temp_path body;
                  proxy_temp_path proxy;
                  fastcgi_temp_path fastcgi;
                  uwsgi_temp_path uwsgi;
                  scgi_temp_path scgi;

                  upstream servers {
                    %s
                  }

                  # What the load generator learns about each request.
                  map $upstream_addr $server {
                    %s
                  }
                  map $upstream_addr $attempts {
                    %s
                  }
                  map "$status $upstream_addr $upstream_connect_time" $ended {
                    "~^502 (.*, )?servers " UNROUTED;
                    "~^502 .* -$" REJECTED;
                  }

                  server {
                    listen %s;
                    keepalive_requests 1000000000;
                    location = /healthz { return 200; }
                    location / {
                      proxy_pass http://servers;
                      proxy_http_version 1.1;
                      proxy_set_header Connection "";
                      %s;
                      %s;
                      %s;
                      %s;
                      add_header x-drydock-server $server always;
                      add_header x-drydock-attempts $attempts always;
                      add_header x-drydock-ended $ended always;
                    }
                  }
                }
                """.formatted(
                        part.policy(),
                        2 * HttpLimits.DEFAULT.connections(),
                        block(upstream),
                        block(names),
                        block(attempts),
                        part.address(),
                        set("balancer.connections.connectTimeout", settings.connectMillis() + "ms"),
                        set("caller.timeout", settings.timeoutMillis() + "ms"),
                        set("caller.retries.on", retried(part, settings)),
                        set("caller.retries.most", settings.retries()));
    }

    private static String set(String key, Object value) {
        return ProxySettings.directive(TABLE, key, " ", value);
    }

    private static String option(String key, Object value) {
        return ProxySettings.directive(TABLE, key, "=", value);
    }

    private static String block(List<String> directives) {
        return directives.stream().map(each -> each + ";").collect(Collectors.joining("\n    "));
    }

    /** Returns the directive of the policy; round robin has none. */
    private static Optional<String> method(ProxyPart part, ProxySettings settings) {
        Optional<String> method = Optional.of(settings.method(TABLE).line())
                .filter(line -> !line.isEmpty())
                .map(line -> line.replace(";", "").replace("KEY", "$http_x_drydock_key"));
        switch (part.policy()) {
            case "least-outstanding", "least" ->
                settings.note("lets equally loaded servers take turns, as the policy nginx-least-conn does");
            case "two-choices", "power-of-d" ->
                settings.refuseIf(
                        part.policyOptions().path("d").asInt(2) != 2
                                || part.policyOptions().path("replacement").asBoolean(false),
                        "draw anything but two different servers",
                        "use the policy two-choices");
            default -> {}
        }
        settings.requireOutstanding();
        settings.refuseIf(
                settings.hasBackups() && !method.orElse("least_conn").equals("least_conn"),
                "use backup servers with the policy " + part.policy(),
                "use round-robin or nginx-least-conn, or remove backup");
        return method;
    }

    private static List<String> servers(ProxyPart part, ProxySettings settings) {
        List<Integer> weights =
                part.policy().equals("ring-hash") ? settings.ringWeights(RING_POINTS) : settings.weights();
        String options = ejection(part, settings) + maxconn(part, settings);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < weights.size(); i++) {
            ProxyPart.Server server = part.servers().get(i);
            lines.add("server " + server.address() + " weight=" + weights.get(i) + " " + options
                    + (server.backup() ? " backup" : "") + (server.drained() ? " down" : ""));
        }
        return lines;
    }

    private static String maxconn(ProxyPart part, ProxySettings settings) {
        return part.maxconn()
                .map(limit -> {
                    settings.refuseIf(
                            !limit.queueTimeoutNanos().equals(Optional.of(0L)),
                            "let requests wait for a server in its free edition",
                            "set balancer.queueTimeout to 0s, or use --system haproxy");
                    settings.refuseIf(
                            part.policy().equals("ring-hash") && !limit.keysMove(),
                            "keep a key at a full server",
                            "set balancer.hashPreserveAffinity to maxconn");
                    if (settings.hasBackups()) {
                        settings.note("also uses backup servers while all others are at maxconn");
                    }
                    return " " + option("balancer.maxconn", limit.requests());
                })
                .orElse("");
    }

    private static String ejection(ProxyPart part, ProxySettings settings) {
        settings.refuseIf(
                part.health().active().isPresent(),
                "send health checks in its free edition",
                "replace balancer.health.active by outliers, or use --system haproxy");
        settings.refuseIf(
                part.health().slowStart().isPresent(),
                "start servers slowly in its free edition",
                "remove balancer.health.slowStart, or use --system haproxy");
        return part.health()
                .outliers()
                .map(outliers -> {
                    long nanos = outliers.times().baseEjectionTime().toNanos();
                    settings.refuseIf(
                            nanos % 1_000_000_000L != 0,
                            "eject a server for a fraction of a second",
                            "round balancer.health.outliers.baseEjectionTime");
                    settings.note("ejects a server for baseEjectionTime every time. Its errors need not be"
                            + " consecutive, and an error answer counts only if the request is retried");
                    return option(
                                    "balancer.health.outliers.consecutiveErrors",
                                    outliers.rules().consecutiveErrors()) + " "
                            + option("balancer.health.outliers.baseEjectionTime", nanos / 1_000_000_000L + "s");
                })
                .orElse("max_fails=0");
    }

    private static List<String> keepalive(ProxyPart part, ProxySettings settings) {
        Optional<Pool> pool = part.pool();
        settings.refuseIf(
                pool.flatMap(Pool::size).isPresent(),
                "let requests wait for a connection in its free edition",
                "remove balancer.connections.size, or use --system haproxy");
        Optional<Integer> idle = pool.flatMap(Pool::maxIdle);
        if (idle.equals(Optional.of(0))) {
            // From 1.29.7 on it pools by default, and earlier versions refuse 'keepalive 0'.
            return List.of("keepalive 1", "keepalive_requests 1");
        }
        idle.ifPresent(most -> settings.note("limits the idle connections to all servers together, not to each"));
        long all = HttpLimits.DEFAULT.connections();
        List<String> lines = new ArrayList<>(List.of(
                "keepalive "
                        + Math.min(
                                all,
                                idle.map(most -> (long) most * part.servers().size())
                                        .orElse(all)),
                set("balancer.connections.idleTimeout", settings.idleMillis() + "ms"),
                set(
                        "balancer.connections.maxRequests",
                        pool.flatMap(Pool::maxRequests).orElse(UNLIMITED))));
        pool.flatMap(Pool::maxAgeNanos).ifPresent(age -> {
            settings.note("closes a connection with the first answer after maxAge, without jitter");
            lines.add(set("balancer.connections.maxAge", settings.millis(age, "balancer.connections.maxAge") + "ms"));
        });
        return lines;
    }

    private static String retried(ProxyPart part, ProxySettings settings) {
        if (settings.retries() == 0) {
            return "off";
        }
        boolean failed = settings.retries(Ended.FAILED);
        boolean rejected = settings.retries(Ended.REJECTED);
        if (failed != rejected) {
            settings.note("retries both refused and broken connections, which it does not tell apart");
        }
        if (part.policy().equals("round-robin")) {
            settings.note("shares out retries as the policy weighted-round-robin does");
        }
        if (settings.retries() >= part.servers().size()) {
            settings.note("tries each server only once for a request, so it makes fewer retries than allowed");
        }
        return (failed || rejected ? "error " : "")
                + (failed ? "http_500 " : "")
                + (rejected ? "http_503 " : "")
                + (settings.retries(Ended.TIMED_OUT) ? "timeout " : "")
                + "non_idempotent";
    }

    @Override
    public List<String> command(ProxyPart part, Path programs) {
        // Without -e it opens the log that was compiled in before it reads the configuration.
        List<String> command = new ArrayList<>(
                List.of(programs.resolve("nginx").toString(), "-e", "stderr", "-p", part.folder(), "-c", FILE));
        if (System.getProperty("user.name").equals("root")) {
            // Otherwise its workers need the group that was compiled in, and Debian lacks that of conda-forge's build.
            command.addAll(List.of("-g", "user nobody " + groupOfNobody() + ";"));
        }
        return command;
    }

    private static String groupOfNobody() {
        try {
            FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByGroupName("nogroup");
            return "nogroup";
        } catch (IOException e) {
            return "nobody";
        }
    }

    /** Reloads the configuration. A new worker takes over, and the old one finishes its requests. */
    @Override
    public void update(ProxyPart part, Path programs) throws IOException {
        List<String> command = new ArrayList<>(command(part, programs));
        command.addAll(List.of("-s", "reload"));
        Process reload = Program.builder(command, Path.of(part.folder())).start();
        String output = new String(reload.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (reload.onExit().join().exitValue() != 0) {
            throw new IOException("nginx did not reload its configuration: " + output.strip());
        }
    }
}
