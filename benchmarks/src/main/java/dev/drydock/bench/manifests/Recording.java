package dev.drydock.bench.manifests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A file of real answers. Each line has the {@linkplain Case#key key} of a case, and the different results of its runs. */
final class Recording {
    private final Path file;
    private final Map<String, List<Result>> answers = new HashMap<>();

    /** Reads the file if it exists. */
    Recording(Path file) throws IOException {
        this.file = file;
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] parts = line.split("[:,] ", -1);
            answers.put(parts[0], Stream.of(parts).skip(1).map(Result::parse).toList());
        }
    }

    synchronized Optional<List<Result>> of(Case asked) {
        return Optional.ofNullable(answers.get(asked.key()));
    }

    synchronized void add(Case asked, List<Result> results) throws IOException {
        answers.put(asked.key(), results);
        Files.writeString(file, line(asked) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Rewrites the file with only these cases, which must have answers, in their order. */
    synchronized void retain(List<Case> cases) throws IOException {
        Files.write(file, cases.stream().map(this::line).toList());
    }

    private String line(Case asked) {
        return asked.key() + ": " + text(of(asked).orElseThrow());
    }

    static String text(List<Result> results) {
        return results.stream().map(Result::text).sorted().collect(Collectors.joining(", "));
    }
}
