package dev.drydock.sim.fault;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.course.Miss;
import java.util.List;
import java.util.stream.Stream;

/** How far the faults or the tasks of a live run fell behind their plan. A simulation is never late. */
public final class Lateness {
    /** A live step normally comes a tenth of a second late, and a few of them in a row take Docker a second. */
    public static final long MOST_NANOS = 2_000_000_000L;

    private final String steps;
    private long most;

    /** @param steps their name in the plural */
    public Lateness(String steps) {
        this.steps = steps;
    }

    /** Notes that a step begins. */
    public void add(long lateNanos) {
        most = Math.max(most, lateNanos);
    }

    /** Returns these misses, and one more if steps were so late that they were moved, cut short or left out. */
    public List<Miss> after(List<Miss> misses) {
        if (most <= MOST_NANOS || misses.stream().anyMatch(each -> each.kind() == Miss.Kind.APPARATUS)) {
            return misses;
        }
        Miss delay = Miss.ofApparatus(steps + " fell " + TimeText.seconds(most / 100_000_000 * 100_000_000)
                + " behind their plan; use fewer faults or a less busy machine");
        return Stream.concat(misses.stream(), Stream.of(delay)).toList();
    }
}
