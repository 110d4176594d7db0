package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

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
        long current = 0;
        for (int time = from; time < until; time++) {
            int now = time;
            if (spans.stream().anyMatch(span -> span.answered() && span.end() == now)) {
                current = 0;
            }
            current = spans.stream().anyMatch(span -> span.start() <= now && now < span.end()) ? current + 1 : 0;
            longest = Math.max(longest, current);
        }
        return longest;
    }

    @Test
    void theLongestOutageIsThatOfItsDefinition() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            List<Span> spans = new ArrayList<>();
            for (int i = random.nextInt(12); i > 0; i--) {
                int start = random.nextInt(100);
                spans.add(new Span(start, start + random.nextInt(25), random.nextBoolean()));
            }
            spans.sort(Comparator.comparingInt(Span::end));
            Waiting waiting = new Waiting();
            spans.forEach(span -> waiting.add(span.start(), span.end(), span.answered()));

            assertThat(waiting.longest(10, 100).nanos()).as("%s", spans).isEqualTo(longest(spans, 10, 100));
        }
    }
}
