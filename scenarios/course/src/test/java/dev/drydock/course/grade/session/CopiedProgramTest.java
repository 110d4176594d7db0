package dev.drydock.course.grade.session;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.submission.ProgramCopy;
import dev.drydock.protocol.InputException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CopiedProgramTest {
    private static final Path POINTS = Path.of("src/main/resources/dev/drydock/course/labs/broadcast/points.yaml");

    @Test
    void namesThatClashAreBadInputAndNotAFailedDisk(@TempDir Path folder) {
        GradeFolder results = new GradeFolder(Points.read(POINTS), folder, any -> {});
        ProgramCopy copy = new ProgramCopy(null, Map.of("util", POINTS, "util/node.py", POINTS), Map.of());

        assertThatThrownBy(() -> results.writeProgram(copy))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("util");
    }
}
