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
        boolean out = false;
        for (int time = 0; time < until; time++) {
            int now = time;
            if (spans.stream().anyMatch(span -> span.answered() && span.end() == now)) {
                current = 0;
                out = false;
            }
            out |= spans.stream().anyMatch(span -> span.start() <= now && now < span.end());
            current += out && now >= from ? 1 : 0;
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
}
