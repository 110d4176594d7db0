package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WaitingTest {
    private record Span(int start, int end, boolean answered) {}

    /** Walks through time, one unit after the other. */
    private static long longest(List<Span> spans, int from, int until) {
        long longest = 0;
        long ended = 0;
        long current = 0;
        boolean out = false;
        for (int time = 0; time < until; time++) {
            int now = time;
            if (spans.stream().anyMatch(span -> span.answered() && span.end() == now)) {
                ended = longest;
                current = 0;
                out = false;
            }
            out |= spans.stream().anyMatch(span -> span.start() <= now && now < span.end());
            current += out && now >= from ? 1 : 0;
            longest = Math.max(longest, current);
        }
        // The last period counts until its answer, unless it is the longest already.
        int answer = spans.stream()
                .filter(span -> span.answered() && span.end() >= until)
                .mapToInt(Span::end)
                .min()
                .orElse(until);
        return out && current <= ended ? Math.max(longest, current + answer - until) : longest;
    }

    @Test
    void theLongestOutageIsThatOfItsDefinition() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            List<Span> spans = new ArrayList<>();
            for (int i = random.nextInt(12); i > 0; i--) {
                int start = random.nextInt(100);
                int end = start + 1 + random.nextInt(25);
                if (spans.stream().noneMatch(span -> span.end() == end)) {
                    spans.add(new Span(start, end, random.nextBoolean()));
                }
            }
            spans.sort(Comparator.comparingInt(Span::end));
            Waiting waiting = new Waiting();
            spans.forEach(span -> waiting.add(span.start(), span.end(), span.answered()));

            assertThat(waiting.longest(10, 100).nanos()).as("%s", spans).isEqualTo(longest(spans, 10, 100));
        }
    }

    @Test
    void aSummaryChangesNoAnswer() {
        Random random = new Random(2);
        for (int round = 0; round < 300; round++) {
            Window window = new Window(round % 2 * 500L, 4_000, 1);
            Waiting whole = new Waiting();
            Waiting summarized = new Waiting();
            long disturbance = -1;
            boolean answers = random.nextBoolean();
            for (long now = 100; now < 4_100; now += random.nextInt(40)) {
                answers ^= random.nextInt(30) == 0;
                disturbance = random.nextInt(100) == 0 ? now : disturbance;
                long start = now - random.nextInt(100);
                whole.add(start, now, answers);
                summarized.add(start, now, answers);
                if (random.nextInt(20) == 0) {
                    summarized.summarize(window, now - 100, disturbance);
                }
            }
            assertThat(answers(summarized, window, disturbance)).isEqualTo(answers(whole, window, disturbance));
            assertThat(summarized.meanNumber(1_234, 2_345)).isCloseTo(whole.meanNumber(1_234, 2_345), within(0.01));
        }
    }

    private static List<Object> answers(Waiting waiting, Window window, long disturbance) {
        List<Object> answers = new ArrayList<>(List.of(
                waiting.longest(window.warmupNanos(), window.endNanos()),
                waiting.answeredAfter(disturbance),
                waiting.givenUpAfter(disturbance),
                waiting.lastAnswer(),
                waiting.stalled()));
        for (long bound : Backlog.bounds(window.endNanos())) {
            answers.addAll(
                    List.of(waiting.meanNumber(0, bound), waiting.begunAfter(bound), waiting.answeredAfter(bound)));
        }
        return answers;
    }
}
