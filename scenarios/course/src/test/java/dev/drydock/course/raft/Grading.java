package dev.drydock.course.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Examination;
import dev.drydock.course.grade.examine.Examiner;
import dev.drydock.course.grade.submission.Submission;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One source of the class {@code Raft}, compiled, and checked in this JVM with the lab's rubric. */
final class Grading {
    static final Path LAB = Path.of("src/main/resources/dev/drydock/course/labs/raft");
    static final Points POINTS = Points.read(LAB.resolve(Points.FILE));

    private final Examiner examiner;
    private final Outcome built;

    Grading(String source, Path folder) throws IOException {
        Files.writeString(folder.resolve("Raft.java"), source);
        examiner = new Examiner(
                new Examination.Job(POINTS, Submission.find(POINTS, folder), folder.resolve("build/classes")));
        built = examiner.build();
    }

    /** Returns the source of {@code plain}, {@code patient}, {@code eager} or {@code batched}. */
    static String solution(String name) {
        try {
            return Files.readString(Path.of("src/test/resources/raft", name, "Raft.java"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the plain solution, with each text replaced by the one after it. */
    static String edited(String... edits) {
        String source = solution("plain");
        for (int place = 0; place < edits.length; place += 2) {
            assertThat(source).contains(edits[place]);
            source = source.replace(edits[place], edits[place + 1]);
        }
        return source;
    }

    boolean isBuilt() {
        return built.isPassed();
    }

    /** Runs one check, whatever it needs. Returns the outcome of the build if that has failed. */
    Outcome check(String name, Optional<Long> seed) {
        return built.isPassed()
                ? examiner.examine(POINTS.named(List.of(name)).getFirst(), seed, Optional.empty())
                : built;
    }

    Outcome check(String name) {
        return check(name, Optional.empty());
    }

    /** Returns each check that does not pass, with its reason. */
    List<String> losses(Optional<Long> seed) {
        List<String> losses = new ArrayList<>();
        for (Check check : POINTS.checks()) {
            Outcome outcome = check(check.name(), seed);
            if (!outcome.isPassed()) {
                losses.add(check.name() + ": " + outcome.reason() + "\n" + outcome.story());
            }
        }
        return losses;
    }
}
