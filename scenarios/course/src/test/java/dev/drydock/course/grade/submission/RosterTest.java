package dev.drydock.course.grade.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.course.grade.Author;
import dev.drydock.course.grade.Points;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RosterTest {
    private static final String SKELETON = "import dev.drydock.course.raft.*; public class Raft extends RaftNode { }";
    private static final String WORK = SKELETON.replace("{ }", "{ int votes; }");
    private static final Path LABS = Path.of("src/main/resources/dev/drydock/course/labs");
    private static final Points RAFT = Points.read(LABS.resolve("raft/points.yaml"));

    @TempDir
    private Path folder;

    /** Takes names, each followed by a text or bytes. */
    private static byte[] zip(Object... entries) throws IOException {
        return encoded(StandardCharsets.UTF_8, entries);
    }

    private static byte[] encoded(Charset names, Object... entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, names)) {
            zip.setLevel(0);
            for (int i = 0; i < entries.length; i += 2) {
                zip.putNextEntry(new ZipEntry((String) entries[i]));
                zip.write(
                        entries[i + 1] instanceof String text
                                ? text.getBytes(StandardCharsets.UTF_8)
                                : (byte[]) entries[i + 1]);
            }
        }
        return bytes.toByteArray();
    }

    private Roster roster(Points points, byte[] export) throws IOException {
        return new Roster(Files.write(folder.resolve("class.zip"), export), points, folder);
    }

    private List<String> rows(byte[] export) throws IOException {
        List<String> rows = new ArrayList<>();
        try (Roster roster = roster(RAFT, export)) {
            for (HandIn student : roster.submissions()) {
                Author author = student.author();
                String who = author.name() + " #" + author.id() + (author.late() ? " late " : " ");
                try (Scratch scratch = new Scratch()) {
                    Selection files = student.open(RAFT, scratch, folder);
                    rows.add(who + files.graded() + files.submission().helpers().keySet() + files.ignored());
                } catch (InputException refused) {
                    rows.add(who + refused.getMessage().replaceFirst(".*but this one ", ""));
                }
            }
            rows.addAll(roster.leftOut());
        }
        return rows;
    }

    @Test
    void canvas() throws IOException {
        assertThat(rows(zip(
                        "LATE_anon_x7Qp2_5_Raft.java",
                        WORK,
                        "__MACOSX/._ada_1_9_Raft.java",
                        "",
                        "ada_1_9_Raft.java",
                        WORK,
                        "ada_LATE_1_10_Raft-1.java",
                        WORK,
                        "ada_LATE_1_11_Util-1.java",
                        "class Util {}",
                        "ada_2_12_lab_1_2_final.zip",
                        zip("src\\Raft.java", WORK, "Raft.java", Files.readString(LABS.resolve("raft/Raft.java"))),
                        "bob_3_text.html",
                        "",
                        "cy_4_13_Mine.java",
                        WORK.replace("class Raft", "class Mine"),
                        "cy_4_14_Raft.java",
                        SKELETON,
                        "di_5_15_a.zip",
                        zip("Raft.java", SKELETON, "Mine.java", "\0"),
                        "notes.pdf",
                        "")))
                .containsExactly(
                        "anon #x7Qp2 late [Raft.java][][]",
                        "ada #1 late [Raft-1.java][Util.java][Raft.java (older)]",
                        "ada #2 [lab_1_2_final.zip/src/Raft.java][][lab_1_2_final.zip/Raft.java (skeleton)]",
                        "bob #3 has only text.html.",
                        "cy #4 [Mine.java][][Raft.java (skeleton)]",
                        "di #5 [a.zip/Raft.java][][a.zip/Mine.java (not recognised as a solution)]",
                        "notes.pdf (no folder or source file)");
        assertThat(rows(zip("lab_1_71_Raft.java", WORK, "lab_1_72_Raft.java", WORK, "lab_1_73_Raft.java", WORK)))
                .hasSize(3);
    }

    @Test
    void anEmptyFolderInAZipHasARow() throws IOException {
        assertThat(rows(zip("all/", "", "all/ann/Raft.java", WORK, "all/ben/", "", "all/cem/Raft.java", WORK)))
                .hasSize(3)
                .contains("ben #ben is empty.");
    }

    @ParameterizedTest
    @CsvSource({
        "lab_1_1_Raft.java lab_1_2_Raft-1.java lab_1_3_Raft(2).java, 3, may not come",
        "lab_1_1_Raft.java lab_LATE_1_2_Raft-1.java, 2, may not come",
        "lab_1_1_Raft.java:skeleton lab_1_2_ben.java, 2, may not come",
        "lab_1_1_ann.java lab_1_2_ben.pdf, 1, may not come",
        "lab_1_1_ann.java lab_1_2_ben.java a_2_3_a.pdf b_3_4_b.pdf, 2, may not come",
        "a_1_1_u.java a_1_2_v.java b_2_3_w.java b_2_4_x.java c_3_5_y.java c_LATE_3_6_z.java, 6, may not come",
        "a_1_1_Raft.java a_1_2_Raft-1.java b_2_3_Raft.java c_3_4_Raft.java, 3, as on Canvas: a_1_*;",
        "a_1_1_Raft.java a_1_2_Raft.java b_2_3_Raft.java, 3, may not come",
        "a_1_1_Raft.java a_1_2_Raft.java b_LATE_2_3_Raft.java, 2, as on Canvas",
        "a_1_1_Raft.java a_1_2_Raft.java b_2_text.html, 2, as on Canvas",
        "a_1_1_Raft-1.java a_1_2_Raft-2.java b_2_3_Raft.java, 2, as on Canvas",
        "a_1_1_MyRaft.java a_1_2_Util.java b_2_3_Raft.java, 2, as on Canvas",
        "jos\u00e9.java jose\u0301.java, 2, Unicode",
        "all/jos\u00e9/Raft.java all/jose\u0301/Mine.java all/jose\u0301/Util.java, 2, Unicode",
        "all/a.java all/b.java all/c.java README.txt, 3,",
        "all/a/Raft.java all/b/Raft.java all/c.zip late/, 3, all/ counts as the class",
        "a/Raft.java a/old/Raft.java a/Raft-1.java b/ c/, 3, a/ counts as one student",
        "all/team-1.java all/team-2.java all/team-3.java late/, 3, counts as the class",
        "a.java handout_2026_10_v2.pdf, 1, may not come",
        "a_1_1_Raft.java a_1_2_Util.java b_2_3_Raft.java c_3_4_Raft.java, 3, as on Canvas: a_1_*;",
        "a/Raft.java a/Util.java b/ c/, 3, a/ counts as one student"
    })
    void doubtfulClasses(String names, int students, String warning) throws IOException {
        List<String> entries = new ArrayList<>();
        for (String name : names.split(" ", -1)) {
            entries.add(name.replace(":skeleton", ""));
            entries.add(name.contains("Util") ? "class Util {}" : name.endsWith(":skeleton") ? SKELETON : WORK);
        }
        try (Roster roster = roster(RAFT, zip(entries.toArray()))) {
            assertThat(roster.submissions()).hasSize(students);
            assertThat(roster.warnings()).hasSize(warning == null ? 0 : 1).allMatch(text -> text.contains(warning));
        }
    }

    @Test
    void aLoneFolderIsOneStudentWithAWarning() throws IOException {
        Files.createDirectory(folder.resolve("all"));
        try (Roster roster = new Roster(folder, RAFT, folder.resolve("out"))) {
            assertThat(roster.warnings()).singleElement().asString().contains("all counts as one student");
        }
    }

    @Test
    void aLibraryThatAnswersForItsUserIsNoSecondSolution() throws IOException {
        Object[] entries = Stream.of("a_1", "b_2", "c_3")
                .flatMap(who -> Stream.of(who + "_1_node.py", "import wire", who + "_2_wire.py", "init_ok"))
                .toArray();
        try (Roster roster = roster(Points.read(LABS.resolve("broadcast/points.yaml")), zip(entries))) {
            assertThat(roster.submissions()).hasSize(3);
            assertThat(roster.warnings()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"init_ok, 1", "import ben; init_ok, 0"})
    void aSourceIsJoinedInSilenceOnlyIfAnotherUsesIt(String ann, int warnings) throws IOException {
        byte[] export =
                zip("a_1_1_ann.py", ann, "a_1_2_ben.py", "pass", "b_2_3_cem.py", "init_ok", "c_3_4_dan.py", "init_ok");
        try (Roster roster = roster(Points.read(LABS.resolve("broadcast/points.yaml")), export)) {
            assertThat(roster.warnings()).hasSize(warnings);
        }
    }

    @Test
    void twoSolutionsAreOneStudentsOnlyAmongOtherNames() throws IOException {
        try (Roster roster = roster(RAFT, zip("a_1_1_Raft.java", WORK, "a_1_2_Mine.java", WORK))) {
            assertThat(roster.submissions()).hasSize(2);
            assertThat(roster.warnings()).singleElement().asString().contains("a_1_* may not come from Canvas");
        }
        try (Roster roster = roster(
                RAFT, zip("a_1_1_Raft.java", WORK, "a_1_2_Mine.java", WORK, "b_2_3_b.zip", "", "c_3_text.html", ""))) {
            assertThat(roster.submissions()).hasSize(3);
            assertThat(roster.warnings()).singleElement().asString().contains("as on Canvas: a_1_*;");
        }
    }

    @Test
    void moodleZippedAgainOnWindows() throws IOException {
        assertThat(rows(encoded(
                        Charset.forName("IBM437"),
                        "all/José Núñez_71_assignsubmission_file/Raft.java",
                        WORK,
                        "all/José Núñez_71_assignsubmission_onlinetext_/onlinetext.html",
                        "",
                        "all/Li Na_72_assignsubmission_file_Raft.java",
                        WORK,
                        "all/Li Na_72_assignsubmission_file_Util.java",
                        "")))
                .containsExactly("José Núñez #71 [Raft.java][][]", "Li Na #72 [Raft.java][Util.java][]");
    }

    @Test
    void blackboard() throws IOException {
        assertThat(rows(zip(
                        "Lab_1_a_king_attempt_2026-03-01-09-00-00_Raft.java",
                        WORK,
                        "Lab_1_a_king_attempt_2026-03-02-09-00-00.txt",
                        "Name: Ada King (a_king)\r\nFiles:\r\n\tOriginal filename: my#lab.zip\r\n\tFilename: my23lab.zip\r\n",
                        "my23lab.zip",
                        zip("Raft.java", WORK),
                        "Lab_1_bob_attempt_2026-03-02-09-00-00.txt",
                        "")))
                .containsExactly(
                        "Ada King #a_king [2026-03-02-09-00-00/my#lab.zip/Raft.java][][2026-03-01-09-00-00/Raft.java (older)]",
                        "bob #bob is empty.");
    }

    @Test
    void aBadZipCostsOnlyItsOwnRow() throws IOException {
        byte[] good = zip("Raft.java", WORK);
        byte[] changed = good.clone();
        changed[60]++;
        assertThat(rows(zip(
                        "a.zip",
                        "no zip",
                        "b.zip",
                        changed,
                        "c.zip",
                        zip("Raft.java", WORK, "../Raft.java", WORK),
                        "d.zip",
                        zip("2.zip", zip("3.zip", good)),
                        "e.zip",
                        zip("2.zip", good),
                        "../f.zip",
                        good)))
                .zipSatisfy(
                        List.of(
                                "is not a zip",
                                "(it is damaged)",
                                "../Raft.java does not",
                                "at most 2 deep",
                                "[e.zip/2.zip/Raft.java]",
                                "a path outside"),
                        (row, part) -> assertThat(row).contains(part));
    }

    @Test
    void unpackingIsLimitedAndLeavesNothing() throws IOException {
        Path first;
        try (Scratch scratch = new Scratch()) {
            first = scratch.store(new ByteArrayInputStream(new byte[1]));
            assertThatThrownBy(() -> scratch.checkRoom(100 << 20)).hasMessageContaining("100 MiB");
            for (int i = 1; i < Scratch.MOST_FILES; i++) {
                scratch.store(InputStream.nullInputStream());
            }
            assertThatThrownBy(() -> scratch.store(InputStream.nullInputStream()))
                    .hasMessageContaining("2,000 files");
        }
        assertThat(first.getParent()).doesNotExist();
    }

    @Test
    void aProgramGetsTheNamesThatItsCommandsUse() throws IOException {
        Points points = Points.read(LABS.resolve("broadcast/points.yaml"));
        String skeleton = Files.readString(LABS.resolve("broadcast/node.py"));
        byte[] export = zip(
                "a_1_1_mine.py",
                skeleton + "import util",
                "a_1_2_node.py",
                skeleton.replace("\n", "\r\n"),
                "a_1_3_util-1.py",
                "new",
                "a_1_4_test-node.sh",
                "drydock grade",
                "b_2_5_Main.java",
                "package lab;\nclass Main { Main() { say(\"Main\"); } }");
        try (Roster roster = roster(points, export);
                Scratch scratch = new Scratch()) {
            List<ProgramCopy> copies = new ArrayList<>();
            for (HandIn student : roster.submissions()) {
                Selection files = student.open(points, scratch, folder);
                copies.add(ProgramCopy.of(files, files.submission(), student).orElseThrow());
            }
            assertThat(copies.getFirst().files().get("node.py")).content().endsWith("import util");
            assertThat(copies.getFirst().files().get("util.py")).hasContent("new");
            assertThat(copies.getLast().texts())
                    .containsEntry("Node.java", "\nclass Node { Node() { say(\"Main\"); } }");
        }
    }

    @Test
    void aFileThatCannotBeWrittenIsNotTheStudentsFault() throws IOException {
        try (Scratch scratch = new Scratch()) {
            Files.createDirectory(scratch.store(InputStream.nullInputStream()).resolveSibling("2"));
            List<Upload> uploads = List.of(new Upload("Raft.java", 0, to -> to.store(InputStream.nullInputStream())));
            assertThatThrownBy(() -> new Contents(uploads, scratch, folder)).isInstanceOf(EnvironmentException.class);
        }
    }
}
