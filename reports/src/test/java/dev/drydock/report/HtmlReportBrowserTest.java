package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Block.Figure;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.browser.Browser;
import dev.drydock.report.browser.FirstScreen;
import dev.drydock.stats.Summaries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The page in a real browser: no error, no request, charts that are drawn and can be used. Skipped where no Chromium is
 * on the path.
 */
@Tag("browser")
class HtmlReportBrowserTest {
    private static final String COURSE = "document.querySelector('#course svg').outerHTML";

    private static Browser browser;

    @TempDir
    private Path temp;

    @BeforeAll
    static void startBrowser() throws Exception {
        browser = Browser.startInstalled();
    }

    @AfterAll
    static void stopBrowser() throws Exception {
        if (browser != null) {
            browser.close();
        }
    }

    static List<String> samples() {
        return List.copyOf(SamplePages.all().keySet());
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aPageOpensWithoutAnErrorAndAsksForNothing(String sample) throws Exception {
        Path page = open(SamplePages.all().get(sample));

        assertThat(browser.problems()).isEmpty();
        assertThat(browser.requests()).containsExactly(page.toUri().toString());
        assertThat(browser.evaluate("document.querySelector('h1').textContent").asString())
                .isEqualTo(SamplePages.all().get(sample).title());
        assertThat(browser.evaluate("[...document.querySelectorAll('.chart')].filter(chart => chart.offsetParent &&"
                                + " chart.clientHeight < 40).map(chart => chart.id).join()")
                        .asString())
                .as("charts without a height")
                .isEmpty();
        if (!sample.equals("nothing-done")) {
            FirstScreen.assertHasMainPicture(browser, sample);
        }
    }

    /** Without this, a browser that tells nothing would let every page pass. */
    @Test
    void theBrowserTellsOfErrorsAndRequests() throws Exception {
        Path page = Files.writeString(
                temp.resolve("bad.html"),
                "<img src='http://127.0.0.1:9/picture'><script>console.error('so'); nowhere();</script>");
        browser.open(page);

        assertThat(browser.problems()).anyMatch(problem -> problem.contains("so"));
        assertThat(browser.problems()).anyMatch(problem -> problem.contains("nowhere is not defined"));
        assertThat(browser.requests()).contains("http://127.0.0.1:9/picture");
    }

    @Test
    void everyChartIsDrawn() throws Exception {
        open(SampleRuns.leaderCrash());

        for (String chart : List.of("course", "latency")) {
            assertThat(shapes(chart)).as(chart).isGreaterThan(30);
        }
        open(SampleRuns.elections(100));
        for (String chart : List.of("course", "distribution")) {
            assertThat(shapes(chart)).as(chart).isGreaterThan(10);
        }
        open(SampleServices.compared());
        assertThat(shapes("track")).isGreaterThan(5);
    }

    @Test
    void theCurvesOfASweepAreChosenAndSavedAsTheyAreInTheirFiles() throws Exception {
        RunRecord run = SampleSweep.overLoad(10, 20, 30).run();
        open(run);
        select("sweep-view", "over throughput as load changes");
        select("sweep-measure", "Latency, mean");
        String saved = browser.evaluate("""
            new Promise(done => {
              URL.createObjectURL = blob => { blob.text().then(done); return 'blob:none'; };
              HTMLAnchorElement.prototype.click = () => {};
              document.getElementById('sweep-save').click();
            })\
            """).asString();

        assertThat(saved).isEqualTo(SweepFiguresTest.files(run).get("sweep-sojourn.mean-over-throughput-by-load.svg"));
        assertThat(browser.evaluate("document.querySelector('#sweep svg').textContent")
                        .asString())
                .contains("Mean latency (ms)", "Goodput (per second)");
        assertThat(browser.evaluate("document.getElementById('sweep-caption').textContent")
                        .asString())
                .contains("Mean latency by goodput");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void aFigureOfASectionIsDrawnAndDescribed() throws Exception {
        Figure figure = new Figure(
                new Figure.Axis("Load", Measure.Unit.SHARE),
                new Figure.Axis("Queue", Measure.Unit.COUNT),
                List.of(new Figure.Curve("<s1>", List.of(new Figure.Point(0.5, 1), new Figure.Point(0.9, 9)))));
        open(SampleServices.single().withSections(List.of(new Section("a", "A", 1, List.of(figure)))));

        assertThat(browser.problems()).isEmpty();
        assertThat(shapes("figure-1")).isGreaterThan(5);
        assertThat(browser.evaluate("document.getElementById('figure-1').ariaLabel")
                        .asString())
                .isEqualTo("Chart: Queue over Load. At the end: <s1> 9.");
    }

    /** Under a light load most requests do not wait, and the axis is logarithmic. */
    @Test
    void aPercentileOfZeroLeavesTheLatencyChartWhole() throws Exception {
        RunRecord run = SampleServices.single();
        VariantRecord variant = run.variants().getFirst();
        List<MeasureSummary> summary = variant.summary().stream()
                .map(each -> each.measure().name().equals("sojourn.p50")
                        ? Summaries.summarise(each.measure(), List.of(0.0, 0.0, 0.0), 0.95)
                        : each)
                .toList();
        open(run.withVariants(List.of(new VariantRecord(
                variant.settings(), "", 3, summary, List.of(), List.of(), variant.trials(), variant.latencies()))));

        assertThat(summary).isNotEqualTo(variant.summary());
        assertThat(browser.evaluate("document.querySelector('#latency svg').outerHTML")
                        .asString())
                .doesNotContain("Infinity", "NaN")
                .contains(" ms<");
    }

    @Test
    void anotherTrialAndAnotherVariantAreShownWhenSelected() throws Exception {
        open(SampleRuns.swept());
        String first = browser.evaluate(COURSE).asString();

        select("trial", "1");
        String second = browser.evaluate(COURSE).asString();
        assertThat(second).isNotEqualTo(first);
        assertThat(browser.evaluate("document.querySelector('#trial-facts').textContent")
                        .asString())
                .contains("--seed 42 --variant 1 --trial 2");

        select("variant", "1");
        assertThat(browser.evaluate("document.querySelector('#trial-facts').textContent")
                        .asString())
                .as("the trial that failed a check is shown first")
                .contains("Failed checks: linearizable: key k17");
        String before = browser.evaluate("document.querySelector('#latency svg').outerHTML")
                .asString();
        select("latency-view", "variant:2");
        assertThat(browser.evaluate("document.querySelector('#latency svg').outerHTML")
                        .asString())
                .isNotEqualTo(before);
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void theKeyboardZoomsAllTimeAxesTogether() throws Exception {
        open(SampleRuns.leaderCrash());
        String whole = browser.evaluate(COURSE).asString();

        press("+");
        String zoomed = browser.evaluate(COURSE).asString();
        assertThat(zoomed).isNotEqualTo(whole).contains(">20 s<").doesNotContain(">0 s<", ">60 s<");

        press("0");
        assertThat(browser.evaluate(COURSE).asString()).contains(">60 s<");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void aTextOfTheScenarioIsNeverRun() throws Exception {
        open(SampleRuns.hostile());

        assertThat(browser.evaluate("document.querySelectorAll('img').length").intValue())
                .isZero();
        browser.evaluate("""
                new Promise(resolve => {
                  const fold = document.querySelector('#course').closest('details');
                  fold.addEventListener('toggle', () => resolve(true));
                  fold.open = true;
                })""");
        browser.evaluate("document.querySelector('#course').scrollIntoView()");
        for (int x = 150; x < 1_000; x += 50) {
            browser.call("Input.dispatchMouseEvent", Map.of("type", "mouseMoved", "x", x, "y", 200));
        }
        browser.await("document.querySelector('.tip')?.textContent.includes('<img src=x onerror=alert(2)>')");
        assertThat(browser.evaluate("document.querySelectorAll('img').length").intValue())
                .isZero();
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void theCauseOfTheSlowestOperationIsShownOnHover() throws Exception {
        open(SampleRuns.leaderCrash());

        browser.evaluate("document.querySelector('#course').scrollIntoView()");
        int width = browser.evaluate("document.querySelector('#course').clientWidth")
                .intValue();
        browser.call("Input.dispatchMouseEvent", Map.of("type", "mouseMoved", "x", width * 3 / 4, "y", 200));
        browser.call("Input.dispatchMouseEvent", Map.of("type", "mouseMoved", "x", width * 4 / 5, "y", 200));
        String tip = browser.evaluate("""
            new Promise(done => {
              const look = () => {
                const tip = document.querySelector('.tip');
                return tip && tip.textContent.includes('the slowest') ? done(tip.textContent) : requestAnimationFrame(look);
              };
              look();
            })\
            """).asString();

        assertThat(tip).contains("the slowest: " + SampleTrial.DELAY);
    }

    @Test
    void aSweepUnfoldsItsChartsForALinkAndForPaper() throws Exception {
        open(SampleRuns.swept());
        String visible = "['course', 'latency'].filter(id => document.getElementById(id).checkVisibility()).join()";
        assertThat(browser.evaluate(visible).asString()).isEmpty();

        browser.evaluate("document.querySelector('.contents a[href^=\"#latency\"]').click()");
        assertThat(browser.evaluate(visible).asString()).isEqualTo("latency");
        browser.await("document.querySelector('#latency svg').getAttribute('width') > 300");

        browser.evaluate("dispatchEvent(new Event('beforeprint'))");
        assertThat(browser.evaluate(visible).asString()).isEqualTo("course,latency");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void chartsFitOnPaper() throws Exception {
        open(SampleRuns.leaderCrash());

        browser.evaluate("window.dispatchEvent(new Event('beforeprint'))");
        for (String chart : List.of("course", "latency")) {
            assertThat(browser.evaluate("Number(document.querySelector('#" + chart + " svg').getAttribute('width'))")
                            .intValue())
                    .as(chart)
                    .isBetween(600, 680);
        }

        browser.call("Emulation.setEmulatedMedia", Map.of("media", "print"));
        String colours = browser.evaluate("getComputedStyle(document.querySelector('.legend')).printColorAdjust")
                .asString();
        browser.call("Emulation.setEmulatedMedia", Map.of("media", ""));
        assertThat(colours).isEqualTo("exact");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 1_600})
    void nothingSticksOutOfAWindow(int width) throws Exception {
        Map<String, Object> size = Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false);
        browser.call("Emulation.setDeviceMetricsOverride", size);
        try {
            open(SampleRuns.swept());

            assertThat(browser.evaluate("document.documentElement.scrollWidth").intValue())
                    .isLessThanOrEqualTo(width);
        } finally {
            browser.call("Emulation.clearDeviceMetricsOverride", Map.of());
        }
    }

    private Path open(RunRecord run) throws Exception {
        Path page = Files.writeString(temp.resolve("report.html"), HtmlReport.render(run));
        browser.open(page);
        browser.evaluate("""
            new Promise(done => {
              const look = () => [...document.querySelectorAll('.chart')].every(chart => chart.querySelector('svg path'))
                ? done() : requestAnimationFrame(look);
              look();
            })\
            """);
        return page;
    }

    private static int shapes(String chart) throws Exception {
        return browser.evaluate("document.querySelectorAll('#" + chart + " svg path').length")
                .intValue();
    }

    private static void select(String id, String value) throws Exception {
        browser.evaluate("(() => { const select = document.querySelector('#" + id + "'); select.value = '" + value
                + "'; select.dispatchEvent(new Event('change')); })()");
    }

    private static void press(String key) throws Exception {
        browser.evaluate(
                "document.querySelector('#course').dispatchEvent(new KeyboardEvent('keydown', {key: '" + key + "'}))");
        browser.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
    }
}
