package dev.drydock.regression.turns;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FullDisk;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Race;
import dev.drydock.regression.Round;
import dev.drydock.regression.RoundWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;

/**
 * Measures the same JMH benchmarks of several builds in turns. Closing it, also from another thread, ends a round with
 * a {@link BrokenBenchmark}.
 */
public final class JmhRace implements Race {
    private final RandomGenerator random;
    private final TemporaryFolder temporary;
    private final ProcessOutput transcript;
    private final TurnTaking conductor;
    private final List<JmhProcess> processes = new CopyOnWriteArrayList<>();

    private final List<FoundBenchmarks> found = new ArrayList<>();
    private final Unseen unseen = new Unseen();
    private final FreshMemory freshMemory = new FreshMemory();
    private CommonBenchmarks common;
    private Warmup warmup;
    private List<Path> resultFiles = List.of();

    private JmhRace(int sides, Path log, RandomGenerator random) throws IOException {
        this.random = random;
        this.transcript = new ProcessOutput(log);
        this.temporary = new TemporaryFolder();
        this.conductor = new TurnTaking(sides);
    }

    /**
     * Starts JMH for each side and finds its benchmarks.
     *
     * @param sides what to compare: the old build, then the new one; or any number of sides
     * @param log file for JMH's output, unless the command names one with {@code -o}
     * @param random chooses the side that starts first in each round
     * @throws InputException if the command is invalid, or a build has no benchmarks or no JMH on its class path
     * @throws BrokenBenchmark if a process cannot be started
     */
    public static JmhRace start(List<Side> sides, JmhCommand command, Path log, RandomGenerator random) {
        JmhRace race;
        try {
            race = new JmhRace(sides.size(), log, random);
        } catch (IOException e) {
            throw new BrokenBenchmark("cannot prepare to measure: " + e.getMessage());
        }
        try {
            race.start(sides, command);
            return race;
        } catch (RuntimeException e) {
            race.close();
            throw e;
        }
    }

    private void start(List<Side> sides, JmhCommand command) {
        Path classes = temporary.path().resolve("classes");
        try {
            TurnsClasses.copyTo(classes);
        } catch (IOException e) {
            throw new BrokenBenchmark("cannot write to " + classes + ": " + e.getMessage());
        }
        for (Side side : sides) {
            int i = processes.size();
            processes.add(JmhProcess.start(
                    side,
                    command.java(),
                    i,
                    conductor,
                    classes,
                    temporary.path().resolve("side" + i),
                    transcript));
        }
        for (JmhProcess process : processes) {
            found.add(FoundBenchmarks.in(process, command));
        }
        common = CommonBenchmarks.of(found);
        warmup = new Warmup(found.get(0).fixedWarmup());
        FoundBenchmarks first = found.get(0);
        if (!first.output().isEmpty()) {
            try {
                transcript.to(Path.of(first.output()));
            } catch (IOException e) {
                FullDisk.check(Path.of(first.output()), e);
                throw new InputException("-o " + first.output() + " cannot be written: " + e.getMessage());
            }
        }
        if (!first.results().isEmpty()) {
            resultFiles = ResultFiles.of(Path.of(first.results()), sides);
        }
    }

    @Override
    public List<Benchmark> benchmarks() {
        return common.benchmarks();
    }

    @Override
    public List<Benchmark> newest() {
        return common.newest();
    }

    @Override
    public List<Benchmark> unmatched() {
        return common.unmatched();
    }

    @Override
    public List<String> notes() {
        List<String> notes = new ArrayList<>(common.notes());
        notes.addAll(warmup.notes());
        notes.addAll(freshMemory.notes());
        notes.addAll(unseen.notes());
        transcript.failure().ifPresent(notes::add);
        return notes;
    }

    @Override
    public List<ProcessTurn> round(Benchmark benchmark) {
        return round(benchmark, RoundWatch.NONE).turns();
    }

    @Override
    public Round round(Benchmark benchmark, RoundWatch watch) {
        return round(
                benchmark,
                true,
                processes.stream().map(process -> List.<String>of()).toList(),
                watch);
    }

    @Override
    public boolean needsWholeRounds() {
        return !resultFiles.isEmpty();
    }

    /**
     * Measures one round with additional JVM options, such as those for a profile. It is not included in JMH's own
     * results.
     *
     * @param jvmArguments one list for each side
     */
    public List<ProcessTurn> round(Benchmark benchmark, List<List<String>> jvmArguments) {
        return round(benchmark, false, jvmArguments, RoundWatch.NONE).turns();
    }

    private Round round(Benchmark benchmark, boolean kept, List<List<String>> jvmArguments, RoundWatch watch) {
        long iterationMillis = markFixtures(benchmark);
        List<Participant> forks = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            FoundBenchmarks.Entry entry = found.get(i).entries().get(benchmark);
            List<String> request = new ArrayList<>(List.of(
                    "run",
                    Integer.toString(entry.index()),
                    Integer.toString(warmup.iterations(benchmark)),
                    Boolean.toString(kept),
                    Long.toString(iterationMillis)));
            request.addAll(freshMemory.jvmArguments(benchmark));
            request.addAll(jvmArguments.get(i));
            forks.add(processes.get(i).fork(request));
        }
        Round round = conductor.round(forks, random, watch);
        if (round.cut().isPresent()) {
            if (needsWholeRounds()) {
                unseen.lacksResults(benchmark);
            }
            return round;
        }
        List<ProcessTurn> turns = round.turns();
        warmup.update(benchmark, turns);
        if (kept) {
            freshMemory.update(benchmark, turns);
        }
        unseen.update(benchmark, turns);
        return round;
    }

    /**
     * Marks the fixtures of all sides.
     *
     * @return the time between fixtures of an iteration, which is the same for all sides; 0 if they run in each turn
     */
    private long markFixtures(Benchmark benchmark) {
        IterationFixtures fixtures = IterationFixtures.NONE;
        long millis = Long.MAX_VALUE;
        for (int i = 0; i < processes.size(); i++) {
            FoundBenchmarks.Entry entry = found.get(i).entries().get(benchmark);
            fixtures = fixtures.and(processes.get(i).markFixtures(entry.generated()));
            millis = Math.min(millis, entry.iterationMillis());
        }
        boolean inEachTurn = switch (fixtures) {
            case NONE -> false;
            case SELDOM -> millis == 0;
            case COUNTERS, EACH_TURN -> true;
        };
        if (inEachTurn && !found.getFirst().longTurns()) {
            unseen.resetsInEachTurn(benchmark);
        }
        return fixtures == IterationFixtures.EACH_TURN ? 0 : millis;
    }

    /**
     * Appends JMH's table of results to the log, and writes the results to one file for each side if requested with
     * {@code -rf} or {@code -rff}. Those of the last side are also written to the file that was requested.
     *
     * @return the files, in the order of the sides, and that one; empty if none were requested
     * @throws BrokenBenchmark if a file cannot be written
     */
    public List<Path> writeResults() {
        for (int i = 0; i < Math.max(processes.size(), resultFiles.size()); i++) {
            String file = resultFiles.isEmpty() ? "" : resultFiles.get(i).toString();
            try {
                processes.get(Math.min(i, processes.size() - 1)).ask(List.of("write", file));
            } catch (JmhProcess.Refusal | InputException | IOException e) {
                throw new BrokenBenchmark("cannot write JMH's results " + file + ": " + e.getMessage());
            }
        }
        return resultFiles;
    }

    @Override
    public void close() {
        processes.forEach(JmhProcess::close);
        conductor.close();
        transcript.close();
        temporary.close();
    }
}
