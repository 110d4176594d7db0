package dev.drydock.cli.bench;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.Race;
import dev.drydock.regression.profile.ProfiledRounds;
import dev.drydock.regression.turns.BenchmarkJava;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** What is measured in each build: JMH benchmarks or scenarios. */
interface BenchSubject {

    /**
     * Builds ready to be measured.
     *
     * @param profiled measures with other JVM options, to find the cause of a slowdown
     */
    record Started(Race race, ProfiledRounds profiled, BenchmarkJava java) implements AutoCloseable {
        @Override
        public void close() {
            race.close();
        }
    }

    /**
     * Prepares the builds for measurement.
     *
     * @param log file for the output of the measured processes
     */
    Started start(List<Build> builds, Path log);

    /** Returns a test for the benchmarks that it can measure in a build. */
    Predicate<Benchmark> benchmarksOf(Build build);

    /** Planned duration of a round, which is one process of each of two builds. */
    double pairSeconds();

    /** Writes the additional output that the user asked for, and returns sentences that say where it is. */
    List<String> finish(Started started);
}
