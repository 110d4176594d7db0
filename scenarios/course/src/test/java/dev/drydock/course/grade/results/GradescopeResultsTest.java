package dev.drydock.course.grade.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.course.grade.Author;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GradescopeResultsTest {
    private static final String FILE = """
            title: Lab
            protocol: mine
            sources: [Mine.java]
            providers: [MineProvider]
            parts:
              - title: First
                checks:
                  - { name: Open, points: 1, rule: R, contract: Recovers }
              - title: Secret part
                visibility: after_published
                checks:
                  - { name: Secret one, points: 2, rule: Secret rule, contract: Recovers }
                  - { name: Secret lost, points: 4, rule: Secret rule, contract: Recovers, visibility: hidden }
              - title: Bonus
                optional: true
                extra: true
                checks:
                  - { name: More, points: 8, rule: R, needs: [Open], contract: Recovers }
            """;

    @TempDir
    private Path folder;

    private Grade grade(String file) throws IOException {
        Points points = Points.read(Files.writeString(folder.resolve(Points.FILE), file));
        List<Grade.Mark> marks = points.checks().stream()
                .map(check -> new Grade.Mark(
                        check,
                        check.name().endsWith("lost") ? Outcome.failed("Secret reason.") : Outcome.passed("Yes."),
                        Optional.empty()))
                .toList();
        Grade.Origin origin =
                new Grade.Origin(Author.named("ada"), List.of("a/Mine.java"), List.of("Mine.java (skeleton)"));
        return new Grade(
                points, "ada", origin, Outcome.passed("a/Mine.java"), Optional.empty(), Optional.empty(), marks);
    }

    @Test
    void onlyExtraPointsAreAddedToTheScore() throws IOException {
        GradescopeResults results = GradescopeResults.of(grade(FILE));
        assertThat(results.score()).isEqualTo(11);
        assertThat(results.tests().getLast().score()).contains(8.0);
        assertThat(results.tests().getLast().maxScore()).contains(0.0);
        assertThat(GradescopeResults.of(grade(FILE.replace("extra: true", ""))).score())
                .isEqualTo(3);
        assertThatThrownBy(() -> grade(FILE.replace("optional: true", ""))).hasMessageContaining("must be optional");
    }

    @Test
    void hiddenChecksCountButAreNotShown() throws IOException {
        Grade grade = grade(FILE);
        GradescopeResults results = GradescopeResults.of(grade);
        assertThat(results.tests())
                .extracting(GradescopeResults.Test::visibility)
                .containsExactly("visible", "after_published", "hidden", "visible");
        assertThat(results.output())
                .contains("1 of 1 points", "2 hidden checks")
                .doesNotContain("Secret", "of 7");
        assertThat(GradeText.report(grade, true))
                .contains("Graded: a/Mine.java\nIgnored: Mine.java (skeleton)", "\nWith 2 hidden checks: 3 of 7 points")
                .doesNotContain("Secret");
        assertThat(GradeText.report(grade(FILE.replace("rule: R,", "rule: R, visibility: hidden,")), true))
                .contains("With 4 hidden checks");
        assertThatThrownBy(() -> grade(FILE.replace("[Open]", "[Secret one]"))).hasMessageContaining("would reveal");
    }
}
