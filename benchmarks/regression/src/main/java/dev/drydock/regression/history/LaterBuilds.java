package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** A benchmark that fails or is skipped saves no result, so only the other benchmarks show that it lacks one. */
final class LaterBuilds {

    private final List<Map.Entry<String, Integer>> builds;
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Map<Benchmark, BitSet> measured = new HashMap<>();

    /**
     * @param builds all that were measured, in the order of their lines, each with the moment of its first result
     * @param jobs the results of each benchmark, or of each of its branches
     */
    LaterBuilds(SequencedMap<String, Integer> builds, Map<Benchmark, List<SavedResult>> jobs) {
        this.builds = List.copyOf(builds.entrySet());
        builds.keySet().forEach(build -> numbers.put(build, numbers.size()));
        jobs.forEach((job, results) -> measured.put(job, numbers(job, results)));
    }

    /** What a fork has lent to a branch may be of another job's jar. */
    private BitSet numbers(Benchmark job, List<SavedResult> results) {
        BitSet own = new BitSet();
        results.stream()
                .filter(each -> Variations.isOwn(job, each.result().conditions()))
                .forEach(each -> own.set(numbers.get(each.newBuild())));
        return own;
    }

    /**
     * Returns the first build that a job lacks, and may not have passed. A retry has a late line, and a moved line a late date, so
     * passing takes both. The build must be of a job that shares one with it, not of another jar.
     */
    Optional<String> after(Benchmark job) {
        BitSet own = measured.get(job);
        BitSet related = related(own);
        Optional<String> first = Optional.empty();
        int passed = -1;
        for (int at = related.length() - 1; at >= 0; at = related.previousSetBit(at - 1)) {
            Map.Entry<String, Integer> build = builds.get(at);
            if (own.get(at)) {
                passed = Math.max(passed, build.getValue());
            } else if (build.getValue() > passed) {
                first = Optional.of(build.getKey());
            }
        }
        return first;
    }

    /** Doubts each step that has a build between its two which the job lacks, and which may have caused it. */
    BenchmarkHistory doubted(BenchmarkHistory job) {
        BitSet own = measured.get(job.benchmark());
        BitSet lacking = related(own);
        lacking.andNot(own);
        List<Curve> curves = job.curves().stream()
                .map(curve -> curve.with(curve.steps().stream()
                        .flatMap(step -> between(
                                lacking,
                                curve.before(step).build(),
                                curve.since(step).build()))
                        .map(build -> new Doubt(Doubt.Reason.MISSING, build))
                        .toList()))
                .toList();
        return new BenchmarkHistory(job.benchmark(), curves, job.perEvent(), job.unchecked());
    }

    private Stream<String> between(BitSet among, String before, String since) {
        int first = among.nextSetBit(numbers.getOrDefault(before, -1) + 1);
        return first >= 0 && first < numbers.getOrDefault(since, -1)
                ? Stream.of(builds.get(first).getKey())
                : Stream.empty();
    }

    private BitSet related(BitSet own) {
        BitSet related = new BitSet();
        measured.values().stream().filter(own::intersects).forEach(related::or);
        return related;
    }
}
