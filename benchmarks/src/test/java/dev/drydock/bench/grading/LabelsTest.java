package dev.drydock.bench.grading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.course.grade.Outcome.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: the table never flatters the grader. */
class LabelsTest {
    private final List<Mutant> mutants = Stream.of("a:1", "a:2", "a:3", "a:4", "a:5", "a:6")
            .map(name -> new Mutant(name, "", "", () -> new byte[0]))
            .toList();

    @Test
    void onlyAHarmfulMutantThatFailedItsLastGradingIsCaught(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("results.tsv");
        Results results = new Results(file);
        List<Status> last =
                List.of(Status.FAILED, Status.PASSED, Status.PASSED, Status.NOT_RUN, Status.NOT_CHECKED, Status.FAILED);
        for (int place = 0; place < last.size(); place++) {
            results.add(mutants.get(place), new Results.Result(Status.FAILED, "A check", "two\nlines"));
            results.add(mutants.get(place), new Results.Result(last.get(place), "", ""));
        }
        Labels labels =
                new Labels(List.of("# a note", "", "a:1 harmless: same", "a:2 harmless: same", "a:6 harmful: throws"));
        assertThat(labels.row("a", mutants, new Results(file))).isEqualTo("| a | 6 | 2 | 1 | 4 | 1 | 25.0 % |");
    }

    @Test
    void aLabelNeedsAReasonAndAMutant() {
        assertThatThrownBy(() -> new Labels(List.of("a:1 harmless: "))).hasMessageContaining("REASON");
        assertThatThrownBy(() -> new Labels(List.of("a:7 harmless: same")).requireAmong("a", mutants))
                .hasMessageContaining("there is no a:7");
    }
}
