package dev.drydock.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.Done;
import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.output.OutputKind;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Examination;
import dev.drydock.course.grade.session.GradeFolder;
import dev.drydock.course.grade.submission.Roster;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.RecordFileException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Grades generated classes, with a stand-in for the compiler and the checks. Linux provides the full disk. */
@EnabledOnOs(OS.LINUX)
final class ClassTableTest {
    private static final List<String> NAMES = List.of("ann", "ben", "cem", "ann", "de_la_cruz", "li na");

    /** A student can have several files if the naming has FILE. Two students share a TUTOR. */
    private static final List<String> NAMINGS = List.of(
            "NAME_ID_UPLOAD_FILE",
            "NAME_LATE_ID_UPLOAD_FILE",
            "anon_ID_UPLOAD_FILE",
            "NAME_ID_assignsubmission_file/FILE",
            "NAME_ID_assignsubmission_file_FILE",
            "Lab_1_2_uID_attempt_2026-03-01-09-00-00_FILE",
            "lab_1_ID_NAME/FILE",
            "NAME-ID.java",
            "lab_1_ID_NAME.java",
            "lab_1_ID_NAME.zip",
            "lab_1_ID_Student.java",
            "lab_1_ID_student-UPLOAD.java",
            "lab_1_ID_StudentCOPY.java",
            "TUTOR_ID_NAME.java",
            "TUTOR_ID_StudentCOPY.java",
            "lab_SECTION_ID_NAME.java",
            "courseSECTION_10SECTION_ID_NAME.java",
            "NAME_2026_ID_Student.java",
            "2026_03_01_ID.java");

    private enum Trouble {
        NONE,
        INTERRUPTION,
        FULL_DISK
    }

    @TempDir
    private Path folder;

    @Test
    @Tag("simulation")
    void eachStudentIsInExactlyOneRow() throws IOException {
        search(2 * NAMINGS.size());
    }

    @Test
    @Tag("long")
    void eachStudentOfManyClassesIsInExactlyOneRow() throws IOException {
        search(10 * Integer.getInteger("drydock.long.percent", 100));
    }

    @Test
    void theCommandSaysWhatItAssumedAndLeftOut() throws IOException {
        Path all = folder.resolve("class");
        for (String name : List.of("lab_1_1001_ann.zip", "lab_1_1002_ben.zip", "lab_1_1003_cem.pdf")) {
            Labs.write(all.resolve(name), "");
        }
        Path points = Labs.points(folder, "", Labs.ONE_LEADER);
        Done done = Done.drydock("grade", all, "--each", "--points", points, "--out", folder.resolve("out"), "--json");
        assertThat(done.json().get("submissions").size()).isEqualTo(2);
        assertThat(done.err().replaceAll("\\s+", " "))
                .contains("may not come from Canvas", "Left out: lab_1_1003_cem.pdf");
    }

    private void search(int classes) throws IOException {
        Points points = Points.read(Labs.points(folder, "", Labs.ONE_LEADER));
        for (int seed = 0; seed < classes; seed++) {
            Path own = Files.createDirectory(folder.resolve("course"));
            Course course = new Course(points, own, seed);
            assertThatCode(course::gradeTwice)
                    .as("seed %d: %s", seed, course.files.keySet())
                    .doesNotThrowAnyException();
            FileTree.remove(own);
        }
    }

    private static final class Course implements Examination {
        private final Points points;
        private final Path folder;
        private final Path csv;
        private final SplittableRandom random;
        private final List<String> ids = new ArrayList<>();
        private final List<String> empty = new ArrayList<>();
        private final Map<String, byte[]> files = new TreeMap<>();
        private Grading grading;
        private Trouble trouble;
        private List<String> earlier = List.of();
        private int steps;
        private int troubleAt;

        Course(Points points, Path folder, int seed) throws IOException {
            this.points = points;
            this.folder = folder;
            csv = folder.resolve("points.csv");
            random = new SplittableRandom(seed);
            String naming = NAMINGS.get(seed % NAMINGS.size());
            int size = random.nextInt(naming.contains("NAME/") ? 2 : 1, NAMES.size() + 1);
            size += naming.contains("TUTOR") ? size % 2 : 0;
            for (int i = 0; i < size; i++) {
                ids.add("7100" + i);
                String own = naming.replace("NAME", NAMES.get(i))
                        .replace("ID", ids.getLast())
                        .replace("TUTOR", List.of("mon_1", "tue_2", "wed_3").get(i / 2))
                        .replace("COPY", i == 0 ? "" : "-" + i)
                        .replace("SECTION", "" + random.nextInt(2));
                if (i > 1 && own.endsWith("/FILE") && random.nextBoolean()) {
                    files.put(own.replace("FILE", ""), new byte[0]);
                    empty.add(ids.getLast());
                } else {
                    add(own, uploads(naming, i, size));
                }
            }
        }

        /** Canvas's names need a second student, and enough students with one solution. */
        private List<String> uploads(String naming, int student, int size) {
            boolean isCanvas = naming.contains("UPLOAD");
            if (!naming.contains("FILE") || (isCanvas && size == 1)) {
                return List.of("Student.java");
            }
            String stem = random.nextBoolean() ? "Student" : "My_Student";
            List<String> own = new ArrayList<>(List.of("Util.java", "notes.pdf"));
            if (!isCanvas || naming.contains("LATE") || student < size / 2) {
                own.add(stem + "-2.java");
            }
            if (!isCanvas || student < (size - 1) / 2) {
                own.add("all.zip");
            }
            own.removeIf(any -> random.nextBoolean());
            own.addFirst(stem + (random.nextBoolean() ? ".java" : "-1.java"));
            return own;
        }

        private void add(String naming, List<String> own) throws IOException {
            for (String file : own) {
                String name = naming.replace("FILE", file).replace("UPLOAD", "" + (100 + files.size()));
                String source = file.equals("Util.java")
                        ? "class Util {}"
                        : List.of("class Student { int x; }", "class Student {}", "no Java")
                                .get(random.nextInt(3));
                byte[] bytes = source.getBytes(StandardCharsets.UTF_8);
                files.put(name, name.endsWith(".zip") ? Files.readAllBytes(zip(Map.of("Student.java", bytes))) : bytes);
            }
        }

        private Path zip(Map<String, byte[]> entries) throws IOException {
            Path file = folder.resolve("class.zip");
            try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
                for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                    zip.putNextEntry(new ZipEntry(entry.getKey()));
                    zip.write(entry.getValue());
                }
            }
            return file;
        }

        private Map<String, byte[]> wrapped() {
            Map<String, byte[]> wrapped = new TreeMap<>(Map.of("README.txt", new byte[0]));
            files.forEach((name, bytes) -> wrapped.put("class/" + name, bytes));
            return wrapped;
        }

        void gradeTwice() throws IOException {
            Path all = folder.resolve("class");
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                if (file.getKey().endsWith("/")) {
                    Files.createDirectories(all.resolve(file.getKey()));
                } else {
                    Files.write(Labs.write(all.resolve(file.getKey()), ""), file.getValue());
                }
            }
            for (int round = 0; round < 2; round++) {
                // An empty folder takes no steps, so the count of steps would not give the unfinished rows.
                trouble = !empty.isEmpty()
                        ? Trouble.NONE
                        : List.of(Trouble.values()).get(random.nextInt(Trouble.values().length));
                troubleAt = random.nextInt(2 * ids.size());
                steps = 0;
                Path export = random.nextBoolean() ? all : zip(random.nextBoolean() ? files : wrapped());
                if (trouble == Trouble.FULL_DISK) {
                    assertThatThrownBy(() -> grade(export)).isInstanceOf(RecordFileException.class);
                } else {
                    grade(export);
                }
                assertThat(grading.grades()).hasSameSizeAs(ids);
                if (trouble == Trouble.NONE) {
                    String mark = round == 0 ? ",graded,2," : ",graded,0,";
                    assertThat(rows())
                            .allMatch(
                                    row -> row.contains(mark) || empty.stream().anyMatch(row::contains));
                } else {
                    checkUnfinished(troubleAt / 2);
                }
                earlier = rows();
            }
        }

        private void grade(Path export) {
            Path out = folder.resolve("graded");
            grading = new Grading(points, points.checks(), Optional.empty(), false, job -> this, Optional.empty());
            OutputFile file = OutputFile.of(OutputKind.GRADE_TABLE, csv, new CommandLine(CommandSpec.create()));
            try (Roster roster = new Roster(export, points, out)) {
                new ClassTable(points, points.checks(), grading, Optional.of(file))
                        .fill(
                                roster.submissions(),
                                (student, number) -> grading.grade(
                                        student,
                                        new GradeFolder(points, out.resolve(student.name()), any -> {}),
                                        "",
                                        true,
                                        any -> {}));
            }
        }

        private List<String> rows() throws IOException {
            List<String> rows = Files.readAllLines(csv).stream().skip(1).toList();
            assertThat(rows).hasSameSizeAs(ids);
            for (String id : ids) {
                assertThat(rows)
                        .filteredOn(row -> row.split(",", -1)[0].contains(id))
                        .hasSize(1);
            }
            return rows;
        }

        private void checkUnfinished(int graded) throws IOException {
            if (earlier.isEmpty()) {
                assertThat(rows())
                        .filteredOn(row -> row.contains(",unfinished,"))
                        .hasSize(ids.size() - graded);
            } else {
                assertThat(rows()).isEqualTo(earlier);
            }
        }

        /** Checks the file that {@code kill -9} would leave now, and causes the trouble when it is due. */
        private void step() {
            try {
                if (empty.isEmpty()) {
                    checkUnfinished(steps / 2);
                }
                Trouble now = steps++ == troubleAt ? trouble : Trouble.NONE;
                if (now == Trouble.INTERRUPTION) {
                    grading.stop();
                    throw new CancellationException();
                } else if (now == Trouble.FULL_DISK) {
                    String pending = ".points.csv." + ProcessHandle.current().pid() + ".part";
                    Files.createSymbolicLink(folder.resolve(pending), Path.of("/dev/full"));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Outcome build() {
            step();
            return Outcome.passed("Built.");
        }

        @Override
        public Outcome examine(Check check, Optional<Long> seed, Optional<Path> saved) {
            step();
            return earlier.isEmpty() ? Outcome.passed("Yes.") : Outcome.failed("No.");
        }
    }
}
