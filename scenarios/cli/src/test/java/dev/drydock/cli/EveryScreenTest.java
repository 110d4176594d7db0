package dev.drydock.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.bench.BenchHistoryTest;
import dev.drydock.cli.grade.Labs;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.text.TextStyle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** In a terminal of 80 by 24, the result of every command fits and ends with its answer. */
@Isolated("the terminal is described by system properties")
final class EveryScreenTest {
    /** Commands without a case, and why. */
    private static final Map<String, String> EXEMPT = Map.of(
            "live", "needs real processes; LiveVerdictTest has its result",
            "calibrate", "prints a model file, or one line",
            "schema", "prints a schema",
            "completion", "prints a script",
            "view", "is a server");

    /**
     * A command line, in which {@code @} is the folder of the inputs.
     *
     * @param ending a regular expression for the last paragraph, with single blanks
     */
    record Case(String line, String ending) {}

    static final List<Case> CASES = List.of(
            new Case("--help", "See drydock help COMMAND .*"),
            new Case("list", "Measures: .*"),
            new Case("list scenarios", "\\d+ scenarios\\."),
            new Case("list symptoms", "\\d+ symptoms\\."),
            new Case("list raft", "To run one: .*"),
            new Case("list 503s after a deploy --sources", "To run one: .*"),
            new Case("list measures", "\\d+ measures\\."),
            new Case("list policies --sources", "\\d+ policies\\."),
            new Case("list policy prequal", "prequal: .*"),
            new Case("play", "Choose what to play.*"),
            new Case("play @/lesson.txt --check", "The lesson plays.*"),
            new Case("play @/lesson.txt --check @/class", "0 of 40 scripts reached the goal\\."),
            new Case(
                    "grade @/handed-in --each --points @/points.yaml --out @/graded",
                    "Lab: 0 of 40 submissions have all 2 points\\. Reports: .*"),
            new Case("new policy least-busy --out @/project", ".*mvn package.*"),
            new Case("validate @/group.yaml", ".*group.yaml: valid .*"),
            new Case("validate" + " @/group.yaml".repeat(40), "All 40 files are valid\\."),
            new Case("import @/large.yaml", ".*Compose, 40 workloads"),
            new Case("lint @/large.yaml --machines 2,4,8GiB", ".*errors?, .* in 40 workloads"),
            new Case("lint --rules", "\\d+ rules\\."),
            new Case("place @/small.yaml", "All 4 containers fit .*"),
            new Case("place @/large.yaml --machines 30,2,4GiB --policy swarm --explain", "Failed: under swarm, .*"),
            new Case(
                    "place @/large.yaml --machines 30,4,8GiB --policy swarm,best-fit --blast --trials 0",
                    "All 120 containers fit .*"),
            new Case("rollout @/small.yaml --update s0 --trials 2 --for 4m", "Under swarm, the update of s0 takes .*"),
            new Case("rollout @/small.yaml --update s0 --trials 1 --for 4m --with exits:_{_after:_1s_}", "Failed: .*"),
            new Case(
                    "rollout @/large.yaml @/next.yaml --machines 1,cpu=200,memory=200GiB --trials 1 --for 3m",
                    "docker compose up: The longest of the 40 updates .*"),
            new Case("check @/stale.edn", "Stale read.*: not linearizable .*"),
            new Case("check @/cycle.edn", ".*: snapshot-isolation, but not serializable \\(30 transactions\\)"),
            new Case("explore raft --random --schedules 3 --jobs 1", ".*No violation in 3 random schedules\\."),
            new Case("maelstrom serve", ".*drydock play runs/latest .*"),
            new Case("compare @/live @/live/simulated", "Undecided: .*"),
            new Case("run @/group.yaml --out @/run --no-report", ".*held\\..*Record: .*"),
            new Case("replay @/live/simulated", "Trial 1, .*as recorded Trace: .*"),
            new Case("compare-live @/live", "The .* live.*(simulation|too few).*Report: .*"),
            new Case("report @/live --out @/page", "The .* live.*(simulation|too few).*Report: .*"),
            new Case("bench --history @/results.jsonl", "360 results of 30 benchmarks.*Curves: .*"));

    private static final String LESSON = "$ group 3\n$ start\n! Elect n2.\n! goal: n2 leader\n";

    @TempDir
    private static Path folder;

    @BeforeAll
    static void writeInputs() throws IOException {
        String service = """
                  s%d:
                    image: registry.example.com/a-team-with-a-long-name/and-its-service:%s
                    labels: { a: b }
                    deploy: { replicas: %d, resources: { reservations: { cpus: '0.6', memory: 64M } } }
                """;
        write("small.yaml", "services:\n" + service.formatted(0, "1", 4));
        write("large.yaml", "services:\n" + repeated(40, i -> service.formatted(i, "latest", 3)));
        write("next.yaml", "services:\n" + repeated(40, i -> service.formatted(i, "2", 3)));
        write("group.yaml", """
                scenario: A leader is killed
                duration: 4s
                nodes: { group: { protocol: raft, count: 3 } }
                workload: { arrivals: { poisson: 20/s } }
                faults: [{ at: 1s, crash: leader, for: 1s }]
                measure: { trials: 2 }
                """);
        write(
                "stale.edn",
                repeated(30, i -> operation(i, "write", "" + i, "" + i)) + operation(30, "read", "nil", "3"));
        write(
                "cycle.edn",
                repeated(
                        30,
                        i -> "{:process %d, :start 1, :end 2, :value [[:r %d nil] [:append %d 1]]}\n"
                                .formatted(i, i, (i + 1) % 30)));
        write("lesson.txt", LESSON);
        Files.createDirectory(folder.resolve("class"));
        for (int student = 0; student < 40; student++) {
            write("class/student-" + student + ".txt", LESSON);
            Files.createDirectories(folder.resolve("handed-in/student-" + student));
        }
        Labs.points(folder, "", Labs.ONE_LEADER);
        write(
                "results.jsonl",
                repeated(
                        360,
                        i -> BenchHistoryTest.line("a.Suite.case" + i % 30, i / 30, 0, i < 180 ? 216 : 300) + "\n"));
        Path live = folder.resolve("live");
        Done.drydock("run", folder.resolve("group.yaml"), "--seed", 2, "--out", live, "--quiet", "--no-report");
        Done.drydock(
                "run",
                folder.resolve("group.yaml"),
                "--out",
                live.resolve(LiveFiles.SIMULATED),
                "--quiet",
                "--no-report");
        new LiveFiles(new RunFolder(live))
                .write(new LiveRecord("Docker 27", List.of(), List.of(), List.of(), List.of()));
    }

    private static String operation(int process, String kind, String given, String result) {
        String line = "{:process %d, :type :%s, :f :%s, :value %s}\n";
        return line.formatted(process, "invoke", kind, given) + line.formatted(process, "ok", kind, result);
    }

    private static String repeated(int count, IntFunction<String> text) {
        return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining());
    }

    private static void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    @ParameterizedTest
    @Tag("simulation")
    @FieldSource("CASES")
    void fitsAndEndsWithItsAnswer(Case given) {
        Object[] words = Arrays.stream(given.line().split(" ", -1))
                .map(word -> word.replace('_', ' ').replace("@", folder.toString()))
                .toArray();
        String screen = Done.inTerminal(80, 24, words).out().replaceAll(".*\r\u001b\\[K", "");
        assertThat(new TextStyle(false, true, 80).rows(screen)).as(screen).isLessThanOrEqualTo(23);
        // A path is never broken, and that of a temporary folder may be long.
        assertThat(screen.replace(folder.toString(), "@").lines()).allMatch(line -> line.length() <= 80);
        String last = screen.substring(screen.lastIndexOf("\n\n") + 1);
        assertThat(last.strip().replaceAll("\\s+", " ")).as(screen).matches(given.ending());
    }

    @Test
    void everyCommandHasACaseOrIsExempt() {
        Set<String> known = new TreeSet<>(EXEMPT.keySet());
        CASES.forEach(each -> known.add(each.line().split(" ", 2)[0]));
        assertThat(known).containsAll(Commands.NAMES);
    }

    @Test
    void theHelpNamesEveryCommandTheLabPageAndTheLessons() {
        for (Done help : List.of(Done.inTerminal(80, 24, "--help"), Done.drydock("--help"))) {
            assertThat(help.out()).contains(Commands.NAMES).contains("lab.html", "lessons", "homework");
        }
        assertThat(Done.inTerminal(80, 24, "--help", "--full").out())
                .isEqualTo(Done.drydock("--help").out());
    }
}
