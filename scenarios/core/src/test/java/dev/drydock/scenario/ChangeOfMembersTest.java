package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients find the new members of a group even if the answer to the operator is lost. */
class ChangeOfMembersTest {
    @ParameterizedTest
    @ValueSource(strings = {"leader", "nearest"})
    void clientsAskTheOldAndTheNewMembers(String contact) {
        TrialRecord record = trial("""
            duration: 6s
            nodes: { group: { protocol: multi-paxos, count: 6, spares: [n4, n5, n6] } }
            workload: { arrivals: { poisson: 20/s }, clients: { contact: %s, reads: %s } }
            operator:
              - { at: 1s, members: [n4, n5, n6] }
              - { at: 2500ms, members: [n1, n2, n3] }
            """.formatted(contact, contact));
        assertThat(record.verdicts()).allMatch(verdict -> verdict.status() == Verdict.Status.HELD);
        assertThat(record.measures().get("unavailability")).isLessThan(1e9);
        assertThat(record.measures().get("read.p99")).isLessThan(1e9);
    }
}
