package dev.drydock.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Expectation;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.SearchRecord.Side;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.ExpectParser;
import dev.drydock.stats.Summaries;
import dev.drydock.verdict.Variants;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class ConditionsTest {
    private static final String TAIL = "sojourn.p99 < 100ms";

    /** Judges five equal trials with a p99 of 50 ms, in which a tenth of all requests together took a given time. */
    private static Look judge(int requests, long slowMillis, double lost, String... conditions) {
        Histogram all = new Histogram(3);
        all.recordValueWithCount(10_000_000, requests - requests / 10);
        all.recordValueWithCount(slowMillis * 1_000_000, requests / 10);
        List<MeasureSummary> summaries = List.of(summary("sojourn.p99", 50e6), summary("lost", lost));
        List<Expect> expects = Stream.of(conditions).map(ExpectParser::parse).toList();
        VariantRecord point = new VariantRecord(
                new TreeMap<>(),
                "",
                5,
                summaries,
                List.of(),
                Stream.of(conditions)
                        .map(text -> new Expectation(text, Verdict.Status.HELD, ""))
                        .toList(),
                List.of(),
                new TreeMap<>(Map.of("sojourn", all)));
        return new Conditions(expects, 0.01).judge(point, name -> Variants.summary(point, name));
    }

    private static MeasureSummary summary(String name, double value) {
        return Summaries.summarise(Measures.named(name).orElseThrow(), Collections.nCopies(5, value), 0.95);
    }

    @Test
    void aPercentileMustHoldOverAllTrialsTogether() {
        Look broken = judge(1_000, 150, 0, TAIL);

        assertThat(judge(1_000, 90, 0, TAIL).side()).isEqualTo(Side.MEETS);
        assertThat(broken.side()).isEqualTo(Side.BREAKS);
        assertThat(broken.reason()).isEqualTo("150 ms over all trials together");
        assertThat(broken.excess()).isBetween(0.49, 0.51);
        assertThat(broken.broken()).containsExactly(TAIL);
    }

    @Test
    void tooFewRequestsDoNotMeetAPercentile() {
        assertThat(judge(100, 50, 0, TAIL).side()).isEqualTo(Side.UNDECIDED);
    }

    @Test
    void lostRequestsCountAgainstAPercentileUnlessTheyAreBounded() {
        assertThat(judge(1_000, 50, 0.005, TAIL).side()).isEqualTo(Side.MEETS);
        assertThat(judge(1_000, 50, 0.02, TAIL).side()).isEqualTo(Side.BREAKS);
        assertThat(judge(1_000, 50, 0.02, TAIL, "lost < 5%").side()).isEqualTo(Side.MEETS);
    }

    @Test
    void lossesAreTheReasonOnlyIfTheBoundIsNot() {
        assertThat(judge(1_000, 50, 0.4, TAIL).reason()).contains("% of the requests");
        assertThat(judge(1_000, 150, 0.4, TAIL).reason()).doesNotContain("% of the requests");
    }
}
