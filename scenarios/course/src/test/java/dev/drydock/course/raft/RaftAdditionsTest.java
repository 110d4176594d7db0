package dev.drydock.course.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Outcome;
import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Goal: a faulty optimization loses points, and a legal one none. Method: additions whose author had not seen the checks. */
@Tag("long")
class RaftAdditionsTest {
    private static final Path ADDITIONS = Path.of("src/test/resources/raft/batched/additions.txt");

    @TempDir
    private Path folder;

    static List<Named<String>> wrong() throws IOException {
        return labelled("wrong");
    }

    static List<Named<String>> right() throws IOException {
        return labelled("right");
    }

    @ParameterizedTest
    @MethodSource("wrong")
    void aWrongAdditionLosesPoints(String source) throws IOException {
        Grading grading = new Grading(source, folder);
        // The first check catches most of them, which saves the time of the others.
        Stream<String> checks = Stream.concat(
                        Stream.of("Everything at once"),
                        Grading.POINTS.checks().stream().map(Check::name))
                .distinct();

        assertThat(grading.isBuilt()).isTrue();
        assertThat(checks.anyMatch(name -> grading.check(name).status() == Outcome.Status.FAILED))
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("right")
    void aRightAdditionLosesNone(String source) throws IOException {
        assertThat(new Grading(source, folder).losses(Optional.of(FixedSeeds.root())))
                .isEmpty();
    }

    private static List<Named<String>> labelled(String label) throws IOException {
        return FixedSeeds.ofLongSearch(Stream.of(Files.readString(ADDITIONS).split("\n\n", -1))
                .filter(addition -> addition.startsWith(label))
                .map(addition -> addition.lines().toList())
                .map(lines -> Named.of(lines.getFirst(), source(lines)))
                .toList());
    }

    private static String source(List<String> edits) {
        List<String> lines = Grading.solution("batched").lines().toList();
        StringBuilder source = new StringBuilder();
        for (int number = 1; number <= lines.size(); number++) {
            String insert = number + "+ ";
            edits.stream()
                    .filter(edit -> edit.startsWith(insert))
                    .forEach(edit ->
                            source.append(edit.substring(insert.length())).append('\n'));
            if (!edits.contains(number + "-")) {
                source.append(lines.get(number - 1)).append('\n');
            }
        }
        return source.toString();
    }
}
