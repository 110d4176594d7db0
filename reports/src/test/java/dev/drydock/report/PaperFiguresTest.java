package dev.drydock.report;

import static dev.drydock.report.SampleSweep.COUNT;
import static dev.drydock.report.SampleSweep.LOAD;
import static dev.drydock.report.SampleSweep.P99;
import static dev.drydock.report.SampleSweep.POLICY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.FigureOptions;
import dev.drydock.record.FigureOptions.Axis;
import dev.drydock.record.FigureOptions.End;
import dev.drydock.record.KnownValue;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.curves.LatencyFigure;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Picture;
import dev.drydock.report.sweep.SweepFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a figure needs to go into a paper as it is. */
class PaperFiguresTest {
    private static PaperFigure figure(RunRecord run) {
        return new SweepFigures(run)
                .of(Measures.named(P99).orElseThrow())
                .getFirst()
                .paper();
    }

    private static LineChart.Plot plot(PaperFigure figure) {
        return ((LineChart) figure.chart()).plots().getFirst();
    }

    private static List<String> texts(PaperFigure figure) {
        return figure.picture().texts().stream().map(Picture.Text::text).toList();
    }

    /** Returns the labels of the vertical axis. */
    private static List<String> ticks(PaperFigure figure) {
        return figure.picture().texts().stream()
                .filter(text -> text.anchor() == 1 && !text.bold())
                .map(Picture.Text::text)
                .toList();
    }

    /** Gives each variant latencies, and what a function knows of it. */
    static RunRecord knowing(RunRecord run, Function<VariantRecord, List<KnownValue>> known) {
        Histogram times = new Histogram(2);
        IntStream.rangeClosed(1, 1_000).forEach(i -> times.recordValue(i * 10_000L));
        return run.withVariants(run.variants().stream()
                .map(variant -> new VariantRecord(
                        variant.settings(),
                        variant.traceHash(),
                        variant.trialsDone(),
                        variant.summary(),
                        variant.verdicts(),
                        variant.expectations(),
                        variant.trials(),
                        new TreeMap<>(Map.of(Measures.SOJOURN, times)),
                        known.apply(variant),
                        0))
                .toList());
    }

    private static RunRecord set(RunRecord run, double millimetres, Map<String, Axis> axes) {
        return RunRecordBuilder.builder(run)
                .figures(new FigureOptions(millimetres, axes, Map.of(), Map.of()))
                .build();
    }

    private static Optional<End> end(double value) {
        return Optional.of(new End("", value));
    }

    @Test
    void renamingAValueKeepsItsPlaceInAName() {
        RunRecord run = RunRecordBuilder.builder(SampleSweep.overLoad(10, 20).run())
                .figures(new FigureOptions(
                        85, Map.of(), Map.of("leader", "slow leader"), Map.of("nodes.group.protocol=raft", "Raft")))
                .build();

        assertThat(new Labels(run).of(Map.of("faults[0].slowDisk", "leader", "nodes.group.protocol", "raft")))
                .isEqualTo("Raft, slow leader");
    }

    @Test
    void aCaptionGivesTheWarmUp() {
        RunRecord run = RunRecordBuilder.builder(SampleSweep.overLoad(10, 20).run())
                .warmupNanos(2_000_000_000L)
                .build();

        assertThat(figure(run).details()).contains("confidence intervals; warm-up 2 s, seed ");
    }

    @Test
    void aSmallEffectFillsTheAxisAndALargeOneIsShownFromZero() {
        assertThat(ticks(figure(SampleSweep.overLoad(100, 105, 109).run()))).doesNotContain("0", "50", "80");
        assertThat(ticks(figure(SampleSweep.overLoad(10, 50, 109).run()))).contains("0");
    }

    @Test
    void theoryIsTheLineWhereItCoversACurveAndIsInTheData() {
        RunRecord run = knowing(
                new SampleSweep()
                        .curve("random", 10, 20, 30)
                        .curve("=jsq", 5, 6, 7)
                        .run(),
                variant -> variant.settings().get(POLICY).equals("random")
                        ? List.of(new KnownValue(P99, "M/M/1", "", 75e6, false, Optional.empty()))
                        : List.of());
        PaperFigure figure = figure(run);

        assertThat(plot(figure).lines())
                .extracting(Line::style)
                .containsExactly(Line.Style.POINTS, Line.Style.CURVE, Line.Style.MEANS);
        assertThat(plot(figure).y().high()).isGreaterThanOrEqualTo(75);
        assertThat(texts(figure)).contains("Exact theory (random)");
        assertThat(figure.caption()).contains("M/M/1, for random only", "markers with error bars are the simulation");
        assertThat(FigureData.of(figure.chart()).lines())
                .hasSize(10)
                .contains(",random,theory,20,,,75,,,,Traffic load (%),\"Latency, p99 (ms)\"")
                .anyMatch(row -> row.startsWith(",'=jsq,mean,30,,,7,"));
    }

    @Test
    void aCurveEndsWhereItLeavesTheRangeThatIsSet() {
        Axis axis = new Axis(Optional.of("Tail (ms)"), end(0), end(30e6), Optional.empty());
        PaperFigure figure = figure(set(SampleSweep.overLoad(10, 20, 40).run(), 85, Map.of(P99, axis)));
        List<Picture.Shape> shapes = figure.picture().shapes();
        String curve = shapes.stream()
                .filter(shape -> shape.width() == 1.8)
                .findFirst()
                .orElseThrow()
                .path();
        double[] at = Stream.of(curve.substring(1).split(" ", -1))
                .mapToDouble(Double::parseDouble)
                .toArray();

        assertThat(at).hasSize(6);
        assertThat(Math.abs(2 * (at[4] - at[2]) - (at[2] - at[0])))
                .as("half way to the last point")
                .isLessThan(0.3);
        assertThat(shapes.getLast().path().split("M", -1)).as("two markers").hasSize(3);
        assertThat(texts(figure)).contains("Tail (ms)");
        assertThat(figure.caption()).endsWith("Some values lie beyond the axes.");
    }

    @ParameterizedTest
    @CsvSource({"3, 1, 1, 3", "3, 6, 3, 18", "18, 1, 1, 18", "2, 100, 1, 200", "50, 4, 1, 200"})
    void allVariantsAreInOnePictureOfLatency(int policies, int loads, int plots, int variants) {
        SampleSweep sweep = new SampleSweep();
        for (int i = 0; i < variants; i++) {
            sweep.at(POLICY, "policy " + i % policies, LOAD, (1 + i / policies) + "%")
                    .p99(1 + i);
        }
        PaperFigure figure = new LatencyFigure(knowing(sweep.run(), variant -> List.of()))
                .ofAll("all")
                .orElseThrow();

        assertThat(policies * loads).isEqualTo(variants);
        assertThat(((LineChart) figure.chart()).plots()).hasSize(plots);
        assertThat(FigureData.of(figure.chart()).lines().filter(row -> row.contains(",mean,")))
                .hasSize(variants);
        assertThat(figure.picture().height() * Picture.UNIT).as("points").isLessThan(400);
    }

    @Test
    void aCaptionBeginsWithTheTitleAndTheSettingsOfALegendAreShortWords() {
        RunRecord run = RunRecordBuilder.builder(SampleSweep.overLoad(10, 20).run())
                .title("How slow?")
                .build();

        assertThat(figure(run).caption()).startsWith("How slow? Latency, p99 by traffic load.");
        assertThat(new Labels(run)
                        .of(Map.of(
                                "nodes.raft.electionTimeout",
                                "150ms..300ms",
                                "nodes.raft.reads",
                                "lease",
                                "nodes.raft.preVote",
                                "true")))
                .isEqualTo("Election timeout: 150–300 ms, Pre-vote: on, lease");
    }

    @Test
    void aPercentileThatATrialHasTooFewRequestsForIsMarkedInPictureDataAndCaption() {
        SampleSweep sweep = new SampleSweep();
        for (String policy : List.of("random", "jsq")) {
            sweep.at(POLICY, policy).p99(9).with("sojourn.p999", 1e7);
        }
        // Five trials of 200 requests reach the 99th percentile, but not the 99.9th.
        PaperFigure figure = new LatencyFigure(knowing(sweep.run(), variant -> List.of()))
                .ofAll("all")
                .orElseThrow();
        String few = "too few requests in a trial";

        assertThat(FigureData.of(figure.chart()).lines().filter(row -> row.contains(few)))
                .hasSize(2)
                .allMatch(row -> row.contains(",mean,99.9,"));
        assertThat(texts(figure)).contains(few);
        assertThat(figure.caption()).contains("Hollow markers: " + few + " (?).");
    }

    @Test
    void aMarkerThatAnotherWouldHideIsLarger() {
        PaperFigure figure = figure(new SampleSweep()
                .curve("random", 10, 20, 30)
                .curve("jsq", 10, 5, 1)
                .run());

        assertThat(figure.picture().shapes())
                .map(Picture.Shape::path)
                .anyMatch(path -> path.matches("M[^M]*m-6.0 0.0c[^M]*(M[^M]*m-4 0c[^M]*){2}"));
    }

    @Test
    void linesDifferWithoutColour() {
        assertThat(IntStream.range(0, 24).mapToObj(Look::of).map(look -> look.dashes() + look.marker()))
                .doesNotHaveDuplicates();
    }

    @Test
    @Tag("simulation")
    void whateverIsSweptAndSetTextsAreInsideOfAReadableSizeAndAxesHaveTicks() {
        Random random = new Random(1);
        for (int round = 0; round < 150; round++) {
            SampleSweep sweep = new SampleSweep();
            double size = Math.pow(10, random.nextInt(8) - 3);
            double growth = List.of(1.0, 1.01, 1.5, 9.0).get(random.nextInt(4));
            int first = random.nextInt(2);
            for (int line = random.nextInt(4); line >= 0; line--) {
                for (int i = first; i < 5; i++) {
                    sweep.at(POLICY, "a long name ".repeat(2 * line) + line, COUNT, "" + i * i * i)
                            .p99(size * Math.pow(growth, i));
                }
            }
            List<Axis> axes = new ArrayList<>();
            for (double unit : List.of(size * 1e6, 3.0)) {
                axes.add(new Axis(
                        Optional.of("Long words ".repeat(1 + random.nextInt(3)).strip()),
                        random.nextInt(3) == 0 ? end(unit * (1 + random.nextInt(30))) : Optional.empty(),
                        random.nextInt(3) == 0 ? end(unit * (31 + random.nextInt(30))) : Optional.empty(),
                        random.nextInt(3) == 0 ? Optional.of(random.nextBoolean()) : Optional.empty()));
            }
            PaperFigure figure =
                    figure(set(sweep.run(), 60 + random.nextInt(120), Map.of(P99, axes.get(0), COUNT, axes.get(1))));
            Picture picture = figure.picture();

            assertThat(ticks(figure))
                    .as("round %d", round)
                    .hasSizeGreaterThan(2)
                    .doesNotHaveDuplicates();
            assertThat(picture.texts()).as("round %d", round).allSatisfy(text -> {
                double start = (text.upright() ? text.y() : text.x()) - text.anchor() * text.room();
                assertThat(text.size() * Picture.UNIT).isBetween(7.0, 9.0);
                assertThat(start).isBetween(0.0, (text.upright() ? picture.height() : picture.width()) - text.room());
            });
        }
    }
}
