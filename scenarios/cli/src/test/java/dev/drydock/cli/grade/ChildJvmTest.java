package dev.drydock.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.Drydock;
import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Code that harms its JVM loses the check in which it does, and no other. */
@Tag("process")
final class ChildJvmTest {
    /** A line of a step, and what the reason of its check says; empty if the check passes. */
    private record Harm(String code, String reason) {}

    private static final List<Harm> HARMS = List.of(
            new Harm("System.out.close(); System.setErr(null); System.setIn(null);", ""),
            new Harm("step(check);", "StackOverflowError"),
            new Harm("System.out.println(\"x\".repeat(100_000) + \"\\n\\u001b[2Jlast line\");", ""),
            new Harm("new Thread(() -> {}).start();", "A step must not use threads"),
            new Harm("System.err.println(\"bye\"); System.exit(0);", "A step must not call System.exit"),
            new Harm("while (check > 0) kept.add(new long[100_000]);", "memory"),
            new Harm("while (check > 0) System.out.println(check);", "A step must return"),
            new Harm("", ""));

    @TempDir
    private Path folder;

    private static String check(int number) {
        return "name: Check " + number + ", options: [maxPending=" + number + "], " + Labs.SMALL;
    }

    @Test
    void eachHarmCostsOneCheckAndNamesItsLine() throws IOException {
        List<String> checks = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (Harm harm : HARMS) {
            checks.add(check(checks.size() + 1));
            lines.add("if (check == " + checks.size() + ") { " + harm.code() + " }");
        }
        Labs.points(folder, "memory: 96MiB", checks.toArray(String[]::new));
        Labs.student(folder, "", String.join("\n", lines));

        Done done = Done.drydock("grade", folder, "--json");

        assertThat(done.status()).as(done.err()).isEqualTo(1);
        JsonNode results = done.json().at("/submissions/0/checks");
        for (int i = 0; i < HARMS.size(); i++) {
            String reason = results.get(i).get("reason").asString();
            String expected = HARMS.get(i).reason();
            assertThat(results.get(i).get("status").asString())
                    .as(reason)
                    .isEqualTo(expected.isEmpty() ? "passed" : "failed");
            if (!expected.isEmpty() && !expected.equals("memory")) {
                assertThat(reason).contains("Student.java:" + (Labs.STEP_LINE + i));
            }
            assertThat(reason).contains(expected);
        }
        assertThat(results.get(2).get("printed").asString())
                .endsWith("last line")
                .hasSizeLessThan(5_000);
        assertThat(results.get(4).get("printed").asString()).isEqualTo("bye");
    }

    @Test
    void aCheckThatIsSlowInEveryStepEndsAtItsProcessorTime() throws IOException {
        Labs.points(folder, "processorTime: 1s", "name: Slow, random: { schedules: 100000000 }");
        Labs.student(folder, "", "");
        assertThat(Done.drydock("grade", folder).out()).contains("Not checked. The check was stopped after 1 s of CPU");
    }

    @Test
    void aKilledGraderLeavesItsFinishedChecksAndNoProcess() throws Exception {
        Path begun = folder.resolve("begun");
        Path results = folder.resolve("results.json");
        Labs.points(folder, "", check(1), check(2));
        Labs.student(folder, "", "while (check == 2) new java.io.File(\"%s\").mkdir();".formatted(begun));
        Process grader = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Drydock.class.getName(),
                        "grade",
                        folder.toString(),
                        "--gradescope",
                        results.toString())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start();
        try {
            HangGuard.await("the second check", () -> Files.exists(begun) || !grader.isAlive());
            List<ProcessHandle> children = grader.descendants().toList();
            assertThat(children).hasSize(1);
            String own = children.getFirst().info().commandLine().orElseThrow();
            grader.destroyForcibly().waitFor();
            // Where no process collects orphans, one that has ended keeps its id, but has no command.
            HangGuard.await(
                    "the end of the child",
                    () -> children.getFirst()
                            .info()
                            .commandLine()
                            .filter(own::equals)
                            .isEmpty());
        } finally {
            grader.destroyForcibly();
        }
        JsonNode written = JsonMapper.builder().build().readTree(Files.readString(results));
        assertThat(written.get("score").asDouble()).isEqualTo(2);
        assertThat(written.get("output").asString()).contains("not graded to the end");
        assertThat(written.at("/tests/1/output").asString()).contains("Grading has not reached this check.");
    }
}
