package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.record.course.Completeness;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A trial reports planned events that did not happen. */
class CompletenessTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    private static final String CONTAINERS = """
            scenario: a test
            duration: 30s
            machines: { count: 3, cpu: 2 }
            nodes:
              orchestrator: %s
              containers: { web: { replicas: 3, cpu: %s, start: 500ms, ready: 500ms, stop: 200ms } }
              changes: [%s]
            """;

    private static TrialRecord run(String text) throws Mistakes {
        Scenario scenario = new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("test", text), List.of())
                .scenario();
        return Trials.run(scenario.trial(PROTOCOLS), 1, 1).record();
    }

    private static Verdict complete(String text) throws Mistakes {
        return run(text).verdicts().stream()
                .filter(verdict -> verdict.name().equals(Completeness.NAME))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "swarm | { at: 5s, update: web }",
                "kubernetes | { at: 5s, update: web }",
                "swarm | { at: 5s, update: web }, { at: 15s, rollback: web }",
                "kubernetes | { at: 5s, scale: web, to: 5 }",
                "swarm | { at: 5s, scale: web, to: 1 }",
                "swarm | { at: 5s, drain: m1 }",
                "kubernetes | { at: 5s, drain: m1 }, { at: 12s, activate: m1 }",
            })
    void changesThatAreFinishedLeaveNothingToSay(String orchestrator, String changes) throws Mistakes {
        assertThat(complete(CONTAINERS.formatted(orchestrator, "0.5", changes)))
                .extracting(Verdict::status, Verdict::detail)
                .containsExactly(Status.HELD, "everything that was planned happened");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "8 | | web never had all replicas serving: at most 0 of 3",
                "0.5 | { at: 5s, scale: web, to: 50 } | scale web to 50 at 5 s did not finish during the trial: 12 available",
                "0.5 | { at: 45s, update: web } | update web is planned for 45 s, but the trial ends at 30 s",
                "0.5 | { at: 29900ms, drain: m1 } | drain m1 at 29.9 s did not finish during the trial: 1 container left",
            })
    void whatIsNotFinishedIsSaidWithItsReason(String cpu, String changes, String reason) throws Mistakes {
        assertThat(complete(CONTAINERS.formatted("swarm", cpu, changes == null ? "" : changes)))
                .satisfies(verdict -> assertThat(verdict.status()).isEqualTo(Status.BROKEN))
                .satisfies(verdict -> assertThat(verdict.detail()).startsWith(reason));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "constant: 10/s | faults: [{ at: 20s, crash: n1 }] | crash is planned for 20 s, but the trial ends at 10 s",
                "constant: 10/s | faults: [{ at: 0s, crash: leader }, { at: 0s, crash: leader }] | crash at 0 s found no node to hit",
                "constant: 10/s | faults: [{ at: 0s, crash: leader }, { rollingRestart: leader, from: 0s, every: 4s, for: 1s }] | rolling restart at 0 s found no node",
                "constant: 10/s | faults: [{ at: 0s, crash: leader }, { at: 0s, partition: [leader, follower] }] | partition at 0 s found no node",
                "constant: 10/s | faults: [{ at: 0s, crash: leader }, { at: 0s, oneWay: { from: leader, to: others } }] | one-way partition at 0 s found no node",
                "constant: 10/s | faults: [{ at: 0s, crash: leader }, { at: 0s, topology: isolated-leader }] | partial partition at 0 s found no node",
                "constant: 10/s | faults: [{ rollingRestart: all, from: 5s, every: 4s, for: 1s }]"
                        + " | the rolling restart had not come to 1 node",
                "constant: 10/s | operator: [{ at: 12s, transfer: n2 }] | a task of the operator is planned for 12 s",
                "constant: 10/s | operator: [{ at: 5s, transfer: n3, giveUp: 1s }] | transfer to n3 at 5 s did not come about",
                "constant: 0.05/s | | no client ever began an operation",
            })
    void aGroupSaysWhatNeverHappenedToIt(String arrivals, String more, String reason) throws Mistakes {
        String group = """
                scenario: a test
                duration: 10s
                nodes: { group: { protocol: raft, count: 3, spares: [n3] } }
                workload: { arrivals: { %s } }
                %s
                """.formatted(arrivals, more == null ? "" : more);
        assertThat(complete(group))
                .satisfies(verdict -> assertThat(verdict.detail()).startsWith(reason))
                .satisfies(verdict -> assertThat(verdict.status()).isEqualTo(Status.BROKEN));
    }

    @Test
    void anUpdateThatOutlastsTheTrialIsNotDecided() throws Mistakes {
        Verdict verdict =
                complete(CONTAINERS.formatted("swarm", "0.5", "{ at: 5s, update: web, with: { start: 60s } }"));

        assertThat(verdict.status()).isEqualTo(Status.UNDECIDED);
        assertThat(verdict.detail()).startsWith("update web at 5 s did not finish during the trial: updating");
    }

    @Test
    void aServiceToWhichNothingComesIsSaid() throws Mistakes {
        assertThat(complete("""
                        scenario: a test
                        duration: 10s
                        services:
                          api: { traffic: { arrivals: { constant: 5/s } }, work: 1ms, servers: { count: 2 }, balancer: { policy: random } }
                          batch: { traffic: { arrivals: { constant: 0.01/s } }, work: 1ms, servers: { count: 2 }, balancer: { policy: random } }
                        """).detail()).isEqualTo("no request ever came to batch");
    }
}
