package dev.drydock.report;

import static dev.drydock.report.SampleSweep.COUNT;
import static dev.drydock.report.SampleSweep.LOAD;
import static dev.drydock.report.SampleSweep.P99;
import static dev.drydock.report.SampleSweep.POLICY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.StatedBound;
import dev.drydock.record.VariantNames;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.sweep.SweepFigures;
import dev.drydock.report.text.TextStyle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.NodeList;

class SweepFiguresTest {
    private static final String OVER_LOAD = "sweep-sojourn.p99-over-load.svg";
    private static final String CAPTION = "sweep-sojourn.p99-over-load.txt";
    private static final String CURVE = "stroke-width='1.8'";
    private static final String BAND = "fill-opacity";
    private static final String HOLLOW = "fill='#ffffff' stroke";

    private static SortedMap<String, String> files(SampleSweep sweep) {
        return files(sweep.run());
    }

    /** Returns the SVG files and the captions. */
    static SortedMap<String, String> files(RunRecord run) {
        SortedMap<String, String> files = new TreeMap<>();
        for (PaperFigure figure : new SweepFigures(run).inFiles()) {
            files.put(figure.name() + ".svg", figure.picture().svg());
            files.put(figure.name() + ".txt", figure.caption());
        }
        return files;
    }

    /** Returns the texts of a document, which must be well-formed XML. */
    private static List<String> texts(String svg) throws Exception {
        NodeList texts = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)))
                .getElementsByTagName("text");
        assertThat(svg).doesNotContain("NaN", "Infinity");
        return IntStream.range(0, texts.getLength())
                .mapToObj(i -> texts.item(i).getTextContent())
                .toList();
    }

    private static List<String> found(String pattern, String svg) {
        return Pattern.compile(pattern)
                .matcher(svg)
                .results()
                .map(each -> each.group(1))
                .toList();
    }

    /** Returns the left, top, bottom and right of the axes. */
    private static List<String> frame(String svg) {
        return List.of(
                found("d='M([\\d.]+ [\\d.]+V[\\d.]+H[\\d.]+)M", svg).getFirst().split("[ VH]", -1));
    }

    @Test
    void curvesHaveTitlesBandsAndALookOfTheirOwnWithoutColour() throws Exception {
        SortedMap<String, String> files =
                files(new SampleSweep().curve("a<&\u0001b", 10, 20, 30).curve("jsq", 5, 6, 7));
        String svg = files.get(OVER_LOAD);

        assertThat(files).containsKeys("sweep-sojourn.mean-over-load.svg", "sweep-goodput-over-load.svg");
        assertThat(texts(svg)).contains("Traffic load (%)", "Latency, p99 (ms)", "a<& b", "jsq");
        assertThat(found("(" + BAND + ")", svg)).hasSize(2);
        assertThat(found("d='M[\\d. ]*'[^>]*" + CURVE + "([^>]*)>", svg))
                .hasSize(2)
                .doesNotHaveDuplicates();
        assertThat(svg).doesNotContain(HOLLOW);
        assertThat(texts(files.get("sweep-sojourn.p99-over-throughput-by-load.svg")))
                .contains("Goodput (per second)");
    }

    @Test
    void pointsAreWhereTheAxesSay() {
        SampleSweep sweep = new SampleSweep();
        sweep.at(COUNT, "16").p99(1_000).at(COUNT, "1").p99(10).at(COUNT, "4").p99(100);
        String svg = files(sweep).get("sweep-sojourn.p99-over-count.svg");
        List<Double> curve = Stream.of(
                        found("d='M([^']*)'[^>]*" + CURVE, svg).getFirst().split(" "))
                .map(Double::valueOf)
                .toList();

        assertThat(svg).contains("Server count (log scale)", "(ms, log scale)");
        for (int i = 0; i < 3; i++) {
            String x = found(
                            "<text x='([^']*)' y='[^']*'>"
                                    + List.of("1", "4", "16").get(i) + "<",
                            svg)
                    .getFirst();
            String y = found(
                            "y='([^']*)' text-anchor='end'>"
                                    + List.of("10", "100", "1,000").get(i) + "<",
                            svg)
                    .getFirst();
            assertThat(curve.get(2 * i)).isEqualTo(Double.parseDouble(x));
            assertThat(Double.parseDouble(y) - curve.get(2 * i + 1))
                    .as("label below its line")
                    .isBetween(4.3, 4.7);
        }
        assertThat(curve.get(2)).isCloseTo((curve.get(0) + curve.get(4)) / 2, within(0.1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1,2,4                      | X (log scale)
        1ms,10ms,100ms             | X (ms, log scale)
        100us,200us,500us,1ms,5ms  | X (µs, log scale)
        0,1%,10%,100%              | X (%, log scale)
        1KiB,4KiB,16KiB            | X (KiB, log scale)
        1,2,3,4,5,6,7,8,9          | X
        98,99,101                  | X
        -10s,0s,10s                | X (s)
        0ppm,-100ppm,-200ppm       | X (ppm)
        100Mb/s,1Gb/s              | X (Mb/s)
        """)
    void anAxisIsLogarithmicIfItsValuesGrowByFactors(String values, String title) throws Exception {
        SampleSweep sweep = new SampleSweep();
        Stream.of(values.split(",")).forEach(value -> sweep.at("x", value).p99(0));

        assertThat(texts(files(sweep).get("sweep-sojourn.p99-over-x.svg"))).contains(title);
    }

    @Test
    void doubtfulPointsAreMarkedAndGetNoBand() throws Exception {
        SampleSweep sweep = SampleSweep.overLoad(10).overloaded();
        sweep.at(LOAD, "20%").p99(10).with(Measures.LOST, 0.1);
        sweep.at(LOAD, "30%").samples(P99, List.of(1e6, 1e6, 1e6, 1e6, 2e6), List.of(4));
        sweep.at(LOAD, "40%").samples(P99, List.of(1e6, 2e6), List.of());
        sweep.at(LOAD, "50%").trials(1).at(LOAD, "60%").p99(10);
        String svg = files(sweep).get(OVER_LOAD);

        assertThat(texts(svg))
                .contains(
                        "no steady state",
                        "leaves out lost requests",
                        "lower bound",
                        "no value in some trials",
                        "no value",
                        "one trial, no interval");
        assertThat(found("text-anchor='end' font-weight='bold'[^>]*>([^<]*)", svg))
                .containsExactly("↑", "!", "≥", "*", "1");
        assertThat(svg).contains(HOLLOW).doesNotContain(BAND, CURVE);
    }

    @Test
    void signsAvoidTheAxisAndEachOther() {
        SampleSweep sweep = new SampleSweep();
        for (String policy : List.of("a", "b")) {
            sweep.at(LOAD, "10%", POLICY, policy).p99(10).overloaded().with(Measures.LOST, 0.1);
            sweep.at(LOAD, "20%", POLICY, policy).p99(20);
        }

        String svg = files(sweep).get(OVER_LOAD);

        assertThat(found("x='([^']*)'[^>]*>↑!<", svg))
                .singleElement()
                .satisfies(end -> assertThat(Double.parseDouble(end) - 20)
                        .isGreaterThan(Double.parseDouble(frame(svg).getFirst())));
    }

    @Test
    void aSearchShowsItsBoundItsBoundaryAndEveryValueThatItTried() throws Exception {
        SampleSweep sweep = new SampleSweep();
        List<SearchRecord.Point> points = new ArrayList<>();
        for (int load : List.of(10, 50, 51, 52, 90)) {
            sweep.at(LOAD, load + "%").p99(load);
            points.add(new SearchRecord.Point(
                    new SearchRecord.Value(load + "%", load / 100.0),
                    points.size() + 1,
                    load < 52 ? SearchRecord.Side.MEETS : SearchRecord.Side.BREAKS,
                    ""));
        }
        SearchRecord.Boundary boundary = new SearchRecord.Boundary(
                points.get(1).value(), points.get(2).value(), points.get(3).value());
        SearchRecord.Series series = new SearchRecord.Series(
                new TreeMap<>(), List.of(), SearchRecord.Result.BOUNDARY, List.of(boundary), points);
        SortedMap<String, String> files = files(RunRecordBuilder.builder(sweep.run())
                .search(new SearchRecord(
                        List.of(P99 + " < 51ms"),
                        List.of(new StatedBound(P99, "<", 51e6)),
                        List.of(P99),
                        LOAD,
                        "",
                        0.95,
                        5,
                        "",
                        List.of(series)))
                .build());
        String svg = files.get(OVER_LOAD);
        List<String> markers = found("M([\\d.]+ [\\d.]+)m-4 0c", svg);
        String[] crossing = markers.get(2).split(" ", -1);

        assertThat(markers).hasSize(5);
        assertThat(texts(svg)).contains("bound: less than 51 ms", "boundary with its interval");
        assertThat(svg)
                .contains(
                        "M" + frame(svg).get(0) + " " + crossing[1] + "L"
                                + frame(svg).get(3),
                        "M" + crossing[0] + " " + frame(svg).get(1) + "L");
        assertThat(files.get("sweep-sojourn.mean-over-load.svg"))
                .contains("boundary with")
                .doesNotContain("bound:");
        assertThat(files(sweep).get(OVER_LOAD)).doesNotContain("bound");
    }

    @Test
    void anIntervalThatIsCutOffIsNamed() {
        SampleSweep sweep = SampleSweep.overLoad(10, 20);
        assertThat(files(sweep).get(CAPTION)).doesNotContain("beyond");

        sweep.trials(2).at(LOAD, "30%").samples(P99, List.of(1e7, 3e7), List.of());
        assertThat(files(sweep).get(CAPTION)).contains("beyond");
    }

    @Test
    void aVariantThatFailedACheckIsMarked() {
        assertThat(new SweepFigures(SampleRuns.swept()).inFiles())
                .isNotEmpty()
                .allMatch(figure -> figure.picture().svg().contains("a check failed"));
    }

    @Test
    void singleTrialsAndInterruptedRunsSaySo() throws Exception {
        SampleSweep cut = SampleSweep.overLoad(10, 20);
        cut.trials(2).at(LOAD, "30%").p99(30).trials(0).at(LOAD, "40%");
        SortedMap<String, String> interrupted = files(cut.run().stopped(List.of()));
        SortedMap<String, String> single = files(new SampleSweep().trials(1).curve("", 10, 20, 30));

        assertThat(single.get(CAPTION)).contains("from 1 trial of 20 s, so there are no intervals");
        assertThat(single.get(OVER_LOAD)).doesNotContain(BAND, "no intervals");
        assertThat(texts(interrupted.get(OVER_LOAD))).contains("40", "fewer than 5 trials", "no value");
        assertThat(interrupted.get(CAPTION)).contains("Interrupted after 12 of 20 trials");
    }

    @Test
    void twoNumbersGetAHeatMapUnlessTheyChangeTogether() throws Exception {
        SampleSweep grid = new SampleSweep();
        SampleSweep points = new SampleSweep();
        for (int i = 1; i <= 3; i++) {
            points.at(LOAD, i + "0%", COUNT, "" + i, VariantNames.POINT, "size " + i)
                    .p99(i);
            grid.at(LOAD, i + "0%", COUNT, "1")
                    .p99(10 * i)
                    .at(LOAD, i + "0%", COUNT, "2")
                    .p99(i);
        }
        String map = files(grid.overloaded()).get("sweep-sojourn.p99-heat-map.svg");

        assertThat(texts(map)).containsSubsequence("10.0 ms", "20.0 ms", "30.0 ms", "1.00 ms", "2.00 ms", "3.00 ms ↑");
        List<Double> hatching = Stream.of(found("d='M([^']*)'[^>]*stroke-width='0.6'", map)
                        .getFirst()
                        .split("[ML ]", -1))
                .map(Double::valueOf)
                .toList();
        String[] lastCell =
                found("x='([^']*' y='[^']*)'[^>]*>3.00 ms ↑", map).getFirst().split("' y='", -1);
        assertThat(found("(stroke-width='0.6')", map)).hasSize(1);
        for (int i = 0; i < hatching.size(); i++) {
            assertThat(hatching.get(i)).isCloseTo(Double.parseDouble(lastCell[i % 2]), within(60.0));
        }
        assertThat(files(points).keySet()).contains(OVER_LOAD).noneMatch(name -> name.matches(".*(heat|count).*"));
        assertThat(files(points).get(CAPTION)).contains("\"count\" changes along with \"load\".");
    }

    @Test
    void namesAreNoAxis() {
        assertThat(files(SampleServices.compared())).isEmpty();
        assertThat(HtmlReport.render(SampleRuns.elections(2))).doesNotContain("id=\"sweep\"");
    }

    @Test
    void theFileIsTheFigureOfThePage(@TempDir Path folder) throws IOException {
        RunRecord run = SampleSweep.overLoad(10, 20, 30).run();
        Reports.write(run, Optional.empty(), RunFolder.create(folder));

        assertThat(folder.resolve("report.html"))
                .content(StandardCharsets.UTF_8)
                .contains(Files.readString(folder.resolve("figures").resolve(OVER_LOAD)));
    }

    @Test
    @Tag("simulation")
    void aThousandVariantsAreDividedAmongFiguresAndFitATerminal() {
        SampleSweep sweep = new SampleSweep().trials(2);
        IntStream.range(0, 1_000)
                .forEach(i -> sweep.at(LOAD, (1 + i % 40) + "%", COUNT, "" + (1 + i / 40))
                        .p99(1 + i));
        RunRecord run = sweep.run();
        List<SweepFigures.Figure> figures =
                new SweepFigures(run).of(Measures.named(P99).orElseThrow());

        assertThat(figures.getFirst().view()).isEqualTo("heat map of load and count");
        assertThat(figures.stream()
                        .flatMap(figure -> figure.paper().chart() instanceof LineChart chart
                                ? chart.plots().getFirst().lines().stream().map(Line::name)
                                : Stream.empty()))
                .hasSize(25)
                .doesNotHaveDuplicates();
        assertThat(HtmlReport.render(run))
                .contains("This section has 25 of the 1,000 variants")
                .hasSizeLessThan(1_500_000);
        assertThat(TextReport.render(run, new TextStyle(false, true, 80)).lines())
                .allMatch(line -> line.length() <= 80);
    }
}
