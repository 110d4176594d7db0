package dev.drydock.course.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.contract.ProtocolContract;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Outcome;
import dev.drydock.player.homework.RegressionCheck;
import dev.drydock.player.story.Lesson;
import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: every legal Raft earns all points, and each mistake is named. Method: the real checks, on solutions and edits of one. */
@Tag("simulation")
class RaftLabTest {
    @TempDir
    private Path folder;

    static Stream<Bug> bugs() {
        return Stream.of(Bug.OF_THE_GUIDE, Bug.OTHERS, Bug.OF_QUIET_ENDINGS.subList(0, 2))
                .flatMap(List::stream);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "patient"})
    void aSolutionPassesEveryCheck(String name) throws IOException {
        assertThat(new Grading(Grading.solution(name), folder).losses(Optional.empty()))
                .isEmpty();
    }

    @Test
    void theSkeletonCompilesAndPassesNoCheck() throws IOException {
        Grading grading = new Grading(Files.readString(Grading.LAB.resolve("Raft.java")), folder);
        assertThat(grading.check("Start an election").reason()).contains("must start an election");
        for (Check check : Grading.POINTS.checks()) {
            if (check.needs().isEmpty()) {
                assertThat(grading.check(check.name()).isPassed())
                        .as(check.name())
                        .isFalse();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void aMistakeLosesTheCheckThatNamesIt(Bug bug) throws IOException {
        Outcome outcome = new Grading(bug.source(), folder).check(bug.check());
        assertThat(outcome.status()).as(outcome.reason()).isEqualTo(Outcome.Status.FAILED);
        assertThat(outcome.reason()).contains(bug.says());
    }

    @Test
    void theContractAsksOnlyARaftForAQuietEnding() {
        Bug bug = Bug.OF_QUIET_ENDINGS.get(3);
        ProtocolContract<?, ?, ?> contract = withoutOwnInvariants(FaultySolutions.compiled(bug, folder));

        assertThat(lackOfProgress(contract)).get().asString().contains(bug.says());
        assertThat(lackOfProgress(contract.withoutRaftLaws())).isEmpty();
    }

    @Test
    void aQuietEndingWaitsForALeader() throws IOException {
        assertStalls(
                "deliver\n$ timeout n1 heartbeat\n$ deliver\n$ crash n1\n$ crash n3\n$ start n3\n$ timeout n2 election",
                "a follower does not apply",
                "log.from(prev + 1), commitIndex",
                "log.from(prev + 1), log.lastTerm() == currentTerm ? commitIndex : 0");
    }

    @Test
    void aQuietEndingNeedsOnlyAMajority() throws IOException {
        assertStalls(
                "crash n3",
                "a follower does not apply",
                "private void replicateTo(int peer) {",
                "private void replicateTo(int peer) { if (matchIndex[peer] == log.lastIndex() && peers.stream().anyMatch(p -> matchIndex[p] == 0)) {"
                        + " send(peer, new AppendEntries(currentTerm, id, 0, 0, List.of(), 0)); return; }");
    }

    @Test
    void aPauseDoesNotHideAStallOfABusyLeader() throws IOException {
        assertStalls(
                "lose-one n1 n2\n$ lose-one n1 n3",
                "no new write is acknowledged",
                "if (timeout == Timeout.HEARTBEAT) {",
                "if (timeout == Timeout.HEARTBEAT) { if (busy) { busy = false; return; }",
                "private void replicate() {",
                "boolean busy; private void replicate() { if (busy && commitIndex < log.lastIndex() - 1) {"
                        + " peers.forEach(p -> send(p, new AppendEntries(currentTerm, id, 0, 0, List.of(), 0))); return; }",
                "log.append(new Entry(currentTerm, command));",
                "busy = true; log.append(new Entry(currentTerm, command));");
    }

    private void assertStalls(String afterWrite, String says, String... edits) throws IOException {
        assertThat(new Grading(Grading.edited(edits), folder).isBuilt()).isTrue();
        Lesson script = Lesson.read("""
                # title: A stall
                # regression: Progress
                $ protocol lab-raft
                $ group 3 rules=none
                $ start
                $ timeout n1 election
                $ deliver
                $ write n1 a
                $ %s
                $ expect progress
                """.formatted(afterWrite));

        assertThat(RegressionCheck.of(Protocols.with(List.of(folder.resolve("build/classes"))), script, name -> null)
                        .reason())
                .contains(says);
    }

    private static <S, M extends Message, O extends Record> ProtocolContract<S, M, O> withoutOwnInvariants(
            ProtocolProvider<S, M, O> lab) {
        return new ProtocolContract<>(new ForwardingProvider<S, M, O>(lab) {
            @Override
            public List<Invariant<S>> invariants() {
                return List.of();
            }
        });
    }

    private static Optional<String> lackOfProgress(ProtocolContract<?, ?, ?> contract) {
        return contract.checks().stream()
                .filter(check -> check.name().equals("Makes Progress"))
                .findFirst()
                .orElseThrow()
                .problem();
    }

    @Test
    void everyRuleHasACheckThatSomeMistakeLoses() {
        assertThat(Arrays.stream(Rule.values()))
                .allSatisfy(rule -> assertThat(
                                bugs().flatMap(bug -> Grading.POINTS.named(List.of(bug.check())).stream()))
                        .anyMatch(check -> check.options().contains("rules=" + rule.word())));
    }

    @Test
    void gradingTwiceGivesTheSameShortScript() throws IOException {
        String source = Grading.edited(" && log.termAt(n) == currentTerm", "");
        Outcome first = new Grading(source, folder).check("Count copies only in the current term");
        assertThat(first.script().lines().filter(line -> line.startsWith("$"))).hasSizeBetween(10, 25);
        assertThat(new Grading(source, folder).check("Count copies only in the current term"))
                .isEqualTo(first);
    }
}
