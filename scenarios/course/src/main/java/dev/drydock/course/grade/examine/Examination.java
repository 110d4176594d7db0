package dev.drydock.course.grade.examine;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.submission.Submission;
import java.nio.file.Path;
import java.util.Optional;

/** The work on one submission: first its build, and then its checks. */
public interface Examination extends AutoCloseable {
    /** A submission, its rubric, and the folder that Java sources are compiled into. */
    record Job(Points points, Submission submission, Path classes) {}

    /**
     * Builds the submission.
     *
     * @throws dev.drydock.protocol.EnvironmentException if no submission could be built on this machine
     */
    Outcome build();

    /**
     * Runs a check.
     *
     * @param seed in place of 1, and of the seed of a scenario
     * @param saved the script with which a search last failed; it is played first
     */
    Outcome examine(Check check, Optional<Long> seed, Optional<Path> saved);

    /** Ends the current work from any thread, if that is possible. */
    default void stop() {}

    @Override
    default void close() {}
}
