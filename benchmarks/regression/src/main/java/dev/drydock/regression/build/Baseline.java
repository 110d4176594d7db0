package dev.drydock.regression.build;

import dev.drydock.regression.Build;
import dev.drydock.regression.ComparedBenchmark;
import java.util.List;
import java.util.Optional;

/**
 * The build that the current one is compared with.
 *
 * @param name of that build in results
 * @param build the older build; empty if only its saved counts are available
 * @param saved the last result of each benchmark in a results file; their newer side is this baseline, or an earlier
 *     build if this one lacks their counts
 */
public record Baseline(String name, Optional<Build> build, List<ComparedBenchmark> saved) {
    public Baseline {
        saved = List.copyOf(saved);
    }

    static Baseline of(Build build) {
        return new Baseline(build.name(), Optional.of(build), List.of());
    }
}
