package dev.drydock.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code run --watch} and {@code compare --watch}, from a save to its answer. */
class WatchedRunTest {

    private static final String SERVICE = """
            scenario: A small service
            duration: 4s
            measure: { trials: 6 }
            services:
              api:
                traffic: { arrivals: { poisson: 50/s } }
                work: { exponential: 2ms }
                servers: { count: 2 }
                balancer: { policy: two-choices }
            expect: [ "sojourn.mean < 5ms" ]
            """;

    private Path file;
    private Path out;

    @TempDir
    private Path folder;

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(folder.resolve("my.yaml"), SERVICE);
        out = folder.resolve("out");
    }

    private Saves watched(String command, Object... more) {
        return new Saves(
                file,
                Stream.concat(Stream.of(command, file, "--out", out, "--no-report"), Stream.of(more))
                        .toArray());
    }

    private String after(Saves saves, String text) throws IOException {
        Saves.save(file, text);
        return saves.answer().replaceAll("\\s+", " ");
    }

    @Test
    void trialsThatAnotherCommandStoresBetweenTwoSavesAreKept() throws IOException {
        Path other = Files.writeString(folder.resolve("other.yaml"), SERVICE + "seed: 77");
        try (Saves saves = watched("run")) {
            saves.answer();
            assertThat(Done.drydock("run", other, "--out", out, "--no-report").status())
                    .isZero();
            byte[] stored = Files.readAllBytes(out.resolve("trials.bin"));
            after(saves, SERVICE + "seed: 2");
            after(saves, SERVICE + "seed: 3");
            // The other command has spared the first pass, and no later pass is left over.
            assertThat(out.resolve("unfinished").toFile().listFiles())
                    .hasSize(2)
                    .anySatisfy(each -> assertThat(each).hasBinaryContent(stored));
        }
    }

    @Test
    @Tag("simulation")
    void itSaysWhatChangedAndSimulatesOnlyThat() throws IOException {
        try (Saves saves = watched("run")) {
            assertThat(saves.answer()).contains("Passed", "Simulated 6 trials").doesNotContain("Since");
            assertThat(after(saves, SERVICE.replace("2ms", "9ms")))
                    .contains("my.yaml changed.", "services.api.work.exponential: 2ms → 9ms")
                    .contains("sojourn.mean < 5ms: held → broken")
                    .containsPattern("latency.mean [^a-z]+ ms [^a-z]+ ms \\+[^a-z]+ ms worse");
            assertThat(after(saves, SERVICE.replace("count", "cuont"))).contains("unknown key; did you mean 'count'?");
            assertThat(after(saves, SERVICE)).contains("9ms → 2ms", "broken → held", "Answered from stored trials");
            assertThat(after(saves, SERVICE + "# a comment")).contains("Every trial came out as before.");
            assertThat(after(saves, SERVICE + "seed: 2"))
                    .contains("seed: none → 2", "may be noise")
                    .containsPattern("has changed, set measure.trials to \\d+, then undo and redo the edit")
                    .doesNotContain("worse", "better");
            assertThat(after(saves, SERVICE + "sweep: { services.api.servers.count: [2, 3] }"))
                    .contains("not compared, because only this run has a sweep.");
            assertThat(after(saves, SERVICE + "sweep: { services.api.servers.count: [2, 4] }"))
                    .contains("(count = 4) is compared with the one it replaces (count = 3).")
                    .containsPattern("count = 4 utilisation [^a-z]+ lower")
                    .contains("1 variant is unchanged.", "Simulated 6 of 12 trials");
            assertThat(after(saves, SERVICE + "sweep: { services.api.servers.count: [2, 3, 5] }"))
                    .contains("New, and not compared: (count = 3) and (count = 5). No longer run: (count = 4).");
        }
    }

    @Test
    void anEditOfTheLoadShowsWhatWasWrittenAndMakesGoodputNoBetter() throws IOException {
        try (Saves saves = watched("run")) {
            saves.answer();
            assertThat(after(saves, SERVICE.replace("arrivals: { poisson: 50/s }", "load: 0.1")))
                    .contains("poisson: 50/s → none", "load: none → 0.1")
                    .containsPattern("change latency.mean ")
                    .containsPattern("goodput [^a-z]+/s [^a-z]+/s [^a-z]+/s higher");
        }
    }

    @Test
    void measuresThatHaveVanishedAreNamed() throws IOException {
        String api = SERVICE.substring(SERVICE.indexOf("  api:"), SERVICE.indexOf("expect:"));
        Files.writeString(file, SERVICE.replace(api, api + api.replace("api", "db")));
        try (Saves saves = watched("run")) {
            assertThat(saves.answer()).contains("Passed");
            assertThat(after(saves, SERVICE)).containsPattern("No longer measured: .*db\\.");
        }
    }

    @Test
    @Tag("simulation")
    void aFailedComparisonNamesTheBestAndBeginsWithTheBrokenBound() throws IOException {
        String two = SERVICE.replace("two-choices", "[round-robin, jsq]");
        Files.writeString(file, two);
        try (Saves saves = watched("compare")) {
            saves.answer();
            String changes = after(saves, two.replace("2ms", "20ms")).replaceFirst(".*Since the last answer", "");
            assertThat(changes)
                    .containsPattern(
                            "change (policy = )?round-robin latency.mean [^a-z]+ms[^w]+worse (policy = )?jsq latency.mean")
                    .doesNotContain("random", "clairvoyant");
            assertThat(after(saves, two.replace("2ms", "20ms") + "# a comment")).contains("The best now: ");
            assertThat(after(saves, two.replace("2ms", "20ms") + "seed: 2"))
                    .containsPattern("To tell whether \\S+ \\((policy = )?(round-robin|jsq)\\) has changed");
        }
    }

    @Test
    void theJsonSaysWhenTheBestHasChanged() throws IOException {
        String busy = SERVICE.replace("2ms", "25ms").replace("two-choices", "[random, jsq]");
        Files.writeString(file, busy);
        try (Saves saves = watched("compare", "--json", "--no-references", "--trials", 10)) {
            assertThat(json(saves.answer()).has("bestChanged")).isFalse();
            Saves.save(file, busy.replace("jsq", "two-choices"));
            assertThat(json(saves.answer()).get("bestChanged"))
                    .hasToString("[{\"ranking\":\"\",\"a\":\"jsq\",\"b\":\"two-choices\"}]");
        }
    }

    @Test
    void anErrorIsWrappedInATerminalAndOneLineForAnEditor() throws IOException {
        Files.writeString(file, SERVICE.replace("2ms", "2"));
        String headline = Done.drydock("run", file).err().lines().findFirst().orElseThrow();
        assertThat(headline).startsWith(file + ":7:").hasSizeGreaterThan(80);
        String shown = Done.inTerminal(80, 24, "run", file).out();
        assertThat(shown.lines()).allMatch(line -> line.length() <= 80 || line.contains(file.toString()));
        assertThat(shown).doesNotContain(headline).contains("  7 |     work: { exponential: 2 }\n");
        assertThat(shown.replace("\n  ", " ")).startsWith(headline);
    }

    @Test
    @Tag("simulation")
    void oneTrialProvesNothingAndManyAreKeptForTheComparison() throws IOException {
        String one = SERVICE.replace("trials: 6", "trials: 1");
        String many = SERVICE.replace("trials: 6", "trials: 130").replace("4s", "300ms");
        Files.writeString(file, one);
        try (Saves saves = watched("run")) {
            saves.answer();
            assertThat(after(saves, one.replace("2ms", "3ms")))
                    .contains("One trial cannot tell a change from noise")
                    .doesNotContain("worse");
            after(saves, many);
            assertThat(after(saves, many.replace("2ms", "3ms"))).contains("worse");
        }
    }

    @Test
    @Tag("simulation")
    void aDataFileIsWatchedBeforeItExists() throws IOException {
        Files.writeString(file, SERVICE.replace("exponential: 2ms", "empirical: { file: times.csv, unit: 1ms }"));
        try (Saves saves = watched("run")) {
            assertThat(saves.answer()).contains("cannot read the file 'times.csv'");
            Saves.save(folder.resolve("times.csv"), "time\n1\n2\n");
            assertThat(saves.answer()).contains("times.csv changed.", "Passed");
            Saves.save(folder.resolve("times.csv"), "time\n8\n9\n");
            assertThat(saves.answer())
                    .contains("file times.csv has changed", "held → broken")
                    .doesNotContain("empirical");
            Files.delete(folder.resolve("times.csv"));
            assertThat(saves.answer()).contains("times.csv was deleted.", "Watching my.yaml and 1 other file.");
            Files.delete(file);
            assertThat(saves.answer()).contains("my.yaml no longer exists").doesNotContain("did you mean");
        }
    }

    @Test
    void keysComeBeforeFilesAndAValueThatLosesItsMappingIsOneEdit() throws IOException {
        Files.writeString(folder.resolve("times.csv"), "time\n1\n2\n");
        try (Saves saves = watched("run")) {
            saves.answer();
            assertThat(after(saves, SERVICE.replace("{ exponential: 2ms }", "2ms")))
                    .contains("services.api.work: { exponential: 2ms } → 2ms")
                    .doesNotContain("none");
            assertThat(after(saves, SERVICE)).contains("services.api.work: 2ms → { exponential: 2ms }");
            Saves.save(
                    file,
                    SERVICE.replace("exponential: 2ms", "empirical: { file: times.csv, unit: 1ms }")
                                    .replace("4s", "3s")
                            + "seed: 2");
            assertThat(saves.answer()).contains("answer:\n  duration: 4s → 3s\n", "\n  … and 2 more\n");
        }
    }

    @Test
    @Tag("simulation")
    void aShortScreenKeepsTheRankingAndTheTableOfASweep() throws IOException {
        String two = SERVICE.replace("two-choices", "[round-robin, two-choices]")
                .replace("arrivals: { poisson: 50/s }", "load: 80%")
                .replace("count: 2", "count: 4")
                .replace("2ms", "10ms")
                .replaceFirst("expect.*", "");
        Files.writeString(file, two);
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("drydock.terminal", "out");
        System.setProperty("drydock.columns", "80");
        System.setProperty("drydock.rows", "23");
        try (Saves saves = watched("compare")) {
            saves.answer();
            assertThat(after(saves, two.replace("{ exponential: 10ms }", "10ms")))
                    .containsPattern("gap closed.*Since the last answer.* round-robin latency.p99 ");
            after(saves, two + "sweep: { services.api.traffic.load: [50%, 90%] }");
            assertThat(after(saves, two + "sweep: { services.api.traffic.load: [60%, 70%] }"))
                    .contains("Latency, p99", "New, and not compared: ");
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    @Tag("simulation")
    void aRunWhoseAnswerWasPrintedIsNotCalledCancelled() throws IOException {
        try (Saves saves = new Saves(file, "run", file, "--out", out)) {
            saves.await("Simulated 6 trials");
            String next = after(saves, SERVICE.replace("2ms", "3ms"));
            assertThat(next.contains("my.yaml changed") ? next : saves.answer())
                    .contains("my.yaml changed.")
                    .doesNotContain("cancelled");
        }
    }

    @Test
    @Tag("simulation")
    void aSaveCancelsALongTrialAndTheFolderIsThatOfAFreshRun() throws IOException {
        String last = SERVICE.replace("2ms", "3ms");
        Files.writeString(file, SERVICE + "sweep: { duration: [2s, 3s, 1000h] }");
        try (Saves saves = new Saves(file, "run", file, "--out", out, "--jobs", 1)) {
            HangGuard.await("a stored trial", () -> hasFiles(out.resolve("unfinished")));
            assertThat(after(saves, SERVICE + "sweep: { duration: [2s, 4s] }"))
                    .contains("the previous run was cancelled", "Passed")
                    .doesNotContain("Since", "interrupted");
            after(saves, last);
            assertThat(out.resolve("report.html")).content().contains("watching.js");
            assertThat(out.resolve("watching.js")).exists();
        }
        HangGuard.await(
                "the end of the long trial",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("trials-")));
        Files.writeString(file, last);
        Path fresh = folder.resolve("fresh");
        assertThat(Done.drydock("run", file, "--out", fresh).status()).isZero();
        assertThat(contents(out)).containsKey("report.html").isEqualTo(contents(fresh));
    }

    private static boolean hasFiles(Path folder) {
        String[] names = folder.toFile().list();
        return names != null && Stream.of(names).anyMatch(name -> name.startsWith("run-"));
    }

    /** Returns the hash of each file, without the times at which it ran and the checksum that covers them. */
    private static Map<String, Integer> contents(Path run) throws IOException {
        Map<String, Integer> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(run)) {
            for (Path each : all.toList()) {
                String text = Files.isDirectory(each) ? "" : Files.readString(each, StandardCharsets.ISO_8859_1);
                contents.put(
                        run.relativize(each).toString(),
                        text.replaceAll(
                                        "\"(startedAt|wallMillis)\".*|(Started|Took)</dt><dd>[^<]*|written \\S+ report.html",
                                        "")
                                .hashCode());
            }
        }
        return contents;
    }

    @Test
    void compareGivesOneLineOfJsonForEachAnswer() throws IOException {
        try (Saves saves = watched("compare", "--json", "--policies", "random,two-choices", "--no-references")) {
            assertThat(json(saves.answer()).has("sinceLast")).isFalse();
            Saves.save(file, SERVICE.replace("2ms", "9ms"));
            JsonNode second = json(saves.answer());
            assertThat(second.at("/comparisons/0/ranking")).hasSize(2);
            assertThat(second.at("/sinceLast/outcome").asString()).isEqualToIgnoringCase("worse");
            assertThat(second.at("/sinceLast/changes/0/b").asString()).isEqualTo("9ms");
            assertThat(second.get("simulatedTrials").asInt()).isPositive();
        }
    }

    @Test
    @Tag("simulation")
    void theJsonSaysWhatWasReplacedAndWhatWasNotCompared() throws IOException {
        String swept = SERVICE + "sweep: { services.api.servers.count: [2, 3] }";
        Files.writeString(file, swept);
        try (Saves saves = watched("run", "--json")) {
            saves.answer();
            Saves.save(file, swept.replace("3]", "1]"));
            JsonNode replaced = json(saves.answer()).get("sinceLast");
            assertThat(replaced.get("outcome").asString()).isEqualTo("worse");
            assertThat(replaced.at("/variants/1/replaces").asString()).isEqualTo("count = 3");
            assertThat(replaced.get("a").has("folder")).isFalse();
            assertThat(replaced.at("/b/folder").asString()).isEqualTo(out.toString());
            Saves.save(file, swept.replace("3]", "1, 3]"));
            JsonNode added = json(saves.answer()).get("sinceLast");
            assertThat(added.get("outcome").asString()).isEqualTo("undecided");
            assertThat(added.at("/answer/0").asString()).contains("1 variant was not compared");
        }
    }

    @Test
    @Tag("simulation")
    void compareSaysWhenTheBestHasChanged() throws IOException {
        String busy = SERVICE.replace("2ms", "25ms").replace("two-choices", "[random, jsq]");
        Files.writeString(file, busy);
        try (Saves saves = watched("compare", "--no-references", "--trials", 10)) {
            saves.answer();
            assertThat(after(saves, busy + "# a comment")).doesNotContain("The best has changed");
            assertThat(after(saves, busy.replace("jsq", "two-choices")))
                    .contains("The best has changed: jsq → two-choices");
        }
    }

    private static JsonNode json(String printed) {
        assertThat(printed.lines().filter(line -> line.startsWith("{"))).hasSize(1);
        return JsonMapper.builder()
                .build()
                .readTree(printed.lines()
                        .filter(line -> line.startsWith("{"))
                        .findFirst()
                        .orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--trial=1", "--shard=1/2", "--merge=shards", "--restart", "--engine=spark"})
    void optionsThatMakeNoSenseAreRefused(String option) {
        Done done = Done.drydock("run", file, "--watch", option);
        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("--watch", option.split("=", -1)[0]);
    }

    @Test
    void storedRunsAreNotWatched() {
        Done.drydock("run", file, "--out", out, "--no-report");
        assertThat(Done.drydock("run", out, "--watch").err()).contains("--watch needs a scenario file");
        assertThat(Done.drydock("compare", out, out, "--watch").err()).contains("--watch does not apply");
    }
}
