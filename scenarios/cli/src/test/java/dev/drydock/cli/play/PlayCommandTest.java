package dev.drydock.cli.play;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.Drydock;
import dev.drydock.cli.terminal.Exit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class PlayCommandTest {
    private static final String LESSON = "src/test/resources/play/stories/votes.txt";

    @TempDir
    private Path folder;

    /** Uses the command as in a pipe that contains what is typed. */
    private static Done play(String typed, Object... arguments) {
        CommandLine whole = Drydock.commandLine();
        CommandLine play =
                new CommandLine(new PlayCommand(new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8))));
        play.setExecutionExceptionHandler(whole.getExecutionExceptionHandler());
        return Done.of(play, arguments);
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({"false, 1ms", "true, 30ms"})
    void aStoredRunReopensWithTheModelThatItWasPlayedWith(boolean typed, String sync) throws IOException {
        String text = "scenario: x\nduration: 1s\nnodes: { group: { protocol: raft } }\nworkload: {}\n";
        Path scenario = Files.writeString(folder.resolve("x.yaml"), text);
        Path model = Files.writeString(folder.resolve("model.yaml"), "nodes: { disk: { sync: 1ms } }");
        Path run = folder.resolve("run");
        Done.drydock("run", scenario, "--model", model, "--trials", 1, "--out", run, "--no-report");
        Files.writeString(model, "nodes: { disk: { sync: 30ms } }");
        Path same = Files.writeString(folder.resolve("same.yaml"), "nodes: { disk: { sync: " + sync + " } }");
        Path script = folder.resolve("saved.txt");
        Object[] words =
                typed ? new Object[] {run, "--at", "500ms", "--model", model} : new Object[] {run, "--at", "500ms"};

        Done opened = play("save", words);
        Done continued = play("crash n1\nsave " + script, words);

        assertThat(end(opened)).isEqualTo(end(play("", scenario, "--at", "500ms", "--model", same)));
        String command = opened.out().split("drydock play ", 2)[1].split("\n", 2)[0];
        assertThat(end(play("", (Object[]) command.replace("'", "").split(" "))))
                .isEqualTo(end(opened));
        assertThat(end(play("", script))).isEqualTo(end(continued));
        assertThat(play("", script, "--check").err()).doesNotContain("--step");
    }

    private static String end(Done done) {
        assertThat(done.status()).as(done.err()).isZero();
        return done.out().substring(done.out().lastIndexOf("\nStep "));
    }

    @Test
    void qQuits() {
        Done done = play("q\nnonsense", "--script", "group 3; start");

        assertThat(done.status()).as(done.err()).isZero();
    }

    @Test
    void commandsFromAPipeShowWhatTheyCauseAndHowItEnds() {
        assertThat(play(
                        "# an election\n\n$ timeout n1 election\nisolate n3",
                        "--script",
                        "group 3 preVote=false; start"))
                .isEqualTo(new Done(Exit.OK, """
                3 nodes with raft
                  n1 reaches its election timeout
                    n1 starts an election in term 1 and votes for itself: it has not heard from a leader for an
                    election timeout (Raft §5.2)
                  n1 learns that its records are on disk
                    n1 needs more votes: only n1 voted for it, 1 of 3 (Raft §5.2)
                  n3 is cut off from all others

                Step 5 of 5
                  node  role          term
                  n1    candidate     1
                  n2    follower      0
                  n3    follower      0
                  cut links: n1<->n3, n2<->n3
                """, ""));
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(delimiter = '|', textBlock = """
            raft        | { at: 2s, crash: all, for: 100ms, wipe: true }                  | wipe n
            epaxos      | { at: 2s, crash: all, for: 100ms, wipe: true }                  | wipe n
            multi-paxos | { at: 1s, lyingDisk: all }, { at: 2s, crash: all, for: 100ms } | lying-disk n
            fast-paxos  | { at: 1s, lyingDisk: all }, { at: 2s, crash: all, for: 100ms } | lying-disk n
            synod       | { at: 1s, lyingDisk: all }, { at: 2s, crash: all, for: 100ms } | lying-disk n
            """)
    void aDiskThatForgetsIsNamedAsTheCauseAndItsTrialAndStoryPlay(String protocol, String faults, String step)
            throws IOException {
        Path file = Files.writeString(folder.resolve("forgets.yaml"), """
                scenario: Disks forget
                duration: 3s
                nodes: { group: { protocol: %s }, disk: { sync: 1ms, blocking: true }, cpu: { perApply: 1ms } }
                workload: { arrivals: { poisson: 20/s }, keys: { uniform: 3 }, timeout: 200ms, giveUp: 1s }
                faults: [%s]
                measure: { trials: 1 }
                """.formatted(protocol, faults));
        Path story = folder.resolve("out/failure.txt");

        Done run = Done.of(Drydock.commandLine(), "run", file, "--out", story.getParent());

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out().replace('\n', ' '))
                .contains(
                        "In trial 1, n1",
                        "(at 2.0 s)",
                        "this failure does not imply a protocol bug",
                        "A disk in it loses writes");
        assertThat(story).content().contains(step);
        assertThat(play("", story).err()).isEmpty();
        assertThat(play("", file, "--at", "2900ms").out()).contains("n3");
    }

    @Test
    void withoutANameItListsWhatThereIs() {
        Done done = play("");

        assertThat(done.status()).isEqualTo(Exit.OK);
        assertThat(done.out())
                .contains("drydock play raft\n", "drydock play epaxos\n")
                .containsPattern("drydock play election +Who becomes leader\\?");
    }

    @Test
    void aSavedPlayOpensAgain() {
        Path file = folder.resolve("mine");

        Done saved = play("timeout n2 election\nsave " + file, "raft");
        Done again = play("", file + ".txt");

        assertThat(saved.out()).contains("drydock play " + file + ".txt");
        assertThat(again.out()).contains("n2 reaches its election timeout").contains("Step 4 of 4");
        assertThat(play("save " + file + ".txt", "raft").err()).contains("already exists; choose another name");
    }

    @Test
    void aMomentOfATrialIsRepeatedByTheCommandThatSaveShows() {
        Done done = play("next leader\nsave", "elections-wan", "--trial", 2);

        String command = done.out()
                .lines()
                .filter(line -> line.contains("drydock play"))
                .findFirst()
                .orElseThrow();
        assertThat(command)
                .startsWith("To reopen it: drydock play elections-wan ")
                .contains("--trial 2 --at ");
        String again = play("", (Object[])
                        command.substring(command.indexOf("elections")).split(" ", -1))
                .out();
        assertThat(again).contains("leader");
        assertThat(done.out()).contains(again.substring(again.indexOf("Step ")));
    }

    @Test
    void aTrialThatWasTakenOverOpensAgain() {
        Path file = folder.resolve("taken.txt");

        Done saved = play("next leader\ncrash n1\nsave " + file, "elections-wan");
        Done again = play("", file);

        assertThat(again.status()).isEqualTo(Exit.OK);
        assertThat(again.out())
                .contains("n1 crashes")
                .endsWith(saved.out().substring(saved.out().indexOf("Step ")));
    }

    @Test
    void aStoryIsRetoldWithItsAnswers() throws Exception {
        Path story = Files.writeString(folder.resolve("story.txt"), """
                # title: A short story
                $ group 3
                $ start
                ? Who asks for votes?
                - nobody
                + n1
                = Its time is up.
                $ timeout n1 election

                # The end.
                """);

        assertThat(play("", story).out())
                .startsWith("A short story\n")
                .containsSubsequence(
                        "Who asks for votes?\n  1  nobody\n  2  n1\n",
                        "Answer 2. Its time is up.\n",
                        "n1 reaches its election timeout\n",
                        "The end.\n");
    }

    @Test
    void aLessonIsRetoldChapterByChapter() {
        assertThat(play("", LESSON).out())
                .containsSubsequence(
                        "Chapter 1 of 3: The first leader\n",
                        "Answer 2. A leader needs a majority.\nNot 1. Then two nodes could both lead.\n",
                        "Answer 1. Two of three are a majority.\n",
                        "The message from n1 to n3 is lost\n  The link between n1 and n3 is cut\n",
                        "cut links: n1<->n3\n",
                        "Chapter 2 of 3: A new leader\n",
                        "Your turn: Make n2 the leader",
                        "Chapter 3 of 3: Without the rule\n",
                        "deliberate mistake: commits-earlier-terms\n",
                        "Answer 1. It only concerns commits.\n",
                        "Your turn: Elect n3");
        assertThat(play("", LESSON, "--chapter", 2).out())
                .contains("Chapter 2")
                .doesNotContain("Chapter 1", "Chapter 3");
    }

    @Test
    void theCommandsOfAllChaptersAreSavedAsHomework() {
        Path file = folder.resolve("mine.txt");
        String typed = "timeout n2 election\ndeliver\nchapter\ntimeout n3 election\ndeliver\ncrash n3\nsave " + file;

        assertThat(play(typed, LESSON).out())
                .containsSubsequence("Goal reached.\nA later term wins.", "Chapter 3", "Goal reached.", "Saved.");
        assertThat(play("", LESSON, "--check", file).out()).startsWith("1 of 1 script reached both goals.\n");
        assertThat(play("", file, "--check").out()).contains("goal reached with 2 commands", "with 3 commands");
    }

    @Test
    void aChapterOfServicesIsToldAndEachAnswerIsGradedAlone() throws Exception {
        Path lesson = Path.of("src/test/resources/play/stories/load.txt");
        Path first = folder.resolve("a.txt");

        Done done = play("hint\nset load 90%\nsave " + first, lesson);
        Files.writeString(folder.resolve("b.txt"), Files.readString(lesson) + "$ set load 30%\n");
        Files.writeString(folder.resolve("c.txt"), Files.readString(lesson) + "$ run 1s\n");

        assertThat(done.out())
                .containsSubsequence(
                        "load: 50%",
                        "Answer 1.",
                        "Your turn:",
                        "set load VALUE   10%, 30%, 50%, 70%, 90%",
                        "Hint 1 of 1",
                        "load: 90%",
                        "Goal reached.");
        assertThat(play("", lesson, "--check", folder).out())
                .containsPattern("a.txt +1  reached with 1 command")
                .containsPattern("b.txt +1  not reached")
                .containsPattern("c.txt +1  refused");
        assertThat(play("back\nsave", lesson).out()).contains(lesson + " --step 1\n");
    }

    @Test
    void aRefusedAnswerOpensUpToItsLastValidCommand() throws Exception {
        String edited = Files.readString(Path.of(LESSON))
                .replace("! forbid: crash\n", "")
                .replace("wins.\n", "wins.\n$ isolate n1\n$ crash n1\n");
        Path file = Files.writeString(folder.resolve("bob.txt"), edited);

        assertThat(play("", LESSON, "--answer", file).out())
                .containsSubsequence(
                        "refused:", "Chapter 2", "Not allowed: crash", "n1 is cut off", "Goal not reached yet")
                .doesNotContain("n1 crashes");
    }

    @Test
    void theCommandThatSaveShowsOpensTheSameStep() {
        assertThat(play("goto 5\nsave", LESSON, "--chapter", 3).out()).contains(LESSON + " --chapter 3 --step 3\n");
        assertThat(play("", LESSON, "--chapter", 2, "--step", 5).out())
                .containsOnlyOnce("Step ")
                .contains("Step 5 of ");

        String commands = "group 3 mistake=commits-earlier-terms; start; write n1 a\\;b; expect n1 up; crash n1";
        assertThat(play("goto 4\nsave", "--script", commands).out()).contains("--script '" + commands + "' --step 4\n");
        assertThat(play("", "--script", commands, "--step", 4).out())
                .contains("deliberate mistake", "write a;b", "Step 4 of 5")
                .doesNotContain("crashes");
    }

    @Test
    void aLaterChapterFindsItsScenarioBesideTheLesson() throws Exception {
        Files.writeString(folder.resolve("small.yaml"), """
                scenario: Small
                duration: 1s
                nodes: { group: { protocol: raft, count: 3 } }
                """);
        Path lesson = Files.writeString(folder.resolve("lesson.txt"), """
                * Beside
                $ open small.yaml --step 5
                * Ready-made
                $ open elections-lan --step 7
                """);

        assertThat(play("", lesson).out()).containsSubsequence("Chapter 1", "Step 5 of 5", "Chapter 2", "Step 7 of 7");
    }

    @Test
    void aCommandThatDoesNothingGetsAWarningAndFailsTheCheck() throws Exception {
        Path script =
                Files.writeString(folder.resolve("idle.txt"), "$ group 3\n$ start\n$ deliver n2 n1\n$ pass 150ms\n");

        Done done = play("", script);

        assertThat(done.status()).isEqualTo(Exit.OK);
        assertThat(done.out()).contains("Time passes");
        assertThat(done.err())
                .isEqualTo("warning: " + script + ", line 3: $ deliver n2 n1: no message is in flight from n2 to n1\n");
        assertThat(play("", script, "--check").status()).isEqualTo(Exit.FAILED);
    }

    @Test
    void aScriptFromStandardInputIsReadAsAWholeOrRefused() {
        assertThat(play("$ group 3\n$ start\n$ crash n2\n", "-").out()).contains("n2 crashes");
        assertThat(play("#\n".repeat(1 << 20), "-").err())
                .isEqualTo("drydock: standard input: too large: more than 1 MiB\n");
    }

    @Test
    void aMistakeNamesItsLineAndWhereThatIs() throws Exception {
        Path script = Files.writeString(folder.resolve("wrong.txt"), "$ group 3\n$ strat\n");

        assertThat(play("", script))
                .isEqualTo(new Done(
                        Exit.WRONG_INPUT,
                        "",
                        "drydock: " + script
                                + ", line 2: $ strat: there is no command 'strat'; did you mean 'start'?\n"));
        assertThat(play("", "--script", "group 3; strat").err())
                .isEqualTo("drydock: --script, command 2: strat: there is no command 'strat'; did you mean 'start'?\n");
        assertThat(play("deliver\n", "raft").err())
                .isEqualTo("drydock: line 1: deliver: no message is in flight; fire a timer with 'next-timer'\n");
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(delimiter = '|', textBlock = """
            rfat | there is no protocol, story, scenario or file 'rfat'; did you mean 'raft'?
            paxos | there is no protocol, story, scenario or file 'paxos'; did you mean 'synod' (basic Paxos), 'multi-paxos', 'fast-paxos' or 'epaxos'?
            missing.txt | missing.txt: no such file
            missing.yaml | no such file
            raft --trial 2 | --trial, --variant, --at, --show-shard, --seed and --set need a scenario; raft is not one
            --script start --trial 2 | need a scenario; --script is not one
            elections-wan --set foo | --set foo: expected key=value
            raft --chapter 2 | the chapter must be 1, not 2
            raft --step 4 | --step must be between 0 and 3, not 4
            raft --step -1 | --step must be at least 0, not -1
            raft --json | --json, --csv and --junit need --check
            raft mine.txt | to check students' scripts, add --check
            --check | need a story or a file
            elections-wan --check | need a story: a ready-made one, or a file
            raft --check . | homework needs a lesson with a goal
            raft --script start | --script starts its own session; leave out raft
            leader-crash-five-regions --trial 0 | the trial must be at least 1, not 0
            """)
    void wrongArgumentsAreRefused(String arguments, String message) {
        Done done = play("", (Object[]) arguments.split(" "));

        assertThat(done.status()).isEqualTo(Exit.WRONG_INPUT);
        assertThat(done.out()).isEmpty();
        assertThat(done.err()).contains(message);
    }
}
