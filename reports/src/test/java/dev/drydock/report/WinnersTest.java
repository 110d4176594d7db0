package dev.drydock.report;

import static dev.drydock.report.SampleSweep.P99;
import static dev.drydock.report.SampleSweep.POLICY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Checks;
import dev.drydock.record.Comparing;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.comparison.ComparisonJson;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.TextStyle;
import dev.drydock.verdict.Contrast;
import dev.drydock.verdict.Stars;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/** Which variants can win, and when variants are equal, in the terminal, on the page and in JSON. */
class WinnersTest {
    private static final Verdict BROKEN = Verdict.broken(Checks.LINEARIZABLE, "1 of 5 trials");

    private final SampleSweep sweep = new SampleSweep();

    private SampleSweep variant(String name, double... millis) {
        return sweep.trials(millis.length).at(POLICY, name).samples(P99, nanos(millis), List.of());
    }

    private static List<Double> nanos(double... millis) {
        return DoubleStream.of(millis).map(each -> each * 1e6).boxed().toList();
    }

    private RunRecord compared(String measure, String... references) {
        return RunRecordBuilder.builder(sweep.run())
                .command("drydock compare s.yaml --trials 3 --seed 2")
                .comparing(new Comparing(POLICY, measure, "", "", "", List.of(references)))
                .build();
    }

    private static String text(RunRecord run) {
        return TextReport.render(run, new TextStyle(false, true, 400));
    }

    private static String json(RunRecord run) {
        return JsonTree.of(ComparisonJson.of(run).getFirst()).toString();
    }

    private static OptionalInt star(RunRecord run, String measure) {
        return Stars.best(run, Measures.named(measure).orElseThrow());
    }

    @Test
    void aVariantThatFailedACheckWinsNowhere() {
        for (Verdict failure : List.of(BROKEN, BROKEN.expected())) {
            SampleSweep two = new SampleSweep();
            two.at(POLICY, "wrong").p99(10).checked(failure).at(POLICY, "right").p99(20);
            RunRecord run = two.run().comparing(new Comparing(POLICY, P99, "right", "", "", List.of()));

            assertThat(star(two.run(), P99)).isEmpty();
            assertThat(Contest.of(run).getFirst().rows())
                    .extracting(Contest.Row::name)
                    .containsExactly("right", "wrong");
            assertThat(List.of(text(run), HtmlReport.render(run).replaceAll("</?code>", "`")))
                    .allSatisfy(shown -> assertThat(shown)
                            .contains(
                                    "`right` ranked first",
                                    failure.failedAsExpected()
                                            ? "`wrong` failed a check (linearizable)"
                                            : "With `wrong`, the history was not linearizable")
                            .doesNotContain("had the lowest", "★ wrong", "★ 10", ">★<"));
            assertThat(json(run))
                    .contains("winner=null", "drawback=failed a check")
                    .doesNotContain("finding=better");
        }
    }

    @Test
    void aVariantThatFailedACheckSetsNoStandardForTheOthers() {
        sweep.at(POLICY, "wrong").p99(10).with(Measures.LOST, 0).checked(BROKEN.expected());
        sweep.at(POLICY, "good").p99(20).with(Measures.LOST, 0.05);
        sweep.at(POLICY, "slow").p99(40).with(Measures.LOST, 0.05);

        assertThat(json(compared(P99))).contains("winner=good");
    }

    @Test
    void ifAllFailedNoneIsTheBest() {
        sweep.at(POLICY, "a")
                .p99(10)
                .checked(BROKEN.expected())
                .at(POLICY, "b")
                .p99(20)
                .checked(BROKEN.expected());

        assertThat(Answer.of(compared(P99)).orElseThrow())
                .startsWith("There is no winner. `a` and `b` failed a check (linearizable).");
    }

    @Test
    void aVariantWithoutASteadyStateWinsOnlyByCapacityAmongItsLike() {
        sweep.at(POLICY, "a").p99(900).with(Measures.GOODPUT, 300).overloaded();
        sweep.at(POLICY, "b").p99(900).with(Measures.GOODPUT, 200).overloaded();
        assertThat(star(sweep.run(), Measures.GOODPUT)).hasValue(0);

        sweep.at(POLICY, "steady").p99(10).with(Measures.GOODPUT, 100);
        assertThat(star(sweep.run(), Measures.GOODPUT)).isEmpty();
        assertThat(json(compared(Measures.GOODPUT))).contains("winner=null", "rank=1, name=steady");
    }

    @Test
    void theTableStarsWhatTheRankingStars() {
        sweep.at(POLICY, "oracle")
                .p99(5)
                .at(POLICY, "a")
                .p99(10)
                .at(POLICY, "b")
                .p99(20);
        assertThat(star(compared(P99, "oracle"), P99)).hasValue(1);
        sweep.at(POLICY, "alike").p99(10);
        assertThat(star(compared(P99, "oracle", "alike"), P99)).isEmpty();

        SampleSweep few = new SampleSweep().trials(3);
        for (int i = 0; i < 8; i++) {
            few.at(POLICY, "p" + i).p99(i == 0 ? 10 : 11);
        }
        RunRecord open = few.run().comparing(new Comparing(POLICY, P99, "", "", "", List.of()));
        assertThat(star(few.run(), P99)).hasValue(0);
        assertThat(json(open)).contains("winner=null");
        assertThat(star(open, P99)).isEmpty();
    }

    @Test
    void undecidedIsNotEqualAndComesWithTheCommandThatDecides() {
        variant("best", 10, 11, 12);
        variant("twin", 10.1, 11, 12.05);
        variant("wild", 12, 40, 25);
        RunRecord run = compared(P99);
        String command = "drydock compare s.yaml --seed 2 --trials 12";

        assertThat(text(run))
                .contains("It is within 10 % of `twin`.")
                .contains("3 trials cannot distinguish it from `wild`; try --trials 12.")
                .contains("2 ≈ twin", "3 ? wild", "≈ best and twin", "? best and wild", "? twin and wild")
                .contains("To decide: " + command);
        assertThat(HtmlReport.render(run).replaceAll("</?span>", ""))
                .contains(command, "<td>undecided</td>", "<td>equal within 10 %</td>")
                .containsPattern("twin against wild[^>]*>\\?<")
                .containsPattern("twin against best[^>]*>≈<");
        assertThat(json(run))
                .contains("toDecide=" + command)
                .containsPattern("left=best, right=twin, [^}]*}[^}]*finding=cannot tell[^}]*equal=true")
                .containsPattern("left=twin, right=wild, [^}]*}[^}]*finding=cannot tell[^}]*equal=false");
    }

    @Test
    void equalMeansAreNotEqualVariants() {
        variant("a", 10, 30, 20);
        variant("b", 30, 10, 20);

        assertThat(text(compared(P99)))
                .contains("`a` and `b` are tied on p99 latency", "cannot distinguish `a` from `b`")
                .doesNotContain("the same", "no difference");
    }

    @Test
    void lowerBoundsAreNotEqual() {
        sweep.trials(2).at(POLICY, "a").samples(Measures.OUTAGE, nanos(9, 9), List.of(0, 1));
        sweep.at(POLICY, "b").samples(Measures.OUTAGE, nanos(9, 9), List.of(0, 1));

        assertThat(text(compared(Measures.OUTAGE)))
                .contains("too short to tell `a` from `b`", "? a and b: only a longer duration can decide")
                .doesNotContain("the same", "To decide", "no difference");
    }

    @Test
    void aFarLargerValueHasAnIntervalThatAgreesAndFitsTheLine() {
        variant("a policy with a very long name", 20.1, 20, 19.9);
        variant("far", 180, 200, 222);
        for (int i = 0; i < 7; i++) {
            variant("p" + i, 60 + i % 3, 60 + i % 2, 60 + i % 5);
        }
        String narrow = TextReport.render(compared(P99), new TextStyle(false, true, 80));

        assertThat(narrow).containsPattern("9   far .* \\+181 ms \\(\\+\\d+ to \\+\\d+\\)");
        assertThat(narrow.lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void anUndecidedSweepSaysHowManyTrialsItNeeds() {
        variant("a", 10, 30, 20);
        variant("twin", 10, 30, 20);
        variant("b", 31, 10, 20);

        assertThat(text(sweep.run()))
                .containsPattern("too few trials to rank the variants by .* \\(try --trials \\d+\\)");
    }

    @Test
    void aKeyThatChangesTheLossesSaysSoBeforeWhatIsUndecided() {
        variant("a", 10, 30, 20).with(Measures.LOST, 0.001);
        variant("b", 31, 10, 20).with(Measures.LOST, 0.03);

        assertThat(text(sweep.run()))
                .contains("`policy` changed the loss rate, but its effect on the p99 latency needs more trials (try"
                        + " --trials ");
    }

    @Test
    void aSweepWithCloseMeansAndWideIntervalsIsUndecided() {
        variant("a", 10, 30, 20);
        variant("b", 31, 10, 20);

        assertThat(text(sweep.run()))
                .containsPattern(
                        "too few trials to tell whether `policy` affects the p99 latency \\(try --trials \\d+\\)")
                .doesNotContain("no significant");
    }

    @Test
    void twoTrialsOfTheSameSystemSeldomDifferInASweep() {
        Random random = new Random(1);
        int wrong = 0;
        for (int i = 0; i < 1_000; i++) {
            variant("a", 10 + random.nextGaussian(), 10 + random.nextGaussian());
            variant("b", 10 + random.nextGaussian(), 10 + random.nextGaussian());
        }
        var all = sweep.run().variants();
        for (int i = 0; i < all.size(); i += 2) {
            wrong += new Contrast(Measures.named(P99).orElseThrow(), all.get(i), all.get(i + 1)).differs(1) ? 1 : 0;
        }
        assertThat(wrong).isBetween(20, 80);
    }

    @Test
    void aDifferenceThatNobodyCouldNoticeEarnsNoStar() {
        variant("a", 16.1876, 16.1877, 16.1878);
        variant("b", 16.2001, 16.2000, 16.2002);

        assertThat(star(sweep.run(), P99)).isEmpty();
        assertThat(json(compared(P99))).contains("winner=null", "equal=true");
        assertThat(Answer.of(sweep.run())).contains("In every variant, the p99 latency was 16.2 ms on average.");
    }
}
