package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.answer.Answer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class AnswerTest {
    private static final String ANSWERS = """
        compared: jsq has the lowest 99th percentile of the sojourn time: 49.4 ms \
        (95 % interval 47.1 to 51.7 ms). All others are significantly worse.
        elections: On average over 2,000 trials, the time until the first leader was 373 ms \
        with electionTimeout = 150ms..155ms, 272 ms with 150ms..300ms and 291 ms with 150ms..450ms.
        hostile: Failed: with variant 2, the 99th percentile of the write latency was 245.4 ms on average \
        (95 % interval 243.3 to 247.5 ms) instead of less than 200 ms.
        interrupted: Failed: with heartbeat = 50ms, preVote = true, the 99th percentile of the write latency \
        was 245.4 ms on average (95 % interval 243.3 to 247.5 ms) instead of less than 200 ms, \
        and the same with 1 other variant.
        leader-crash: Failed: the 99th percentile of the write latency was 245.4 ms on average \
        (95 % interval 243.3 to 247.5 ms) instead of less than 200 ms.
        nothing-done: none
        one-trial: Failed: the 99th percentile of the write latency was 248 ms instead of less than 200 ms.
        services: The 99th percentile of the sojourn time was 89.4 ms (95 % interval 85.6 to 93.4 ms); \
        the mean sojourn time was 19.4 ms.
        swept: Failed: with heartbeat = 50ms, preVote = false, the history is not linearizable in 1 of 20 trials. \
        Also failed: p99(write) < 200ms.
        two-leaders: Failed: the history is not linearizable in 1 of 20 trials. \
        Also failed: Election Safety, p99(write) < 200ms.
        """;

    @Test
    void eachKindOfRunHasAnAnswer() {
        String answers = SamplePages.all().entrySet().stream()
                .map(sample ->
                        sample.getKey() + ": " + Answer.of(sample.getValue()).orElse("none") + "\n")
                .collect(Collectors.joining());

        assertThat(answers).isEqualTo(ANSWERS);
    }
}
