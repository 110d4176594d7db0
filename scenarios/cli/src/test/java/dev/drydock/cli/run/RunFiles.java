package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the folders of runs. */
final class RunFiles {
    private RunFiles() {}

    /** Asserts that two folders beside each other have the same files, apart from shards and the times of the clock. */
    static void assertSame(Path folder, Path expected) throws IOException {
        Map<String, String> files = files(expected);
        assertThat(files).containsKeys("run.json", "latencies.hlog", "measures.csv", "trials.csv", "trials.bin");
        assertThat(files(folder).keySet()).isEqualTo(files.keySet());
        files(folder)
                .forEach((name, content) ->
                        assertThat(content.equals(files.get(name))).as(name).isTrue());
    }

    private static Map<String, String> files(Path folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(each -> !each.startsWith(folder.resolve("shards")))
                    .toList()) {
                String content = Files.isDirectory(file) ? "" : Files.readString(file, StandardCharsets.ISO_8859_1);
                files.put(
                        folder.relativize(file).toString(),
                        content.replaceAll("\"(startedAt|wallMillis)\": [^,\n]*", ""));
            }
        }
        return files;
    }
}
