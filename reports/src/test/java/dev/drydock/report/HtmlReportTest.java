package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.page.ChartLibrary;
import dev.drydock.report.wording.LineBreaks;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HtmlReportTest {
    @TempDir
    private Path temp;

    @Test
    @Tag("simulation")
    void theSameRecordGivesTheSameBytesInMemoryAndFromItsFiles() {
        RunRecord run = SampleRuns.swept();
        RunFolder.create(temp).write(run);

        String page = HtmlReport.render(run);

        assertThat(HtmlReport.render(SampleRuns.swept())).isEqualTo(page);
        assertThat(HtmlReport.render(RunFolder.open(temp).read())).isEqualTo(page);
    }

    @ParameterizedTest
    @ValueSource(strings = {"de-DE", "ar-EG", "tr-TR", "hi-IN-u-nu-deva"})
    void theLocaleOfTheMachineDoesNotMatter(String locale) {
        String page = HtmlReport.render(SampleRuns.leaderCrash());
        Locale before = Locale.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag(locale));
            assertThat(HtmlReport.render(SampleRuns.leaderCrash())).isEqualTo(page);
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void textsOfTheScenarioStayTexts() {
        String page = HtmlReport.render(SampleRuns.hostile());

        assertThat(page).doesNotContain("<script>alert", "<img src=x").contains("&lt;script&gt;alert(1)");
        assertThat(Pattern.compile("</script>").matcher(page).results().count())
                .as("the data, echarts and the page's own script")
                .isEqualTo(3);
    }

    @Test
    void onlyAddressesOfWebPagesInTheDescriptionBecomeLinks() {
        String about = "See (https://example.org/a?b=1&c). <b>javascript:alert(1) ftp://x http://x/\"onclick=\"y";

        assertThat(HtmlReport.render(RunRecordBuilder.builder(SampleRuns.leaderCrash())
                        .about(about)
                        .build()))
                .contains(
                        "See (<a href=\"https://example.org/a?b=1&amp;c\" target=\"_blank\" rel=\"noopener noreferrer\">"
                                + "https://example.org/a?b=1&amp;c</a>). &lt;b&gt;javascript:alert(1) ftp://x <a href=\"http://x/\" ")
                .contains("</a>&quot;onclick=&quot;y</p>");
    }

    @Test
    void nothingIsLoadedFromElsewhere() {
        String page = HtmlReport.render(SampleRuns.leaderCrash());
        String withoutScripts = page.replaceAll("(?s)<script>.*?</script>|xmlns='[^']*'", "");

        assertThat(page.contains("sourceMappingURL=")).isFalse();
        assertThat(withoutScripts)
                .doesNotContain("<link", "@import", "url(", "<iframe", " src=", "http:", "https:")
                .contains("Content-Security-Policy\" content=\"default-src &#x27;none&#x27;");
    }

    @Test
    @Tag("simulation")
    void aPageThatShowsReportsInAFrameKnowsAllTheirScripts() {
        assertThat(SamplePages.all().values()).allSatisfy(run -> {
            Matcher policy = Pattern.compile("script-src ([^\"]+)\"").matcher(HtmlReport.render(run));
            assertThat(policy.find()).isTrue();
            assertThat(HtmlReport.scriptHashes())
                    .contains(policy.group(1).replace("&#x27;", "'").split(" "));
        });
    }

    @Test
    void theChartLibraryCanComeFromElsewhere() {
        ChartLibrary other = new ChartLibrary("T1RIRVI=", "'sha256-other'");

        assertThat(HtmlReport.render(SampleRuns.leaderCrash(), Optional.empty(), other))
                .contains("<script type=\"application/json\" id=\"chart-library\">\"T1RIRVI=\"</script>")
                .contains("&#x27;sha256-other&#x27;")
                .hasSizeLessThan(200_000);
        assertThat(HtmlReport.render(SampleRuns.swept(), Optional.empty(), ChartLibrary.installed()))
                .isEqualTo(HtmlReport.render(SampleRuns.swept()));
    }

    @Test
    void itAnswersWhatWasAskedWhatHappenedAndHowToRepeatIt() {
        RunRecord run = SampleRuns.leaderCrash();

        assertThat(HtmlReport.render(run))
                .contains(
                        "<h1>A leader crash under load, five regions</h1>",
                        "Look for the gap in the throughput",
                        "1 of 4 expectations failed; all 5 checks held.",
                        LineBreaks.unbroken("The p99 write latency was 245 ms"),
                        "95 % CI, 20 trials",
                        "Election Safety",
                        "<code id=\"command\">./drydock run leader-crash-five-regions --seed 42</code>",
                        run.digest(),
                        "a3f1c2d4e5b60718",
                        "<span class=\"key\">topology</span>",
                        "Linux 6.1 amd64, 2 processors, Java 25.0.1");
    }

    @Test
    void theBestVariantIsMarkedOnlyWhereIntervalsAreApart() {
        String page = HtmlReport.render(SampleRuns.elections(2_000));

        assertThat(page).contains("★ 272 ms");
        assertThat(HtmlReport.render(SampleRuns.swept())).doesNotContain("class=\"best\"");
    }

    @Test
    void thousandsOfTrialsAndInterruptedRunsStaySmallAndSaySo() {
        assertThat(HtmlReport.render(SampleRuns.elections(20_000)))
                .hasSizeLessThan(700_000)
                .contains("Of 60,000 trials, 9 can be shown here.");
        assertThat(HtmlReport.render(SampleRuns.interrupted()))
                .contains("<strong>Interrupted </strong>after 7 of 20 trials; so far: ")
                .doesNotContain("Passed.");
        assertThat(HtmlReport.render(SampleRuns.interruptedSweep()))
                .contains(
                        "1 of 3 variants has no finished trial: heartbeat\u00a0=\u00a0200ms, preVote\u00a0=\u00a0true.");
        assertThat(HtmlReport.render(SampleRuns.nothingDone())).contains("No trial finished.");
    }

    @Test
    void everyIdIsUnique() {
        String page = HtmlReport.render(SampleRuns.leaderCrash());

        assertThat(Pattern.compile(" id=\"([^\"]+)\"")
                        .matcher(page.substring(0, page.indexOf("<script")))
                        .results()
                        .map(id -> id.group(1)))
                .contains("latency", "latency-section")
                .doesNotHaveDuplicates();
    }
}
