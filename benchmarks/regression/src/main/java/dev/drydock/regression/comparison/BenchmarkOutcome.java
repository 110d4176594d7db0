package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Result of one benchmark. */
public sealed interface BenchmarkOutcome {
    Benchmark benchmark();

    /**
     * A benchmark that ran in both builds.
     *
     * @param changed exact counts that differ by more than chance
     * @param pairs total number of pairs of processes
     * @param refuted estimate of the first pairs, if fresh pairs did not confirm that the new build is slower
     * @param reasons lines for the user that explain why it is slower or allocates more; often empty
     * @param pairSeconds duration of a pair that runs to its end
     * @param lacksCounts whether the bytes, or an exact count of the old build, could not be compared
     */
    record Compared(
            ComparedBenchmark result,
            SortedMap<String, Count> changed,
            int pairs,
            Optional<Change> refuted,
            List<String> reasons,
            double pairSeconds,
            boolean lacksCounts)
            implements BenchmarkOutcome {
        public Compared {
            changed = Collections.unmodifiableSortedMap(new TreeMap<>(changed));
            reasons = List.copyOf(reasons);
        }

        /** Returns true if neither a time nor a count was compared. */
        public boolean isEmpty() {
            return result.time().isEmpty() && result.counts().isEmpty();
        }

        @Override
        public Benchmark benchmark() {
            return result.benchmark();
        }

        /** Returns this result with further lines below it. */
        Compared with(List<String> more) {
            return new Compared(
                    result,
                    changed,
                    pairs,
                    refuted,
                    Stream.concat(reasons.stream(), more.stream()).toList(),
                    pairSeconds,
                    lacksCounts);
        }

        /** Returns true if the new build does different work or allocates more. */
        public boolean hasWorseCounts() {
            Count bytes = changed.get(AllocatedBytes.NAME);
            return result.verdict() == BuildVerdict.OTHER_WORK || (bytes != null && bytes.after() > bytes.before());
        }
    }

    /**
     * A benchmark that did not finish in one of the builds.
     *
     * @param message for the user
     */
    record Broken(Benchmark benchmark, String message) implements BenchmarkOutcome {}

    /**
     * A benchmark that was not measured.
     *
     * @param reason for the user, such as {@code the budget was used up}
     */
    record NotChecked(Benchmark benchmark, String reason) implements BenchmarkOutcome {}
}
