package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.ServerLoad;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers that run at time 0 are not in slow start, so a server that joins them gets little. */
class SlowStartTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            running | ''                          | ''                        | 0.02 | 0.04
            running | 'active: { interval: 1s },' | ''                        | 0.02 | 0.04
            running | ''                          | 'discovery: { ttl: 1s, heartbeat: 100ms, read: watch },' | 0.02 | 0.04
            running | ''                          | 'connections: { maxRequests: 1 },' | 0.02 | 0.04
            running | ''                          | 'discovery: { etcd: {} },' | 0.02 | 0.04
            cold    | ''                          | ''                        | 0.2  | 0.3
            cold    | 'active: { interval: 1s },' | ''                        | 0.2  | 0.3
            """)
    void aNewServerHasATenthOfTheWeightOfOldOnes(
            String start, String health, String balancer, double least, double most) {
        List<ServerLoad> loads =
                InlineTrials.trial("""
                duration: 5s
                measure: { start: %s, warmup: 1s }
                nodes: { group: { protocol: raft, count: 3 } }
                services:
                  api:
                    traffic: { arrivals: { constant: 200/s } }
                    work: 1ms
                    servers: { count: 4, faults: [{ drain: s4, for: 500ms }] }
                    balancer: { %s policy: weighted-round-robin, health: { %s slowStart: { window: 60s } } }
                """.formatted(start, balancer, health)).loads();
        double all = (double) loads.stream().mapToLong(ServerLoad::requests).sum();

        assertThat((double) loads.getLast().requests() / all).isBetween(least, most);
    }
}
