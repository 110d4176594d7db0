package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.ModelLimit;
import dev.drydock.record.RunRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.text.TextStyle;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AnswerTest {
    private static final String ANSWERS = """
        compared: `jsq` had the lowest p99 latency: 49.4 ms (95 % CI 47.1–51.7 ms).
        elections: The time to elect the first leader averaged 272 ms with `electionTimeout: 150ms..300ms`, 291 ms \
        with `electionTimeout: 150ms..450ms` and 373 ms with `electionTimeout: 150ms..155ms`.
        hostile: With the default `</script><script>alert(1)</script><img src=x onerror=alert(2)>"'&${x}`, \
        the p99 write latency was 245 ms on average (expected: less than 200 ms).
        interrupted: With `heartbeat: 50ms` and `preVote: true`, the p99 write latency was 245 ms on average \
        (expected: less than 200 ms); 1 other variant failed the same expectation.
        leader-crash: The p99 write latency was 245 ms on average (expected: less than 200 ms).
        nothing-done: none
        one-trial: The p99 write latency was 248 ms (expected: less than 200 ms).
        services: The p99 latency was 89.4 ms on average (95 % CI 85.6–93.4 ms).
        swept: With `heartbeat: 50ms` and `preVote: false`, the history was not linearizable in 1 of 20 trials.
        two-leaders: The history was not linearizable in 1 of 20 trials.
        """;

    @Test
    void eachKindOfRunHasAnAnswer() {
        String answers = SamplePages.all().entrySet().stream()
                .map(sample ->
                        sample.getKey() + ": " + Answer.of(sample.getValue()).orElse("none") + "\n")
                .collect(Collectors.joining());

        assertThat(answers).isEqualTo(ANSWERS);
    }

    @Test
    void furtherFailuresGoUnderWhy() {
        assertThat(Answer.to(SamplePages.all().get("two-leaders"), Optional.empty())
                        .rest())
                .contains("Also failed: `Election Safety` and `p99(write) < 200ms`.");
    }

    @Test
    @Tag("simulation")
    void everyKindOfRunKeepsTheGravestCaveatAndShowsTheNextUnderWhy() {
        List<ModelLimit> limits =
                List.of(new ModelLimit("a", "", "Grave.", ""), new ModelLimit("b", "", "Slight.", ""));
        for (String kind : List.of("services", "leader-crash", "elections", "compared")) {
            RunRecord run = SamplePages.all().get(kind).modelled(limits, new TreeMap<>());

            assertThat(Answer.to(run, Optional.empty()).notices()).as(kind).containsExactly("Caveat: Grave.");
            assertThat(TextReport.render(run, new TextStyle(false, true, 80)))
                    .containsSubsequence("Grave.", "Why", "Slight.");
            // containsSubsequence takes quadratic time, which is seconds for a page.
            assertThat(HtmlReport.render(run)).containsPattern("(?s)Grave\\..*>Why<.*Slight\\.");
        }
    }

    @Test
    void failedIsSaidOnce() {
        assertThat(TextReport.render(SampleRuns.leaderCrash(), new TextStyle(false, true, 80)))
                .containsOnlyOnce("Failed");
    }
}
