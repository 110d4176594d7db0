package dev.drydock.regression.profile;

import dev.drydock.record.files.FileTree;
import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Explains why a benchmark is slower or allocates more: which methods changed, and by how much. */
public final class Reasons {
    /** Relative increase of allocated bytes above which a profile is worthwhile. */
    private static final double MORE_BYTES = 0.005;

    /** Recorders for the rounds. Processes differ, so further rounds often give certainty if the first does not. */
    private static final List<FlightRecorder> TIME =
            List.of(FlightRecorder.SEPARATE_METHODS, FlightRecorder.SEPARATE_METHODS, FlightRecorder.TIME);

    private static final List<FlightRecorder> BYTES = List.of(FlightRecorder.BYTES, FlightRecorder.BYTES);

    private final Build oldBuild;
    private final Build newBuild;
    private final ProfiledRounds rounds;

    public Reasons(Build oldBuild, Build newBuild, ProfiledRounds rounds) {
        this.oldBuild = oldBuild;
        this.newBuild = newBuild;
        this.rounds = rounds;
    }

    /**
     * Runs a benchmark again with a profiler if the new build is slower or allocates more.
     *
     * @return lines for the user, to be indented below the result; empty if nothing got worse
     */
    public List<String> of(ComparedBenchmark result) {
        SortedMap<ProfiledCost, Double> worse = worse(result);
        if (worse.isEmpty()) {
            return List.of();
        }
        try {
            Path folder = Files.createTempDirectory("drydock-profile");
            try {
                return explain(result.benchmark(), worse, folder);
            } finally {
                FileTree.remove(folder);
            }
        } catch (BrokenBenchmark e) {
            return List.of("No cause found: the benchmark did not finish with Java Flight Recorder.");
        } catch (IOException e) {
            return List.of("No cause found: " + e.getMessage());
        }
    }

    /** Costs that increased in the new build, each with the ratio of new to old. */
    static SortedMap<ProfiledCost, Double> worse(ComparedBenchmark result) {
        SortedMap<ProfiledCost, Double> worse = new TreeMap<>();
        // Times are compared per event, but profiled per operation.
        Count events = result.counts().get(ProcessTurn.EVENTS);
        double work = events != null && events.before() > 0 ? events.after() / events.before() : 1;
        Stream.concat(result.time().stream(), result.otherClock().stream())
                .filter(change -> change.verdict() == BuildVerdict.SLOWER)
                .findFirst()
                .ifPresent(change -> worse.put(ProfiledCost.TIME, work * (1 + change.value())));
        Count bytes = result.counts().get(AllocatedBytes.NAME);
        if (bytes != null
                && bytes.after() - bytes.before() >= Math.max(AllocatedBytes.LEAST, MORE_BYTES * bytes.before())) {
            worse.put(ProfiledCost.BYTES, bytes.after() / bytes.before());
        }
        return worse;
    }

    private List<String> explain(Benchmark benchmark, SortedMap<ProfiledCost, Double> worse, Path folder)
            throws IOException {
        ProfiledBuilds builds = new ProfiledBuilds(benchmark, oldBuild, newBuild, rounds, folder);
        List<String> lines = new ArrayList<>();
        for (Map.Entry<ProfiledCost, Double> cost : worse.entrySet()) {
            lines.addAll(
                    builds.explain(cost.getKey(), cost.getKey() == ProfiledCost.TIME ? TIME : BYTES, cost.getValue()));
        }
        return lines;
    }
}
