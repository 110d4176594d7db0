package dev.drydock.report.figure;

import dev.drydock.record.Estimate;
import java.util.List;
import java.util.Optional;

/**
 * What a chart shows of one variant.
 *
 * @param mean empty if there is none
 * @param marks the reasons for which it cannot be taken at face value
 */
public record Value(Optional<Estimate> mean, List<Mark> marks) {
    /** Returns a number that comes from no sample and has no interval. */
    public static Estimate exact(double value) {
        return new Estimate(value, value, value, 1, 0);
    }

    /** Returns true if there is a value, and nothing to say about it. */
    public boolean isSound() {
        return mean.isPresent() && marks.isEmpty();
    }
}
