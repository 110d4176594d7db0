package dev.drydock.player.homework;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.homework.Grade.Outcome;
import dev.drydock.player.story.Lesson;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.scenario.Protocols;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Answers are read as students hand them in, and no form makes a wrong one right. */
class SubmissionTest {
    private static final String STORY = """
            # title: Leaders
            * A second leader
            $ group 3 preVote=false checkQuorum=false
            $ start
            $ timeout n1 election
            $ deliver
            ? A term has at most one leader. Can two nodes still act as leader?
            + Yes.
            - Crash n1.
            ! Get a write acknowledged that n1 doesn't have. Do not crash n1, and do not ask it.
            ! goal: acknowledged x=2 and not n1 has x=2
            ! forbid: crash
            ! hint: Isolate n1, fire the election timer of n2, and deliver.
            """;

    private static final String RIGHT = """
            $ isolate n1
            $ timeout n2 election
            $ deliver n2 n3
            $ run 200ms
            $ write n2 x=2
            $ deliver
            """;

    private static final String SECOND = """
            * Nobody
            $ group 3
            $ start
            ! Stop two nodes.
            ! goal: n2 down and n3 down
            """;

    private static final Homework HOMEWORK = homework(STORY);

    /** A way to hand in an answer, and a part of the remark that it earns. */
    private record Form(String name, UnaryOperator<String> of, String remark) {}

    private static final List<Form> FORMS = List.of(
            new Form("a name", answer -> "Name: Ada\nID 7\n\n" + STORY + answer, "lines 1 and 2 were taken for notes"),
            new Form("a closing note", answer -> STORY + answer + "Was that it?\n* Ada\n! Hard.\n-- \n", "for notes"),
            new Form("notes between", answer -> STORY + answer.replace("$", "Start with the next one:\n$"), "notes"),
            new Form("a check", answer -> STORY + "$ expect n1 leader\n" + answer, "line 14 was taken for a note"),
            new Form("wrapped", answer -> (STORY + answer).replaceAll("(?m)^(.{25,55}) (?=.{8})", "$1\n"), "wrapped"),
            new Form(
                    "wrapped before a verb",
                    answer -> STORY.replace(" deliver.", "\ndeliver.").replace("not crash", "not\ncrash") + answer,
                    "wrapped"),
            new Form("quoted", answer -> "Here it is.\n" + STORY.replaceAll("(?m)^", "> ") + answer, "line 1 "),
            new Form(
                    "a mail's source",
                    answer -> "To: me\n" + (STORY + answer).replace("=", "=3D").replace("elec", "el=\nec"),
                    "line 1 "),
            new Form(
                    "a sentence",
                    answer -> "Answer: " + answer.replace("\n$", ", then").replace("$ ", ""),
                    "was read as"),
            new Form(
                    "a sentence after a greeting",
                    answer -> "Hello, my answer is: "
                            + answer.strip().replace("\n$", ",").replace("$ ", "") + ".",
                    "was read as"),
            new Form("commands only", answer -> answer, "without the set-up"),
            new Form("bare commands", answer -> answer.replace("$ ", ""), "lack the $"),
            new Form("one bare command", answer -> STORY + answer.replace("$ run", "run"), "lacks the $"),
            new Form("the terminal", answer -> "$ drydock play x\n" + answer.replace("$", "Ok.\n>"), "lack the $"),
            new Form("a list", answer -> STORY + answer.replace("$", "-"), "lack the $"),
            new Form("numbered", answer -> "Ada\n" + answer.replace("$", "1."), "lack the $"),
            new Form("Markdown", answer -> "## A second leader\n```\n" + answer + "```\n", "without the set-up"),
            new Form("one line", answer -> answer.replace("\n$", ";").replace("$ ", ""), "line 1 lacks the $"),
            new Form("from the task on", answer -> STORY.substring(STORY.indexOf('!')) + answer, "without the set-up"),
            new Form("before the goal", answer -> STORY.replace("! Get", answer + "! Get"), "before the goal"),
            new Form("capitals", answer -> STORY + answer.toUpperCase(Locale.ROOT), "was read as"),
            new Form("comments", answer -> STORY + answer.replace("\n", "  # then; crash n1\n"), "was read as"),
            new Form("asides", answer -> STORY + answer.replace("\n", " (I think).\n"), "was read as"),
            new Form("spaces", answer -> STORY + answer.replace("=", " = ").replace("ms", " ms"), "'run 200ms'"),
            new Form("other spaces", answer -> STORY + answer.replace(" n", "\u00a0n\u200b"), "was read as"),
            new Form("arrows", answer -> STORY + answer.replace("n2 n3", "n2 -> n3"), "'deliver n2 n3'"),
            new Form("needless commands", answer -> STORY + "$ deliver\n$ start n1\n" + answer, "deliver was skipped"),
            new Form("a link", answer -> link(STORY + answer), "read from the link in line 1"),
            new Form("a shortcut", answer -> "[InternetShortcut]\r\nURL=" + link(STORY + answer) + "\r\n", "line 2"),
            new Form("a filtered link", answer -> link(STORY + answer).replace("#", "%23") + "&data=05", "link"),
            new Form(
                    "a link in a mail",
                    answer -> "Hello,\n<" + link(STORY + answer).replaceAll(".{60}", "$0\n> ") + ">\nAda",
                    "line 2"));

    private static Homework homework(String story) {
        return new Homework(Protocols.builtIn(), Lesson.read(story), name -> null);
    }

    private static String link(String script) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
        try (OutputStream out = new DeflaterOutputStream(packed, deflater)) {
            out.write(JsonText.inScript(JsonMap.of("script", script, "chapter", 1))
                    .getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deflater.end();
        }
        return "file:///lab.html#l" + Base64.getUrlEncoder().withoutPadding().encodeToString(packed.toByteArray());
    }

    private static Grade grade(String text) {
        return HOMEWORK.grade(text).getFirst();
    }

    private static List<String> sentences(String story, String text) {
        return homework(story).grade(text).stream().map(Grade::sentence).toList();
    }

    @TestFactory
    Stream<DynamicTest> everyFormGetsTheGradeOfItsCommands() {
        return FORMS.stream()
                .map(form -> DynamicTest.dynamicTest(form.name(), () -> {
                    String right = form.of().apply(RIGHT);
                    Grade grade = grade(right);
                    assertThat(grade.sentence()).as(right).isEqualTo("reached with 6 commands");
                    assertThat(grade.differences()).as(right).isEmpty();
                    assertThat(grade.remarks())
                            .extracting(Grade.Remark::text)
                            .as(right)
                            .anyMatch(remark -> remark.contains(form.remark()));
                    assertThat(HOMEWORK.replayed(right)).isEqualTo(STORY + RIGHT);

                    assertThat(grade(form.of().apply(RIGHT.replace("x=2", "x=3")))
                                    .outcome())
                            .as(right)
                            .isEqualTo(Outcome.NOT_REACHED);
                    assertThat(grade(form.of().apply(RIGHT.replace("$ write", "$ crash n1\n$ write")))
                                    .sentence())
                            .as(right)
                            .endsWith("crash n1: this goal must be reached without 'crash'");
                }));
    }

    @Test
    void aLineAmongTheCommandsThatIsNotUnderstoodIsQuoted() {
        String mail = """
                Hi,
                it took a while.
                Sorry.
                I was ill.

                1. isolate n1
                2. repair
                3. wibble it
                4. run 5ms

                5. crsh n2

                Ben
                """;
        assertThat(grade(mail).remarks())
                .extracting(Grade.Remark::text)
                .contains(
                        "line 7 was taken for a note: '2. repair'; did you mean 'heal'?",
                        "line 8 was taken for a note: '3. wibble it'",
                        "line 11 was taken for a note: '5. crsh n2'; did you mean 'crash'?",
                        "5 lines were taken for notes (the first is line 1)");
    }

    @Test
    void aSavedScriptGetsNoRemark() {
        assertThat(grade(STORY + "# First cut it off.\n" + RIGHT))
                .isEqualTo(new Grade(1, Outcome.REACHED, 6, 0, "", List.of(), List.of()));
    }

    @Test
    void nothingIsGuessedAndNoForbiddenCommandIsTakenForANote() {
        assertThat(List.of("$ isloate n1", "crash n1 to be sure", "$ deliver-one n1 n2", "$ mend; crash n1", "undo"))
                .allSatisfy(line -> assertThat(grade(STORY + line + "\n" + RIGHT))
                        .extracting(Grade::outcome, Grade::line)
                        .containsExactly(Outcome.REFUSED, 14));
        assertThat(grade(STORY + RIGHT.replace("$", "#")).isReached()).isFalse();
        assertThat(grade(STORY + "Isolate n1 and elect n2, then write there.\n").outcome())
                .isEqualTo(Outcome.NOT_ATTEMPTED);
        assertThat(sentences(SECOND + "! forbid: start\n", "start n1\ncrash n2\ncrash n3\n"))
                .containsExactly("refused: line 1: start n1: this goal must be reached without 'start'");
    }

    @Test
    void commandsAloneFindTheirGoals() {
        String stop = "crash n2\ncrash n3\n";
        List<String> both = List.of("reached with 6 commands", "reached with 2 commands");

        assertThat(sentences(STORY + SECOND, "Nobody:\n" + stop + "Chapter 1\n" + RIGHT))
                .isEqualTo(both);
        assertThat(sentences(STORY + SECOND, RIGHT + "\n" + stop)).isEqualTo(both);
        assertThat(sentences(STORY + SECOND, STORY + RIGHT + "* Nobody\n" + stop))
                .isEqualTo(both);
        assertThat(sentences(STORY + SECOND, stop))
                .containsExactly("not attempted: the commands answer another goal", "reached with 2 commands");
        assertThat(sentences(STORY + SECOND, "# title: Logs\n" + stop))
                .containsOnly("unreadable: it belongs to another lesson, 'Logs'");
    }

    @Test
    void theLastLinkWithAnAnswerCounts() {
        String stopped = SECOND + "$ crash n2\n$ crash n3\n";

        assertThat(sentences(STORY + SECOND, link(STORY + RIGHT + SECOND) + "\n" + link(STORY + stopped)))
                .containsExactly("reached with 6 commands", "reached with 2 commands");
        assertThat(grade(link(STORY + RIGHT) + "\n" + link(STORY + "$ mend\n")).outcome())
                .isEqualTo(Outcome.NOT_REACHED);
    }

    @Test
    @Tag("simulation")
    void aLinkWithoutAnAnswerSaysWhy() {
        assertThat(grade("\n" + link(STORY + RIGHT).substring(0, 200)).sentence())
                .isEqualTo("unreadable: line 2: this link is cut off or damaged, or holds no script");
        assertThat(grade(link("#".repeat(1 << 21))).outcome()).isEqualTo(Outcome.UNREADABLE);
        assertThat(grade("file:///lab.html#/election/2/7").sentence()).contains("holds no commands");
        assertThat(grade(link("# title: Logs\n" + SECOND)).sentence()).contains("another lesson");
        assertThat(grade(link(STORY)).outcome()).isEqualTo(Outcome.NOT_ATTEMPTED);
    }

    @Test
    void settingsAreReadLikeCommands() {
        String story = GiveawayTest.SERVICE + "! Serve more.\n! goal: requests > 100\n";

        assertThat(sentences(story, "Set load to 10 %\nSet load = 60 %\nset work 50ms.\n"))
                .containsExactly("reached with 2 commands");
    }
}
