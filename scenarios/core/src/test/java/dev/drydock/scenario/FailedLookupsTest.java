package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.CauseCount;
import dev.drydock.record.Population;
import dev.drydock.record.TrialRecord;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Why the look-ups of balancers fail at Consul, etcd and ZooKeeper. */
class FailedLookupsTest {
    private static final String MEASURE = "discovery.failedLookups";
    private static final String DNS = "consul: { read: dns, refresh: 1s, dns_config: { %s } }";

    private static String service(String name, String registry) {
        return "  " + name + ": { traffic: { arrivals: { poisson: 1/s } }, servers: { count: 2 },"
                + " balancer: { count: 3, policy: random, discovery: { " + registry + " } } }\n";
    }

    private static TrialRecord trial(String registry, String fault) {
        return InlineTrials.trial("duration: 30s\nservices:\n" + service("api", registry)
                + (fault.isEmpty() ? "" : "faults: [ { at: 5s, " + fault + " } ]"));
    }

    private static List<CauseCount> lookups(TrialRecord trial) {
        return trial.causes().stream()
                .filter(count -> count.of().noun().equals("look-up"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            consul: { read: dns, refresh: 1s, dns_config: { allow_stale: false } } | crash: leader   | election    | allow_stale
            consul: { read: dns, refresh: 1s, dns_config: { allow_stale: false } } | crash: [n1, n2] | no-majority | allow_stale
            consul: { read: dns, refresh: 1s, dns_config: { max_stale: 2s } }      | crash: [n1, n2] | no-majority | max_stale
            consul: {}                                                             | crash: leader   | election    | stale
            etcd: { require-leader: true }                                         | crash: [n1, n2] | no-majority | require-leader
            etcd: {}                                                               | crash: all      | node-down   | faults
            zookeeper: {}                                                          | crash: [n1, n2] | no-majority | faults
            """)
    void theyFailUnderTheirCauseAndOnlyWithAFault(String registry, String fault, String cause, String key) {
        TrialRecord trial = trial(registry, fault);

        CauseCount largest = lookups(trial).stream()
                .max(Comparator.comparingLong(CauseCount::count))
                .orElseThrow();
        assertThat(largest.cause().name()).isEqualTo(cause);
        assertThat(largest.cause().key()).isEqualTo(key);
        assertThat(largest.cause().reason()).contains(key);
        assertThat(trial.measures())
                .containsEntry(
                        MEASURE,
                        lookups(trial).stream().mapToDouble(CauseCount::count).sum());
        assertThat(trial(registry, "").measures()).containsEntry(MEASURE, 0.0);
    }

    @Test
    void staleAnswersKeepDnsWorkingDuringAnElection() {
        TrialRecord trial = InlineTrials.trial("duration: 30s\nservices:\n"
                + service("lax", DNS.formatted("allow_stale: true"))
                + service("strict", DNS.formatted("allow_stale: false"))
                + "faults: [ { at: 5s, crash: leader } ]");

        assertThat(trial.measures()).containsEntry(MEASURE, 0.0);
        assertThat(lookups(trial)).singleElement().satisfies(count -> {
            assertThat(count.of()).isEqualTo(new Population("strict", "look-up"));
            assertThat(count.measure()).isEqualTo("strict." + MEASURE);
            assertThat(count.among()).isBetween(count.count() + 1, 3 * 30L);
        });
    }
}
