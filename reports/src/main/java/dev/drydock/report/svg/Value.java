package dev.drydock.report.svg;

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
    boolean isSound() {
        return mean.isPresent() && marks.isEmpty();
    }
}
