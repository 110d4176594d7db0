package dev.drydock.cli.bench;

import dev.drydock.cli.terminal.Interruption;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.build.Builds;
import dev.drydock.regression.turns.BenchmarkJava;
import dev.drydock.regression.turns.JmhCommand;
import dev.drydock.regression.turns.JmhRace;
import dev.drydock.regression.turns.Side;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Measures Drydock and its peers, and prints the tables of docs/performance.md. */
final class BenchPeers {
    /** Default number of rounds; with fewer, the intervals of the ratios are very wide. */
    private static final int DEFAULT_ROUNDS = 5;

    private final List<BenchPeersRace> races;
    private final List<String> unmatched;
    private final SortedSet<String> params = new TreeSet<>();
    private final BenchFlags flags;
    private final int rounds;
    private final PrintWriter out;
    private final PrintWriter err;

    /** Selects the races whose title, benchmark or one of whose projects matches one of the patterns; without patterns, all of them. */
    BenchPeers(CommandLine commandLine, BenchFlags flags) throws IOException {
        List<BenchPeersRace> all = BenchPeersRace.in(Path.of("").toAbsolutePath())
                .orElseThrow(() -> new InputException("--peers needs a checkout of Drydock, because the other projects"
                        + " have different licenses and are not distributed with it"));
        List<BenchPeersRace> wanted = flags.patterns().stream()
                .flatMap(pattern -> matching(pattern, all).stream())
                .toList();
        this.races = flags.patterns().isEmpty()
                ? all
                : all.stream().filter(wanted::contains).toList();
        if (races.isEmpty()) {
            throw new InputException("no comparison matches " + String.join(" or ", flags.patterns()) + "; available: "
                    + String.join(
                            ", ",
                            all.stream().map(race -> "'" + race.title() + "'").toList()));
        }
        this.unmatched = flags.patterns().stream()
                .filter(pattern -> matching(pattern, all).isEmpty())
                .toList();
        this.flags = flags;
        this.rounds = flags.count("f").orElse(DEFAULT_ROUNDS);
        if (rounds < 1) {
            throw new InputException("-f must be at least 1 with --peers: it is the number of rounds");
        }
        this.out = commandLine.getOut();
        this.err = commandLine.getErr();
    }

    /** A pattern is tried on the projects only if no title or benchmark has it. */
    private static List<BenchPeersRace> matching(String pattern, List<BenchPeersRace> all) {
        Predicate<String> matches;
        try {
            matches = Pattern.compile(pattern, Pattern.CASE_INSENSITIVE).asPredicate();
        } catch (PatternSyntaxException e) {
            throw new InputException("'" + pattern + "' is not a regular expression: " + e.getDescription());
        }
        List<BenchPeersRace> named = all.stream()
                .filter(race -> matches.test(race.title()) || matches.test(race.benchmark()))
                .toList();
        return named.isEmpty()
                ? all.stream()
                        .filter(race -> race.sides().values().stream().anyMatch(matches))
                        .toList()
                : named;
    }

    /** Line above the tables: machine, version and method of the measurement. */
    private String origin(BenchmarkJava java) {
        String command = Stream.concat(
                        Stream.of("drydock", "bench", "--peers"),
                        flags.words().stream().map(CommandLineText::quoted))
                .collect(Collectors.joining(" "));
        return "Measured with `" + command + "` on " + BenchMachine.name(java) + ", on "
                + LocalDate.now(ZoneOffset.UTC)
                + ". Speeds are medians of turns, which leave out rare pauses. In parentheses: speed of Drydock relative to the other project"
                + (rounds == 1 ? "." : ", with a 95 % confidence interval.");
    }

    /** Estimate of how long the races will take. */
    private String forecast() {
        double seconds =
                rounds * races.stream().mapToInt(BenchPeersRace::seconds).sum();
        return "This takes about " + BenchWords.roughly(seconds)
                + " on two fast, idle cores, and up to twice that on slow ones.";
    }

    /** Runs the races one after the other, and prints each table as soon as it is complete. */
    int run(Builds builds) throws IOException {
        Path log = Files.createTempFile("drydock-peers", ".log");
        try (Interruption interruption = new Interruption(err, "Stopped.")) {
            unmatched.forEach(pattern -> err.println("warning: no comparison matches " + pattern));
            BenchFlags.OF_PLAIN_RUNS.stream()
                    .filter(flags::has)
                    .forEach(flag -> err.println("warning: -" + flag + " has no effect with --peers"));
            flags.params().stream()
                    .filter(name -> races.stream().anyMatch(race -> race.side().equals(name)))
                    .forEach(name ->
                            err.println("warning: -p " + name + " has no effect: a table has all its projects"));
            err.println(forecast());
            err.flush();
            Build build = builds.current();
            BenchmarkJava java = flags.value("jvm").map(BenchmarkJava::named).orElseGet(BenchmarkJava::own);
            out.println(origin(java));
            out.flush();
            for (BenchPeersRace race : races) {
                String table = run(race, build, java, log);
                out.println();
                out.print(table);
                out.flush();
            }
            BenchPatterns.unusedParams(flags, params).forEach(err::println);
            err.flush();
            return interruption.exitStatus(0);
        } finally {
            Files.deleteIfExists(log);
        }
    }

    private String run(BenchPeersRace race, Build build, BenchmarkJava java, Path log) {
        List<Side> sides = race.sides().keySet().stream()
                .map(value -> Side.with(build, race.side(), value))
                .toList();
        List<String> words = new ArrayList<>(List.of("^" + Pattern.quote(race.benchmark()) + "$"));
        // JMH accepts each flag once; the user's value takes precedence.
        for (int i = 0; i < race.flags().size(); i += 2) {
            if (!flags.has(race.flags().get(i).substring(1))) {
                words.addAll(race.flags().subList(i, i + 2));
            }
        }
        words.addAll(flags.without(
                Stream.concat(Stream.of("f"), BenchFlags.OF_PLAIN_RUNS.stream()).toArray(String[]::new)));
        params.add(race.side());
        BenchPeersTable table = new BenchPeersTable(race);
        try (JmhRace running = JmhRace.start(sides, new JmhCommand(java, words), log, new Random())) {
            for (Benchmark benchmark : running.benchmarks()) {
                params.addAll(benchmark.params().keySet());
                String heading = race.heading(benchmark, running.benchmarks());
                table.addColumn(heading, measure(race.title(), heading, running, benchmark));
            }
        } catch (BrokenBenchmark e) {
            LockSupport.parkNanos(BrokenBenchmark.STOP_DELAY.toNanos());
            throw e;
        }
        return table.render();
    }

    private List<List<ProcessTurn>> measure(String title, String heading, JmhRace running, Benchmark benchmark) {
        List<List<ProcessTurn>> turns = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            err.println(
                    Stream.of(title, heading).filter(text -> !text.isEmpty()).collect(Collectors.joining(", "))
                            + ": round " + round + " of " + rounds);
            err.flush();
            turns.add(running.round(benchmark));
        }
        return turns;
    }
}
