package dev.drydock.course.grade.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.course.grade.Points;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SubmissionTest {
    private static final Points JAVA = points(List.of("Raft.java"), List.of());

    @TempDir
    private Path folder;

    private static Points points(List<String> sources, List<Points.Program> programs) {
        return new Points(Path.of(Points.FILE), "Lab", "", sources, List.of(), programs, null, List.of());
    }

    @Test
    void aClassOfAnotherPackageHidesTheLabsOnlyWhereItIsImported() {
        for (String imported : List.of("Util", "Log")) {
            String raft =
                    "package a; import dev.drydock.course.raft.*; import b." + imported + "; class Raft { Log log; }";
            Map<String, String> texts = Map.of("Raft.java", raft, "Log.java", "package b; public class Log {}");

            assertThat(JavaSource.fitted(texts, List.of("Raft.java"), "")
                            .get("Raft.java")
                            .contains("import dev.drydock.course.raft.Log;"))
                    .isEqualTo(imported.equals("Util"));
        }
    }

    private void create(String names) throws IOException {
        for (String name : names.split(", ", -1)) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), name);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a/b/Raft.java, a/Raft.java, RaftTest.java              | a/Raft.java
            __MACOSX/Raft.java, build/Raft.java, lab/src/raft.java | lab/src/raft.java
            old/Raft.java, gold/main/java/Raft.java                | gold/main/java/Raft.java
            old/Backup_2/Raft.java, old/src/lab/Raft.java          | old/src/lab/Raft.java
            alice_1234_Raft.java, MyRaft.java                      | alice_1234_Raft.java
            Raft (1).java, ._Raft.java                             | Raft (1).java
            Raft.java.txt, Raft.class                              | Raft.java.txt
            """)
    void theFileIsFoundWhereStudentsPutIt(String files, String found) throws IOException {
        create(files);
        assertThat(Submission.find(JAVA, folder).files().get("Raft.java").path())
                .isEqualTo(folder.resolve(found));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a/Raft.java, b/Raft.java | must have each file once
            lab.rar                  | lab.rar (only zips are opened; unpack it first)
            Raft.class, notes.pdf    | must have the file Raft.java, but this one has only Raft.class, notes.pdf
            .DS_Store                | is empty
            """)
    void nothingIsGuessed(String files, String message) throws IOException {
        create(files);
        assertThatThrownBy(() -> Submission.find(JAVA, folder)).hasMessageContaining(message);
    }

    @Test
    void aLinkCannotHandInTheFileOfAnother() throws IOException {
        create("alice/Raft.java, bob/notes");
        Files.createSymbolicLink(folder.resolve("bob/Raft.java"), folder.resolve("alice/Raft.java"));
        Files.createSymbolicLink(folder.resolve("bob/src"), folder.resolve("alice"));
        assertThatThrownBy(() -> Submission.find(JAVA, folder.resolve("bob"))).hasMessageContaining("not a link");
    }

    @Test
    void theFirstLanguageThatIsThereWins() throws IOException {
        create("node.py, go/node.go");
        Points.Program go = new Points.Program("node.go", List.of(), List.of("./node"));
        Points.Program python = new Points.Program("node.py", List.of(), List.of("python3", "node.py"));
        Submission found = Submission.find(points(List.of(), List.of(go, python)), folder);
        assertThat(found.program()).contains(go);
        assertThat(found.folder()).isEqualTo(folder.resolve("go"));
    }
}
