package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.drydock.record.Ending;
import dev.drydock.record.Ending.State;
import dev.drydock.record.RunRecord;
import dev.drydock.report.JsonReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.Endings;
import dev.drydock.verdict.RunVerdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a trial leaves the system is in its verdict, and fails it only if the scenario does not ask for it. */
class EndingsTest {
    private static RunRecord run(String text) {
        return ScenarioRun.of(new ScenarioText("test.yaml", "scenario: a test\nmeasure: { trials: 2 }\n" + text))
                .run();
    }

    private static RunRecord containers(String orchestrator, String faults, String web, String changes) {
        return run("""
                duration: 3m
                machines: { count: %d, cpu: 4, faults: [%s] }
                nodes:
                  orchestrator: %s
                  containers: { web: { replicas: 3, cpu: 1, start: 500ms, ready: 500ms, %s } }
                  changes: [%s]
                """.formatted(orchestrator.equals("compose") ? 1 : 3, faults, orchestrator, web, changes));
    }

    private static List<Ending> endings(RunRecord run) {
        return Endings.of(run.variants().getFirst());
    }

    private static void assertEnds(RunRecord run, State state, boolean fails) {
        assertThat(endings(run))
                .extracting(Ending::state, Ending::fails, Ending::trials)
                .containsExactly(tuple(state, fails, 2));
        assertThat(RunVerdict.isAsExpected(run)).isEqualTo(!fails);
    }

    @Test
    void aRunThatMeasuresNothingElseAnswersWithItsEnding() {
        RunRecord run = containers("compose", "", "exits: { after: 10s }", "");

        assertThat(Answer.of(run))
                .hasValueSatisfying(answer -> assertThat(answer).isEqualTo("web crashes, and is down at the end."));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{ at: 2s, crash: n1 } | SHORT | The group ends with only 4 of 5 members available.",
                "{ at: 2s, pause: n1 } | SHORT | The group ends with only 4 of 5 members available.",
                "{ at: 2s, isolate: n1 } | SHORT | The group ends with only 4 of 5 members available.",
                "{ at: 2s, crash: [n1, n2, n3] } | DOWN | The group is down at the end, with only 2 of 5 members.",
                "{ at: 1s, crash: n1, for: 1s }, { at: 1500ms, pause: n1 } | SHORT | The group ends with only 4 of 5 members available.",
                "{ at: 4s, crash: n1, for: 5s } | RECOVERING | The trial ends during a fault, while the group has 4 of 5 members.",
            })
    void whatTheScenarioDoesToAGroupIsSaidAndFailsNothing(String fault, State state, String sentence) {
        RunRecord run = group(fault);

        assertEnds(run, state, false);
        String checks = state == State.DOWN ? " operations were abandoned. " : " held. ";
        assertThat(RunOutcome.sentence(run, true)).contains(" checks held").endsWith(checks + sentence);
        assertThat(JsonReport.results(run, null).ending()).contains(sentence);
    }

    @Test
    void aGroupThatIsWholeAgainHasNoEnding() {
        RunRecord run = group("{ at: 1s, crash: [n1, n2, n3], for: 1s }");

        assertThat(endings(run)).isEmpty();
        assertThat(RunOutcome.sentence(run, true)).endsWith(" held.");
    }

    private static RunRecord group(String fault) {
        return run("""
                duration: 5s
                nodes: { group: { protocol: raft, count: 5 } }
                workload: { arrivals: { constant: 10/s } }
                faults: [%s]
                """.formatted(fault));
    }

    /** A member's container moves to the spare machine when its own is drained, and stays there. */
    private static RunRecord drained(String volume, String more) {
        return run("""
                duration: 40s
                machines: { count: 4 }
                nodes:
                  orchestrator: swarm
                  group: { protocol: raft, count: 3, containers: store, volume: %s }
                  containers: { store: { replicas: 3 } }
                  changes: [{ at: 10s, drain: m1 }, { at: 15s, drain: m2 }%s]
                """.formatted(volume, more));
    }

    @Test
    void aMemberThatNeverReturnsToItsDiskFailsTheRun() {
        String back = ", { at: 25s, activate: m1 }, { at: 25s, activate: m2 }";
        RunRecord run = drained("local", back);

        assertThat(endings(run)).isNotEmpty().allMatch(Ending::fails);
        assertThat(RunOutcome.word(run)).isEqualTo("Failed.");
        assertThat(Answer.of(run).orElseThrow()).startsWith("The group ").contains("stays out: its disk is on");
        assertThat(endings(drained("network", back))).isEmpty();
    }

    @Test
    void aMemberThatAFaultOfItsMachineDisplacesIsOnlySaid() {
        RunRecord run = run("""
                duration: 80s
                machines: { count: 3, faults: [{ at: 10s, crash: m1, for: 40s }] }
                nodes:
                  orchestrator: swarm
                  group: { protocol: raft, count: 3, containers: store }
                  containers: { store: { replicas: 3 } }
                """);

        assertEnds(run, State.SHORT, false);
        assertThat(endings(run).getFirst().reason()).contains("stays out: its disk is on m1");
    }

    @Test
    void aMemberWhoseMachineStaysDrainedFailsNothing() {
        RunRecord run = drained("local", "");

        assertThat(endings(run)).isNotEmpty().noneMatch(Ending::fails);
        assertThat(RunVerdict.isAsExpected(run)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubernetes", "swarm", "compose", "{ placement: spread }"})
    void aNewVersionThatCrashesAfterItsUpdateFailsTheRun(String orchestrator) {
        RunRecord run = containers(orchestrator, "", "", "{ at: 10s, update: web, with: { exits: { after: 50s } } }");

        assertEnds(run, State.CRASHING, true);
        assertThat(Answer.of(run).orElseThrow()).startsWith("The new version of web ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "exits: { after: 50s, code: 0 } | CRASHING",
                "sickens: { after: 50s } | DOWN",
                "sickens: { after: 30s }, probes: { liveness: { period: 2s } } | CRASHING",
            })
    void otherWaysInWhichANewVersionFails(String with, State state) {
        assertEnds(containers("kubernetes", "", "", "{ at: 10s, update: web, with: { " + with + " } }"), state, true);
    }

    @Test
    void crashesThatTheScenarioHadAllAlongAreOnlySaid() {
        RunRecord run = containers("kubernetes", "", "exits: { after: 50s }", "{ at: 10s, update: web }");

        assertEnds(run, State.CRASHING, false);
        assertThat(RunOutcome.sentence(run, true)).endsWith(" web keeps crashing.");
    }

    @Test
    void aRollbackEndsACrashLoop() {
        String changes = "{ at: 10s, update: web, with: { exits: { after: 20s } } }, { at: 100s, rollback: web }";

        assertThat(endings(containers("kubernetes", "", "", changes))).isEmpty();
    }

    @Test
    void aVersionThatFailsAfterTheTrialIsSaid() {
        assertEnds(
                containers("swarm", "", "", "{ at: 10s, update: web, with: { exits: { after: 1h } } }"),
                State.DUE,
                false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubernetes", "swarm", "compose", "{ placement: spread }"})
    void anUpdateThatIsUnderWayIsUndecided(String orchestrator) {
        RunRecord run = containers(orchestrator, "", "", "{ at: 170s, update: web, with: { start: 30s } }");

        assertEnds(run, State.UNFINISHED, false);
        assertThat(RunOutcome.word(run)).isEqualTo("Undecided.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubernetes", "swarm", "{ placement: spread }"})
    void anUpdateThatFitsNowhereIsStuckHoweverYoung(String orchestrator) {
        assertEnds(containers(orchestrator, "", "", "{ at: 170s, update: web, with: { cpu: 8 } }"), State.STUCK, true);
    }

    @Test
    void replicasThatDoNotReturnWithTheirMachineFailTheRun() {
        String reboot = "{ at: 20s, crash: m1, for: 10s }";

        assertEnds(containers("compose", reboot, "restart: no", ""), State.DOWN, true);
        assertThat(endings(containers("compose", reboot, "restart: always", "")))
                .isEmpty();
    }

    @Test
    void replicasOnAMachineThatStaysAwayFailNothing() {
        assertEnds(containers("kubernetes", "{ at: 20s, crash: all }", "", ""), State.DOWN, false);
    }

    @Test
    void aRestartThatIsUnderWayFailsNothing() {
        assertEnds(
                containers("compose", "{ at: 170s, crash: m1, for: 9800ms }", "restart: always", ""),
                State.RECOVERING,
                false);
    }

    @Test
    void aServiceWithoutServersIsSaidForTheVariantsThatHaveNone() {
        RunRecord run = run("""
                duration: 5s
                services:
                  api:
                    traffic: { arrivals: { constant: 5/s } }
                    work: 1ms
                    balancer: { policy: random }
                    servers: { count: 2, faults: [{ at: 2s, crash: [s1, s2] }] }
                sweep: { services.api.servers.count: [2, 3] }
                """);

        assertThat(RunVerdict.isAsExpected(run)).isTrue();
        assertThat(RunOutcome.sentence(run, true))
                .containsPattern("With `count: 2`, api is down at the end, with no server that answers\\.$");
    }
}
