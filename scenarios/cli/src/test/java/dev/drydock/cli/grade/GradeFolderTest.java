package dev.drydock.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.Done;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Examiner;
import dev.drydock.course.grade.session.GradeFolder;
import dev.drydock.course.grade.session.Grader;
import dev.drydock.course.grade.submission.HandIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GradeFolderTest {
    private static final String SCRIPT = "failed/1.1-one-leader.txt";

    @TempDir
    private Path folder;

    private Points points;

    @BeforeEach
    void writeLab() throws IOException {
        points = Points.read(Labs.points(folder, "", Labs.ONE_LEADER));
        Labs.student(folder, "votes-twice", "");
    }

    private Path plant(String name) throws IOException {
        return Labs.write(folder.resolve("build").resolve(name), "mine");
    }

    private Grade grade() {
        GradeFolder build = new GradeFolder(points, folder.resolve("build"), warning -> {});
        return new Grader(points, points.checks(), Optional.empty(), false, Examiner::new)
                .grade(HandIn.of("student", folder), build, soFar -> {});
    }

    @ParameterizedTest
    @ValueSource(strings = {"report.txt", SCRIPT, "failed/1.1-one-leader.yaml", "classes"})
    void aClashIsRefusedBeforeGrading(String name) throws IOException {
        Path mine = plant(name);
        Done done = Done.drydock("grade", folder);
        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains(mine.toString(), "--out");
        assertThat(mine).hasContent("mine");
    }

    @Test
    @Tag("simulation")
    void onlyItsOwnClassesAreReplaced() throws IOException {
        Path gradles = plant("classes/java/main/Student.class");
        Labs.student(folder, "votes-twice", "new Object() {};");
        grade();
        assertThat(folder.resolve("build/classes/Student$1.class")).exists();
        Labs.student(folder, "votes-twice", "");
        assertThat(grade().build().isPassed()).isTrue();
        assertThat(folder.resolve("build/classes/Student$1.class")).doesNotExist();
        assertThat(gradles).hasContent("mine");

        Path mine = plant("classes/Student.class");
        assertThatThrownBy(this::grade).hasMessageContaining(mine.toString());
        assertThat(mine).hasContent("mine");
    }

    @Test
    void filesOfAnEarlierVersionAreMovedAside() throws IOException {
        plant(SCRIPT);
        Files.writeString(folder.resolve("build/report.txt"), "Lab: 0 of 2 points.\n");
        grade();
        assertThat(folder.resolve("build/replaced").resolve(SCRIPT)).hasContent("mine");
    }

    @Test
    void aSavedScriptThatACheckReadsIsNotReplaced() throws IOException {
        grade();
        Labs.points(folder, "", Labs.ONE_LEADER, "name: Again, script: build/" + SCRIPT);
        assertThat(Done.drydock("grade", folder).err()).contains("copy it out of");
    }
}
