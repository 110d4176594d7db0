package dev.drydock.cli.explore;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExploreCommandTest {
    @TempDir
    private Path folder;

    private static Done explore(String words, Object... more) {
        return drydock(Stream.concat(Stream.of(("explore " + words).split(" ")), Stream.of(more))
                .toArray());
    }

    private static String words(String text) {
        return text.replaceAll("[#\\s]+", " ").strip();
    }

    @Test
    void twoPhaseCommitHasThePublishedNumberOfStates() {
        assertThat(explore("two-phase-commit --members 3 --json").out()).containsPattern("\"distinctStates\" ?: 288,");
        Done five = explore("two-phase-commit --members 5");
        assertThat(five.status()).isEqualTo(Exit.OK);
        assertThat(five.out()).startsWith("Passed: no violation in all 8,832 states within these bounds.");
        assertThat((five.out() + five.err()).lines()).allMatch(line -> line.length() <= 80);
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"", " --random"})
    void aViolationPlaysAsItIsPrintedAndPassesOnceItIsMended(String how) throws IOException {
        Path saved = folder.resolve("saved.txt");
        Done done = explore("raft preVote=false mistake=votes-for-stale-logs" + how, "--save", saved);
        assertThat(done.status()).isEqualTo(Exit.FAILED);
        assertThat(done.out())
                .startsWith("# Failed: raft breaks Leader Completeness")
                .endsWith(Files.readString(saved).replaceFirst(" +# .*Checksum.*\n", ""));
        Path printed = Files.writeString(folder.resolve("printed.txt"), done.out());
        assertThat(words(drydock("play", printed, "--check").out()))
                .contains("Failed.", "the protocol breaks Leader Completeness");
        Files.writeString(saved, Files.readString(saved).replace(" mistake=votes-for-stale-logs", ""));
        assertThat(drydock("play", saved, "--check").status()).isEqualTo(Exit.OK);
    }

    @Test
    void defaultBoundsThatWereCutOffComeWithTheCommandThatFinishesThem() {
        Done done = explore("raft --time 0ms");
        assertThat(words(done.out() + done.err()))
                .contains("To search the default bounds to the end: drydock explore raft --writes 1 --timeouts 2");
    }

    @Test
    void aGoalIsReachedByAScriptOrFails() {
        Done reached = explore("raft --timeouts 1 --goal", "n2 leader");
        assertThat(reached.status()).isEqualTo(Exit.OK);
        assertThat(reached.out()).contains("$ timeout n2 election");
        Done missed = explore("raft --timeouts 1 --goal", "n2 leader and n1 leader");
        assertThat(missed.status()).isEqualTo(Exit.FAILED);
        assertThat(missed.out()).startsWith("Failed: the goal");
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = '|',
            value = {
                "raft --timeouts 0 | Not checked: no write is acknowledged within these bounds",
                "raft --timeouts 0 --writes 0 | Not checked: no invariant has anything to check",
                "raft --time 0ms | Stopped at depth 0, not complete: time ran out",
                "raft --depth 3 | Stopped at depth 3, not complete: that is the limit of --depth",
                "raft --depth 2 | : the search was not complete",
                "raft --timeouts any --time 1ms | not complete: time ran out",
                "raft --timeouts any --memory 1m | not complete: it needs more than --memory allows",
                "raft --random --schedules 1000000000 --time 1ms | Stopped early: time ran out",
                "raft --random --memory 1m | Stopped early: it needs more"
            })
    void withoutEvidenceNothingPasses(String words, String headline) {
        Done done = explore(words);
        assertThat(done.status()).isEqualTo(Exit.ENVIRONMENT);
        assertThat(words(done.out())).contains(headline).doesNotContain("Passed");
    }

    @Test
    void durabilityIsNotListedWithoutAWrite() {
        assertThat(words(explore("raft --timeouts 1 --writes 0 --no-progress").out()))
                .contains("Nothing was written.", "left out")
                .doesNotContain("durability");
    }

    @Test
    @Tag("simulation")
    void aPassSaysWhatItLeftUnchecked() {
        assertThat(words(explore("raft --timeouts 1 --writes 0").out()))
                .containsPattern(
                        "^Passed in part: writes, reads and .* bounds. Nothing was written. \\d+ of 15 invariants had nothing to check");
        assertThat(words(explore("raft --timeouts 1 --no-progress").out())).containsPattern("left out .*durability");
        assertThat(explore("two-phase-commit").out()).doesNotContain("nothing to check", "durability");
    }

    @Test
    void withoutReadsTheFirstLineSaysSo() {
        Done done = explore("raft --timeouts 1");
        assertThat(done.status()).isEqualTo(Exit.OK);
        assertThat(done.out().lines().findFirst().orElseThrow()).matches("Passed in part: reads .*not checked.*");
    }

    /** Returns the words of the command that follows a line of advice. */
    private static String offered(Done done, String advice) {
        assertThat(done.err().lines()).allMatch(line -> line.length() <= 80);
        String rest = done.err().substring(done.err().indexOf(advice)).replace("\\\n", "");
        return words(rest.lines().skip(1).findFirst().orElseThrow()).substring("drydock explore ".length());
    }

    @Test
    void withoutBoundsItFindsWhatNeedsARetryAndTheCommandRepeatsThat() {
        Done done = explore("raft mistake=applies-duplicates --members 1");
        assertThat(done.status()).isEqualTo(Exit.FAILED);
        assertThat(offered(done, "In this counterexample")).endsWith("--widen --retries 0");
        assertThat(explore(offered(done, "To repeat the search")).out()).isEqualTo(done.out());
        assertThat(explore("raft mistake=applies-duplicates --members 1 --no-widen")
                        .status())
                .isEqualTo(Exit.OK);
    }

    @Test
    void aRandomStoryOffersTheCompleteSearchThatFindsItToo() {
        Done done = explore("raft preVote=false mistake=votes-twice --random");
        assertThat(explore(offered(done, "For the shortest counterexample")).out())
                .startsWith("# Failed: raft breaks");
    }

    @Test
    void randomSchedulesAreNoProof() {
        Done done = explore("raft --random --schedules 64 --crashes 0");
        assertThat(done.status()).isEqualTo(Exit.OK);
        assertThat(words(done.out()))
                .startsWith("No violation in 64 random schedules. This is not a proof")
                .contains("new states were still turning up")
                .containsPattern("left out .*crash");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rafd | did you mean 'raft'",
                "raft --members 0 | --members must be from 1 to 9, not 0",
                "raft --writes any | --writes must be from 0 to 100, not any",
                "raft --timeouts 1.5 | --timeouts must be a whole number",
                "raft prevote=no | prevote",
                "raft --goal nonsense | --goal 'nonsense'",
                "raft --writes 1 --seed 3 | need --random",
                "raft --schedules 3 | needs --random",
                "raft --widen --random | leave out --random or --widen",
                "raft --random --timeouts 3 | no bound on timeouts",
                "raft --memory lots | must be a size",
                "raft --save bug.json | ends in .txt",
                "synod --changes 1 | cannot change its members"
            })
    void badInputIsRefused(String words, String message) {
        Done done = explore(words);
        assertThat(done.status()).isEqualTo(2);
        assertThat(words(done.err())).contains(message);
    }
}
