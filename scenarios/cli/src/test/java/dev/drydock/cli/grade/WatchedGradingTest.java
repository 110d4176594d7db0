package dev.drydock.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.watch.Saves;
import dev.drydock.course.grade.Author;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.results.GradeChange;
import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WatchedGradingTest {
    @TempDir
    private Path folder;

    @TempDir
    private Path drafts;

    private void save(String mistake, String step) throws IOException {
        Saves.save(folder.resolve("Student.java"), Files.readString(Labs.student(drafts, mistake, step)));
    }

    @Test
    @Tag("process")
    void eachSaveIsGradedAndComparedWithTheLastThatWasBuilt() throws IOException {
        Path points = Labs.points(folder, "", Labs.ONE_LEADER);
        save("votes-twice", "");
        try (Saves saves = new Saves(points, "grade", folder)) {
            assertThat(saves.answer())
                    .contains("0 of 2", "Watching Student.java and ")
                    .doesNotContain("Since");

            save("", "no Java");
            assertThat(saves.answer()).contains("it no longer builds; it had 0 of 2 points.", "Student.java:4");

            Path begun = drafts.resolve("begun");
            List<ProcessHandle> before = ProcessHandle.current().descendants().toList();
            save("", "while (check > 0) new java.io.File(\"%s\").mkdir();".formatted(begun));
            HangGuard.await("the check", () -> Files.exists(begun));
            List<ProcessHandle> children = ProcessHandle.current()
                    .descendants()
                    .filter(child -> !before.contains(child))
                    .toList();
            save("", "");
            assertThat(saves.answer())
                    .contains("cancelled", "was 0 of 2 points, now 2 of 2.", "gained: 1.1 One leader\nWatching");
            assertThat(children).isNotEmpty().noneMatch(ProcessHandle::isAlive);

            Saves.save(points, Files.readString(Labs.points(drafts, "", "name: Later, scenario: later.yaml")));
            assertThat(saves.answer()).contains("there is no file 'later.yaml'");
            Saves.save(folder.resolve("later.yaml"), "[");
            assertThat(saves.answer()).contains("later.yaml changed");
        }
    }

    /** Returns a grade for these checks; those whose names are in capitals have passed. */
    private Grade grade(String student, String... names) throws IOException {
        Points points = Points.read(Labs.points(
                folder,
                "",
                Stream.of(names)
                        .map(name -> "name: " + name.toLowerCase(Locale.ROOT) + ", " + Labs.SMALL)
                        .toArray(String[]::new)));
        List<Grade.Mark> marks = points.checks().stream()
                .map(check -> new Grade.Mark(
                        check,
                        List.of(names).contains(check.name()) ? Outcome.failed("No.") : Outcome.passed("Yes."),
                        Optional.empty()))
                .toList();
        return new Grade(
                points,
                student,
                new Grade.Origin(Author.named(student), List.of(), List.of()),
                Outcome.passed(""),
                Optional.empty(),
                Optional.empty(),
                marks);
    }

    @Test
    void checksAreMatchedByNameAndAClassShowsOnlyThoseWhoChanged() throws IOException {
        GradeChange one = new GradeChange();
        assertThat(one.next(List.of(grade("kim", "A", "b", "c")), false)).isEmpty();
        assertThat(one.next(List.of(grade("kim", "d", "a", "B")), false))
                .containsExactly(
                        "Since the last grading: still 2 of 6 points.",
                        "  gained: 1.3 b",
                        "  lost: 1.2 a",
                        "  new: 1.1 d",
                        "  removed: 1.3 c");

        GradeChange all = new GradeChange();
        all.next(List.of(grade("kim", "a"), grade("lee", "a")), true);
        List<Grade> next = List.of(grade("kim", "a"), grade("lee", "A"));
        assertThat(all.next(next, true))
                .containsExactly("Since the last grading:", "lee: was 0 of 2 points, now 2 of 2.", "  gained: 1.1 a");
        assertThat(all.next(next, true)).containsExactly("Since the last grading: no check changed its result.");
    }
}
