package dev.drydock.program.child;

import dev.drydock.protocol.hash.SplitMix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sometimes wakes a program a little late, as a real machine does, so that one read can hold several lines.
 *
 * <p>Time is cut into slices. In some, input waits until the slice ends or a timer wakes the program. The seed and the time
 * alone choose these slices, so a trial that is reduced to fewer requests keeps them.
 */
public final class LateInput implements Child {
    static final long SLICE_NANOS = 500_000;
    private static final int ONE_SLICE_IN = 4;

    private final Child child;
    private final long seed;
    private final List<String> waiting = new ArrayList<>();

    /** When the program must run; at once in its first turn. */
    private long due;

    public LateInput(Child child, long seed) {
        this.child = child;
        this.seed = seed;
    }

    @Override
    public Turn advance(long sinceBoot, long wallClock, Optional<String> line) {
        line.ifPresent(waiting::add);
        long slice = sinceBoot / SLICE_NANOS;
        if (sinceBoot < due && SplitMix.mix(seed ^ SplitMix.mix(slice + 1)) % ONE_SLICE_IN == 0) {
            due = Math.min(due, (slice + 1) * SLICE_NANOS);
            return new Turn(List.of(), List.of(), OptionalLong.of(due), Optional.empty());
        }
        int lines = waiting.size();
        Turn turn = child.advance(
                sinceBoot, wallClock, lines == 0 ? Optional.empty() : Optional.of(String.join("\n", waiting)));
        waiting.clear();
        due = turn.deadline().orElse(Long.MAX_VALUE);
        return turn.end()
                .filter(end -> lines > 1 && end.kind() == Turn.Kind.EXITED)
                .map(end -> new Turn.End(end.kind(), end.what() + " when " + lines + " lines of input arrived at once"))
                .map(end -> new Turn(turn.output(), turn.errors(), turn.deadline(), Optional.of(end)))
                .orElse(turn);
    }

    @Override
    public void close() {
        child.close();
    }
}
