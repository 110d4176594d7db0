package dev.drydock.scenario.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.balance.proxy.Proxy;
import dev.drydock.record.CauseCount;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.trial.Trials;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyNamesTest {
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());

    private static int variants(String keys) {
        String scenario = "scenario: a test\nservices: { api: { traffic: { load: 50% }, work: 1ms, " + keys + " } }";
        return LOADER.load(new ScenarioText("test.yaml", scenario), List.of())
                .variants()
                .size();
    }

    private static String hint(String path, String value) {
        String[] steps = path.split("\\.", -1);
        GivenValue given = new GivenValue(value, new LinkedHashMap<>());
        for (int i = steps.length - 1; i >= 0; i--) {
            Optional<String> error = ProxyNames.error("services.api", steps[i], given, Map.of());
            if (error.isPresent()) {
                return error.get()
                        .replaceFirst(".*?write(, for example,)? ", "")
                        .replaceFirst("( \\(|; drydock).*", "");
            }
            given = new GivenValue("", Map.of(steps[i], given));
        }
        return "";
    }

    /** Returns the number of requests that are lost or repeated, at a load that one server could not bear. */
    private static long harm(String hint) {
        String keys = hint.contains("balancer: ")
                ? hint.replaceFirst("balancer: \\{ (?!policy)", "$0policy: round-robin, ")
                : hint + ", balancer: { policy: round-robin }";
        ScenarioText text = new ScenarioText(
                "test.yaml",
                "scenario: a test\nduration: 3s\nservices: { api: { work: 40ms, traffic: { arrivals: { constant: 40/s } }, "
                        + keys + " } }");
        Variant variant = LOADER.load(
                        text,
                        List.of(
                                Setting.parse("services.api.servers.count=4"),
                                Setting.parse("services.api.servers.queue=10")))
                .variants()
                .getFirst();
        return Trials.run(variant.scenario().trial(Protocols.builtIn()), 1, 1).record().causes().stream()
                .mapToLong(CauseCount::count)
                .sum();
    }

    static Stream<String> hints() {
        return ProxyNames.tables().stream()
                .flatMap(table -> table.directives().stream())
                .map(row -> hint(row.name(), row.unit().write(row.example()).orElse("")))
                .filter(hint -> !hint.isEmpty() && !hint.contains("leave it out"))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("hints")
    void noHintHarmsAHealthyService(String hint) {
        assertThat(harm(hint)).as(hint).isZero();
    }

    @Test
    void aConnectTimeoutWithoutItsModeWouldHarm() {
        assertThat(hint("timeout connect", "1s"))
                .isEqualTo("balancer: { connections: { connectTimeout: 1s, mode: http-proxy, protocol: http1 } }");
        assertThat(harm("balancer: { connections: { connectTimeout: 1s } }")).isPositive();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            balancer: { policy: random }, servers: { maxconn: 5 }               | write balancer: { maxconn: 5 } (for each server;
            balancer: { policy: random }, servers: { groups: [{ count: 1, max_conns: 5 }] } | maxconn: 5, queueTimeout: 0s }
            balancer: { policy: { haproxy-leastconn: { maxconn: 5 } } }         | write balancer: { maxconn: 5 }
            balancer: { policy: random, connections: { maxconn: 5 } }           | write balancer: { maxconn: 5 }
            balancer: { policy: random, timeout queue: 5s }                     | write balancer: { queueTimeout: 5s }
            balancer: { policy: random, slowstart: 30s }                        | health: { slowStart: { window: 30s },
            balancer: { policy: random, health: { maxFails: 1 } }               | consecutiveErrors: 1
            balancer: { policy: random, connections: { max_requests: 9 } }      | write caller: { limit: { requests: 9 } }
            balancer: { policy: random, timeout queue: 750ms }                  | write balancer: { queueTimeout: 750ms }
            balancer: { policy: random }, caller: { proxy_next_upstream_tries: 5 } | most: 4 } } (the first attempt does not count)
            balancer: { policy: random, connections: { grpc.keepalive_time_ms: 20000 } } | keepalive: { time: 20s }
            balancer: { policy: random }, servers: { keepalive_timeout: 5s }    | servers.keepAliveTimeout
            balancer: { policy: random, connections: { keepalive: 24 } }        | maxIdle: 24, mode: http-proxy, protocol: http1 }
            balancer: { policy: random, keepalive: 24 }                         | drydock import FILE
            balancer: { policy: random, max_fails: 4 }                          | consecutiveErrors: 4,
            balancer: { policy: random, fail_timeout: 30 }                      | baseEjectionTime: 30s, maxEjectionTime: 30s, interval: 1s
            balancer: { policy: random, inter: 500 }                            | interval: 500ms,
            balancer: { policy: random, rise: 5 }                               | unhealthyThreshold: 3, healthyThreshold: 5,
            balancer: { lb_policy: LEAST_REQUEST }                              | write balancer: { policy: envoy-least-request }
            balancer: { lb_policy: ROUND_ROBIN }                                | policy: weighted-round-robin }
            balancer: { lb_policy: RANDOM }                                     | policy: random }
            balancer: { balance: random }                                       | policy: haproxy-random }
            balancer: { balance: random(3) }                                    | haproxy-random: { draws: 3 }
            balancer: { balance: first }                                        | no policy is known for 'first'
            balancer: { policy: ROUND_ROBIN }                                   | did you mean 'weighted-round-robin'?
            balancer: { policy: round_robin }                                   | did you mean 'round-robin'?
            balancer: { least_request_lb_config: { choice_count: 3 } }          | envoy-least-request: { choiceCount: 3 }
            balancer: { active_request_bias: { default_value: 1.5 } }           | activeRequestBias: 1.5 }
            balancer: { load_balancing_weight: 7 }                              | servers: { weight: 7 }
            balancer: { outlier_detection: { consecutive_5xx: 7 } }             | consecutiveErrors: 7 }
            balancer: { max_ejection_percent: 30 }                              | maxEjectionShare: 30% }
            balancer: { hash-balance-factor: 150 }                              | balanceFactor: 1.5 }
            balancer: { success_rate_stdev_factor: 2500 }                       | factor: 2.5 }
            balancer: { hash-preserve-affinity: always }                        | write balancer: { hashPreserveAffinity: always }
            balancer: { max_pending_requests: 7 }                               | requests: 1024, queue: 7 }
            balancer: { timeout server: 250 }                                   | timeout: 250ms }
            balancer: { proxy_read_timeout: 25 }                                | timeout: 25s }
            balancer: { per_try_timeout: 0.25s }                                | timeout: 250ms }
            balancer: { max_conns: 0 }                                          | leave it out
            balancer: { timeout server: 0 }                                     | leave it out
            balancer: { max-reuse: 9 }                                          | maxRequests: 10,
            balancer: { health_checks: [{ interval: 7s, timeout: 3s }] }        | write balancer: { health: { active: { interval: 7s, timeout: 3s
            balancer: { retryPolicy: { maxAttempts: 4, initialBackoff: 0.1s } } | most: 3, backoff: { base: 100ms }
            balancer: { policy: random }, servers: { timeout: 1s }              | valid keys are
            balancer: { retry_on: reset }                                       | write, for example, caller
            balancer: { policy: leastconn }                                     | did you mean 'haproxy-leastconn'?
            balancer: { policy: least_conn }                                    | did you mean 'nginx-least-conn'?
            balancer: { policy: LEAST_REQUEST }                                 | did you mean 'envoy-least-request'?
            balancer: { policy: random, maxRequests: 9 }                        | it belongs under 'connections'
            balancer: { policy: random }, caller: { retries: { budget: { retryRatio: 0.3 } } } | tokens: { share: 30% }
            """)
    void leadsToTheKeyFromAnywhereInAService(String keys, String advice) {
        assertThatThrownBy(() -> variants(keys)).hasMessageContaining(advice);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ROUND_ROBIN",
                "LEAST_REQUEST",
                "RANDOM",
                "RING_HASH",
                "MAGLEV",
                "leastconn",
                "least_conn",
                "random(3)",
                "random two",
                "uri"
            })
    void everyTranslatedPolicyExists(String name) {
        String policy = ProxyPolicies.policy(name, Proxy.values()).orElseThrow();

        assertThat(variants("balancer: { policy: " + policy + " }")).isOne();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            max_fails: 3, fail_timeout: 30s | consecutiveErrors: 3, baseEjectionTime: 30s, | consecutiveErrors: 1,|Time: 10s
            inter: 500, fall: 4, rise: 5    | 500ms, unhealthyThreshold: 4, healthyThreshold: 5, | interval: 2s|Threshold: 3
            fail_timeout: 30s, max_fails: 3 | consecutiveErrors: 3, baseEjectionTime: 30s, | consecutiveErrors: 1,|Time: 10s
            error-limit: 4, inter: 500      | maxEjectionShare: 100% }, active: { interval: 500ms, | interval: 2s|Errors: 10
            max_fails: 4, inter: 500        | maxEjectionTime: 10s, interval: 1s, | interval: 2s|10s, interval: 500ms
            circuit_breakers: { max_requests: 9, max_pending_requests: 7 } | requests: 9, queue: 7 | requests: 100|1024
            """)
    void adviceForSettingsOfOneMapAgrees(String settings, String advice, String stale, String alsoStale) {
        assertThatThrownBy(() -> variants("balancer: { policy: random, " + settings + " }"))
                .hasMessageContaining(advice)
                .hasMessageNotContainingAny(stale, alsoStale);
    }

    /** Where Envoy ignores health, nginx answers "no live upstreams" and HAProxy 503. */
    @ParameterizedTest
    @ValueSource(strings = {"max_fails", "fail_timeout", "inter", "fall", "rise", "error-limit"})
    void healthOfNginxAndHaproxyHasNoPanicMode(String name) {
        assertThat(ProxyNames.error("services.api", name, new GivenValue("1", new LinkedHashMap<>()), Map.of())
                        .orElseThrow())
                .contains("panic: { threshold: 0% }");
    }

    /** nginx 1.22, ngx_http_upstream_round_robin.c: a server is passed over for fail_timeout, even if all are. */
    @Test
    void theExampleForMaxFailsTakesAllServersOutForTenSeconds() {
        String health = hint("max_fails", "1").replace("balancer: { ", "balancer: { policy: round-robin, ");
        String faults = "[{ at: 5s, for: 200ms, sinkhole: all }, { at: 20s, for: 200ms, sinkhole: all }]";

        String scenario = "scenario: a test\nduration: 40s\nservices: { api: { work: 1ms, " + health
                + ", traffic: { arrivals: { poisson: 50/s } }, servers: { count: 2, faults: " + faults + " } } }";

        Variant variant = LOADER.load(new ScenarioText("test.yaml", scenario), List.of())
                .variants()
                .getFirst();
        TrialRecord trial =
                Trials.run(variant.scenario().trial(Protocols.builtIn()), 1, 1).record();

        assertThat(trial.causes().stream().mapToLong(CauseCount::count).sum()).isBetween(900L, 1200L);
    }

    @Test
    void otherPartsOfAScenarioHaveNamesOfTheirOwn() {
        assertThat(ProxyNames.error("queues.jobs", "maxAttempts", new GivenValue("1", new LinkedHashMap<>()), Map.of()))
                .isEmpty();
        assertThat(ProxyNames.error("", "maxconn", new GivenValue("1", new LinkedHashMap<>()), Map.of()))
                .isPresent();
    }
}
