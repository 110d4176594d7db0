package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The short cuts for services with many servers change no result. */
class ManyServersTest {
    /** Makes policies scan all servers, as they do for every choice that is watched. */
    private static final ServiceWitness WATCHER = (ServiceWitness) Proxy.newProxyInstance(
            ServiceWitness.class.getClassLoader(),
            new Class<?>[] {ServiceWitness.class},
            (proxy, method, arguments) -> null);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        { exponential: 10ms } | cores: 1                                          | count: 1 | timeout: 1s
        10ms                  | speed: 1.3                                        | count: 1 | timeout: 1s
        { exponential: 10ms } | cores: 2, speed: 0.5, discipline: srpt            | count: 1 | timeout: 20ms, retries: {}
        { exponential: 10ms } | discipline: processor-sharing                     | count: 2 | timeout: 1s
        { exponential: 10ms } | noise: { sigma: 0.5, every: 200ms }               | count: 1 | timeout: 1s
        { exponential: 10ms } | pauses: { every: 300ms, lasting: 50ms }           | count: 1 | hedge: { after: 2ms, tied: true }
        { exponential: 10ms } | admission: { deadline: 5ms }                      | count: 1 | deadline: 20ms
        { exponential: 10ms } | cores: 1 | information: { refresh: 50ms, apart: true, delay: 1ms } | timeout: 1s
        """)
    void policiesThatFollowChangesChooseAsIfTheyScanned(String work, String servers, String balancer, String caller) {
        String scenario = """
            duration: 300ms
            services:
              api:
                traffic: { arrivals: { poisson: 4500/s } }
                work: %s
                servers:
                  { count: 48, %s,
                    faults: [ { at: 100ms, for: 30ms, crash: 1 of all }, { at: 150ms, for: 50ms, slow: 5 of all, factor: 3 } ] }
                balancer: { policy: [ jsq, least-work, clairvoyant ], %s }
                caller: { %s }
            """.formatted(work, servers, balancer, caller);
        InlineTrials.variants(scenario).forEach(variant -> {
            TrialSpec spec = variant.scenario().trial(InlineTrials.PROTOCOLS);
            TrialRecord scanned = Trials.of(spec, 1, null, null, WATCHER)
                    .run(1, 1, () -> false)
                    .record();
            assertThat(Trials.run(spec, 1, 1).record().traceHash()).isEqualTo(scanned.traceHash());
        });
    }

    /** With this number of servers, jobs are prefetched: also those that were cancelled, or lost in a crash. */
    @Test
    void thousandsOfServersKeepTheLaws() {
        TrialRecord trial = InlineTrials.trial("""
            duration: 40ms
            services:
              api:
                traffic: { arrivals: { poisson: 300000/s } }
                work: { exponential: 10ms }
                servers: { count: 4000, faults: [ { at: 20ms, for: 5ms, crash: 20 of all } ] }
                balancer: { policy: two-choices }
                caller: { timeout: 15ms }
            """);
        assertThat(trial.verdicts()).isNotEmpty().allMatch(verdict -> verdict.status() == Verdict.Status.HELD);
    }
}
