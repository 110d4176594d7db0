package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.CheckedTrial;
import dev.drydock.record.Checks;
import dev.drydock.record.Exchange;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workloads kafka, txn-list-append and txn-rw-register, from the scenario file to the verdict. */
class LogsAndTransactionsTest {
    private static final Protocols PROTOCOLS = Protocols.with(List.of(Path.of("src/test/resources/workload-guests")));

    private static CheckedTrial trial(String workload, String flaw) {
        String text = """
                scenario: x
                duration: 2s
                network: { latency: 1ms, ordered: true }
                nodes: { group: { protocol: store, count: 3 }, store: { flaw: %s } }
                workload: { %s%s }
                """.formatted(
                        flaw,
                        workload.contains("requests") ? "" : "arrivals: { closed: { clients: 6, think: 30ms } }, ",
                        workload);
        ScenarioRun run = ScenarioRun.of(new ScenarioText("x.yaml", text), List.of(), PROTOCOLS);
        return TrialChecks.of(Trials.run(run.loaded().scenario().trial(PROTOCOLS), 1, 1));
    }

    private static Verdict verdict(CheckedTrial trial) {
        return trial.record().verdicts().stream()
                .filter(verdict -> Checks.OF_ANSWERS.contains(verdict.name()))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "none, HELD, in order and without gaps",
        "stale, HELD, in order and without gaps",
        "local, BROKEN, 'two messages at one offset: '",
        "refuses, BROKEN, 'refused message: '",
        "skips, BROKEN, 'skipped message: '",
        "repeats, BROKEN, 'poll out of order: '",
        "hides-the-last, BROKEN, 'lost message: '",
        "commits-all, BROKEN, 'committed too far: '",
        "deaf, BROKEN, n2 never answered a final poll"
    })
    void rightLogsPassAndWrongOnesFail(String flaw, Verdict.Status status, String how) {
        Verdict verdict = verdict(trial("kind: kafka", flaw));

        assertThat(verdict.detail()).contains(how);
        assertThat(verdict.status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({
        "txn-list-append, strict-serializable, none, HELD, strict-serializable holds",
        "txn-list-append, serializable, stale, HELD, serializable holds",
        "txn-list-append, strict-serializable, stale, BROKEN, not strict-serializable",
        "txn-list-append, read-committed, local, BROKEN, not read-committed",
        "txn-list-append, read-committed, refuses, BROKEN, G1a",
        "txn-list-append, read-uncommitted, drops-a-step, BROKEN, must repeat its steps",
        "txn-rw-register, strict-serializable, none, HELD, strict-serializable holds",
        "txn-rw-register, read-committed, local, HELD, read-committed holds",
        "txn-rw-register, snapshot-isolation, local, BROKEN, not snapshot-isolation",
        "txn-rw-register, strict-serializable, stale, BROKEN, not strict-serializable",
        "txn-rw-register, read-committed, echoes, UNDECIDED, no transaction read what another one wrote",
        "txn-rw-register, read-committed, none, HELD, The history is even serializable",
        "txn-rw-register, read-committed, refuses, BROKEN, G1a"
    })
    void transactionsAreJudgedAtTheirLevel(String kind, String level, String flaw, Verdict.Status status, String how) {
        Verdict verdict = verdict(trial("kind: " + kind + ", consistency: " + level, flaw));

        assertThat(verdict.detail()).contains(how);
        assertThat(verdict.status()).isEqualTo(status);
    }

    @Test
    void aPassSaysHowLittleContentionItHad() {
        String two = "kind: kafka, requests: [{ at: 1s, to: n2, send: send a 1 }, { at: %s, to: n3, send: send %s 2 }]";

        assertThat(verdict(trial(two.formatted("1001ms", "a"), "none")).detail())
                .contains("Only 1 send overlapped", "raise the rate");
        assertThat(verdict(trial(two.formatted("1001ms", "b"), "none")).detail())
                .contains("No send overlapped");
        assertThat(verdict(trial(two.formatted("1500ms", "a"), "none")).caveat().orElseThrow())
                .contains("No send overlapped");
    }

    @Test
    void aWeakPassIsToldEvenIfTheQuestionIsAboutAMeasure() {
        String text = """
                scenario: x
                duration: 2s
                nodes: { group: { protocol: store, count: 3 } }
                workload: { kind: kafka, requests: [{ at: 1s, to: n2, send: send a 1 }, { at: 1500ms, to: n3, send: send a 2 }] }
                measure: { trials: 1 }
                answer: throughput
                """;

        assertThat(Answer.of(ScenarioRun.of(new ScenarioText("x.yaml", text), List.of(), PROTOCOLS)
                                .run())
                        .orElseThrow())
                .contains("throughput", "send overlapped");
    }

    @Test
    void aClientGoesOnAfterADefiniteError() {
        List<Exchange> all = trial("kind: txn-list-append", "refuses").history().exchanges();

        assertThat(all).anyMatch(each -> each.outcome() == Outcome.FAIL).allMatch(each -> each.process() < 6);
    }

    @Test
    void readsAloneAreNoEvidence() {
        assertThat(verdict(trial("kind: txn-list-append, operations: { read: 100% }", "local"))
                        .status())
                .isEqualTo(Verdict.Status.UNDECIDED);
    }

    @Test
    void aPollAndItsCommitAreOneOperation() {
        CheckedTrial trial = trial("kind: kafka, activeKeys: 1, writesPerKey: 5", "none");
        List<Exchange> all = trial.history().exchanges();

        Exchange poll = all.stream()
                .filter(each -> each.request().equals("poll") && !each.answer().isEmpty())
                .findFirst()
                .orElseThrow();
        assertThat(all)
                .anyMatch(each -> each.request().equals("commit_offsets")
                        && each.process() == poll.process()
                        && each.invokedNanos() == poll.completedNanos());
        assertThat(all.stream().filter(each -> each.request().equals("send")).map(Exchange::value))
                .startsWith("0 1", "0 2", "0 3", "0 4", "0 5", "1 1");
        assertThat(trial.record().measures()).containsEntry("successShare", 1.0).containsEntry("lostValues", 0.0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka           | send a 7           | offset 10
            kafka           | poll a:0 b:3       | ''
            txn-list-append | txn append 1 5,r 1 | append 1 5, r 1 [5]
            txn-rw-register | txn r 1, w 1 5     | r 1 nil, w 1 5
            """)
    void requestsCanBeListed(String kind, String send, String answer) {
        CheckedTrial trial =
                trial("kind: %s, requests: [{ at: 1s, to: n2, send: '%s' }]".formatted(kind, send), "none");

        Exchange first = trial.history().exchanges().getFirst();
        assertThat(first.request() + " " + first.value()).isEqualToIgnoringWhitespace(send);
        assertThat(first.answer()).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka           | poll a             | must be send KEY NUMBER, poll KEY:OFFSET
            txn-list-append | txn w 1 5          | such as 'txn r 1, append 1 5'
            txn-rw-register | txn w 1 5, w 1 5   | is listed twice
            """)
    void aMistakeInAListedRequestIsNamed(String kind, String send, String how) {
        assertThatThrownBy(() ->
                        trial("kind: %s, requests: [{ at: 1s, to: n2, send: '%s' }]".formatted(kind, send), "none"))
                .hasMessageContaining(how);
    }
}
