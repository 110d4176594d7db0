package dev.drydock.course.grade.session;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Grade.Mark;
import dev.drydock.course.grade.Method;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Examination;
import dev.drydock.course.grade.submission.Submission;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Grades submissions.
 *
 * @param checks those to run, in order; a need that is not among them counts as passed
 * @param seed the teacher's
 * @param playsSaved whether the scripts of an earlier grading are played first
 * @param examinations starts the work on one submission, such as {@link ChildExaminer} does
 */
public record Grader(
        Points points,
        List<Check> checks,
        Optional<Long> seed,
        boolean playsSaved,
        Function<Examination.Job, Examination> examinations) {

    /** Creates a grader that runs all checks without a seed of the teacher's. */
    public Grader(Points points, Function<Examination.Job, Examination> examinations) {
        this(points, points.checks(), Optional.empty(), false, examinations);
    }

    /**
     * Grades one submission.
     *
     * @param root a folder, or a single file
     * @param soFar gets the grade before the build, after it, and after every check
     * @throws java.util.concurrent.CancellationException if the examination was stopped
     */
    public Grade grade(String name, Path root, GradeFolder build, Consumer<Grade> soFar) {
        Path handedIn = build.inFolder(root);
        Submission submission;
        try {
            submission = Submission.find(points, handedIn);
        } catch (InputException unfit) {
            Grade none = new Grade(
                    points, name, Outcome.failed(unfit.getMessage()), Optional.empty(), Optional.empty(), unbuilt());
            soFar.accept(none);
            return none;
        }
        Progress progress = new Progress(name, submission, build.classes(), soFar);
        progress.report();
        try (Compiled classes = Compiled.create();
                Examination examination =
                        examinations.apply(new Examination.Job(points, submission, classes.folder()))) {
            progress.built = shown(examination.build(), submission);
            build.writeClasses(classes.folder());
            if (!progress.built.isPassed()) {
                progress.marks = unbuilt();
                return progress.report();
            }
            for (int i = 0; i < checks.size(); i++) {
                progress.report();
                Mark mark = mark(examination, checks.get(i), progress.marks, build);
                progress.marks.set(i, mark.withOutcome(shown(mark.outcome(), submission)));
            }
            return progress.report();
        }
    }

    /** Checks load classes from a temporary folder, so that no other class in the folder of results can earn points. */
    private record Compiled(Path folder) implements AutoCloseable {
        static Compiled create() {
            try {
                return new Compiled(Files.createTempDirectory("drydock-classes"));
            } catch (IOException e) {
                throw new EnvironmentException("cannot create a temporary folder for the classes: " + e, e);
            }
        }

        @Override
        public void close() {
            try {
                FileTree.remove(folder);
            } catch (IOException locked) {
                // It is in the system's temporary folder.
            }
        }
    }

    private static Outcome shown(Outcome outcome, Submission submission) {
        return outcome.withReason(submission.withoutFolder(outcome.reason()))
                .withPrinted(submission.withoutFolder(outcome.printed()));
    }

    /** The grade of one submission while it grows. */
    private final class Progress {
        private final String name;
        private final Submission submission;
        private final Path classes;
        private final Consumer<Grade> soFar;
        private Outcome built = Outcome.notRun("Grading has ended before the submission was built.");
        private List<Mark> marks = new ArrayList<>(all(Outcome.waiting()));

        Progress(String name, Submission submission, Path classes, Consumer<Grade> soFar) {
            this.name = name;
            this.submission = submission;
            this.classes = classes;
            this.soFar = soFar;
        }

        Grade report() {
            Optional<Path> program = submission.program().map(any -> submission.folder());
            Grade grade = new Grade(
                    points, name, built, Optional.of(classes).filter(any -> program.isEmpty()), program, marks);
            soFar.accept(grade);
            return grade;
        }
    }

    private List<Mark> unbuilt() {
        return all(Outcome.notRun("The submission was not built."));
    }

    private List<Mark> all(Outcome outcome) {
        return checks.stream()
                .map(check -> new Mark(check, outcome, Optional.empty()))
                .toList();
    }

    private Mark mark(Examination examination, Check check, List<Mark> marks, GradeFolder build) {
        for (Mark other : marks) {
            if (check.needs().contains(other.check().name()) && !other.outcome().isPassed()) {
                return Mark.needing(check, other.check());
            }
        }
        Optional<Path> saved =
                build.savedScript(check).filter(file -> playsSaved && check.method() instanceof Method.Searches);
        Outcome outcome = examination.examine(check, seed.map(hidden -> seedOf(check, hidden)), saved);
        return new Mark(check, outcome, build.writeScript(check, outcome));
    }

    /** A failure shows the seed of its check, so each has its own, from which the teacher's cannot be computed. */
    private static long seedOf(Check check, long hidden) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest((hidden + " " + check.name()).getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(digest).getInt() & Integer.MAX_VALUE;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
