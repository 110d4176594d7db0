package dev.drydock.report.chart;

import dev.drydock.record.Measures;
import dev.drydock.record.Track;
import dev.drydock.record.TrialRecord;
import java.util.List;
import java.util.stream.IntStream;

/** Compare-and-sets that found another value. A series counts them as failed, but they are correct answers. */
public final class Refusals {
    private Refusals() {}

    /** Returns their number in each interval of a trial's series. */
    public static List<Long> of(TrialRecord trial) {
        // In a trial with services, the series is theirs.
        List<Double> counts = trial.measures().containsKey(Measures.ARRIVALS)
                ? List.of()
                : trial.tracks().stream()
                        .filter(track -> track.name().equals(Measures.OPERATIONS_REFUSED))
                        .findFirst()
                        .map(Track::values)
                        .orElse(List.of());
        return IntStream.range(0, trial.series().size())
                .mapToObj(i -> i < counts.size() ? Math.round(counts.get(i)) : 0L)
                .toList();
    }
}
