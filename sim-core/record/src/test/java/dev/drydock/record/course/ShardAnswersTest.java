package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Action;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Shards with few operations are not blamed for the pauses between them, nor for bad luck. */
class ShardAnswersTest {
    private final ShardAnswers answers = new ShardAnswers(1000, new Window(0, 1000, 10), true);

    private void write(int shard, long from, long until, Outcome outcome) {
        answers.invoked(shard, from);
        answers.ended(
                shard,
                until,
                new Operation(
                        0,
                        new Action.Write("k", "v"),
                        from,
                        from,
                        outcome == Outcome.INFO ? Long.MAX_VALUE : until,
                        outcome));
    }

    @Test
    void anOutageOutlastsLostOperationsButNotThePauseAfterThem() {
        write(0, 10, 20, Outcome.INFO);
        write(1, 21, 22, Outcome.OK);
        write(0, 30, 40, Outcome.FAIL);
        write(0, 800, 801, Outcome.OK);
        Map<String, Double> measures = new TreeMap<>();
        Map<String, Double> unended = new TreeMap<>();
        measures.put(Measures.OUTAGE, 0.0);
        answers.measure(measures);
        answers.censored(measures, unended);
        assertThat(measures).containsEntry(Measures.OUTAGE, 31.0);
        assertThat(unended).isEmpty();

        write(1, 900, 1100, Outcome.INFO);
        answers.measure(measures);
        answers.censored(measures, unended);
        assertThat(unended).containsEntry(Measures.OUTAGE, 100.0);
    }

    @Test
    void fiveLossesInARowAreAStallUnlessAllShardsLoseMany() {
        for (int at = 10; at < 15; at++) {
            assertThat(answers.stallAfter(0, -1)).isEmpty();
            write(0, at, at + 1, Outcome.INFO);
        }
        assertThat(answers.stallAfter(0, -1)).contains("no operation was answered; all 5 were abandoned");
        assertThat(answers.stallAfter(0, 12)).isEmpty();

        for (int at = 20; at < 120; at++) {
            write(1, at, at + 1, at % 10 == 0 ? Outcome.INFO : Outcome.OK);
        }
        assertThat(answers.stallAfter(0, -1)).isEmpty();
    }

    @Test
    void aShardThatEndsWithOneLossIsInDoubtAndItsOutageHasNotEnded() {
        write(0, 1, 2, Outcome.OK);
        write(0, 10, 20, Outcome.INFO);
        write(1, 30, 31, Outcome.OK);
        Map<String, Double> unended = new TreeMap<>();
        Map<String, Double> measures = new TreeMap<>(Map.of(Measures.OUTAGE, 0.0));
        answers.measure(measures);
        answers.censored(measures, unended);

        assertThat(unended).containsEntry(Measures.OUTAGE, 990.0);
        assertThat(answers.isInDoubtAfter(0, -1)).isTrue();
        assertThat(answers.isInDoubtAfter(0, 15)).isFalse();
        assertThat(answers.isInDoubtAfter(1, -1)).isFalse();

        write(1, 40, 41, Outcome.INFO);
        write(1, 42, 43, Outcome.OK);
        assertThat(answers.isInDoubtAfter(0, -1)).isFalse();
        assertThat(answers.isInDoubtAfter(0, 5)).isTrue();
    }
}
