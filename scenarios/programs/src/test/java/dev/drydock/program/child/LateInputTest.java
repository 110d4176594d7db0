package dev.drydock.program.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LateInputTest {
    private static final long GAP = 170_000;
    private static final long TICK = 1_900_000;
    private static final int LINES = 200;

    /** Has a periodic timer, and gets lines that say when they were sent. */
    private static final class Reader implements Child {
        final List<String> reads = new ArrayList<>();
        boolean needsSingleLines;
        private long timer;

        @Override
        public Turn advance(long sinceBoot, long wallClock, Optional<String> line) {
            assertThat(sinceBoot).as("no timer is late").isLessThanOrEqualTo(timer);
            timer += sinceBoot == timer ? TICK : 0;
            line.ifPresent(reads::add);
            assertThat(line.orElse("").lines())
                    .allMatch(sent -> sinceBoot - Long.parseLong(sent) <= LateInput.SLICE_NANOS);
            return new Turn(
                    List.of(),
                    List.of(),
                    OptionalLong.of(timer),
                    line.filter(text -> needsSingleLines && text.contains("\n"))
                            .map(any -> new Turn.End(Turn.Kind.EXITED, "exited")));
        }

        Turn feed(long seed) {
            Child late = new LateInput(this, seed);
            Turn turn = late.advance(0, 0, Optional.of("0"));
            for (long next = GAP; turn.end().isEmpty() && next < LINES * GAP; ) {
                long now = Math.min(next, turn.deadline().orElseThrow());
                turn = late.advance(now, 0, now == next ? Optional.of("" + now) : Optional.empty());
                next += now == next ? GAP : 0;
            }
            return turn.end().isPresent() ? turn : late.advance(turn.deadline().orElseThrow(), 0, Optional.empty());
        }

        @Override
        public void close() {}
    }

    private static List<String> reads(long seed) {
        Reader reader = new Reader();
        reader.feed(seed);
        return reader.reads;
    }

    @Test
    void theSeedChoosesWhichLinesComeTogetherAndAllComeInOrder() {
        for (long seed = 1; seed <= 10; seed++) {
            List<String> reads = reads(seed);

            assertThat(reads).startsWith("0").isEqualTo(reads(seed)).isNotEqualTo(reads(seed + 1));
            assertThat(reads.stream().flatMap(String::lines).map(Long::valueOf).toList())
                    .isEqualTo(LongStream.range(0, LINES).mapToObj(i -> i * GAP).toList());
        }
    }

    @Test
    void aCrashSaysThatLinesCameTogether() {
        Reader reader = new Reader();
        reader.needsSingleLines = true;

        assertThat(reader.feed(1).end().orElseThrow().what())
                .matches("exited when [23] lines of input arrived at once");
    }
}
