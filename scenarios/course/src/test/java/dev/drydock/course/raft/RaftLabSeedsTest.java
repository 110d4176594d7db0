package dev.drydock.course.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Goal: points do not depend on the teacher's seed, nor on parts that a student has not begun. */
@Tag("long")
class RaftLabSeedsTest {
    private static final Optional<Long> SEED = Optional.of(FixedSeeds.root() + 1_000);

    @TempDir
    private Path folder;

    /** Here and below, what {@link RaftLabTest} leaves out comes first. */
    static List<String> solutions() {
        return FixedSeeds.ofLongSearch(List.of("eager", "patient", "plain"));
    }

    static List<Bug> bugs() {
        return FixedSeeds.ofLongSearch(Stream.of(Bug.OF_LONG_LOGS, Bug.OF_QUIET_ENDINGS, Bug.OF_THE_GUIDE, Bug.OTHERS)
                .flatMap(List::stream)
                .toList());
    }

    @ParameterizedTest
    @MethodSource("solutions")
    void aSolutionPassesEveryCheck(String name) throws IOException {
        assertThat(new Grading(Grading.solution(name), folder).losses(SEED)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void aMistakeLosesItsCheck(Bug bug) throws IOException {
        assertThat(new Grading(bug.source(), folder).check(bug.check(), SEED).isPassed())
                .isFalse();
    }

    @Test
    void electionsAloneEarnTheFirstPart() throws IOException {
        Grading grading = new Grading(
                Grading.edited(
                        "if (role == Role.LEADER) { // takes it", "if (false) {",
                        "onResult(from, result);", "",
                        "Arrays.fill(nextIndex, log.lastIndex() + 1);", "",
                        "nextIndex[peer] - 1;", "0;"),
                folder);
        assertThat(Grading.POINTS.parts().getFirst().checks())
                .allMatch(check -> grading.check(check.name(), SEED).isPassed());
        assertThat(Grading.POINTS.parts().get(1).checks())
                .noneMatch(check -> check.needs().contains("A first leader")
                        && grading.check(check.name(), SEED).isPassed());
    }
}
