package dev.drydock.scenario.live;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws scenarios that can run live, with features and faults together. Their times are long enough for the cost of real
 * processes not to matter. Only a server that acts its crash comes back, because Java takes seconds to start.
 */
final class DrawnScenarios {
    private final Random random;

    private DrawnScenarios(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** Returns a scenario in which each service is on a line of its own. */
    static String of(long seed) {
        return "scenario: drawn " + seed + "\nduration: 7s\n" + new DrawnScenarios(seed).system() + "\n";
    }

    /** Returns the keys of a group of 12 s whose trials never run in real time, so that nodes can come back, and be overloaded. */
    static String ofGroup(long seed) {
        return new DrawnScenarios(seed).busyGroup(new DrawnScenarios(-seed));
    }

    /** Returns the keys of one or two services whose trials never run in real time, so that callers can wait for ever. */
    static String ofServices(long seed) {
        DrawnScenarios drawn = new DrawnScenarios(seed);
        String text = "measure: { warmup: 1s }\n" + drawn.parts(drawn.random.nextInt(3));
        return drawn.random.nextInt(4) == 0 ? text.replaceAll(", caller: .* }", " }") : text;
    }

    /** @param extra draws places, changes of members, and further stops of the same nodes */
    private String busyGroup(DrawnScenarios extra) {
        String protocol = one("raft", "raft", "multi-paxos", "epaxos", "fast-paxos");
        String narrow =
                protocol.equals("raft") ? one("", "raft: { maxEntriesPerAppend: 1, maxInflightAppends: 1 }") : "";
        boolean changes = protocol.matches("raft|multi-paxos") && extra.random.nextBoolean();
        String others = !changes
                ? ""
                : protocol.equals("raft") && extra.random.nextBoolean() ? "learners: [n3]" : "spares: [n3]";
        boolean placed = extra.random.nextInt(5) == 0;
        return String.join(
                "\n",
                "measure: " + map(one("warmup: 0s", "warmup: 1s", "warmup: 3s"), one("start: cold", "start: running")),
                "nodes: "
                        + map(
                                "group: "
                                        + map(
                                                "protocol: " + protocol,
                                                placed
                                                        ? "place: [dallas, dallas, washington]"
                                                        : one("count: 3", "count: 5"),
                                                others),
                                narrow,
                                "disk: { sync: 1ms }"),
                "network: "
                        + map(
                                placed ? "topology: ibm-cloud-2024" : "latency: " + one("20ms", "15ms..35ms"),
                                rarely("loss: 2%")),
                "workload: "
                        + map(
                                "arrivals: "
                                        + one(
                                                "{ poisson: 10/s }",
                                                "{ constant: 41/s }",
                                                "{ spike: { rate: 10/s, peak: 90/s, at: 4s, for: 2s } }",
                                                "{ closed: { clients: 4, think: 50ms } }"),
                                one(
                                        "timeout: 500ms, giveUp: 2s",
                                        "timeout: 1s, giveUp: 1s",
                                        "timeout: 5s, giveUp: 10s"),
                                one("", "operations: { write: 100% }"),
                                placed ? "clients: { place: [dallas, washington] }" : ""),
                Stream.concat(
                                Stream.of(stop("n1", "n2", "[n1, n2]"), stop("n3"), disturbance(), disturbance())
                                        .filter(any -> random.nextInt(5) < 2)
                                        .map(this::timed),
                                Stream.generate(() -> extra.timed(extra.stop("n1", "n3", "[n1, n2]")))
                                        .limit(Math.max(0, extra.random.nextInt(4) - 1)))
                        .collect(Collectors.joining(", ", "faults: [", "]")),
                changes
                        ? extra.changes()
                        : protocol.equals("raft") ? rarely("operator: [{ at: 7s, transfer: n3 }]") : "");
    }

    private String timed(String fault) {
        return map("at: " + one("500ms", "2s", "5s", "9s", "11.5s"), one("for: 1s", "for: 2s", "for: 6s", ""), fault);
    }

    private String changes() {
        return Stream.of("1s", "4s", "8s", "11.9s")
                .filter(any -> random.nextBoolean())
                .limit(2)
                .map(at -> map("at: " + at, one("add: n3", "remove: n3", "remove: n1", "members: [n1, n2, n3]")))
                .collect(Collectors.joining(", ", "operator: [", "]"));
    }

    private String stop(String... nodes) {
        return one("crash: ?", "crash: ?", "pause: ?", "pause: ?", "crash: ?, wipe: true", "fullDisk: ?")
                .replace("?", one(nodes));
    }

    private String disturbance() {
        return one(
                "isolate: " + one("n1", "[n1, n2]"),
                "topology: " + one("bridge", "chain"),
                "oneWay: { from: n1, to: n2 }",
                "clock: n1, " + one("jump: 2s", "drift: 500ppm"),
                "slowDisk: all, factor: " + one("2", "200"),
                "network: " + one("{ loss: 100% }", "{ loss: 20% }", "{ slower: 4 }"));
    }

    private String system() {
        int kind = random.nextInt(7);
        return "measure: "
                + map(one("warmup: 1s", "warmup: 1s", "warmup: 2s"), kind < 3 ? "" : rarely("start: running")) + "\n"
                + parts(kind);
    }

    private String parts(int kind) {
        return switch (kind) {
            case 0, 1 -> "services:\n  api: " + service(traffic());
            case 2 -> "services:\n  api: " + service(traffic() + ", " + calls()) + "\n  db: " + service("");
            // Each live server has a client of its own, so a leaderless group would get other requests.
            case 3 ->
                group(one("raft", "multi-paxos"), "") + "\nservices:\n  api: "
                        + service(traffic() + ", calls: [{ service: group }]");
            // No constant arrivals: all simulated trials would meet a fault in one phase, and a live one in another.
            default ->
                group(
                        one("raft", "raft", "multi-paxos", "epaxos", "fast-paxos"),
                        "arrivals: "
                                + one(
                                        "{ poisson: 30/s }",
                                        "{ poisson: 10/s }",
                                        "{ spike: { rate: 15/s, peak: 90/s, at: 2s, for: 1s } }",
                                        "{ closed: { clients: 4, think: 50ms } }"));
        };
    }

    private String group(String protocol, String arrivals) {
        return String.join(
                "\n",
                "nodes: "
                        + map(
                                "group: " + map("protocol: " + protocol, one("count: 3", "count: 5")),
                                "disk: { sync: 1ms }"),
                "network: "
                        + map(
                                "latency: " + one("20ms", "15ms..35ms"),
                                rarely("loss: 2%", "duplicate: 10%", "reorder: 10%")),
                "workload: "
                        + map(
                                arrivals,
                                one("timeout: 500ms, giveUp: 2s", "timeout: 1s, giveUp: 1s"),
                                rarely("clients: { latency: 10ms }", "clients: { contact: nearest }"),
                                rarely("valueSize: 1KiB", "keys: { uniform: 2 }"),
                                rarely("operations: { write: 100% }", "operations: { read: 50%, cas: 50% }")),
                faults(this::groupFault));
    }

    private String faults(Supplier<String> fault) {
        return Stream.generate(fault).limit(random.nextInt(3)).collect(Collectors.joining(", ", "faults: [", "]"));
    }

    private String groupFault() {
        String at = "at: " + one("2s", "3s", "5s");
        if (random.nextInt(8) == 0) {
            return map(at, "crash: " + one("n1", "n2"));
        }
        return map(
                at,
                one("for: 1s", "for: 1s", "for: 3s", ""),
                one(
                        "pause: " + one("n2", "[n1, n2]"),
                        "isolate: " + one("n1", "leader", "[n1, n2]"),
                        "split: [majority]",
                        "topology: " + one("bridge", "chain"),
                        "oneWay: { from: n1, to: n2 }",
                        "clock: n1, jump: 2s",
                        "network: " + one("{ loss: 100% }", "{ loss: 20% }", "{ slower: 4 }")));
    }

    private String traffic() {
        return "traffic: "
                + map(
                        "arrivals: "
                                + one(
                                        "{ constant: 43/s }",
                                        "{ poisson: 40/s }",
                                        "{ poisson: 25/s }",
                                        "{ closed: { clients: 6, think: 30ms } }",
                                        "{ batch: { rate: 10/s, size: 4 } }",
                                        "{ spike: { rate: 20/s, peak: 90/s, at: 2s, for: 1s } }"),
                        "keys: " + one("{ uniform: 1000 }", "{ zipf: { count: 20 } }"),
                        rarely("priorities: [30%, 70%]"));
    }

    private String calls() {
        return one(
                        "calls: [{ service: db }]",
                        "calls: [{ service: db, fanOut: 2, need: 1 }]",
                        "calls: [{ service: db, fanOut: 2 }]",
                        "calls: [{ service: db }, { service: db }], callOrder: in-turn")
                + one("", "", ", holdsCore: true");
    }

    private String service(String first) {
        return map(
                first,
                "work: " + one("80ms..100ms", "{ exponential: 80ms }", "{ exponential: 110ms }"),
                rarely("workPer: request"),
                "servers: " + servers(first.contains("service: db")),
                "balancer: " + balancer(),
                "caller: " + caller());
    }

    private String servers(boolean actsCrashes) {
        return map(
                one(
                        "count: 2, cores: 3",
                        "count: 3, cores: 2",
                        "count: 2, cores: 8, speed: 0.5",
                        "count: 2, cores: 3, warmup: { from: 30%, over: 3s }",
                        "groups: [{ cores: 2, zone: a }, { cores: 4, weight: 2, zone: b }]",
                        "groups: [{ cores: 6 }, { cores: 6, backup: true }]"),
                rarely("queue: 0", "queue: 3"),
                sometimes(
                        2,
                        () -> one(
                                "discipline: lifo",
                                "discipline: priority",
                                "admission: { limit: 4 }",
                                "admission: { limit: { aimd: { initial: 4, least: 2, slow: 250ms } } }",
                                "admission: { deadline: 150ms }",
                                "admission: { codel: { target: 40ms, interval: 300ms } }",
                                "admission: { controlledDelay: { target: 40ms, interval: 300ms } }",
                                "admission: { lifoAbove: 2 }")),
                faults(() -> fault(actsCrashes)));
    }

    private String fault(boolean actsCrashes) {
        String server = one("s1", "s1", "s2", "all");
        String at = "at: " + one("500ms", "2s", "3s", "4s");
        if (random.nextInt(5) == 0) {
            return map(
                    at,
                    "crash: " + one("s1", "s2"),
                    actsCrashes ? one("", "for: 1s", "for: 2s") : rarely("silent: true"));
        }
        return map(
                at,
                one("for: 1s", "for: 2s", "for: 2s", ""),
                one(
                                "slow: ?, factor: 3",
                                "pause: ?",
                                "drain: ?",
                                "blackHole: ?",
                                "sinkhole: ?",
                                "errors: ?, share: 50%",
                                "leak: ?, share: 40%")
                        .replace("?", server));
    }

    private String balancer() {
        return map(
                "policy: "
                        + one(
                                "random",
                                "round-robin",
                                "weighted-round-robin",
                                "weighted-round-robin-by-load",
                                "least-outstanding",
                                "least-response-time",
                                "envoy-least-request",
                                "peak-ewma",
                                "c3-ranking",
                                "prequal",
                                "jiq",
                                "jsq, information: { refresh: 200ms }",
                                "bounded-ring-hash",
                                "zone-aware"),
                rarely("count: 2", "count: 2, assign: by-key"),
                rarely("latency: 20ms"),
                rarely(
                        "health: { active: { interval: 300ms, timeout: 200ms } }",
                        "health: { active: { interval: 300ms, cost: 30ms }, panic: { threshold: 0% } }",
                        "health: { outliers: { interval: 500ms, baseEjectionTime: 1s, maxEjectionShare: 100% } }"));
    }

    /** Every caller gives up at some time, or a run would wait half a minute for lost requests. */
    private String caller() {
        return map(
                one("timeout: 250ms", "timeout: 700ms", "deadline: 900ms", "timeout: 300ms, deadline: 800ms"),
                sometimes(
                        3,
                        () -> one(
                                "retries: { most: 2 }",
                                "retries: { most: 1, backoff: { base: 100ms }, elsewhere: false }",
                                "retries: { most: 2, budget: { ratio: { share: 10% } } }")),
                sometimes(
                        2,
                        () -> one(
                                "tell: false",
                                "tell: false, hedge: { after: 130ms }",
                                "hedge: { after: 130ms }",
                                "hedge: { after: 50ms, tied: true }",
                                "hedge: {}")),
                rarely(
                        "breaker: { calls: 10, minimum: 10, wait: 1s, probes: 2 }",
                        "throttle: { successes: { window: 2s } }",
                        "limit: { requests: 5, queue: 3 }"));
    }

    private String one(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String rarely(String... choices) {
        return sometimes(4, () -> one(choices));
    }

    private String sometimes(int oneIn, Supplier<String> entry) {
        return random.nextInt(oneIn) == 0 ? entry.get() : "";
    }

    private static String map(String... entries) {
        List<String> given = new ArrayList<>(List.of(entries));
        given.removeIf(String::isEmpty);
        return "{ " + String.join(", ", given) + " }";
    }
}
