package dev.drydock.regression.comparison;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds and machine of a comparison.
 *
 * @param oldBuild its name in results
 * @param newBuild its name in results
 * @param machine the processor and Java version
 * @param newFiles as in {@link ComparedBenchmark}
 * @param flags likewise
 */
public record ComparisonOrigin(String oldBuild, String newBuild, String machine, String newFiles, String flags) {
    /** Returns a result of this comparison that has no times. */
    ComparedBenchmark untimed(
            Benchmark benchmark,
            BuildVerdict verdict,
            SortedMap<String, Count> counts,
            SortedMap<String, Double> onlyNew,
            double seconds,
            int pairs) {
        return new ComparedBenchmark(
                benchmark,
                verdict,
                Optional.empty(),
                Optional.empty(),
                counts,
                oldBuild,
                newBuild,
                seconds,
                now(),
                machine,
                Optional.empty(),
                new TreeMap<>(),
                newFiles,
                pairs,
                onlyNew,
                flags);
    }

    /** Returns the result of a benchmark that was not measured. */
    public ComparedBenchmark unmeasured(Benchmark benchmark) {
        return untimed(benchmark, BuildVerdict.NOT_CHECKED, new TreeMap<>(), new TreeMap<>(), 0, 0);
    }

    /** Returns the better of two saved results to compare with: that with this JDK, with these flags if both are of the same code, or else the later one. */
    ComparedBenchmark closer(ComparedBenchmark earlier, ComparedBenchmark later) {
        boolean sameCode = Build.isSameName(earlier.newBuild(), later.newBuild())
                || (!earlier.newFiles().isEmpty() && earlier.newFiles().equals(later.newFiles()));
        Comparator<ComparedBenchmark> fit = Comparator.comparing((ComparedBenchmark result) -> !hasOtherJdkThan(result))
                .thenComparing(result -> sameCode && result.flags().equals(flags));
        return fit.compare(earlier, later) > 0 ? earlier : later;
    }

    /** Returns true if a result is known to come from another major version of Java. */
    boolean hasOtherJdkThan(ComparedBenchmark result) {
        return Stream.of(machine, result.machine())
                        .flatMap(name -> ComparedBenchmark.jdk(name).stream())
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns the time as results have it. */
    static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
