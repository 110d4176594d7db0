package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.fleet.local.LocalFleet;
import dev.drydock.record.Checks;
import dev.drydock.record.Ending;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.MonitorFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.Endings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks and expectations of a live trial end as those of its simulated twin, in scenarios whose outcome does not depend on timing. */
@Tag("process")
class VerdictTwinsTest {
    @TempDir
    Path folder;

    /** Every request times out before its work is done, so no call is made. */
    @Test
    void aServiceThatIsOnlyCalledNeedsNoRequest() {
        assertTwins("""
                duration: 3s
                services:
                  api:
                    traffic: { arrivals: { constant: 1/s } }
                    work: 1s
                    servers: { speed: 0.001 }
                    balancer: { policy: random }
                    caller: { timeout: 100ms }
                    calls: [{ service: db }]
                  db: { work: 1ms, balancer: { policy: random } }
                """, Verdict.Status.HELD);
    }

    @Test
    @Tag("long")
    void clientsThatWaitForeverLeaveTheTrialIncomplete() {
        assertTwins("""
                duration: 5s
                services:
                  api:
                    traffic: { arrivals: { closed: { clients: 2, think: 10ms } } }
                    work: 5ms
                    servers: { faults: [{ at: 1s, for: 2s, blackHole: s1 }] }
                    balancer: { policy: random }
                """, Verdict.Status.BROKEN);
    }

    @Test
    @Tag("long")
    void requestsAndCallsOutlastALongFault() {
        assertTwins("""
                duration: 36s
                services:
                  api:
                    traffic: { arrivals: { closed: { clients: 2, think: 100ms } } }
                    work: 1ms
                    balancer: { policy: random }
                    calls: [{ service: db }]
                  db: { work: 1ms, servers: { faults: [{ at: 1s, for: 33s, pause: s1 }] }, balancer: { policy: random } }
                """, Verdict.Status.HELD);
    }

    @Test
    void aRunningGroupHasOutagesBeforeItsFirstAnswer() {
        assertTwins("""
                duration: 6s
                measure: { warmup: 0s, start: running }
                nodes: { group: { protocol: raft, count: 1 } }
                workload: { arrivals: { trace: { times: [2s, 5.5s, 5.9s] } } }
                faults: [{ at: 0s, for: 5s, pause: n1 }]
                expect: [outage > 2.5s, unavailability > 4s]
                """, Verdict.Status.HELD);
    }

    @Test
    void aFaultThatOutlastsTheTrialIsNoLateDisturbance() {
        assertTwins("""
                duration: 4s
                nodes: { group: { protocol: raft, count: 1 } }
                workload: { arrivals: { constant: 10/s } }
                faults: [{ at: 0s, for: 60s, slowDisk: n1, factor: 2 }]
                expect: [progress]
                """, Verdict.Status.HELD);
    }

    /** The new members have no majority, so the change is never committed. */
    @Test
    @Tag("long")
    void aChangeOfMembersThatCostsTheMajorityExcusesAStall() {
        assertTwins("""
            duration: 10s
            measure: { warmup: 0s, start: running }
            nodes: { group: { protocol: raft, count: 3, leader: n1 }, raft: { electionTimeout: 1s..2s } }
            workload: { arrivals: { constant: 10/s }, operations: { write: 100% }, timeout: 500ms, giveUp: 1s }
            faults: [{ at: 3s, crash: n3 }]
            operator: [{ at: 4s, remove: n2, giveUp: 2s }]
            """, Verdict.Status.BROKEN);
    }

    /** The mean is that of 8 s and almost 0 s. */
    @Test
    @Tag("long")
    void aFaultOfSeveralNodesHasOneRecovery() {
        assertTwins("""
                duration: 16s
                nodes: { group: { protocol: raft, count: 3 } }
                workload: { arrivals: { constant: 5/s } }
                faults: [{ at: 2s, for: 8s, pause: all }, { at: 14s, for: 100ms, slowDisk: n1, factor: 2 }]
                expect: [recovery > 3.5s, recovery < 5.8s]
                """, Verdict.Status.HELD);
    }

    @Test
    void theCallsOfAFrozenServerAreAnswered() {
        assertCallsAreAnswered("{ timeout: 500ms }");
    }

    @Test
    @Tag("long")
    void theCallsOfAFrozenServerAreAnsweredWhileItsClientsWaitInVain() {
        assertCallsAreAnswered("{ tell: false }");
    }

    private void assertCallsAreAnswered(String caller) {
        assertTwins("""
                duration: 4s
                services:
                  api:
                    traffic: { arrivals: { constant: 2/s } }
                    work: 1ms
                    servers: { faults: [{ at: 2.2s, pause: s1 }] }
                    balancer: { policy: random }
                    caller: %s
                    calls: [{ service: db }]
                  db: { work: 4.5s, servers: { cores: 8 }, balancer: { policy: random } }
                expect: [db.lost < 1%%]
                """.formatted(caller), Verdict.Status.HELD);
    }

    /** Requests are lost once they are five times as old as the slowest answer. */
    @Test
    @Tag("long")
    void lostRequestsAreNoBacklogBesideSlowAnswers() {
        assertTwins("""
                duration: 40s
                services:
                  api:
                    traffic: { arrivals: { constant: 10/s } }
                    work: 1ms
                    servers: { count: 2, faults: [{ at: 1s, for: 6.5s, pause: s1 }, { at: 10s, blackHole: s2 }] }
                    balancer: { policy: round-robin }
                expect: [overloaded < 1]
                """, Verdict.Status.HELD);
    }

    /** The client of db sends at 4 s, after the fault. */
    @Test
    @Tag("long")
    void lostCallsAreNoStuckClients() {
        assertTwins("""
                duration: 5s
                services:
                  api:
                    traffic: { arrivals: { constant: 5/s } }
                    work: 1ms
                    balancer: { policy: random }
                    caller: { timeout: 200ms }
                    calls: [{ service: db }]
                  db:
                    traffic: { arrivals: { closed: { clients: 1, think: 4s } } }
                    work: 1ms
                    servers: { faults: [{ at: 0s, for: 2s, blackHole: s1 }] }
                    balancer: { policy: random }
                """, Verdict.Status.HELD);
    }

    /** The group commits ten writes a second. */
    @Test
    @Tag("long")
    void aSpikeThatIsOverLeavesNoGroupOverloaded() {
        assertTwins("""
                duration: 20s
                measure: { warmup: 0s, start: running }
                network: { latency: 50ms }
                nodes:
                  group: { protocol: raft, count: 2 }
                  raft: { maxEntriesPerAppend: 1, maxInflightAppends: 1, electionTimeout: 2s..3s, heartbeat: 500ms }
                workload:
                  arrivals: { spike: { rate: 1/s, peak: 25/s, at: 10s, for: 8s } }
                  operations: { write: 100% }
                  timeout: 60s
                  giveUp: 60s
                expect: [overloaded < 1]
                """, Verdict.Status.HELD);
    }

    /** 40 requests arrive before the pause, and 80 during it. */
    @Test
    void aServerThatEndsFrozenBeginsNoMoreOperations() {
        assertTwins("""
                duration: 6s
                measure: { warmup: 0s, start: running }
                nodes: { group: { protocol: raft, count: 1 } }
                services:
                  api:
                    traffic: { arrivals: { constant: 20/s } }
                    work: 100us
                    servers: { faults: [{ at: 2s, for: 60s, pause: s1 }] }
                    balancer: { policy: random }
                    caller: { timeout: 500ms, tell: false }
                    calls: [{ service: group, operations: { write: 100% } }]
                expect: [operations.ok < 80]
                """, Verdict.Status.HELD);
    }

    /** Clients that it refused would keep asking it, although the others have a new leader. */
    @Test
    @Tag("long")
    void aHaltedNodeIsAsSilentAsACrashedOne() {
        assertTwins("""
                duration: 10s
                measure: { warmup: 0s, start: running }
                nodes: { group: { protocol: raft, count: 3, leader: n1 }, raft: { electionTimeout: 1s..2s } }
                workload: { arrivals: { constant: 10/s }, operations: { write: 100% }, timeout: 6s, giveUp: 20s }
                faults: [{ at: 2s, fullDisk: n1 }]
                expect: [lost.operations < 5%]
                """, Verdict.Status.HELD);
    }

    /** The second write is committed after 32 s. */
    @Test
    @Tag("long")
    void aNodeKeepsARequestAsLongAsItsClientWaits() {
        assertTwins("""
                duration: 4s
                measure: { warmup: 0s, start: running }
                nodes: { group: { protocol: raft, count: 2, leader: n1 }, raft: { checkQuorum: false, electionTimeout: 200s..300s } }
                workload: { arrivals: { trace: { times: [0s, 3.9s] } }, operations: { write: 100% }, timeout: 45s, giveUp: 45s }
                faults: [{ at: 2s, for: 34s, pause: n2 }]
                expect: [lost.operations < 1%]
                """, Verdict.Status.HELD);
    }

    /** The fault is over before the controller has read that the node halted. */
    @Test
    @Tag("long")
    void aNodeRestartsAfterTheBriefestFullDisk() {
        assertTwins("""
                duration: 15s
                measure: { warmup: 0s, start: running }
                nodes: { group: { protocol: raft, count: 1 } }
                workload: { arrivals: { constant: 200/s }, operations: { write: 100% }, timeout: 500ms, giveUp: 1s }
                faults: [{ at: 3s, for: 10ms, fullDisk: n1 }]
                expect: [progress]
                """, Verdict.Status.HELD);
    }

    /** The request, the round among the nodes and the answer take 4 times 400 ms. */
    @Test
    @Tag("long")
    void theOperatorIsAnOrdinaryClient() {
        assertTwins("""
                duration: 8s
                measure: { warmup: 0s, start: running }
                network: { latency: 200ms }
                nodes: { group: { protocol: raft, count: 3, leader: n1 }, raft: { electionTimeout: 5s..6s } }
                faults: [{ at: 2s, network: { slower: 2 } }]
                operator: [{ at: 5s, transfer: n1, giveUp: 1.5s }]
                """, Verdict.Status.BROKEN);
    }

    /** 3 % of the requests fail, but they take 15 ms of the 25 ms that a request takes on average. */
    @Test
    @Tag("long")
    void aClosedLoopThatMostlyWaitsForTimeoutsHasNotRecovered() {
        assertTwins("""
                duration: 10s
                services:
                  api:
                    traffic: { arrivals: { closed: { clients: 8 } } }
                    work: 10ms
                    servers: { cores: 8, faults: [{ leak: s1, share: 3% }] }
                    balancer: { policy: random }
                    caller: { timeout: 500ms }
                expect: [recovered < 0.5]
                """, Verdict.Status.HELD);
    }

    /** A follower that is frozen holds up only those who ask it. */
    @Test
    @Tag("long")
    void theClientsOfARunningGroupKnowItsLeader() {
        assertTwins("""
                duration: 4s
                measure: { warmup: 0s, start: running }
                nodes: { group: { protocol: raft, count: 3, leader: n3 }, raft: { electionTimeout: 3s..4s } }
                workload: { arrivals: { constant: 10/s }, operations: { write: 100% }, timeout: 3s, giveUp: 3s }
                faults: [{ at: 0s, pause: n1 }]
                expect: [lost.operations < 1%]
                """, Verdict.Status.HELD);
    }

    @Test
    @Tag("long")
    void aRunningStartAwaitsASlowElection() {
        assertTwins("""
                duration: 3s
                measure: { warmup: 0s, start: running }
                nodes: { group: { protocol: raft, count: 1 }, raft: { electionTimeout: 26s..27s } }
                workload: { arrivals: { constant: 10/s }, timeout: 500ms, giveUp: 1s }
                expect: [progress]
                """, Verdict.Status.HELD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash: s1", "crash: s1, for: 60s", "sinkhole: s1"})
    void aServiceWithoutServersSaysSoAtTheEnd(String fault) {
        assertTwins("""
                duration: 3s
                services:
                  api:
                    traffic: { arrivals: { constant: 10/s } }
                    work: 1ms
                    servers: { faults: [{ at: 1s, %s }] }
                    balancer: { policy: random }
                """.formatted(fault), Verdict.Status.HELD);
    }

    @Test
    @Tag("long")
    void aNodeThatIsStillBeingAddedIsNotMissed() {
        assertTwins("""
                duration: 5s
                nodes: { group: { protocol: raft, count: 2, spares: n2 } }
                faults: [{ at: 1s, crash: n2 }]
                operator: [{ at: 2s, add: n2, giveUp: 60s }]
                """, Verdict.Status.BROKEN);
    }

    @Test
    @Tag("long")
    void aSpareThatRestartsBringsNoMemberBack() {
        assertTwins("""
                duration: 5s
                nodes: { group: { protocol: raft, count: 3, spares: n3 } }
                faults: [{ at: 1s, crash: n2 }, { at: 1s, crash: n3 }, { at: 4.8s, restart: n3 }]
                """, Verdict.Status.HELD);
    }

    /** Only live runs have this check. */
    @ParameterizedTest
    @CsvSource({"false, HELD, HELD", "true, BROKEN, UNDECIDED"})
    void durabilityHoldsOnlyIfNoWriteIsLost(boolean wipe, Verdict.Status linearizable, Verdict.Status durable) {
        assertThat(checks(live("""
                duration: 4s
                nodes: { group: { protocol: raft, count: 1 } }
                workload: { arrivals: { constant: 10/s }, operations: { write: 100%% }, keys: { uniform: 1000 } }
                faults: [{ at: 3s, for: 100ms, crash: n1, wipe: %s }]
                """.formatted(wipe))))
                .containsEntry(Checks.LINEARIZABLE, linearizable)
                .containsEntry(Checks.DURABLE, durable);
    }

    @Test
    @Tag("long")
    void durabilityNeedsAnAcknowledgedWrite() {
        assertThat(checks(live("""
                duration: 3s
                nodes: { group: { protocol: raft, count: 2 }, raft: { electionTimeout: 2s..3s } }
                workload: { arrivals: { constant: 5/s }, operations: { write: 100% }, timeout: 500ms, giveUp: 1s }
                faults: [{ at: 0s, pause: n2 }]
                """))).containsEntry(Checks.DURABLE, Verdict.Status.UNDECIDED);
    }

    private void assertTwins(String text, Verdict.Status complete) {
        RunRecord simulated = scenario(text).withTrials(List.of(1)).run();
        RunRecord live = live(text);

        assertThat(checks(live)).containsEntry(Checks.COMPLETE, complete).allSatisfy((name, status) -> {
            if (!name.equals(Checks.DURABLE)) {
                assertThat(checks(simulated)).containsEntry(name, status);
            }
        });
        assertThat(endings(live)).isEqualTo(endings(simulated));
        assertThat(List.of(simulated, live))
                .flatMap(run -> run.variants().getFirst().expectations())
                .allSatisfy(each -> assertThat(each.status()).as("%s", each).isEqualTo(Verdict.Status.HELD));
    }

    private static List<Ending> endings(RunRecord run) {
        return Endings.of(run.variants().getFirst());
    }

    private static Map<String, Verdict.Status> checks(RunRecord run) {
        return run.variants().getFirst().trials().getFirst().verdicts().stream()
                .collect(Collectors.toMap(Verdict::name, Verdict::status));
    }

    private static ScenarioRun scenario(String text) {
        String measure = text.contains("measure:") ? "" : "measure: { warmup: 0s }\n";
        return ScenarioRun.of(new ScenarioText("test", "scenario: a test\n" + measure + text));
    }

    private RunRecord live(String text) {
        ScenarioRun scenario = scenario(text);
        try (LiveMonitor monitor =
                new LiveMonitor(new MonitorFiles(new RunFolder(folder)), scenario, "test", line -> {})) {
            LiveTrials live = new LiveTrials(
                    () -> new LocalFleet(List.of(), note -> {}), LiveTrialPlanTest.OPTIONS, monitor, step -> {});
            Runner runner = scenario.runnerOn(live, 1);
            runner.run(1);
            return scenario.record(runner);
        }
    }
}
