package dev.drydock.player.homework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.player.homework.Grade.Outcome;
import dev.drydock.player.story.Lesson;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import org.junit.jupiter.api.Test;

class HomeworkTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    private static final String FIRST = """
            # title: Leaders
            * One
            $ group 3 preVote=false checkQuorum=false
            $ start
            ! Elect n2.
            ! goal: n2 leader
            ! forbid: crash
            """;

    /** It has the same set-up. */
    private static final String SECOND = """
            * Two
            $ group 3 preVote=false checkQuorum=false
            $ start
            ! Elect n3, and crash it.
            ! goal: n3 leader
            ! goal: n3 down
            """;

    private static final String ELECT_N2 = "$ timeout n2 election\n$ deliver\n";
    private static final String ELECT_N3 = "$ timeout n3 election\n$ deliver\n";

    private final Homework homework = homework(FIRST + SECOND);

    private static Homework homework(String lesson) {
        return new Homework(PROTOCOLS, Lesson.read(lesson), HomeworkTest::noScenario);
    }

    private static ScenarioText noScenario(String name) {
        throw new AssertionError("a student's script must not open " + name);
    }

    private List<String> sentences(String script) {
        return homework.grade(script).stream().map(Grade::sentence).toList();
    }

    private Grade first(String script) {
        return homework.grade(script).getFirst();
    }

    @Test
    void eachGoalHasItsOwnOutcome() {
        assertThat(sentences(FIRST + ELECT_N2 + "$ crash n1\n" + SECOND + ELECT_N3))
                .satisfiesExactly(
                        one -> assertThat(one).isEqualTo("reached with 2 commands"),
                        two -> assertThat(two).startsWith("not reached: n3 ").endsWith("(1 of 2 conditions met)"));
        assertThat(sentences(FIRST + SECOND)).containsExactly("not attempted", "not attempted");
    }

    @Test
    void chaptersAreFoundAloneInAnyOrderAndUnderOtherTitles() {
        String second = SECOND + ELECT_N3 + "$ crash n3\n";

        assertThat(sentences(second))
                .containsExactly("not attempted: the script lacks this chapter", "reached with 3 commands");
        assertThat(homework.grade(second + FIRST.replace("# title: Leaders\n", "") + ELECT_N2))
                .allMatch(Grade::isReached);
        assertThat(homework.grade(second.replace("* Two", "* Mine")).getLast())
                .isEqualTo(
                        new Grade(2, Outcome.REACHED, 3, 0, "", List.of("the chapter has another title"), List.of()));
    }

    @Test
    void anEasierGoalGainsNothing() {
        Grade grade = first(FIRST.replace("goal: n2", "goal: n3") + ELECT_N3);

        assertThat(grade.outcome()).isEqualTo(Outcome.NOT_REACHED);
        assertThat(grade.differences()).containsExactly("'goal: n3 leader' replaces 'goal: n2 leader'");
    }

    @Test
    void restrictionsAreTheTeachers() {
        assertThat(first(FIRST.replace("! forbid: crash", "! allow: corrupt") + "$ crash n1\n" + ELECT_N2))
                .isEqualTo(new Grade(
                        1,
                        Outcome.REFUSED,
                        0,
                        8,
                        "line 8: crash n1: this goal must be reached without 'crash'",
                        List.of("'forbid: crash' is missing", "'allow: corrupt' is added"),
                        List.of()));
    }

    @Test
    void theSetUpIsTheTeachers() {
        Grade helped = first(FIRST.replace("$ start\n", "$ start\n$ timeout n2 election\n") + "$ deliver\n");
        Grade mistaken = first(FIRST.replace("group 3", "group 3 mistake=commits-earlier-terms") + ELECT_N3);

        assertThat(helped.sentence()).isEqualTo("not reached: n2 is a follower, but the goal is that n2 is leader");
        assertThat(helped.remarks())
                .extracting(Grade.Remark::text)
                .containsExactly(
                        "line 9: deliver was skipped: no message is in flight; fire a timer with 'next-timer'");
        assertThat(helped.differences()).containsExactly("line 5 of the set-up adds 'timeout n2 election'");
        assertThat(mistaken.differences()).singleElement().asString().contains("line 3", "mistake=");
        assertThat(List.of("group 1", "protocol synod", "open other.yaml", "log n2 5", "undo", "$ undo"))
                .allSatisfy(command -> assertThat(first(FIRST + "$ mend\n$ " + command + "\n" + ELECT_N2)
                                .outcome())
                        .isEqualTo(Outcome.REFUSED));
    }

    @Test
    void healAndMendAreOneCommand() {
        String heals = FIRST.replace("$ start\n", "$ start\n$ isolate n2\n$ heal\n");

        assertThat(homework(heals).grade(heals.replace("heal", "mend") + ELECT_N2))
                .containsExactly(new Grade(1, Outcome.REACHED, 2, 0, "", List.of(), List.of()));
        for (String forbidden : List.of("heal", "mend")) {
            String lesson = FIRST.replace("forbid: crash", "forbid: " + forbidden);
            for (String given : List.of("$ heal\n", "$ mend\n")) {
                assertThat(homework(lesson).grade(lesson + given + ELECT_N2))
                        .extracting(Grade::outcome)
                        .containsExactly(Outcome.REFUSED);
            }
        }
    }

    @Test
    void aSolutionInTheTeachersFileDoesNotCount() {
        assertThat(homework(FIRST + ELECT_N2).grade(FIRST + "$ mend\n"))
                .extracting(Grade::outcome)
                .containsExactly(Outcome.NOT_REACHED);
    }

    @Test
    void withoutItsGoalAChapterStillHasAnAnswer() {
        assertThat(first(FIRST.replaceAll("!.*\n", "") + ELECT_N2))
                .isEqualTo(new Grade(1, Outcome.REACHED, 2, 0, "", List.of("the goal is missing"), List.of()));
    }

    @Test
    void whatIsNoScriptOfThisLessonIsUnreadable() {
        assertThat(first(" \n").sentence()).isEqualTo("unreadable: the file is empty");
        assertThat(first("# only words\n").sentence())
                .isEqualTo("unreadable: it has no chapter of this lesson, and no line that is only commands");
        assertThat(first("#\n".repeat(10_001)).sentence()).endsWith("at most 10,000 lines");
        assertThat(first("Sorry, I ran out of time.\n").sentence())
                .isEqualTo("unreadable: it has no chapter of this lesson, and no line that is only commands");
        assertThat(first(FIRST.replace("Leaders", "Logs").replace("Elect n2.", "Repair.") + ELECT_N2)
                        .sentence())
                .isEqualTo("unreadable: it belongs to another lesson, 'Logs'");
    }

    @Test
    void answersAreBounded() {
        assertThat(first(FIRST + "$ mend\n".repeat(1_001)).sentence())
                .isEqualTo("refused: line 1008: mend: a goal must be reached within 1,000 commands");
        assertThat(first(FIRST + "$ timeout n1 election\n".repeat(500)).sentence())
                .startsWith("refused: line 159: timeout n1 election: at most 300 messages");
        assertThat(first(FIRST + "$ write n1 " + "x".repeat(5_000)).sentence())
                .endsWith("at most 1,000 characters")
                .hasSizeLessThan(200);
    }

    @Test
    void timeRunsOnlyAsLongAsItMust() {
        assertThat(first(FIRST + "$ timeout n2 election\n$ run 1d\n").sentence())
                .isEqualTo("reached with 2 commands");
        assertThat(first(FIRST + "$ isolate n2\n" + "$ show\n".repeat(998) + "$ run 1d\n")
                        .sentence())
                .endsWith("run 1d: an answer with this many commands must reach its goal within 5000 steps");
        assertThat(sentences(SECOND + "$ crash n1\n$ crash n2\n$ crash n3\n$ run 1d\n"))
                .last()
                .asString()
                .startsWith("not reached: n3 is down, but the goal is that ");
        assertThat(List.of("run soon", "run 0s", "run 999999999999d"))
                .allSatisfy(command -> assertThat(
                                first(FIRST + "$ isolate n2\n$ " + command).line())
                        .isEqualTo(9));
    }

    @Test
    void theReplayedLessonHasOnlyWhatWasPlayed() {
        String script = FIRST.replace("! forbid: crash\n", "") + "$ isolate n1\n$ crash n1\n";

        assertThat(homework.replayed(script)).isEqualTo(FIRST + "$ isolate n1\n" + SECOND);
    }

    @Test
    void aLessonWithoutGoalsOrWithABrokenOneIsRefused() {
        assertThatThrownBy(() -> homework("$ group 3\n$ start\n"))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("needs a lesson with a goal");
        assertThatThrownBy(() -> homework(FIRST.replace("goal: n2", "goal: n7")))
                .hasMessageStartingWith("line 6: ");
    }

    @Test
    void everyChapterOfALessonIsChecked() {
        String lesson = FIRST.replace("$ start\n", "$ start\n$ expect n1 leader\n") + SECOND + ELECT_N3
                + "* Three\n$ group 3\n$ expect n1 down\n";

        List<ChapterCheck> checks = ChapterCheck.of(PROTOCOLS, Lesson.read(lesson), HomeworkTest::noScenario);

        assertThat(checks.get(0).problems()).singleElement().asString().startsWith("line 5: $ expect n1 leader: ");
        assertThat(checks.get(1).problems()).singleElement().asString().contains("do not reach it");
        assertThat(checks.get(2).holds()).isTrue();
        assertThat(checks.get(2).expectations()).isEqualTo(1);
    }
}
