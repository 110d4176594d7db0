package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.TextStyle;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

/** The report of a run in which checks failed begins with them. */
class FailureReportTest {
    private static final String PAGE = HtmlReport.render(SampleFailures.twoLeaders());

    @Test
    void theHeaderHasTheVerdictForTheLabPage() {
        assertThat(PAGE).contains("<header data-verdict=\"Failed.\" data-state=\"broken\">");
    }

    @Test
    void thePageBeginsWithTheCauseItsDrawingAndTheCommandThatRepeatsIt() {
        assertThat(PAGE.substring(PAGE.indexOf("</h1>"), PAGE.indexOf("<nav")))
                .containsSubsequence(
                        "The history was not linearizable in 1 of 20 trials.",
                        "Stale read on key k1: client 78 read 57:42",
                        "<canvas id=\"chart\"",
                        "Repeat trial 2: ",
                        "<span>drydock </span><span>run </span><span>leaders.yaml </span>");
        assertThat(PAGE)
                .contains("\"client\":\"client\"", "\"57:42\"", "crash n5 Tokyo")
                .doesNotContain("crash n5\"");
    }

    @Test
    void theDrawingIsExplainedByWhatHappenedMeanwhile() {
        assertThat(text(PAGE))
                .contains("Meanwhile: Time Event 20.900 s n4 Frankfurt became leader in term 2 Repeat trial 2:");
    }

    @Test
    void jsonHasTheSameWords() {
        assertThat(JsonTree.of(JsonReport.results(SampleFailures.twoLeaders(), null))
                        .get("failures"))
                .asInstanceOf(InstanceOfAssertFactories.list(Map.class))
                .hasSize(3)
                .first()
                .isEqualTo(Map.of(
                        "what",
                        "linearizable",
                        "variant",
                        1,
                        "sentence",
                        "The history was not linearizable in 1 of 20 trials.",
                        "cause",
                        "stale read on key k1: client 78 read 57:42 (21.416 s), but write 124:10 (client 124, 21.329"
                                + " s) had replaced it before the read began",
                        "trial",
                        2,
                        "command",
                        "drydock run /home/me/leaders.yaml --trial 2"));
    }

    @Test
    void aViolatedInvariantHasTheEventsThatLedToItWithTheirPlaces() {
        assertThat(text(PAGE))
                .contains(
                        "Election Safety was violated in 3 of 20 trials. Time Event 20.500 s n2 Washington became leader in term"
                                + " 2 20.900 s n4 Frankfurt was elected in term 2, in which n2 Washington had been elected"
                                + " before")
                .doesNotContain("n1 Dallas became leader in term 1");
    }

    @Test
    void anUnmetBoundIsDrawnBesideTheMeasuredValue() {
        assertThat(PAGE)
                .contains("aria-label=\"Expected less than 200 ms, measured 245.4 ms\"")
                .contains("p99 write latency was 245.4 ms");
    }

    @Test
    void theSectionOnChecksDoesNotRepeatIt() {
        String checks =
                PAGE.substring(PAGE.indexOf("id=\"expectations-and-checks\">"), PAGE.indexOf("id=\"measures\">"));

        assertThat(checks).contains("<a href=\"#failure\">see above</a>").doesNotContain("client 78", "two leaders");
    }

    @Test
    void aTerminalShowsTheSameAndACommandThatCanBePasted() {
        String narrow = TextReport.render(SampleFailures.twoLeaders(), new TextStyle(false, true, 60));

        assertThat(narrow).startsWith("""
            Two leaders of one term
            The history was not linearizable in 1 of 20 trials.
            20 trials of 60 s, warm-up 5 s, seed 42

            Stale read on key k1: client 78 read 57:42 (21.416 s), but
            write 124:10 (client 124, 21.329 s) had replaced it before
            the read began.
                client  operation      time ->
                    57  write 57:42    |---|
                   124  write 124:10           |---|
            >       78  read -> 57:42                  |---|
            Repeat trial 2: drydock run /home/me/leaders.yaml --trial 2
            See it happen:
              drydock play /home/me/leaders.yaml --trial 2 \\
                --at 21.416s

            """);
        assertThat(narrow).contains("linearizable         failed in 1 of 20 trials, see above");
        assertThat(TextReport.render(SampleFailures.twoLeaders(), new TextStyle(false, true, 44)))
                .contains("Repeat trial 2:\n  drydock run /home/me/leaders.yaml \\\n    --trial 2\n");
    }

    @Test
    void everyCountOfTrialsBesideACheckSaysThatTheyFailed() {
        assertThat(TextReport.render(SampleFailures.twoLeaders(), new TextStyle(false, true, 100)))
                .contains("Election Safety: failed in 3 of 20 trials, first in trial 2");
    }

    private static String text(String html) {
        return Pattern.compile("<[^>]*>").matcher(html).replaceAll(" ").replaceAll("\\s+", " ");
    }
}
