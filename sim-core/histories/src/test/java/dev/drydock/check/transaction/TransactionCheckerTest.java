package dev.drydock.check.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.drydock.record.Anomaly;
import dev.drydock.record.Dependency;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionCheckerTest {
    private static TransactionResult check(String history) {
        return check(Txn.parse(history.split("\\|")));
    }

    private static TransactionResult check(List<Txn> all) {
        return TransactionChecker.check(Txn.history(all), List.of(), one -> "number " + one);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            w x 1 | r x 7; a value that was never written (garbage-read); none
            a x 1 | r x [1 1]; duplicate append (duplicate-elements); none
            a x 1, a y 2 | a x 2, a y 1 | r x [1 2], r y [1 2]; dirty write (G0); none
            fail: w x 1 | r x 1; aborted read (G1a); read-uncommitted
            fail: a x 1 | a x 2 | r x [1 2]; aborted read (G1a); read-uncommitted
            w x 1, w x 2 | r x 1; intermediate read (G1b); read-uncommitted
            w x 1, r y 1 | w y 1, r x 1; circular information flow (G1c); read-uncommitted
            r x 1, w x 1; future read; read-uncommitted
            a x 1 | a x 2 | r x [1] | r x [2]; incompatible order; read-uncommitted
            a x 1, a x 2 | r x [2]; appends out of order (incompatible-order); read-uncommitted
            w x 1, r x nil; internal inconsistency (internal); read-committed
            w x 1 | w x 2 | r x 1, r x 2; non-repeatable read (internal); read-committed
            r x nil, w x 1 | r x nil, w x 2; lost update (G-single); read-committed
            a x 1 | r x [], a x 2 | r x [1 2]; lost update (G-single); read-committed
            info: a x 1, a y 1 | r x [], r y [1]; read skew (G-single); read-committed
            w x 1, w y 1 | w x 2, w y 2 | r x 1, r y 2; read skew (G-single); read-committed
            w x 1, w z 1 | r z 1, w x 2, w y 1 | r x 1, r y 1, w x 3; read skew (G-single); read-committed
            w x 1 | w y 1 | r x 1, r y nil | r x nil, r y 1; long fork (G-nonadjacent); read-committed
            r x nil, w y 1 | r y nil, w x 1; write skew (G2-item); snapshot-isolation
            w x 1 |then| w x 2 |then| r x 1; stale read (G-single-realtime); serializable
            r x 1 |then| w x 1; read from the future (G1c-realtime); serializable
            a x 1 |then| a x 2 |then| r x [2 1]; writes out of order (G0-realtime); serializable
            """)
    void namesTheAnomalyAndTheStrongestLevel(String history, String title, String strongest) {
        TransactionResult result = check(history);
        assertThat(result.anomalies()).extracting(Anomaly::title).containsExactly(title);
        assertThat(result.strongest().map(IsolationLevel::word).orElse("none")).isEqualTo(strongest);
        assertThat(result.strongestHeld()).isEqualTo(result.strongest());
        assertThat(check(history)).isEqualTo(result);
    }

    @Test
    void explainsACycleWithTheReadsThatShowIt() {
        assertThat(check("a x 1, r y [1] | a x 2, a y 1 | r x [1 2]")
                        .anomalies()
                        .getFirst()
                        .text())
                .isEqualTo(
                        "circular information flow (G1c): T1 appended 1 to x before T2 appended 2 to x, since T3 read"
                                + " x = [1, 2]. T1 read y = [1], with the 1 that T2 appended. So T1 comes before T2, which comes"
                                + " before T1: a cycle. T1 is number 0; T2 is number 1; T3 is number 2");
    }

    @Test
    void explainsEachOrderOfWritesThatTheHistoryHides() {
        Anomaly stale = check("w x 1 |then| w x 2 |then| r x 1").anomalies().getFirst();
        assertThat(stale.sentences())
                .containsExactly(
                        "The history does not show the order of some writes, but every order gives a cycle. There are 2 cases.",
                        "Case 1: suppose that T3 wrote x = 1 before T1 wrote x = 2.",
                        "T1 ended before T2 began.",
                        "T2 read x = 1, which in this case is older than T1's 2.",
                        "So T1 comes before T2, which comes before T1: a cycle.",
                        "Case 2: suppose that T1 wrote x = 2 before T3 wrote x = 1.",
                        "T3 ended before T1 began.",
                        "In this case T1 wrote x = 2 before T3 wrote x = 1.",
                        "So T3 comes before T1, which comes before T3: a cycle.");
        assertThat(stale.edges()).extracting(Dependency::assumed).containsExactly(false, true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            fail: w x 1 | info: r x nil; no transaction committed
            w x 1 | w x 2; no committed transaction read anything
            r x nil; no transaction wrote anything
            w x 1 | w x 1 | r x 1, r y nil; 1 of 2 keys was left out: 1 was written to x twice
            w x 1 | a x 2 | r x 1; x is both a list and a register
            """)
    void saysWhyNothingIsChecked(String history, String why) {
        assertThat(check(history).levels()).allSatisfy(level -> {
            assertThat(level.verdict().status()).isEqualTo(Verdict.Status.UNDECIDED);
            assertThat(level.verdict().detail()).contains(why);
        });
    }

    @Test
    void anAppendThatNoReadShowsIsMissing() {
        Anomaly missing = check("a x 1 |then| a x 2 |then| a x 3 |then| r x [1 3]")
                .anomalies()
                .getFirst();
        assertThat(missing.name()).isEqualTo("missing append");
        assertThat(missing.text()).contains("no read shows its 2 in x").doesNotContain("3 to x before");
        assertThat(missing.transactions().getLast().decisive()).containsExactly(0);
        assertThat(check("a x 1, a y 2 | a x 2, a y 1 | r x [1], r y [1]").anomalies())
                .extracting(Anomaly::name)
                .contains("missing append");
    }

    @Test
    void sentencesKeepTheOrderOfStepsAndMarkThem() {
        assertThat(check("a x 1, r x [1] | r x [], a x 2")
                        .anomalies()
                        .getFirst()
                        .sentences())
                .contains("T1 appended 1 to x, and then read x = [1].");
        assertThat(check("a x 1 | r x [], r y [], r x [1]")
                        .anomalies()
                        .getFirst()
                        .transactions()
                        .getFirst()
                        .decisive())
                .containsExactly(0, 2);
    }

    @Test
    void prefersTheSimplestProofAnywhereInTheHistory() {
        String longer = "w a 1, w b 1 | w a 2, w c 1 | r b 1, w d 1 | r c 1, w e 1 | r d 1, r a 2" + " | r e 1, r a 1";
        String simple = "w x 1, w y 1 | w x 2, r y 1, w z 1 | r x 1, r z 1";
        for (String history : List.of(longer + "|then|" + simple, simple + "|then|" + longer)) {
            assertThat(check(history).against(IsolationLevel.SNAPSHOT_ISOLATION))
                    .isNotEmpty()
                    .allSatisfy(anomaly -> assertThat(anomaly.transactions()).hasSizeLessThanOrEqualTo(3));
        }
    }

    @Test
    void findsAnomaliesBesideAKeyThatIsLeftOut() {
        assertThat(check("w z 1, r x nil, w y 1 | w z 1, r y nil, w x 1")
                        .verdict(IsolationLevel.SERIALIZABLE)
                        .detail())
                .isEqualTo("write skew (G2-item)");
    }

    @Test
    void acceptsASecondAttemptWithTheSameValues() {
        for (String history :
                List.of("fail: a x 1, a x 2 | a x 1, a x 2 | r x [1 2]", "w x 1 | fail: w x 1, w x 2 | r x 1")) {
            assertThat(check(history).strongestHeld()).contains(IsolationLevel.STRICT_SERIALIZABLE);
        }
    }

    @Test
    void needsTimesOnlyForRealTime() {
        long none = TransactionHistory.NO_TIME;
        TransactionResult result = check(Txn.parse("w x 1", "r x nil").stream()
                .map(one -> new Txn(one.session(), none, none, one.outcome(), one.steps()))
                .toList());
        assertThat(result.verdict(IsolationLevel.SERIALIZABLE).detail())
                .isEqualTo("a serial order explains 2 transactions");
        assertThat(result.verdict(IsolationLevel.STRICT_SERIALIZABLE))
                .isEqualTo(Verdict.notChecked("strict-serializable", "times are missing for 2 committed transactions"));
    }

    @Test
    void prefersAShortCycleAndSkipsTheAppendsInBetween() {
        String appends = IntStream.rangeClosed(2, 20).mapToObj(i -> "a x " + i).collect(Collectors.joining("|"));
        String all = IntStream.rangeClosed(1, 21).mapToObj(String::valueOf).collect(Collectors.joining(" "));
        Anomaly anomaly = check("a x 1, r y [1]|" + appends + "|a x 21, a y 1|r x [" + all + "]")
                .anomalies()
                .getFirst();
        assertThat(anomaly.edges()).hasSize(2);
        assertThat(anomaly.sentences().getFirst()).endsWith("since T3 read x = [1, ..., 19, 20, 21].");
        assertThat(check("w a 1, r c 1 | w b 1, r a 1 | w c 1, r b 1, r d 1 | w d 1, r c 1")
                        .anomalies()
                        .getFirst()
                        .transactions())
                .extracting(Anomaly.Participant::number)
                .containsExactly(2, 3);
    }

    @Test
    @Tag("simulation")
    void followsACycleThatIsDeeperThanAnyStack() {
        int count = 30_000;
        List<Txn> ring = IntStream.range(0, count)
                .mapToObj(i ->
                        new Txn(i, 0, 1, Outcome.OK, List.of(Access.write(i, 1), Access.read((i + 1) % count, 1))))
                .toList();
        assertThat(check(ring).anomalies().getFirst().edges()).hasSize(count);
    }

    @Test
    void refusesImpossibleEnds() {
        TransactionHistory history = new TransactionHistory();
        int transaction = history.begin(0, 5);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> history.end(transaction, Outcome.OK, 4, List.of()))
                .withMessageContaining("begins at 5 and ends at 4");
        history.end(transaction, Outcome.OK, 5, List.of());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> history.end(transaction, Outcome.OK, 6, List.of()))
                .withMessageContaining("ends twice");
    }
}
