package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.watch.Saves;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: no command changes a file of the user. Method: all commands that write run on one folder in a random order, and some
 * are interrupted. Files are planted before each. When a command refuses, only the file that it names is removed, and it runs
 * again, so it does its work among as many planted files as it accepts.
 */
class UsersFilesTest {
    /** In these, {@code @} is the folder of the test. A command after a semicolon reads what the one before has written. */
    private static final List<String> COMMANDS = List.of(
            "run @group.yaml --out @out --monitor; report @out; replay @out --history @out/ops.edn",
            "run @service.yaml --out @out --no-report --junit @out/tests.xml; run @out --out @out --no-report",
            "run @group.yaml --out @out --no-report --restart",
            "run @group.yaml --out @out --trial 1",
            "run @service.yaml --out @out --shard 1/1; run @service.yaml --merge @out/shards/1-of-1.bin --out @out --no-report",
            "run @service.yaml --out @out --no-report; watch",
            "compare @service.yaml --policies random,round-robin --trials 2 --out @out --no-report",
            "compare @stored @stored --out @out",
            "check @stored --html @out/check.html",
            "explore raft preVote=false mistake=votes-twice --save @out/bug.txt",
            "import @compose.yaml --scenario @out/imported.yaml",
            "rollout @compose.yaml --update web --scenario @out/rollout.yaml",
            "play @lesson.txt --check @answers --csv @out/homework.csv",
            "new policy mine --out @out/project",
            "grade @lab --only 1.1 --out @out --csv @out/marks.csv --gradescope @out/results.json",
            "live @group.yaml --fleet local --trials 1 --simulated-trials 2 --trace --no-report --out @out;"
                    + " compare-live @out --simulated @stored; calibrate @out --out @out/model.yaml",
            "kill run @group.yaml --out @out --no-report --monitor",
            "stop run @service.yaml --out @out --no-report --trials 200",
            "fill run @group.yaml --out @out");

    private static final String READ_LATER =
            "(simulated/)?(run.json|latencies.hlog)|live.json|counters.json|overheads.json|blocks.hlog|inputs.*|shards/.*";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeScenarios() throws IOException {
        write("group.yaml", """
                scenario: A group
                duration: 2s
                nodes: { group: { protocol: raft, count: 1 } }
                workload: { arrivals: { poisson: 50/s } }
                measure: { trials: 2 }
                """);
        write("work.txt", "3ms\n5ms\n9ms\n");
        write("service.yaml", service("work.txt"));
    }

    private static String service(String work) {
        return """
                scenario: A service
                duration: 1s
                services:
                  api:
                    traffic: { arrivals: { poisson: 50/s } }
                    work: { empirical: %s }
                    servers: { count: 2 }
                    balancer: { policy: random }
                measure: { trials: 2 }
                """.formatted(work);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private Object[] words(String command) {
        return Stream.of(command.split(" "))
                .map(word -> word.startsWith("@") ? folder.resolve(word.substring(1)) : word)
                .toArray();
    }

    private Done drydock(String command) {
        return Done.drydock(words(command));
    }

    @Test
    void everyKindOfFileIsPlanted() {
        assertThat(RunFile.values())
                .allMatch(kind -> PlantedFiles.NAMES.stream().anyMatch(kind::has));
    }

    @Test
    void aClashIsRefusedBeforeAnythingIsWritten() throws IOException {
        Path times = write("out/times.csv", "3ms\n5ms\n");
        Path history = write("out/history.edn", "mine");
        write("service.yaml", service("out/times.csv"));

        Done done = drydock("run @service.yaml --out @out --no-report");

        assertThat(done.status()).isEqualTo(Exit.WRONG_INPUT);
        assertThat(done.err()).contains(history + " was not written by Drydock", times.toString());
        assertThat(done.out()).isEmpty();
        assertThat(times.getParent().toFile().list()).containsExactlyInAnyOrder("times.csv", "history.edn");
    }

    @Test
    void aForeignListOfInputsIsRefusedEvenByARunWithoutInputs() throws IOException {
        Path list = write("out/inputs/drydock-inputs.json", "mine");

        assertThat(drydock("run @group.yaml --out @out --no-report").err())
                .contains(list + " was not written by Drydock");
    }

    @Test
    void anInputStaysAlsoIfDrydockWroteIt() throws IOException {
        String scenario = Files.readString(folder.resolve("group.yaml"));
        Path input = new RunFolder(folder.resolve("out"))
                .writeScript(RunFolder.FAILURE_SCENARIO, scenario)
                .orElseThrow();

        Done done = drydock("run @out/../out/failure.yaml --out @out --no-report");

        assertThat(done.status()).isEqualTo(Exit.WRONG_INPUT);
        assertThat(done.err()).contains(input + " is an input");
        assertThat(input).hasContent(scenario);
    }

    @Test
    @Tag("simulation")
    void aFolderWithoutAListIsReplacedWholeAndLosesNothing() throws IOException {
        drydock("run @group.yaml --out @out --monitor");
        drydock("replay @out");
        Files.delete(folder.resolve("out/.drydock.files"));
        String page = Files.readString(folder.resolve("out/report.html"));
        Path mine = write("out/figures/course.png", "mine");

        Done done = drydock("run @service.yaml --out @out --no-report");

        assertThat(done.status()).as(done.err()).isZero();
        assertThat(folder.resolve("out").toFile().list()).doesNotContain("history.edn", "trace.jsonl", "monitor");
        assertThat(mine.getParent().toFile().list()).containsExactly("course.png");
        assertThat(folder.resolve("out/replaced/report.html")).hasContent(page);
    }

    @Test
    @Tag("simulation")
    void theTrialsOfAStudyOutliveTheSavesOfAWatchedRun() throws IOException {
        drydock("run @service.yaml --out @out --no-report");
        watch();

        assertThat(drydock("run @service.yaml --out @out --no-report").err()).contains("Reusing all 2 trials");
    }

    private void watch() throws IOException {
        Path file = write("watched.yaml", service("work.txt"));
        try (Saves saves = new Saves(file, words("run @watched.yaml --out @out"))) {
            saves.answer();
            Saves.save(file, service("work.txt") + "seed: 2\n");
            saves.answer();
        }
    }

    @Test
    @Tag("process")
    @EnabledOnOs(OS.LINUX)
    void everyPlantedByteSurvivesAllCommands() throws Exception {
        play(FixedSeeds.root(), COMMANDS.size());
    }

    @Test
    @Tag("long")
    @EnabledOnOs(OS.LINUX)
    void alsoInManyMoreSequences() throws Exception {
        play(FixedSeeds.root() + 1, FixedSeeds.ofLongSearch(10 * COMMANDS.size()));
    }

    private void play(long seed, int steps) throws Exception {
        write("compose.yaml", "services: { web: { image: web, deploy: { replicas: 2 } } }\n");
        write("lesson.txt", "$ group 3\n$ start\n! Elect n2.\n! goal: n2 leader\n");
        write("answers/first.txt", Files.readString(folder.resolve("lesson.txt")));
        assertThat(drydock("run @group.yaml --out @stored --no-report").status())
                .isZero();
        assertThat(drydock("new lab raft --out @lab").status()).isZero();
        Random random = new Random(seed);
        PlantedFiles files = new PlantedFiles(folder.resolve("out"), random);
        Stream.of(String.join(" ", COMMANDS).split("[ ;]+"))
                .filter(word -> word.startsWith("@out/"))
                .forEach(word -> files.addName(word.substring("@out/".length())));
        List<String> chains = new ArrayList<>();
        Collections.nCopies(Math.ceilDiv(steps, COMMANDS.size()), COMMANDS).forEach(chains::addAll);
        Collections.shuffle(chains, random);
        for (int step = 0; step < steps; step++) {
            try {
                play(chains.get(step), files, random);
            } catch (AssertionError failed) {
                throw new AssertionError("seed " + seed + ", after " + chains.subList(0, step + 1), failed);
            }
        }
    }

    private void play(String chain, PlantedFiles files, Random random) throws Exception {
        if (random.nextInt(4) == 0) {
            // As an earlier version left the folder.
            Files.deleteIfExists(folder.resolve("out/.drydock.files"));
        }
        for (String command : chain.split("; ", -1)) {
            boolean isFirst = chain.startsWith(command);
            // Watching has no status to refuse with, so it gets a folder that the run before has accepted.
            if (command.equals("watch")) {
                watch();
            } else {
                files.plant(random.nextBoolean() ? 1 : 0.2, name -> !isFirst && name.matches(READ_LATER));
                complete(command.replaceFirst("^(kill|stop|fill) ", ""), files);
            }
            if (command.matches("(kill|stop|fill) .*")) {
                interrupt(command.substring(0, 4), command.substring(5) + " --seed 9", random.nextInt(200));
                RunFolder.open(folder.resolve("out")).read();
            }
            files.assertUnchanged();
        }
    }

    /** Repeats a command until it has no file left to complain about. */
    private void complete(String command, PlantedFiles files) throws IOException {
        while (true) {
            Done done = drydock(command);
            files.assertUnchanged();
            Optional<Path> named = files.namedIn(done.err());
            if (done.status() <= Exit.FAILED) {
                return;
            } else if (named.isPresent()) {
                assertThat(done.status()).as(command + ": " + done.err()).isEqualTo(Exit.WRONG_INPUT);
                files.remove(named.get());
            } else {
                // These never replace anything, and a busy machine may leave too few measurements to fit.
                assertThat(command).as(done.err()).matches("(new|import|calibrate) .*");
                return;
            }
        }
    }

    /** Ends a command by SIGKILL while it writes its files, by SIGTERM during its trials, or by a full disk. */
    private void interrupt(String how, String command, int delayMillis) throws Exception {
        if (how.equals("fill")) {
            assertThat(OwnProcess.run(folder, "256", words(command)).status()).isEqualTo(Exit.ENVIRONMENT);
            return;
        }
        String sign = how.equals("kill") ? "\\.drydock-\\d+/run.json" : "unfinished/run-.*";
        List<String> before = filesLike(sign);
        Process process = OwnProcess.start(folder, OwnProcess.UNLIMITED, words(command));
        while (process.isAlive() && before.containsAll(filesLike(sign))) {
            process.waitFor(5, TimeUnit.MILLISECONDS);
        }
        process.waitFor(delayMillis, TimeUnit.MILLISECONDS);
        if (how.equals("kill")) {
            process.destroyForcibly();
        } else {
            process.toHandle().destroy();
        }
        process.waitFor();
    }

    private List<String> filesLike(String pattern) {
        return Stream.of(folder.resolve("out").toFile().listFiles())
                .flatMap(each ->
                        Stream.ofNullable(each.list()).flatMap(Stream::of).map(name -> each.getName() + "/" + name))
                .filter(name -> name.matches(pattern))
                .toList();
    }

    @Test
    void aSecondRunKeepsItsInputAlthoughRunsUseThatName() throws IOException {
        Path input = write("out/history.csv", "3ms\n5ms\n");
        Path trace = write("out/trace.jsonl", "mine");
        write("service.yaml", service("out/history.csv"));

        for (int run = 1; run <= 2; run++) {
            assertThat(drydock("run @service.yaml --out @out --no-report").status())
                    .isZero();
        }

        assertThat(input).hasContent("3ms\n5ms\n");
        assertThat(trace).hasContent("mine");
    }
}
