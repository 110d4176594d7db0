package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.browser.Browser;
import dev.drydock.report.trend.TrendPage;
import dev.drydock.report.trend.Trends;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of benchmarks over time in a real browser. Skipped where no Chromium is on the path. */
@Tag("browser")
class TrendPageBrowserTest {
    private static final String HOSTILE = "{a}<img src=x onerror=alert(1)></script><script>alert(2)</script>";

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

    @Test
    void drawsCurvesAndAsksForNothing() throws Exception {
        Path page = open(trends("MapStep.steps", "3f2a1c9", 1, 2_000));

        assertThat(browser.problems()).isEmpty();
        assertThat(browser.requests()).containsExactly(page.toUri().toString());
        awaitCharts();
        assertThat(browser.evaluate("document.querySelector('#chart-0 svg').textContent")
                        .asString())
                .contains("3f2a1c9", "+6 %", "2026-05-03");
        assertThat(browser.evaluate("document.body.textContent.includes('Allocated bytes: 216, no step')")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void namesStayTexts() throws Exception {
        open(trends(HOSTILE, HOSTILE, 1, 20));
        awaitCharts();

        assertThat(browser.problems()).isEmpty();
        assertThat(browser.evaluate("document.querySelectorAll('img').length").asInt())
                .isZero();
        assertThat(browser.evaluate("document.querySelector('h2').textContent").asString())
                .isEqualTo(HOSTILE);
    }

    @Test
    void filtersManyBenchmarksAndDrawsOnlyThoseInSight() throws Exception {
        open(trends("MapStep.steps", "3f2a1c9", 60, 20));
        awaitCharts();

        assertThat(browser.evaluate("document.querySelectorAll('.chart svg').length")
                        .asInt())
                .isLessThan(60);
        browser.evaluate("(() => { const f = document.getElementById('filter'); f.value = 'STEPS 17';"
                + " f.dispatchEvent(new Event('input')); })()");
        assertThat(browser.evaluate("document.querySelectorAll('.trend:not([hidden])').length")
                        .asInt())
                .isEqualTo(1);
    }

    private static void awaitCharts() throws Exception {
        browser.await("document.querySelectorAll('#chart-0 svg').length === 1");
    }

    private static Trends trends(String name, String build, int benchmarks, int points) {
        List<Trends.Point> times = new ArrayList<>();
        for (int i = 0; i < points; i++) {
            times.add(new Trends.Point(i == points / 2 ? build : "c" + i, "2026-05-03", i < points / 2 ? 1 : 1.1));
        }
        Trends.Curve time = new Trends.Curve(
                "Time compared with " + build,
                true,
                times,
                List.of(new Trends.Step(points / 2, "slower by 10 % since " + build)),
                1.1);
        Trends.Curve bytes =
                new Trends.Curve("Allocated bytes", false, List.of(new Trends.Point("c0", "", 216)), List.of(), 216);
        List<Trends.Benchmark> all = new ArrayList<>();
        for (int i = 0; i < benchmarks; i++) {
            all.add(new Trends.Benchmark(
                    benchmarks == 1 ? name : name + " " + i, List.of(time, bytes), false, List.of()));
        }
        return new Trends("results.jsonl", points * benchmarks, all, "1");
    }

    private Path open(Trends trends) throws Exception {
        Path page = Files.writeString(temp.resolve("results.html"), TrendPage.render(trends));
        browser.open(page);
        return page;
    }
}
