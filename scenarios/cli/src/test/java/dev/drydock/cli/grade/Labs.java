package dev.drydock.cli.grade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes rubrics and submissions for {@link HookedRaft}. */
public final class Labs {
    /** The line of {@code Student.java} on which the body of a step begins. */
    static final int STEP_LINE = 4;

    /** A complete search of one election, which takes milliseconds. */
    static final String SMALL = "search: { writes: 0, reads: 0, timeouts: 1 }";

    /** A check that the mistake {@code votes-twice} loses. */
    public static final String ONE_LEADER =
            "name: One leader, laws: [Election Safety], search: { writes: 0, reads: 0, timeouts: 2 }";

    private Labs() {}

    /** Writes a file with one part. Each check is the inside of a YAML map, without its 2 points and its rule. */
    public static Path points(Path folder, String top, String... checks) throws IOException {
        StringBuilder text = new StringBuilder("""
                title: Lab
                protocol: hooked
                sources: [Student.java]
                providers: [dev.drydock.cli.grade.HookedRaft]
                options: [preVote=false]
                %s
                parts:
                  - title: Elections
                    checks:
                """.formatted(top));
        for (String check : checks) {
            text.append("      - { points: 2, rule: It must hold., " + check + " }\n");
        }
        return write(folder.resolve("points.yaml"), text.toString());
    }

    public static Path student(Path folder, String mistake, String step) throws IOException {
        return write(folder.resolve("Student.java"), """
                public class Student implements dev.drydock.cli.grade.HookedRaft.Hooks {
                    public String mistake() { return "%s"; }
                    public void step(int check) {
                %s
                    }
                    static final java.util.List<Object> kept = new java.util.ArrayList<>();
                }
                """.formatted(mistake, step));
    }

    static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
