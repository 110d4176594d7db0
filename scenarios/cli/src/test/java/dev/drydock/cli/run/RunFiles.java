package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.files.TrialFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the folders of runs. */
final class RunFiles {
    private RunFiles() {}

    /** Asserts that two folders beside each other have the same files, apart from shards and how the runs came about. */
    static void assertSame(Path folder, Path expected) throws IOException {
        assertSame(folder, expected, List.of(TrialFiles.SHARDS));
    }

    /** Like the other method, for a folder that may also keep the trials of other runs. */
    static void assertSameRun(Path folder, Path expected) throws IOException {
        assertSame(folder, expected, List.of(TrialFiles.SHARDS, TrialFiles.UNFINISHED));
    }

    private static void assertSame(Path folder, Path expected, List<String> ignored) throws IOException {
        Map<String, String> files = files(expected, ignored);
        assertThat(files).containsKeys("run.json", "latencies.hlog", "measures.csv", "trials.csv", "trials.bin");
        assertThat(files(folder, ignored).keySet()).isEqualTo(files.keySet());
        files(folder, ignored)
                .forEach((name, content) ->
                        assertThat(content.equals(files.get(name))).as(name).isTrue());
    }

    private static Map<String, String> files(Path folder, List<String> ignored) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(
                            each -> ignored.stream().map(folder::resolve).noneMatch(each::startsWith))
                    .toList()) {
                String content = Files.isDirectory(file) ? "" : Files.readString(file, StandardCharsets.ISO_8859_1);
                files.put(
                        folder.relativize(file).toString(),
                        content.replaceAll("\"(startedAt|wallMillis)\": [^,\n]*", "")
                                .replaceFirst("(?s),\n  \"reused\": \\{.*?\n  }", ""));
            }
        }
        return files;
    }
}
