package dev.drydock.cli.play.homework;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.PrintedJson;
import dev.drydock.cli.terminal.Exit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

class CheckOptionsTest {
    private static final String LESSON = """
            # title: Leaders, §5.2
            $ group 3 preVote=false checkQuorum=false
            $ start
            $ expect leaders 0
            ! Elect n2.
            ! goal: n2 leader
            ! forbid: crash
            """;

    private static final String SOLVED = LESSON + "$ timeout n2 election\n$ deliver\n";

    @TempDir
    private Path folder;

    private Path lesson;
    private Path handedIn;

    @BeforeEach
    void setTheTask() throws IOException {
        lesson = Files.writeString(folder.resolve("lesson.txt"), LESSON);
        handedIn = Files.createDirectory(folder.resolve("in"));
    }

    private Path handIn(String name, String text) throws IOException {
        return handIn(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private Path handIn(String name, byte[] bytes) throws IOException {
        Files.createDirectories(handedIn.resolve(name).getParent());
        return Files.write(handedIn.resolve(name), bytes);
    }

    @Test
    void theTableBeginsWithTheAnswer() throws IOException {
        handIn("ada.txt", SOLVED);
        Path bob = handIn("bob.txt", LESSON.replace("! forbid: crash\n", "") + "$ crash n1\n");
        handIn("cy.txt", "");
        handIn("Dee Example_4711_assignsubmission_file/lesson.TXT", LESSON);
        handIn("eve.pdf", SOLVED);
        handIn("__MACOSX/._ada.txt", "");

        assertThat(drydock("play", lesson, "--check", handedIn))
                .isEqualTo(new Done(Exit.FAILED, """
                1 of 4 scripts reached the goal; 1 file left out.

                chapter  reached  goal
                      1   1 of 4  Elect n2.

                script   chapter  result
                Dee Example_4711_assignsubmission_file/lesson.TXT
                               1  not attempted
                ada.txt        1  reached with 2 commands
                bob.txt        1  refused: line 7: crash n1: this goal must be reached without 'crash'
                                  edit ignored: 'forbid: crash' is missing
                cy.txt       all  unreadable: the file is empty

                Left out:
                  eve.pdf: not .txt, .play or .eml

                To step through an answer, such as the first that failed:
                """ + "  drydock play " + lesson + " --answer " + bob + "\n", ""));
    }

    @Test
    void filesMayComeFromAnyEditor() throws IOException {
        handIn("bom.txt", "\uFEFF" + SOLVED.replace("\n", "\r\n"));
        handIn("utf16.eml", ("\uFEFF" + SOLVED).getBytes(StandardCharsets.UTF_16LE));
        handIn("ansi.play", SOLVED.getBytes(StandardCharsets.ISO_8859_1));
        Path named = Files.writeString(folder.resolve("named.md"), SOLVED);

        Done done = drydock("play", lesson, "--check", handedIn, named, handedIn.resolve("bom.txt"));

        assertThat(done.status()).isEqualTo(Exit.OK);
        assertThat(done.out()).startsWith("4 of 4 scripts reached the goal.\n").doesNotContain("edit ignored");
    }

    @Test
    void whatWasReadOtherwiseIsRemarkedInEveryOutput() throws IOException {
        Path ada = handIn("ada.txt", "Name: Ada\n" + SOLVED);
        Path csv = folder.resolve("grades.csv");
        String remark = "line 1 was taken for a note";

        Done done = drydock("play", lesson, "--check", ada, "--csv", csv);

        assertThat(done.status()).isEqualTo(Exit.OK);
        assertThat(done.out()).contains("reached with 2 commands", "remark: " + remark);
        assertThat(Files.readString(csv)).contains("," + remark);
        assertThat(drydock("play", lesson, "--check", ada, "--json").out()).contains(remark);
    }

    @Test
    void whatManyScriptsHaveInCommonIsSaidOnce() throws IOException {
        handIn("ada.txt", "Name: Ada\n" + SOLVED);
        handIn("bob.txt", "Name: Bob\n" + SOLVED);
        handIn("cy.txt", "timeout n2 election\ndeliver\n");
        handIn("dee.txt", "timeout n2 election\n" + "deliver n2 n1\ndeliver n1 n2\n".repeat(2));
        handIn("eve.txt", "timeout n2 election\ndelivr\n");
        Path csv = folder.resolve("grades.csv");

        Done done = drydock("play", lesson, "--check", handedIn, "--csv", csv);

        assertThat(done.out())
                .contains("""
                          3 scripts have commands without the story's set-up
                          3 scripts have commands without the $
                          2 scripts have lines that were taken for notes
                        """)
                .containsOnlyOnce("remark: ")
                .contains("remark: line 2 was taken for a note: 'delivr'");
        assertThat(Files.readString(csv)).contains("without the set-up; lines 1 and 2 lack the $");
    }

    @Test
    void aGoalThatSpellsOutItsAnswerGetsAWarning() throws IOException {
        Files.writeString(lesson, LESSON.replace("Elect n2.", "Type 'timeout n2 election'."));

        Done done = drydock("play", lesson, "--check");

        assertThat(done.status()).isEqualTo(Exit.OK);
        assertThat(done.out())
                .contains("1 goal is too easy.", "warning: line 5: the goal is too easy, because its text");
    }

    @Test
    void oddFilesAndNamesSpoilNoOutput() throws Exception {
        handIn("=1+1,\"<&>\u001b[2J.txt", SOLVED);
        handIn("binary.txt", new byte[] {(byte) 0x89, 'P', 'N', 'G', 13, 10, 26, 10, 0, 0, 0});
        handIn("huge.txt", "#".repeat(1 << 21));
        handIn("wrong.txt", LESSON + "$ timeout n3 election\n");
        Files.createSymbolicLink(handedIn.resolve("link.txt"), Files.writeString(folder.resolve("key.txt"), SOLVED));
        Path csv = folder.resolve("out/grades.csv");
        Path xml = folder.resolve("out/grades.xml");

        Done done = drydock("play", lesson, "--check", handedIn, "--csv", csv, "--junit", xml);
        Done json = drydock("play", lesson, "--check", handedIn, "--csv", csv, "--json");

        assertThat(done.out())
                .startsWith("1 of 4 scripts")
                .contains("too large")
                .doesNotContain("\u001b");
        assertThat(Files.readAllLines(csv))
                .hasSize(6)
                .anyMatch(row -> row.startsWith("\"'=1+1,\"\"<&>") && row.contains(".txt\",1,reached,1,2,"))
                .endsWith("link.txt,,left out,0,,,a link or a special file,,,");
        Element suite = (Element) DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(xml.toFile())
                .getElementsByTagName("testsuite")
                .item(0);
        assertThat(new String[] {"tests", "failures", "errors", "skipped"})
                .extracting(suite::getAttribute)
                .containsExactly("5", "1", "2", "1");
        PrintedJson.assertMatchesSchema("play", json.out());
    }

    @Test
    void nothingToCheckIsAnError() throws IOException {
        assertThat(drydock("play", lesson, "--check", handedIn).status()).isEqualTo(Exit.WRONG_INPUT);
        assertThat(drydock("play", lesson, "--check", folder.resolve("typo")).err())
                .endsWith("typo: no such file or folder\n");
        assertThat(drydock("play", lesson, "--check", folder).err()).contains("has none; left out: ");
        handIn("all.zip", "");
        assertThat(drydock("play", lesson, "--check", handedIn).err()).contains("all.zip (an archive; unpack it");
    }

    @Test
    void theCsvFileReplacesNoScript() throws IOException {
        Path ada = handIn("ada.txt", SOLVED);

        assertThat(drydock("play", lesson, "--check", "--csv", ada).status()).isEqualTo(Exit.WRONG_INPUT);
        assertThat(ada).hasContent(SOLVED);
    }

    @Test
    void aLessonThatExpectsNothingIsNotCalledPassed() throws IOException {
        Files.writeString(lesson, "$ group 3\n$ start\n# n1 leads.\n");

        assertThat(drydock("play", lesson, "--check").out())
                .startsWith("The lesson plays, but it has no 'expect'")
                .doesNotContain("Passed");
    }

    @Test
    void theLessonItselfIsChecked() throws IOException {
        Done good = drydock("play", lesson, "--check");
        Files.writeString(lesson, LESSON.replace("leaders 0", "leaders 1"));
        Done bad = drydock("play", lesson, "--check");

        assertThat(good.status()).isEqualTo(Exit.OK);
        assertThat(good.out()).startsWith("Passed. 1 chapter played, and 1 expectation held.\n");
        assertThat(bad.status()).isEqualTo(Exit.FAILED);
        assertThat(bad.out()).startsWith("Failed. ").contains("line 4: $ expect leaders 1");
        PrintedJson.assertMatchesSchema(
                "play", drydock("play", lesson, "--check", "--json").out());
        assertThat(drydock("play", lesson, "--check", handIn("ada.txt", SOLVED)).err())
                .startsWith("drydock: " + lesson + ", line 4: ");
    }
}
