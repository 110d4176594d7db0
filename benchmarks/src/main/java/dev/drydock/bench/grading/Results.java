package dev.drydock.bench.grading;

import dev.drydock.course.grade.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The gradings so far, in a file with a tab-separated line for each. A mutant's last line counts. */
final class Results {
    /** @param check the one that did not pass; empty if all passed, or none was run */
    record Result(Outcome.Status status, String check, String reason) {}

    private final Path file;
    private final Map<String, Result> byMutant = new HashMap<>();

    Results(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                String[] cells = line.split("\t", -1);
                byMutant.put(cells[0], new Result(Outcome.Status.valueOf(cells[1]), cells[2], cells[3]));
            }
        }
    }

    Optional<Result> of(Mutant mutant) {
        return Optional.ofNullable(byMutant.get(mutant.name()));
    }

    /** Whether the mutant has been graded with this status. */
    boolean has(Mutant mutant, Outcome.Status status) {
        return of(mutant).filter(result -> result.status() == status).isPresent();
    }

    void add(Mutant mutant, Result result) throws IOException {
        byMutant.put(mutant.name(), result);
        String reason = result.reason().replaceAll("\\s+", " ");
        String line = String.join(
                "\t", mutant.name(), result.status().name(), result.check(), reason, mutant.change(), mutant.line());
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
