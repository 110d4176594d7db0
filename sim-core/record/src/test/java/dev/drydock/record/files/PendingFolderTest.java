package dev.drydock.record.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PendingFolderTest {
    private static final List<String> LIVE = List.of(
            "run.json",
            "latencies.hlog",
            "live.json",
            "comparison.json",
            "simulated/run.json",
            "report.html",
            "figures/course.png");
    private static final List<String> SIMULATED = List.of("run.json", "latencies.hlog", "report.html");

    private static final String LATENCIES = "#[Drydock latencies ";

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path temp;

    private static void fill(Path folder, List<String> names, String text) throws IOException {
        for (String name : names) {
            Files.createDirectories(folder.resolve(name).getParent());
            String start = name.endsWith("run.json")
                    ? "{\n  \"format\": 1, \"version\": \"\", \"file\": \"" + text + "\"}"
                    : text;
            Files.writeString(folder.resolve(name), name.endsWith(".hlog") ? LATENCIES + text : start);
        }
    }

    private boolean commit(List<String> names, String text) throws IOException {
        try (PendingFolder run = PendingFolder.in(new RunFolder(temp), warnings::add)) {
            fill(run.files().path(), names, text);
            return run.commit(new RunFolder(temp), there -> true);
        }
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.walk(temp)) {
            return files.filter(file -> Files.isRegularFile(file) && !file.endsWith(FileList.NAME))
                    .map(file -> temp.relativize(file).toString().replace('\\', '/'))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void nothingOfTheRunBeforeIsLeftAndEverythingOfTheUser() throws IOException {
        commit(LIVE, "live");
        fill(temp, List.of("notes.txt", "figures/annotated.png", "simulated/notes.txt"), "mine");

        assertThat(commit(SIMULATED, "new")).isTrue();

        assertThat(names())
                .containsExactly(
                        "figures/annotated.png",
                        "latencies.hlog",
                        "notes.txt",
                        "report.html",
                        "run.json",
                        "simulated/notes.txt");
        assertThat(temp.resolve("report.html")).hasContent("new");
    }

    @Test
    void aFileThatTheUserMadeFromAFigureStaysAndIsNotInTheWay() throws IOException {
        List<String> figures =
                List.of("run.json", "figures/course.pdf", "figures/latency.pdf", "figures/latency-2.pdf");
        commit(figures, "%PDF-1.4\n%Drydock old");
        fill(temp, List.of("figures/course.pdf"), "%PDF-1.4\nmine");

        assertThat(commit(figures.subList(0, 3), "%PDF-1.4\n%Drydock new")).isTrue();

        assertThat(names()).containsExactly("figures/course.pdf", "figures/latency.pdf", "run.json");
        assertThat(temp.resolve("figures/course.pdf")).content().endsWith("mine");
        assertThat(temp.resolve("figures/latency.pdf")).content().endsWith("new");
        assertThat(warnings).singleElement().asString().contains("course.pdf was not written by Drydock");
    }

    @Test
    void whatIsNotCommittedLeavesTheOldRun() throws IOException {
        commit(LIVE, "old");
        try (PendingFolder run = PendingFolder.in(new RunFolder(temp), warnings::add)) {
            fill(run.files().path(), SIMULATED, "new");
        }
        try (PendingFolder run = PendingFolder.in(new RunFolder(temp), warnings::add)) {
            fill(run.files().path(), SIMULATED, "new");
            assertThat(run.commit(new RunFolder(temp), there -> there.interrupted()))
                    .isFalse();
        }

        assertThat(names()).containsExactlyInAnyOrderElementsOf(LIVE);
        assertThat(temp.resolve("report.html")).hasContent("old");
    }

    @Test
    void aCrashWhileOldFilesGoEndsInTheNewRun() throws IOException {
        commit(LIVE, "old");
        Files.delete(temp.resolve("comparison.json"));
        fill(temp.resolve(".drydock-written"), SIMULATED, "new");

        assertThat(RunFolder.open(temp).path()).isEqualTo(temp);

        assertThat(names()).containsExactlyInAnyOrderElementsOf(SIMULATED);
        assertThat(temp.resolve("latencies.hlog")).hasContent(LATENCIES + "new");
    }

    @Test
    void aCrashWhileNewFilesComeEndsInTheNewRun() throws IOException {
        fill(temp, List.of("latencies.hlog"), "new");
        fill(temp.resolve(".drydock-moving"), List.of("run.json", "report.html"), "new");

        commit(List.of("run.json"), "newest");

        assertThat(names()).containsExactly("run.json");
        assertThat(Files.readString(temp.resolve("run.json"))).contains("newest");
    }

    @Test
    void aCrashWhileFilesAreAddedKeepsTheTables() throws IOException {
        commit(List.of("run.json", "latencies.hlog", "measures.csv"), "old");
        fill(temp.resolve(".drydock-written-named"), List.of("run.json", "report.html"), "new");

        RunFolder.open(temp);

        assertThat(names()).containsExactlyInAnyOrder("run.json", "latencies.hlog", "measures.csv", "report.html");
        assertThat(temp.resolve("measures.csv")).hasContent("old");
        assertThat(Files.readString(temp.resolve("run.json"))).contains("new");
    }

    @Test
    void aPageReplacesThePageAlone() throws IOException {
        commit(LIVE, "live");
        try (PendingFolder page = PendingFolder.in(new RunFolder(temp), warnings::add)) {
            fill(page.files().path(), List.of("report.html"), "again");
            page.commit(RunFile.FIGURE::has);
        }

        assertThat(names())
                .containsExactlyInAnyOrder(
                        "run.json",
                        "latencies.hlog",
                        "live.json",
                        "comparison.json",
                        "simulated/run.json",
                        "report.html");
        assertThat(temp.resolve("report.html")).hasContent("again");
    }

    @Test
    void filesOfAnothersMakingAreNotReplaced() throws IOException {
        fill(temp, List.of("report.html", "history.edn"), "mine");

        assertThat(commit(SIMULATED, "new")).isFalse();

        assertThat(names()).containsExactly("history.edn", "report.html");
        assertThat(new RunFolder(temp).inTheWay()).contains(temp.resolve("history.edn"));
    }

    @Test
    void runsThatEndTogetherDoNotMix() throws IOException {
        IntStream.range(0, 40).parallel().forEach(i -> {
            try {
                commit(i % 2 == 0 ? LIVE : SIMULATED, "run" + i);
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        });

        String last = Files.readString(temp.resolve("latencies.hlog"), StandardCharsets.UTF_8)
                .substring(LATENCIES.length());
        assertThat(names())
                .containsExactlyInAnyOrderElementsOf(Integer.parseInt(last.substring(3)) % 2 == 0 ? LIVE : SIMULATED);
        assertThat(temp.resolve("report.html")).hasContent(last);
        assertThat(Files.readString(temp.resolve("run.json"))).contains('"' + last + '"');
    }

    @Test
    void messagesNameTheFileThatAUserKnows() {
        assertThat(PendingFolder.shown(Path.of("/a/runs/x/.drydock-123/figures/y.png")))
                .isEqualTo(Path.of("/a/runs/x/figures/y.png"));
        assertThat(PendingFolder.shown(Path.of("runs/x/.drydock-123/run.json"))).isEqualTo(Path.of("runs/x/run.json"));
    }

    @Test
    void theHiddenFolderOfAProcessThatHasEndedIsRemovedAtOnce(@TempDir Path run) throws IOException {
        Path ended = Files.createDirectories(run.resolve(".drydock-1/.drydock-owner"));
        Files.write(ended.resolve("lock"), new byte[1]);
        Path starting = Files.createDirectories(run.resolve(".drydock-2/.drydock-owner"));
        Files.write(starting.resolve("lock"), new byte[0]);

        try (PendingFolder alive = PendingFolder.in(new RunFolder(run), warnings::add)) {
            PendingFolder.in(new RunFolder(run), warnings::add).close();

            assertThat(alive.files().path()).exists();
            assertThat(starting).exists();
            assertThat(ended.getParent()).doesNotExist();
        }
    }

    @Test
    void aNameOfARunsFileMakesNoFileItsOwn() throws IOException {
        commit(SIMULATED, "old");
        List<String> mine = List.of("trace.jsonl", "figures/latency.png", "live.json", "simulated/run.json", "monitor");
        fill(temp, mine, "mine");

        assertThat(commit(SIMULATED, "new")).isTrue();

        assertThat(names()).containsAll(mine);
        assertThat(new LiveFiles(new RunFolder(temp)).live()).isEmpty();
        Files.delete(temp.resolve(FileList.NAME));
        assertThat(new LiveFiles(new RunFolder(temp)).live()).isEmpty();
    }

    @Test
    void anEditOfTheSameLengthMakesAFileTheUsers() throws IOException {
        commit(SIMULATED, "old");
        fill(temp, List.of("report.html"), "odd");

        assertThat(commit(SIMULATED, "new")).isFalse();

        assertThat(temp.resolve("report.html")).hasContent("odd");
        assertThat(warnings).singleElement().asString().contains("report.html");
    }

    @Test
    void withoutAListWhatOnlyLooksLikeDrydocksIsMovedAside() throws IOException {
        String annotated = "variant,measure,unit,trials,mean,my notes";
        fill(temp, List.of("run.json", "latencies.hlog", "times.csv", "replaced/measures.csv"), "old");
        fill(temp, List.of("measures.csv"), annotated);

        assertThat(commit(List.of("run.json", "measures.csv"), "new")).isTrue();
        assertThat(commit(List.of("run.json", "measures.csv"), "newer")).isTrue();

        assertThat(names())
                .containsExactly(
                        "measures.csv", "replaced-2/measures.csv", "replaced/measures.csv", "run.json", "times.csv");
        assertThat(temp.resolve("replaced-2/measures.csv")).hasContent(annotated);
        assertThat(warnings).singleElement().asString().contains("replaced-2");
    }

    @Test
    void aListCannotNameFilesOutsideItsFolder(@TempDir Path outside) throws IOException {
        commit(SIMULATED, "old");
        Path file = Files.writeString(outside.resolve("thesis.tex"), "mine");
        Files.createSymbolicLink(temp.resolve("link"), outside);
        FileList list = FileList.in(temp).orElseThrow();
        for (Path name : List.of(file, temp.relativize(file), Path.of("link/thesis.tex"))) {
            list.add(temp, name.toString(), false);
        }
        list.writeTo(temp);

        try (PendingFolder nothing = PendingFolder.in(new RunFolder(temp), warnings::add)) {
            nothing.commit(name -> true);
        }

        assertThat(file).hasContent("mine");
        assertThat(temp.toFile().list()).containsExactly("link");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void aCrashAfterAnyMoveEndsInTheNewRunAndSparesWhatTheUserAddedSince(int moves) throws IOException {
        commit(SIMULATED, "old");
        Path hidden = temp.resolve(".drydock-written-listed");
        List<String> files = List.of("latencies.hlog", "report.html", "run.json", "times.csv");
        fill(hidden, files, "new");
        FileList next = new FileList();
        for (String name : files) {
            next.add(hidden, name, false);
        }
        next.writeTo(hidden);
        for (String name : List.of("latencies.hlog", "report.html", "run.json", FileList.NAME)
                .subList(0, moves)) {
            Files.move(hidden.resolve(name), temp.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        fill(temp, List.of("times.csv"), "mine");

        RunFolder.open(temp);

        assertThat(names()).isEqualTo(files);
        assertThat(temp.resolve("report.html")).hasContent("new");
        assertThat(commit(SIMULATED, "newer")).isTrue();
        assertThat(temp.resolve("times.csv")).hasContent("mine");
    }
}
