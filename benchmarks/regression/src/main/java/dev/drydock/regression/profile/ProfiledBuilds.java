package dev.drydock.regression.profile;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.ProcessTurn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Profiles one benchmark in the old and the new build. */
final class ProfiledBuilds {
    private final Benchmark benchmark;
    private final BuildClasses oldClasses;
    private final BuildClasses newClasses;
    private final KnownCode known;
    private final ProfiledRounds rounds;
    private final Path folder;

    private int files;

    /** @param folder for recordings */
    ProfiledBuilds(Benchmark benchmark, Build oldBuild, Build newBuild, ProfiledRounds rounds, Path folder) {
        this.benchmark = benchmark;
        this.oldClasses = new BuildClasses(oldBuild);
        this.newClasses = new BuildClasses(newBuild);
        // The class name follows the package, and the method name follows the class.
        String home = isScenario() ? "dev.drydock" : KnownCode.packageOf(KnownCode.packageOf(benchmark.name()));
        this.known = KnownCode.around(home, oldClasses.changedPackages(newClasses));
        this.rounds = rounds;
        this.folder = folder;
    }

    private boolean isScenario() {
        return benchmark.isScenario();
    }

    /**
     * Finds the methods that cost more in the new build.
     *
     * @param recorders one for each round, at most; more rounds of the same kind increase the certainty
     * @param growth ratio of the new to the old cost of an operation, from many rounds
     * @return lines for the user
     */
    List<String> explain(ProfiledCost cost, List<FlightRecorder> recorders, double growth) throws IOException {
        ReasonText text =
                new ReasonText(cost.amounts(), isScenario() ? "per run" : "per operation", oldClasses, newClasses);
        List<Profile> before = new ArrayList<>();
        List<Profile> after = new ArrayList<>();
        int samples = 0;
        for (int i = 0; i < recorders.size(); i++) {
            if (i > 0 && recorders.get(i) != recorders.get(i - 1)) {
                before.clear();
                after.clear();
            }
            List<Path> recordings = List.of(file(), file());
            List<ProcessTurn> round = rounds.round(
                    benchmark,
                    List.of(
                            recorders.get(i).options(known, recordings.getFirst()),
                            recorders.get(i).options(known, recordings.getLast())));
            ProfiledProcess old = process(round, 0, recordings.getFirst());
            ProfiledProcess now = process(round, 1, recordings.getLast());
            double least = old.perOperation(cost);
            double most = now.perOperation(cost);
            if (cost == ProfiledCost.BYTES) {
                if (!isScenario() && (old.hasUnmeasuredBytes() || now.hasUnmeasuredBytes())) {
                    old = old.withoutOtherThreads();
                    now = now.withoutOtherThreads();
                }
                least = old.sampledBytes();
                most = now.sampledBytes();
            } else {
                // A single process can be twice as slow as others, in all methods alike. The growth is known more
                // precisely; the profiler's own cost can only reduce it.
                double seen = Math.clamp(most / least, Math.min(1, growth), growth);
                least = Math.min(least, most / seen);
                most = Math.min(least * seen, now.sampledTime(old, least));
            }
            before.add(old.profile(cost, new Attribution(known), least));
            after.add(now.profile(cost, new Attribution(known), most));
            samples += Math.min(before.getLast().samples(), after.getLast().samples());
            List<String> lines = text.of(new ProfileComparison(Profile.mean(before), Profile.mean(after)));
            if (!lines.isEmpty()) {
                return lines;
            }
        }
        return List.of("No method stands out in a profile of " + samples + " samples.");
    }

    private Path file() {
        files++;
        return folder.resolve(files + ".jfr");
    }

    private ProfiledProcess process(List<ProcessTurn> round, int side, Path file) throws IOException {
        if (!Files.exists(file)) {
            throw new IOException("the JVM of the benchmark wrote no recording of Java Flight Recorder.");
        }
        Recording recording = Recording.read(file);
        return new ProfiledProcess(
                round.stream().filter(turn -> turn.side() == side).toList(),
                isScenario() ? recording : recording.insideJmh());
    }
}
