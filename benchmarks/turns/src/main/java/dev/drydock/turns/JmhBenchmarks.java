package dev.drydock.turns;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.TimeValue;

/** Benchmarks selected by a command line, and the results of their forks so far. */
final class JmhBenchmarks {
    private final CommandLineOptions options;
    private final OutputFormat out;
    private final List<BenchmarkListEntry> entries;

    /** Results by index of the benchmark. */
    private final Map<Integer, List<RunResult>> results = new HashMap<>();

    private JmhBenchmarks(CommandLineOptions options, OutputFormat out, List<BenchmarkListEntry> entries) {
        this.options = options;
        this.out = out;
        this.entries = entries;
    }

    /**
     * @param request the number of fixed values of parameters, each with its name before it, then JMH's command line
     */
    static JmhBenchmarks find(List<String> request) throws CommandLineOptionException {
        int words = 1 + 2 * Integer.parseInt(request.get(0));
        Map<String, List<String>> fixed = new HashMap<>();
        for (int i = 1; i < words; i += 2) {
            fixed.computeIfAbsent(request.get(i), name -> new ArrayList<>()).add(request.get(i + 1));
        }
        CommandLineOptions options =
                new CommandLineOptions(request.subList(words, request.size()).toArray(new String[0]));
        OutputFormat out = OutputFormatFactory.createFormatInstance(
                new PrintStream(System.out, true) {
                    @Override
                    public void close() {
                        flush(); // It is needed for the next fork.
                    }
                },
                options.verbosity().orElse(Defaults.VERBOSITY));
        return new JmhBenchmarks(options, out, new BenchmarkFinder(options, fixed).find(out));
    }

    /** Omits the summary that JMH prints for each run, because one summary is printed at the end. */
    private static OutputFormat withoutSummary(OutputFormat out) {
        return (OutputFormat) Proxy.newProxyInstance(
                OutputFormat.class.getClassLoader(),
                new Class<?>[] {OutputFormat.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("endRun")) {
                        return null;
                    }
                    try {
                        return method.invoke(out, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** Sends the interpreted command line to the other process, then one message for each benchmark. */
    void list(Connection connection) throws IOException {
        connection.send(
                "options",
                options.getOutput().orElse(""),
                resultFile(),
                Boolean.toString(options.getWarmupIterations().hasValue()),
                String.join(" ", options.getIncludes()),
                Long.toString(
                        options.getMeasurementTime().orElse(TimeValue.NONE).convertTo(TimeUnit.MILLISECONDS)));
        for (BenchmarkListEntry entry : entries) {
            List<String> words = new ArrayList<>(List.of(
                    "benchmark",
                    entry.getUsername(),
                    entry.getMode().shortLabel(),
                    entry.generatedTarget(),
                    Long.toString(OneBenchmark.iterationMillis(options, entry))));
            for (String param : entry.getWorkloadParams().keys()) {
                words.add(param);
                words.add(entry.getWorkloadParams().get(param));
            }
            connection.send(words);
        }
    }

    /** File for JMH's own results; empty if none were requested. */
    private String resultFile() {
        if (!options.getResult().hasValue() && !options.getResultFormat().hasValue()) {
            return "";
        }
        return options.getResult()
                .orElse(Defaults.RESULT_FILE_PREFIX + "." + format().name().toLowerCase(java.util.Locale.ROOT));
    }

    private ResultFormatType format() {
        return options.getResultFormat().orElse(Defaults.RESULT_FORMAT);
    }

    /**
     * Runs one fork.
     *
     * @param request index of the benchmark, number of warm-up iterations, whether to keep the results, milliseconds
     *     between the fixtures of an iteration, and additional JVM options
     */
    void run(List<String> request) throws RunnerException {
        int index = Integer.parseInt(request.get(0));
        OneBenchmark one = new OneBenchmark(
                options,
                entries.get(index),
                Integer.parseInt(request.get(1)),
                Long.parseLong(request.get(3)),
                request.subList(4, request.size()));
        Collection<RunResult> run = new Runner(one, withoutSummary(out)).run();
        if (run.isEmpty()) {
            throw new RunnerException("JMH has no result");
        }
        if (Boolean.parseBoolean(request.get(2))) {
            results.computeIfAbsent(index, i -> new ArrayList<>()).addAll(run);
        }
    }

    /** Prints the results, and writes them to the file if there is one, as if JMH had run all forks in one run. */
    void write(String file) throws IOException {
        Collection<RunResult> merged = new TreeSet<>(RunResult.DEFAULT_SORT_COMPARATOR);
        results.forEach((index, runs) -> merged.add(merge(entries.get(index), runs)));
        out.endRun(merged);
        if (!file.isEmpty()) {
            try (PrintStream stream = new PrintStream(file, StandardCharsets.UTF_8)) {
                ResultFormatFactory.getInstance(format(), stream).writeOut(merged);
                if (stream.checkError()) {
                    throw new IOException("the file is not complete; is the disk full?");
                }
            }
        }
    }

    private static RunResult merge(BenchmarkListEntry entry, List<RunResult> runs) {
        List<BenchmarkResult> forks = new ArrayList<>();
        for (RunResult run : runs) {
            forks.addAll(run.getBenchmarkResults());
        }
        return new RunResult(withForks(runs.get(runs.size() - 1).getParams(), entry, forks.size()), forks);
    }

    private static BenchmarkParams withForks(BenchmarkParams one, BenchmarkListEntry entry, int forks) {
        try {
            return new BenchmarkParams(
                    one.getBenchmark(),
                    one.generatedBenchmark(),
                    one.shouldSynchIterations(),
                    one.getThreads(),
                    one.getThreadGroups(),
                    one.getThreadGroupLabels(),
                    forks,
                    one.getWarmupForks(),
                    one.getWarmup(),
                    one.getMeasurement(),
                    one.getMode(),
                    entry.getWorkloadParams(),
                    one.getTimeUnit(),
                    one.getOpsPerInvocation(),
                    one.getJvm(),
                    one.getJvmArgs(),
                    one.getJdkVersion(),
                    one.getVmName(),
                    one.getVmVersion(),
                    one.getJmhVersion(),
                    one.getTimeout());
        } catch (LinkageError e) {
            return one; // Other versions of JMH make it differently. The results are right, but say one fork.
        }
    }
}
