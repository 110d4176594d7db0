package dev.drydock.player.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.testing.FixedSeeds;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the player says about attempts that need connections. */
class ConnectionStoriesTest {

    private static List<String> stories(ServiceTape tape) {
        Reasons reasons = new Reasons(tape);
        Fates fates = new Fates(tape);
        return IntStream.range(0, tape.attempts().count())
                .mapToObj(attempt -> reasons.why(attempt) + ". " + fates.of(attempt))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            connect: 5ms | slow: s1 | used the connection that it opened at 0.0\\d+ s, when it took the first address of the list .pick first.: s1. It waited 5.* for a connection. s1 served it .*
            protocol: http1 | crash: s1 | had no free connection, and tried to open one: s1. No connection to s1 could be opened.*
            mode: tcp-proxy | crash: s1 | had no connection, and was pausing after a failure to connect .*
            connect: 300ms | slow: s1 | had no free connection. It was given up after 200.*, while it waited for a connection.
            keepalive: { time: 10s, timeout: 50ms } | silent: true, crash: s1 | used the connection .*: s1. Its connection to s1 broke.*
            """)
    void readsWell(String connections, String fault, String story) {
        ServiceTape tape = Watched.tape("""
                traffic: { arrivals: { constant: 100/s } }
                work: 1ms
                servers: { count: 2, faults: [ { at: 300ms, %s } ] }
                balancer: { policy: { pick-first: { shuffle: false } }, connections: { %s } }
                caller: { timeout: 200ms }
                """.formatted(fault, connections));

        assertThat(stories(tape)).anyMatch(each -> each.matches(story));
    }

    @Test
    void saysThatTheServerClosedAnIdleConnection() {
        ServiceTape tape = Watched.tape("""
                traffic: { arrivals: { constant: 10/s } }
                work: 1ms
                servers: { keepAliveTimeout: 90ms }
                balancer: { policy: random, latency: 5ms, connections: { protocol: http1, connect: 1ms } }
                """);

        assertThat(stories(tape)).anyMatch(each -> each.contains("Its connection to s1 had been idle"));
    }

    @Test
    void saysThatMaxconnHeldAnAttemptBack() {
        ServiceTape tape = Watched.tape("""
                traffic: { arrivals: { constant: 100/s } }
                work: 35ms
                servers: { count: 2 }
                balancer: { policy: random, maxconn: 1, queueTimeout: 50ms }
                """);

        assertThat(stories(tape))
                .anyMatch(each ->
                        each.matches("held it back because of maxconn, until this server had room: s\\d. It waited .*"))
                .anyMatch(each -> each.startsWith("held it back because of maxconn. It was given up after 50"));
    }

    @Test
    void namesThePriority() {
        ServiceTape tape = Watched.tape("""
                traffic: {}
                servers: { groups: [ { count: 1 }, { count: 1, backup: true } ], faults: [ { at: 300ms, drain: s1 } ] }
                balancer: { policy: round-robin }
                """);

        assertThat(stories(tape))
                .anyMatch(each -> each.contains("within priority 0, which gets 100 % of the traffic: s1"))
                .anyMatch(each -> each.contains("among the backup servers, because all others are out: s2"));
    }

    @Test
    @Tag("simulation")
    void inAnyCombinationTheLawsHoldAndWatchingChangesNothing() {
        Random random = new Random(1);
        for (int i = 0; i < FixedSeeds.ofCostlySearch(200); i++) {
            String keys = combination(random);
            TrialSpec spec = Watched.service(keys);
            ServiceTape tape = new ServiceTape();
            try {
                TrialRecord record = Watched.run(spec, tape);

                assertThat(record).isEqualTo(Watched.run(spec, null));
                assertThat(record.verdicts()).allMatch(verdict -> verdict.status() == Verdict.Status.HELD);
                assertThat(stories(tape))
                        .filteredOn(each -> each.contains("null") || each.contains("does not say"))
                        .isEmpty();
                assertThat(record.measures().get("unfinished"))
                        .as("all faults end, so nothing waits for ever")
                        .isZero();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(keys, e);
            }
        }
    }

    private static String combination(Random random) {
        List<String> connections = new ArrayList<>();
        connections.add(one(
                random,
                "mode: client",
                "mode: client, resolveInterval: 0s",
                "mode: client, streams: 2, resolve: on-change",
                "streams: 3",
                "mode: http-proxy",
                "protocol: http1",
                "protocol: http1, maxIdle: 0",
                "protocol: http1, mode: http-proxy",
                "protocol: http2, streams: 2",
                "protocol: http2, mode: http-proxy, streams: 1"));
        for (String key : List.of(
                "size: 3",
                "reuse: fifo",
                "connect: { exponential: 3ms }",
                "connectCost: 500us",
                "connectTimeout: 8ms",
                "idleTimeout: 10ms",
                "maxAge: 50ms",
                "maxRequests: 2",
                "maxBackoff: 50ms",
                "keepalive: { time: 20ms, timeout: 20ms }")) {
            if (random.nextInt(3) == 0) {
                connections.add(key);
            }
        }
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            faults.add("{ at: %dms, for: %dms, %s }"
                    .formatted(
                            random.nextInt(700),
                            1 + random.nextInt(300),
                            one(random, "crash: %s", "silent: true, crash: %s", "pause: %s", "drain: %s", "errors: %s")
                                    .replace("%s", one(random, "s1", "s2", "[s1, s2]", "[s1, s2, s3, s4]"))));
        }
        return """
                traffic: { arrivals: { poisson: 100/s } }
                work: { exponential: 4ms }
                servers: { groups: [ { count: 2 }, { count: 2, %s } ], faults: %s, %s }
                balancer: { policy: %s, count: 2, connections: { %s }, %s }
                %s
                """.formatted(
                        one(random, "", "", "backup: true", "priority: 1"),
                        faults,
                        one(random, "", "queue: 0", "discipline: processor-sharing", "keepAliveTimeout: 5ms"),
                        one(
                                random,
                                "pick-first",
                                "pick-first",
                                "round-robin",
                                "least-outstanding",
                                "ring-hash",
                                "jiq",
                                "prequal",
                                "{ random-subsetting: { size: 2 } }"),
                        String.join(", ", connections),
                        one(
                                random,
                                "",
                                "latency: { exponential: 2ms }",
                                "health: { active: { interval: 50ms, timeout: 20ms } }",
                                "health: { outliers: { maxEjectionShare: 100% } }"),
                        one(
                                random,
                                "",
                                "caller: { timeout: 30ms, retries: {} }",
                                "caller: { deadline: 50ms, tell: false, hedge: { after: 2ms } }",
                                "caller: { retries: {}, hedge: { after: 0s, tied: true } }",
                                "fanOut: { count: 3, need: 1, cancel: true, spread: by-policy }"));
    }

    private static String one(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
