package dev.drydock.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.PrintedJson;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Method;
import dev.drydock.course.grade.Points;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("the terminal is described by system properties")
final class GradeCommandTest {
    private static final String BROADCAST = "/dev/drydock/course/labs/broadcast/";

    @TempDir
    private Path folder;

    private static void assertRefused(String message, Object... arguments) {
        Done done = Done.drydock(arguments);
        assertThat(done.err().replaceAll("\\s+", " ")).contains(message);
        assertThat(done.status()).isEqualTo(2);
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = GradeCommandTest.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Path broadcastLab() throws IOException {
        for (String name : resource(BROADCAST + "files.txt").lines().toList()) {
            Labs.write(folder.resolve(name), resource(BROADCAST + name));
        }
        return folder.resolve("node.py");
    }

    @Test
    void nothingRunsWithAStudentsPointsOrWithoutConsent() throws IOException {
        Path copy = Labs.points(folder.resolve("alice"), "", Labs.ONE_LEADER);
        Path book = Labs.write(folder.resolve("book.csv"), "name,mark\n");
        assertRefused("there is no points.yaml in", "grade", folder);
        assertRefused("--each needs --points", "grade", folder, "--each");
        assertRefused("is in the submission alice", "grade", folder, "--each", "--points", copy);
        assertRefused("contains something else", "grade", copy.getParent(), "--csv", book);
        assertRefused("there is no part or check '7'", "grade", copy.getParent(), "--only", 7);
        assertRefused("leave out --json", "grade", copy.getParent(), "--autograder", "a.zip", "--json");
        Files.createSymbolicLink(folder.resolve("alice/build"), folder);
        Labs.student(copy.getParent(), "", "");
        assertRefused("must be a folder, not a link", "grade", copy.getParent());
        Path wrong = Labs.points(folder.resolve("lab"), "", "name: a, laws: [Election Safty], " + Labs.SMALL);
        assertRefused("points.yaml:10:", "grade", copy.getParent(), "--each", "--points", wrong);
        assertRefused(
                "did you mean 'Election Safety'?", "grade", wrong.getParent(), "--autograder", folder.resolve("a.zip"));
        assertThat(folder.resolve("a.zip")).doesNotExist();
        broadcastLab();
        assertRefused("add --allow-programs", "grade", folder);
    }

    @Test
    @Tag("process")
    void aFailureFitsTheTerminalWithItsRuleAndCommand() throws IOException {
        String exception = "name: Other, options: [maxPending=7], " + Labs.SMALL;
        Labs.points(folder, "", Labs.ONE_LEADER, exception, exception.replace("Other", "Alike"));
        Labs.student(folder, "votes-twice", "System.out.println(\"a step\"); if (check == 7) kept.get(1);");

        Done done = Done.inTerminal(80, 24, "grade", folder, "--quiet");

        String screen = done.out().replace(folder.toString(), "@");
        assertThat(done.status()).isEqualTo(1);
        assertThat(screen.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(screen.replaceAll("[\\s\\\\]+", " "))
                .contains(
                        "1.1 One leader Rule: It must hold. Failed. Election Safety:",
                        "drydock play @/build/failed/1.1-one-leader.txt --plugin @/build/classes",
                        "Lab: 0 of 6 points.")
                .endsWith("drydock grade @ --only 1.2 ");
        assertThat(folder.resolve("build/report.txt"))
                .content()
                .contains("$ timeout n1 election", "Your code printed:\n  a step", "Failed in the same way: 1.3.")
                .doesNotContain("1.3 Alike\nRule");
    }

    @Test
    @Tag("process")
    void aClassIsGradedWithTheTeachersPointsAndNothingIsWrittenIntoIt() throws IOException {
        Path points = Labs.points(folder.resolve("lab"), "", Labs.ONE_LEADER);
        Path all = folder.resolve("class");
        Labs.student(all.resolve("=cheat()"), "votes-twice", "");
        Labs.points(all.resolve("=cheat()"), "", "name: One leader, " + Labs.SMALL);
        Files.move(Labs.student(all, "", ""), all.resolve("bob, jr_LATE_7_81_Student-1.java"));
        Labs.write(all.resolve("bob, jr_7_80_Student.java"), "no Java");
        Labs.write(all.resolve("carol_8_82_lab.zip"), "");
        Path csv = folder.resolve("points.csv");
        Path junit = folder.resolve("points.xml");
        Path out = folder.resolve("graded");

        Done done = Done.drydock(
                "grade", all, "--each", "--points", points, "--out", out, "--csv", csv, "--junit", junit, "--json");

        assertThat(done.status()).as(done.err()).isEqualTo(1);
        PrintedJson.assertMatchesSchema("grade", done.out());
        assertThat(Files.readAllLines(csv))
                .zipSatisfy(
                        List.of(
                                "submission,status,points,possible,optional,1 Elections,1.1 One leader,remark,id,student,late,graded,ignored",
                                "'=cheat(),graded,0,2,0,0,0,",
                                "\"bob, jr_7\",graded,2,2,0,2,2,,7,\"bob, jr\",late,Student-1.java,Student.java (older)",
                                "carol_8_82_lab.zip,not built,0,2,0,0,0,\"A submission must have"),
                        (row, start) -> assertThat(row).startsWith(start));
        assertThat(junit).content().contains("tests=\"6\"", "failures=\"3\"");
        assertThat(out.resolve("=cheat()/report.txt"))
                .content()
                .contains(
                        Files.readString(out.resolve("=cheat()/failed/1.1-one-leader.txt")),
                        "drydock play 1.1-one-leader.txt --plugin build/classes");
        assertThat(all.resolve("=cheat()/build")).doesNotExist();
    }

    @Test
    @Tag("process")
    void aProgramEarnsItsPointsOrIsShownItsError() throws IOException {
        Path node = broadcastLab();
        String right = Files.readString(node).replace("# The rest", resource("/grade/batching.py") + "# The rest");
        for (Check check : Points.read(folder.resolve(Points.FILE)).checks()) {
            Done valid = Done.drydock("validate", folder.resolve(((Method.Scenario) check.method()).file()));
            assertThat(valid.status()).as(valid.err()).isZero();
        }
        Files.writeString(node, right);
        Done done = Done.drydock("grade", folder, "--allow-programs", "--only", "1.1");
        assertThat(done.out()).as(done.err()).contains("10 of 10 points");
        assertThat(done.status()).isZero();

        Files.writeString(node, right.replace("values.add(value)", "1 / 0"));
        assertThat(Done.drydock("grade", folder, "--allow-programs", "--only", "1.1")
                        .out())
                .contains("ZeroDivisionError", "drydock run", "0 of 10 points");
    }

    @Test
    @Tag("process")
    void looseProgramsAreGradedAndTheirReportsHaveTheirErrors() throws IOException {
        String skeleton = Files.readString(broadcastLab());
        Path all = folder.resolve("class");
        Labs.write(all.resolve("kim_123_node.py"), "def broken()\n");
        Labs.write(
                all.resolve("lee.py"),
                "import threading\nthread = threading.Thread(target=lambda: 1 / 0)\nthread.start()\nthread.join()\n"
                        + skeleton.replace("# The rest", resource("/grade/batching.py") + "# The rest")
                                .replace("values.add(value)", "pass"));
        Path csv = folder.resolve("points.csv");
        Path out = folder.resolve("graded");

        Done done = Done.drydock(
                "grade",
                all,
                "--each",
                "--points",
                folder,
                "--out",
                out,
                "--csv",
                csv,
                "--only",
                1.2,
                "--allow-programs");

        assertThat(csv)
                .as(done.err())
                .content()
                .contains("kim_123_node.py,not built,0,", "lee.py,graded,0,", "1.1: The convergence check");
        assertThat(out.resolve("kim_123_node.py/report.txt")).content().contains("SyntaxError");
        assertThat(out.resolve("lee.py/report.txt"))
                .content()
                .contains(
                        "0 of 25 points in 1 check.",
                        "run only because your selection needs it: 1.1.",
                        "n0: ZeroDivisionError",
                        "File \"node.py\"",
                        "Reduced from trial 1",
                        "This counterexample fails")
                .doesNotContain(folder.toString());
    }
}
