package dev.drydock.regression.scenario;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Race;
import dev.drydock.regression.Round;
import dev.drydock.regression.RoundWatch;
import dev.drydock.regression.turns.JavaProcess;
import dev.drydock.regression.turns.ProcessOutput;
import dev.drydock.regression.turns.TemporaryFolder;
import dev.drydock.regression.turns.TurnTaking;
import dev.drydock.regression.turns.TurnsClasses;
import dev.drydock.turns.ScenarioLoop;
import dev.drydock.turns.ScenarioPlan;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures runs of scenarios in several builds of Drydock, which take turns after each run. The number of simulated
 * events, which is the same in every run of a build, is recorded with the times.
 */
public final class ScenarioRace implements Race {
    private static final int LAST_LINES = 6;

    private final List<Build> builds;
    private final List<MeasuredScenario> scenarios;
    private final ScenarioPlan plan;
    private final List<String> jvmArguments;
    private final RandomGenerator random;
    private final Path folder;
    private final TurnTaking conductor;
    private final ProcessOutput transcript;
    private final SortedSet<String> notes = new TreeSet<>();
    private volatile List<JavaProcess> running = List.of();

    /**
     * Prepares the measurement without starting processes.
     *
     * @param builds Drydock and its plug-ins, the old build first; or any number of builds
     * @param jvmArguments options of the JVM that runs them
     * @param log file for the output of the processes
     * @param random chooses the side that starts first in each round
     * @throws BrokenBenchmark if temporary files cannot be written
     */
    public ScenarioRace(
            List<Build> builds,
            List<MeasuredScenario> scenarios,
            ScenarioPlan plan,
            List<String> jvmArguments,
            Path log,
            RandomGenerator random) {
        this.builds = List.copyOf(builds);
        this.scenarios = List.copyOf(scenarios);
        this.plan = plan;
        this.jvmArguments = List.copyOf(jvmArguments);
        this.random = random;
        try {
            folder = Files.createTempDirectory("drydock-scenarios");
            TurnsClasses.copyTo(classes());
        } catch (IOException e) {
            throw new BrokenBenchmark("cannot write temporary files: " + e.getMessage());
        }
        conductor = new TurnTaking(builds.size());
        transcript = new ProcessOutput(log);
    }

    private Path classes() {
        return folder.resolve("classes");
    }

    private Path out(int side) {
        return folder.resolve("run-" + side);
    }

    @Override
    public List<Benchmark> benchmarks() {
        return scenarios.stream().map(MeasuredScenario::benchmark).toList();
    }

    /** Lists scenarios whose events differ between builds or runs, which is known only after the measurement. */
    @Override
    public synchronized List<String> notes() {
        return List.copyOf(notes);
    }

    @Override
    public List<ProcessTurn> round(Benchmark benchmark) {
        return round(benchmark, RoundWatch.NONE).turns();
    }

    @Override
    public Round round(Benchmark benchmark, RoundWatch watch) {
        return round(benchmark, builds.stream().map(build -> List.<String>of()).toList(), watch);
    }

    /**
     * Measures one round with additional JVM options, such as those for a profile.
     *
     * @param moreArguments one list for each side
     */
    public List<ProcessTurn> round(Benchmark benchmark, List<List<String>> moreArguments) {
        return round(benchmark, moreArguments, RoundWatch.NONE).turns();
    }

    private Round round(Benchmark benchmark, List<List<String>> moreArguments, RoundWatch watch) {
        MeasuredScenario scenario = scenarios.stream()
                .filter(each -> each.benchmark().equals(benchmark))
                .findFirst()
                .orElseThrow();
        try {
            return round(scenario, moreArguments, watch);
        } catch (BrokenBenchmark e) {
            throw new BrokenBenchmark(shortened(e.getMessage())
                    + (scenario.withPlugins()
                            ? "\nTo repeat it with drydock run, add --plugin with that build's jar."
                            : ""));
        }
    }

    /** A run ends with the reason for its failure. The files that it names in the temporary folder will be gone. */
    private String shortened(String message) {
        List<String> lines = message.lines()
                .filter(line -> !line.isBlank() && !line.contains(folder.toString()) && !line.contains("\tat "))
                .toList();
        return Stream.concat(lines.stream().limit(1), lines.stream().skip(Math.max(1, lines.size() - LAST_LINES)))
                .collect(Collectors.joining("\n"));
    }

    private Round round(MeasuredScenario scenario, List<List<String>> moreArguments, RoundWatch watch) {
        List<JavaProcess> processes = new ArrayList<>();
        for (int side = 0; side < builds.size(); side++) {
            TemporaryFolder.delete(out(side));
            processes.add(process(scenario, side, moreArguments.get(side)));
        }
        running = processes;
        SortedMap<Integer, Work> work = new TreeMap<>();
        Round round = conductor.round(processes, random, state -> {
            // A process that is ended during a run leaves no record, so it is read between two turns.
            for (int side = 0; side < builds.size(); side++) {
                if (state.sides().get(side).turns() > 0
                        && state.sides().get(side).working() == 0) {
                    work.computeIfAbsent(side, this::work);
                }
            }
            return watch.next(state);
        });
        List<ProcessTurn> turns = round.turns().stream()
                .map(turn -> counted(
                        turn, work.computeIfAbsent(turn.side(), this::work).events()))
                .toList();
        note(scenario.benchmark(), List.copyOf(work.values()));
        work.forEach((side, first) -> {
            if (round.cut().isEmpty() && !work(side).equals(first)) {
                note("warning: " + scenario.benchmark().name() + " has other events in later runs of "
                        + builds.get(side).name() + ", so some state outlives a run, and the result may be wrong.");
            }
        });
        return new Round(turns, round.cut());
    }

    private Work work(int side) {
        return Work.in(out(side), builds.get(side).name());
    }

    private JavaProcess process(MeasuredScenario scenario, int side, List<String> moreArguments) {
        // gRPC has a loader of its own, which does not see the class path.
        String plugins = builds.get(side).plugins().stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator, "-Ddrydock.plugins=", ""));
        List<String> java = Stream.of(List.of(plugins), jvmArguments, moreArguments)
                .flatMap(List::stream)
                .toList();
        List<String> words = new ArrayList<>(List.of(ScenarioLoop.class.getName()));
        words.addAll(plan.words());
        words.addAll(scenario.command(out(side)));
        return new JavaProcess(builds.get(side), classes(), java, words, conductor.environment(side), transcript);
    }

    private static ProcessTurn counted(ProcessTurn turn, long events) {
        Map<String, Double> counts = new HashMap<>(turn.counts());
        counts.put(ProcessTurn.EVENTS, (double) events);
        return new ProcessTurn(
                turn.side(),
                turn.warmup(),
                turn.operations(),
                turn.cpuNanos(),
                turn.wallNanos(),
                turn.queuedNanos(),
                turn.bytes(),
                counts);
    }

    private void note(Benchmark benchmark, List<Work> work) {
        if (work.stream().anyMatch(each -> work.getFirst().hasDifferentEvents(each))) {
            note(benchmark.name() + " has the same number of events in both builds, but not the same events.");
        }
    }

    private synchronized void note(String sentence) {
        notes.add(sentence);
    }

    @Override
    public void close() {
        running.forEach(JavaProcess::kill);
        conductor.close();
        transcript.close();
        TemporaryFolder.delete(folder);
    }
}
