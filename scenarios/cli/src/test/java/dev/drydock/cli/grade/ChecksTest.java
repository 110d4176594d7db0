package dev.drydock.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Outcome.Status;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Examiner;
import dev.drydock.course.grade.results.GradeTable;
import dev.drydock.course.grade.session.GradeFolder;
import dev.drydock.course.grade.session.Grader;
import dev.drydock.course.grade.submission.HandIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What each kind of check earns, in this JVM. */
@Tag("simulation")
@Isolated("the watchdog looks at all threads, and the contract reads a system property")
final class ChecksTest {
    private static final String SCENARIO = """
            scenario: Some requests
            duration: 2s
            nodes: { group: { protocol: hooked, count: 3 } }
            workload: { arrivals: { poisson: 10/s } }
            measure: { trials: 1 }
            """;

    private static final String TWO_LEADERS = """
            # regression: Election Safety
            $ protocol hooked
            $ group 3 preVote=false
            $ start
            $ timeout n1 election
            $ timeout n3 election
            $ deliver-one n1 n2
            $ deliver-one n3 n2
            $ deliver-one n2 n1
            $ deliver-one n2 n3
            $ expect not broken
            """;

    @TempDir
    private Path folder;

    private Grade grade(Optional<Long> seed, String... checks) throws IOException {
        Points points = Points.read(Labs.points(folder, "", checks));
        return new Grader(points, points.checks(), seed, true, Examiner::new)
                .grade(
                        HandIn.of("student", folder),
                        new GradeFolder(points, folder.resolve("build"), warning -> {}),
                        soFar -> {});
    }

    private List<Outcome> outcomes(String... checks) throws IOException {
        Grade grade = grade(Optional.empty(), checks);
        assertThat(grade.build().isPassed()).as(grade.build().reason()).isTrue();
        return grade.marks().stream().map(Grade.Mark::outcome).toList();
    }

    @Test
    void correctCodeEarnsEveryKindOfCheckButNoneWithoutEvidence() throws IOException {
        Labs.student(folder, "", "");
        Labs.write(folder.resolve("served.yaml"), SCENARIO + "expect: [linearizable]\n");
        Labs.write(folder.resolve("open.yaml"), SCENARIO);
        Labs.write(folder.resolve("two.txt"), TWO_LEADERS);
        List<Outcome> all = outcomes(
                "name: a, laws: [Election Safety, Few Messages], " + Labs.SMALL,
                "name: b, members: [3, 5], random: { schedules: 10 }, stress: { schedules: 1, members: 3 }",
                "name: c, contract: Applies Once",
                "name: d, script: two.txt",
                "name: e, scenario: served.yaml",
                "name: f, laws: [Never Concerned], " + Labs.SMALL,
                "name: g, laws: [Election Safety, Linearizable Reads], " + Labs.SMALL,
                "name: h, search: { writes: 0, reads: 0, timeouts: 2, states: 10 }",
                "name: i, scenario: open.yaml",
                "name: j, laws: [Election Safty], " + Labs.SMALL,
                "name: k, contract: Applies Twice",
                "name: l, options: [preVot], " + Labs.SMALL);
        assertThat(all.subList(0, 5)).allMatch(Outcome::isPassed);
        assertThat(all.get(1).reason())
                .isEqualTo("No violation in 10 random schedules of a group of 3; 10 random schedules of a group of 5;"
                        + " 1 stress schedule of a group of 3.");
        assertThat(all.subList(5, all.size()))
                .allMatch(outcome -> outcome.status() == Status.NOT_CHECKED)
                .extracting(Outcome::reason)
                .zipSatisfy(
                        List.of(
                                "Nothing happened that could have broken Never Concerned",
                                "Nothing happened that could have broken Linearizable Reads",
                                "has more than 10 states",
                                "does not fit this submission: open.yaml must have 'expect'",
                                "did you mean 'Election Safety'?",
                                "the contract has no check 'Applies Twice'",
                                "did you mean 'preVote'?"),
                        (reason, part) -> assertThat(reason).contains(part));
    }

    @Test
    void aSubmissionThatDoesNotFitTheFileOfPointsIsNotCountedAsGraded() throws IOException {
        Labs.student(folder, "", "");
        Grade grade = grade(Optional.empty(), "name: a, " + Labs.SMALL, "name: b, laws: [Absent], " + Labs.SMALL);
        List<String> row = new GradeTable(grade.points(), grade.points().checks(), List.of(grade))
                .rows()
                .getLast();
        assertThat(row.get(1)).isEqualTo("unfinished");
        assertThat(row.get(8)).startsWith("1.2: The rubric does not fit").contains("no invariant 'Absent'");
    }

    @Test
    void aMistakeIsToldByTheLawThatTheCheckNamesAndStopsThoseThatNeedIt() throws IOException {
        Labs.student(folder, "votes-twice", "");
        Labs.write(folder.resolve("two.txt"), TWO_LEADERS);
        Grade grade = grade(
                Optional.empty(),
                Labs.ONE_LEADER,
                "name: b, laws: [Few Messages], " + Labs.SMALL,
                "name: c, needs: [One leader], " + Labs.SMALL,
                "name: d, script: two.txt");
        List<Outcome> all = grade.marks().stream().map(Grade.Mark::outcome).toList();
        assertThat(grade.marks())
                .map(mark -> mark.unmetNeed().map(need -> need.number()).orElse(""))
                .containsExactly("", "", "1.1", "");
        assertThat(all)
                .extracting(Outcome::status)
                .containsExactly(Status.FAILED, Status.PASSED, Status.NOT_RUN, Status.FAILED);
        // With all laws, the second vote breaks another one first.
        assertThat(all.get(0).reason()).startsWith("Election Safety: ");
        assertThat(all.get(3).reason()).contains("State Laws");
        assertFailWhenPlayed("1.1-one-leader.txt", "1.4-d.txt");
    }

    private void assertFailWhenPlayed(String... scripts) {
        Path build = folder.resolve("build");
        for (String script : scripts) {
            Done played = Done.drydock(
                    "play", build.resolve("failed").resolve(script), "--check", "--plugin", build.resolve("classes"));
            assertThat(played.out()).as(played.err()).startsWith("Failed.");
        }
    }

    @Test
    void aSavedScriptChangesNoResultUntilTheSearchMissesItsBugAndGoesOnceItPasses() throws IOException {
        Path saved = folder.resolve("build/failed/1.1-one-leader.txt");
        String tooSmall = "name: One leader, laws: [Election Safety], " + Labs.SMALL;
        Labs.student(folder, "votes-twice", "");
        assertThat(outcomes(Labs.ONE_LEADER)).isEqualTo(outcomes(Labs.ONE_LEADER));
        assertThat(outcomes(tooSmall).getFirst().reason())
                .startsWith("The script from an earlier grading still fails.");
        assertThat(saved).exists();
        Labs.student(folder, "", "");
        assertThat(outcomes(tooSmall)).allMatch(Outcome::isPassed);
        assertThat(saved).doesNotExist();
    }

    @Test
    void anExceptionNamesTheStudentsLineInEveryKindOfSearch() throws IOException {
        Labs.student(folder, "", "kept.get(check);");
        Labs.write(folder.resolve("served.yaml"), SCENARIO + "expect: [linearizable]\n");
        assertThat(outcomes(
                        "name: a, " + Labs.SMALL, "name: b, scenario: served.yaml", "name: c, contract: Applies Once"))
                .allSatisfy(outcome -> {
                    assertThat(outcome.reason())
                            .contains("IndexOutOfBoundsException", "Student.java:" + Labs.STEP_LINE);
                    assertThat(outcome.script()).contains("# regression: IndexOutOfBoundsException");
                });
        assertFailWhenPlayed("1.1-a.txt", "1.2-b.txt", "1.3-c.txt");
    }

    @Test
    void staticFieldsAreNewInEachCheckAndBuiltInProtocolsAreHidden() throws IOException {
        Labs.student(folder, "", """
                if (kept.isEmpty()) kept.add(check);
                if (!kept.contains(check)) throw new IllegalStateException("from another check");
                try { Class.forName("dev.drydock.raft.RaftProvider"); kept.get(-1); } catch (ClassNotFoundException e) {}
                """);
        assertThat(outcomes("name: a, " + Labs.SMALL, "name: b, options: [maxPending=7], " + Labs.SMALL))
                .allMatch(Outcome::isPassed);
    }

    @Test
    void aFailureShowsTheSeedOfItsCheckButNotTheTeachers() throws IOException {
        Labs.student(folder, "", "");
        Labs.write(folder.resolve("quick.yaml"), SCENARIO + "expect: [write.p50 < 1us]\n");
        List<String> options = grade(
                        Optional.of(424_242L), "name: a, scenario: quick.yaml", "name: b, scenario: quick.yaml")
                .marks()
                .stream()
                .map(mark -> mark.outcome().options())
                .toList();
        assertThat(options).doesNotHaveDuplicates().allMatch(words -> words.matches(" --seed (?!424242)\\d+"));
    }

    @Test
    void aSubmissionIsBuiltAsItWasHandedIn() throws IOException {
        Path file = Labs.student(folder.resolve("lab1/src/edu"), "", "Helper.help();");
        Labs.write(
                file,
                "\uFEFFpackage edu; import edu.util.*;\r\n"
                        + Files.readString(file).replace("Student", "Mine"));
        Labs.write(
                file.resolveSibling("util/Helper-1.java"),
                "package edu.util; import edu.Mine; public class Helper { Mine mine; public static void help() {} }");
        Labs.write(file.resolveSibling("StudentTest.java"), "import org.junit.Absent;");
        assertThat(grade(Optional.empty(), "name: a, " + Labs.SMALL).isFull()).isTrue();

        Labs.write(file, Files.readString(file).replace("Helper.help();", "int x = \"\";"));
        assertThat(grade(Optional.empty(), "name: a, " + Labs.SMALL).build().reason())
                .contains("\n " + Path.of("lab1/src/edu/Student.java") + ":5: error: incompatible types", "^");

        Labs.write(file, "public class Student {}");
        Grade refused = grade(Optional.empty(), "name: a, " + Labs.SMALL);
        assertThat(refused.build().reason()).isEqualTo("The class Student must implement Hooks.");
        assertThat(refused.total().text()).isEqualTo("0 of 2");
    }
}
