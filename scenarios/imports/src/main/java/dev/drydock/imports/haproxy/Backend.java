package dev.drydock.imports.haproxy;

import dev.drydock.balance.proxy.Method;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Ignored;
import dev.drydock.imports.draft.Settings;
import dev.drydock.imports.draft.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides what a section with servers means for a scenario. */
final class Backend {
    private static final String POLICY = "balancer.policy";
    private static final int MOST_RETRIES = 100;

    /** {@code random} draws from a ring with 16 points per weight; below this weight, shares are off by over 5 %. */
    private static final int EVEN_WEIGHT = 25;

    private final Section section;
    private final Configuration all;
    private final List<Map<String, Line>> servers;
    private final long active;
    private final String mode;
    private Translation to;

    Backend(Section section, Configuration all) {
        this.section = section;
        this.all = all;
        servers = section.servers.stream()
                .filter(each -> !each.containsKey("disabled") && weight(each) > 0)
                .toList();
        active = servers.stream().filter(each -> !each.containsKey("backup")).count();
        Line given = section.settings.get("mode");
        mode = given == null ? "tcp" : given.oneOf("http", "tcp", "log", "spop", "health");
    }

    private static int weight(Map<String, Line> server) {
        return server.containsKey("weight") ? server.get("weight").number(0, 256) : 1;
    }

    boolean balances() {
        return !servers.isEmpty() && mode.matches("http|tcp");
    }

    void fill(DraftService service, List<Section> frontends) {
        to = new Translation(section, servers, service);
        to.set("proxy", "haproxy", Optional.of(section.header));
        boolean hashes = policy();
        connections(hashes, frontends);
        servers(retries(hashes));
        to.option("check").ifPresent(check -> Checks.translate(to, check));
        limit(frontends);
        List<Ignored> ignored = Stream.of(
                        service.ignored().stream(),
                        section.ignored.stream(),
                        frontends.stream().flatMap(each -> each.ignored.stream()))
                .flatMap(each -> each)
                .distinct()
                .sorted(Comparator.comparing((Ignored each) -> each.place().file())
                        .thenComparingInt(each -> each.place().line()))
                .toList();
        service.ignored().clear();
        service.ignored().addAll(ignored);
    }

    /** Returns true if the policy hashes keys. */
    private boolean policy() {
        Optional<Line> balance = to.directive("balance");
        String[] written = balance.map(line -> line.word(0))
                .orElse(Conditions.isAtLeast(all.variables, "3.3") ? "random" : "")
                .split("[()]", -1);
        Optional<Method> method = Translation.TABLE
                .method(section.word("balance"))
                .or(() -> Translation.TABLE.method(written[0].isEmpty() ? "roundrobin" : written[0]));
        if (method.isEmpty() && !written[0].matches("first|sticky")) {
            throw balance.orElseThrow().needs("an algorithm such as roundrobin, leastconn, random or source");
        }
        String policy = method.map(Method::policy).orElse("haproxy-leastconn");
        if (policy.equals("ring-hash")) {
            hash(balance);
        } else if (policy.equals("haproxy-random")) {
            to.copy(
                    "balance random",
                    balance.filter(line -> written.length > 1 && !written[1].isEmpty())
                            .map(line -> line.with("balance random", List.of(written[1]))));
            byVersion(
                    POLICY + ".haproxy-random.ties",
                    Conditions.isAtLeast(all.variables, "3.4") ? "rate" : "random",
                    "3.4");
        } else if (balance.isEmpty()) {
            byVersion(POLICY, policy, "3.3");
        } else {
            to.set(POLICY, policy, balance);
        }
        if (method.isEmpty()) {
            to.list("balance", "leastconn");
        } else if (written[0].equals("random") && servers.stream().anyMatch(each -> weight(each) < EVEN_WEIGHT)) {
            to.list("balance", "even draws, which HAProxy has only with large weights");
        }
        return policy.equals("ring-hash");
    }

    private void byVersion(String key, String value, String change) {
        to.service()
                .settings()
                .set(
                        key,
                        value,
                        all.variables.containsKey(Conditions.BRANCH)
                                ? Source.PROXY_DEFAULT
                                : Source.guess("HAProxy before " + change + ", as --env " + Conditions.BRANCH
                                        + " is not set"));
    }

    private void hash(Optional<Line> balance) {
        boolean ring = to.directive("hash-type")
                .filter(line -> line.oneOf("map-based", "consistent").equals("consistent"))
                .isPresent();
        Optional<Line> factor = to.directive("hash-balance-factor")
                .filter(line -> !line.word(0).equals("0") && line.number(101, 1_000_000) > 0);
        if (ring && factor.isPresent()) {
            to.copy("hash-balance-factor", factor);
        } else {
            // Like the default, map-based, Maglev's table gives each server exactly its share.
            to.set(POLICY, ring ? "ring-hash" : "maglev", balance);
            factor.ifPresent(line -> to.list(line, "no effect without hash-type consistent"));
        }
        to.list("balance", "another hash, of traffic.keys");
    }

    private void connections(boolean hashes, List<Section> frontends) {
        boolean tcp = mode.equals("tcp");
        if (tcp) {
            to.list("mode", "one request for each TCP connection");
        }
        Optional<Line> timeout = to.timeout("tunnel").filter(line -> tcp).or(() -> to.timeout("server"));
        to.copy("timeout server", timeout);
        Optional<Line> maxconn =
                to.option("maxconn").filter(line -> !line.word(0).equals("0"));
        Optional<Line> close = Stream.concat(Stream.of(section), frontends.stream())
                .map(each -> each.settings.get(Section.CLOSE))
                .filter(Objects::nonNull)
                .findFirst();
        List<Line> pool = Stream.of("pool-max-conn", "max-reuse", "pool-purge-delay")
                .flatMap(name -> to.option(name).stream())
                .filter(line -> !line.word(0).equals("-1"))
                .toList();
        if (maxconn.isPresent()) {
            to.copy("maxconn", maxconn);
            to.copy("timeout queue", to.timeout("queue").or(() -> to.timeout("connect")));
            to.directive("hash-preserve-affinity")
                    .filter(line -> hashes && !line.word(0).equals("maxqueue"))
                    .ifPresent(line -> to.copy(line.name(), Optional.of(line)));
            timeout.ifPresent(line -> to.list(line, "also counts the wait in the queue"));
            Stream.concat(pool.stream(), Stream.concat(to.timeout("connect").stream(), close.stream()))
                    .forEach(line -> to.list(line, "no connections, because of maxconn"));
            return;
        }
        to.copy("timeout connect", to.timeout("connect"));
        if (tcp || close.isPresent()) {
            to.set("balancer.connections.maxRequests", "1", close);
            return;
        }
        for (Line line : pool) {
            // The pool is only what clients share: each also keeps its own connection.
            if (line.name().equals("max-reuse")) {
                to.copy(line.name(), Optional.of(line));
            } else if (line.word(0).matches("0+[a-z]*")) {
                to.list(line, "");
            } else {
                to.copy(line.name(), Optional.of(line));
                to.list(line, "applies to all idle connections");
            }
        }
        if (section.word("http-reuse").equals("never")) {
            to.list("http-reuse", "clients share connections");
        }
    }

    /** Returns the number of retries that the scenario makes. */
    private int retries(boolean hashes) {
        int most = to.directive("retries")
                .map(line -> line.number(0, Integer.MAX_VALUE))
                .orElse(Integer.valueOf(
                        Translation.TABLE.directive("retries").orElseThrow().example()));
        Optional<Line> retryOn = to.directive("retry-on").filter(line -> mode.equals("http"));
        List<String> outcomes = retryOn.map(this::outcomes).orElse(List.of("rejected"));
        Optional<Line> redispatch = to.directive("option redispatch")
                .filter(line -> line.word(0).isEmpty() || line.number(-MOST_RETRIES, MOST_RETRIES) != 0);
        // A request that waits to connect again still counts at its server, which keeps most others away under
        // leastconn.
        boolean repels = section.word("balance").equals("leastconn") && outcomes.equals(List.of("rejected"));
        if (most == 0 || outcomes.isEmpty()) {
            return 0;
        } else if (redispatch.isEmpty() && active > 1 && !repels) {
            to.list("retries", "none; without option redispatch they stay at the failed server");
            return 0;
        }
        to.set("caller.retries.most", "" + Math.min(most, MOST_RETRIES), to.directive("retries"));
        to.set("caller.retries.on", outcomes.toString(), retryOn);
        if (most > MOST_RETRIES) {
            to.list("retries", "at most " + MOST_RETRIES);
        }
        if (active > 1) {
            // Unless it hashes, HAProxy redispatches every retry at once, whatever the interval.
            redispatch.filter(line -> hashes).ifPresent(line -> to.list(line, "every retry goes to another server"));
        } else if (outcomes.equals(List.of("rejected"))) {
            String pause = Translation.time(
                    Math.min(1000, to.timeout("connect").map(Line::millis).orElse(1000L)));
            to.set(
                    "caller.retries.backoff",
                    "{ base: " + pause + ", most: " + pause + ", jitter: none }",
                    Optional.empty());
        } else {
            to.list("retries", "no pause before connecting again");
        }
        if (redispatch.isEmpty() && servers.size() > 1) {
            to.list("retries", "as with option redispatch, so fewer requests fail");
        }
        return most;
    }

    private List<String> outcomes(Line line) {
        List<String> on = line.arguments();
        if (on.isEmpty()
                || !on.stream()
                        .allMatch(
                                word -> word.matches(
                                        "none|conn-failure|(empty|junk)-response|response-timeout|0rtt-rejected|all-retryable-errors|[45]\\d\\d"))) {
            throw line.needs("failures such as conn-failure, response-timeout or 503, separated by spaces");
        }
        List<String> outcomes = new ArrayList<>(List.of("failed", "rejected", "timed-out"));
        if (!on.contains("all-retryable-errors")) {
            outcomes.removeIf(outcome -> switch (outcome) {
                case "failed" -> !on.contains("500");
                case "rejected" -> !on.contains("conn-failure") && !on.contains("503");
                default -> !on.contains("response-timeout");
            });
            if (on.stream().anyMatch(word -> !word.matches("none|conn-failure|response-timeout|0rtt-rejected"))) {
                to.list(line, "every error is treated as a 500, and every rejection as a 503");
            }
        }
        return outcomes;
    }

    /** A scenario's backups share their traffic, and take retries. Where HAProxy's would not, they become priorities. */
    private void servers(int retries) {
        boolean together = to.directive("option allbackups").isPresent();
        boolean plain = retries < active && (together || servers.size() == active + 1);
        int priority = active == 0 ? 0 : 1;
        for (Map<String, Line> server : servers) {
            Source source = Source.file(server.get("server").place());
            Settings settings = new Settings().set("weight", "" + weight(server), source);
            if (server.containsKey("backup")) {
                settings.set(
                        plain ? "backup" : "priority",
                        plain ? "true" : "" + (together ? priority : priority++),
                        source);
            }
            to.service().servers().add(settings);
            server.values().stream()
                    .filter(line -> Keywords.SERVER_LISTED.has(line.name()))
                    .forEach(line -> to.list(line, ""));
        }
        if (!plain && active > 1 && active < servers.size()) {
            to.set("servers.overprovisioning", "" + Section.MOST_SERVERS, Optional.empty());
        }
    }

    /** Further clients wait in the kernel's backlog, which by default is as long as the limit. */
    private void limit(List<Section> frontends) {
        List<Line> limits = Stream.concat(Stream.of(all.global), frontends.stream())
                .map(each -> each.settings.get("maxconn"))
                .filter(Objects::nonNull)
                .filter(line -> line.number(0, Integer.MAX_VALUE) > 0)
                .toList();
        if (frontends.size() > 1) {
            limits.forEach(line -> to.list(line, ""));
            return;
        }
        limits.stream()
                .min(Comparator.comparingInt(line -> line.number(0, Integer.MAX_VALUE)))
                .ifPresent(line -> {
                    String most = "" + line.number(0, Integer.MAX_VALUE);
                    to.set("caller.limit.requests", most, Optional.of(line));
                    to.set("caller.limit.queue", most, Optional.of(line));
                    to.list(line, "a limit on this service's requests, not on connections");
                });
    }
}
