package dev.drydock.turns;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.util.Optional;

/** JMH options for one fork of one benchmark that takes turns; all other options are those of the command line. */
final class OneBenchmark extends OptionsBuilder {
    private static final long serialVersionUID = 1;

    private static final TimeValue WARMUP_TIME = TimeValue.milliseconds(100);
    private static final int TURNS = 100;
    private static final TimeValue TURN_TIME = TimeValue.milliseconds(20);

    private final String name;

    /**
     * @param warmup number of warm-up iterations, unless the command line sets it
     * @param iterationMillis working time after which fixtures of an iteration run again; 0 for each turn
     * @param jvmArguments added to those of the benchmark
     */
    OneBenchmark(
            Options commandLine,
            BenchmarkListEntry benchmark,
            int warmup,
            long iterationMillis,
            List<String> jvmArguments) {
        this.name = benchmark.getUsername();
        parent(commandLine);
        addProfiler(TurnProfiler.class, Long.toString(iterationMillis));
        mode(benchmark.getMode());
        for (String param : benchmark.getWorkloadParams().keys()) {
            param(param, benchmark.getWorkloadParams().get(param));
        }
        forks(1);
        warmupForks(0);
        shouldFailOnError(true);
        // For single shots, the author's warm-up decides how cold the measurement is.
        if (benchmark.getMode() != Mode.SingleShotTime) {
            warmupIterations(commandLine.getWarmupIterations().orElse(warmup));
            warmupTime(commandLine.getWarmupTime().orElse(WARMUP_TIME));
            measurementIterations(commandLine.getMeasurementIterations().orElse(TURNS));
            measurementTime(commandLine.getMeasurementTime().orElse(TURN_TIME));
        }
        if (!commandLine.getJvmArgs().hasValue() && !benchmark.getJvmArgs().hasValue()) {
            jvmArgs(); // Those of this process are not meant for the fork.
        }
        if (!jvmArguments.isEmpty()) {
            Collection<String> given = commandLine
                    .getJvmArgsAppend()
                    .orElse(benchmark.getJvmArgsAppend().orElse(Collections.emptyList()));
            jvmArgsAppend(concat(given, jvmArguments));
        }
    }

    /** Returns the length of the benchmark's own iterations; 0 if each turn is one, as with {@code -r} or single shots. */
    static long iterationMillis(Options commandLine, BenchmarkListEntry benchmark) {
        return benchmark.getMode() == Mode.SingleShotTime
                        || commandLine.getMeasurementTime().hasValue()
                ? 0
                : benchmark
                        .getMeasurementTime()
                        .orElse(Defaults.MEASUREMENT_TIME)
                        .convertTo(TimeUnit.MILLISECONDS);
    }

    private static String[] concat(Collection<String> first, Collection<String> second) {
        String[] all = Arrays.copyOf(first.toArray(new String[0]), first.size() + second.size());
        int i = first.size();
        for (String word : second) {
            all[i++] = word;
        }
        return all;
    }

    @Override
    public List<String> getIncludes() {
        return Collections.singletonList("^" + Pattern.quote(name) + "$");
    }

    @Override
    public List<String> getExcludes() {
        return Collections.emptyList();
    }

    /** Returns none, because their turns would pass for those of this benchmark. */
    @Override
    public List<String> getWarmupIncludes() {
        return Collections.emptyList();
    }

    /** Returns no file, because results are written after all forks have run. */
    @Override
    public Optional<String> getResult() {
        return Optional.none();
    }

    @Override
    public Optional<ResultFormatType> getResultFormat() {
        return Optional.none();
    }
}
