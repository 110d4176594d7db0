package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A user who keeps files in one folder under the names that Drydock uses. */
final class PlantedFiles {
    static final List<String> NAMES = List.of("""
            run.json latencies.hlog samples.bin history.edn history-start.edn history.csv trials.csv trials.bin
            report.html measures.csv causes.csv times.csv failure.txt failure.yaml exception.txt trace.jsonl trace.jsonl.gz
            figures figures/latency.png figures/course.pdf figures/comparison-2.svg figures/sweep-a-over-b.svg
            node-logs node-logs/trial-1/n1.log node-logs/stopped/n1.log
            inputs inputs/drydock-inputs.json inputs/sha256-0123456789ab-compose.yaml
            monitor monitor/openmetrics.txt monitor/prometheus.yml monitor/targets.json monitor/token monitor/dashboard.json
            live.json blocks.hlog comparison.json proxy proxy/v1-b1-nginx.conf
            simulated simulated/run.json simulated/report.html simulated/figures/course.png
            unfinished unfinished/run-01234567-0123-0123-0123-0123456789ab.bin shards shards/1-of-1.bin 1-of-1.bin
            compare.html watching.js latest replaced replaced/report.html .drydock-1 .drydock-moving
            report.txt classes/Raft.class classes/notes.txt failed/notes.txt program/node.py
            """.strip().split("\\s+"));

    private final Path folder;
    private final Random random;
    private final Set<String> names = new TreeSet<>(NAMES);
    private final Map<Path, String> planted = new TreeMap<>();

    PlantedFiles(Path folder, Random random) {
        this.folder = folder;
        this.random = random;
    }

    void addName(String name) {
        names.add(name);
    }

    /**
     * Removes some of its files, and plants others, also over those that Drydock wrote.
     *
     * @param share of the names that get a file; those of all files that Drydock has written so far count too
     */
    void plant(double share, Predicate<String> spared) throws IOException {
        for (Path file : List.copyOf(planted.keySet())) {
            if (random.nextDouble() > share) {
                remove(file);
            }
        }
        try (Stream<Path> all = Files.walk(Files.createDirectories(folder))) {
            all.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString())
                    .filter(name -> !name.matches("(\\.|unfinished/|replaced).*"))
                    .forEach(names::add);
        }
        for (String name : names) {
            boolean isFolder = names.stream().anyMatch(other -> other.startsWith(name + "/"));
            if (random.nextDouble() < (isFolder ? share / 3 : share) && !spared.test(name)) {
                plant(folder.resolve(name));
            }
        }
    }

    private void plant(Path file) throws IOException {
        if (Files.isDirectory(file) || planted.keySet().stream().anyMatch(file::startsWith)) {
            return;
        }
        String content = "mine " + random.nextLong() + "\n";
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file);
        if (random.nextInt(8) == 0) {
            Files.createSymbolicLink(file, folder.resolveSibling("linked" + random.nextLong()));
        }
        Files.writeString(file, content);
        planted.put(file, state(file));
    }

    /** Returns the planted file that a message names. */
    Optional<Path> namedIn(String message) {
        return planted.keySet().stream()
                .filter(file -> message.contains(file.toString()))
                .max(Comparator.comparingInt(file -> file.toString().length()));
    }

    void remove(Path file) throws IOException {
        planted.remove(file);
        Files.delete(file);
    }

    void assertUnchanged() throws IOException {
        for (Map.Entry<Path, String> each : planted.entrySet()) {
            assertThat(state(each.getKey())).as(each.getKey().toString()).isEqualTo(each.getValue());
        }
    }

    private static String state(Path file) throws IOException {
        return !Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                ? "deleted"
                : (Files.isSymbolicLink(file) ? "link to " : "") + Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}
