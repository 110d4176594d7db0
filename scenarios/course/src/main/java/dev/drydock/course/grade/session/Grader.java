package dev.drydock.course.grade.session;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Grade.Mark;
import dev.drydock.course.grade.Method;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Examination;
import dev.drydock.course.grade.submission.HandIn;
import dev.drydock.course.grade.submission.ProgramCopy;
import dev.drydock.course.grade.submission.Scratch;
import dev.drydock.course.grade.submission.Selection;
import dev.drydock.course.grade.submission.Submission;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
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

    /** Returns the grade of a submission whose grading has not begun. */
    public Grade waiting(HandIn handIn) {
        return new Progress(handIn, grade -> {}).report();
    }

    /**
     * Grades one submission.
     *
     * @param soFar gets the grade before the build, after it, and after every check
     * @throws java.util.concurrent.CancellationException if the examination was stopped
     */
    public Grade grade(HandIn handIn, GradeFolder build, Consumer<Grade> soFar) {
        Progress progress = new Progress(handIn, soFar);
        try (Scratch scratch = new Scratch()) {
            Selection selection;
            try {
                selection = handIn.open(points, scratch, build.path());
            } catch (InputException unfit) {
                return progress.unbuilt(Outcome.failed(unfit.getMessage()));
            }
            progress.origin = new Grade.Origin(handIn.author(), selection.graded(), selection.ignored());
            Submission submission = selection.submission();
            try {
                submission = ProgramCopy.of(selection, submission, handIn)
                        .map(build::writeProgram)
                        .orElse(submission);
            } catch (InputException | InvalidPathException clash) {
                // The names of one student's files must not stop a class.
                return progress.unbuilt(Outcome.notRun("The program cannot be copied: " + clash.getMessage()));
            }
            return grade(submission, build, progress);
        }
    }

    private Grade grade(Submission submission, GradeFolder build, Progress progress) {
        progress.program = submission.program().map(any -> submission.folder());
        progress.plugin = Optional.of(build.classes()).filter(any -> progress.program.isEmpty());
        progress.report();
        try (Compiled classes = Compiled.create();
                Examination examination =
                        examinations.apply(new Examination.Job(points, submission, classes.folder()))) {
            progress.built = shown(examination.build(), submission);
            build.writeClasses(classes.folder());
            if (!progress.built.isPassed()) {
                return progress.unbuilt(progress.built);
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
        private final Consumer<Grade> soFar;
        private Grade.Origin origin;
        private Optional<Path> plugin = Optional.empty();
        private Optional<Path> program = Optional.empty();
        private Outcome built = Outcome.notRun("Grading ended before the submission was built.");
        private List<Mark> marks = new ArrayList<>(all(Outcome.waiting()));

        Progress(HandIn handIn, Consumer<Grade> soFar) {
            this.name = handIn.name();
            this.origin = new Grade.Origin(handIn.author(), List.of(), List.of());
            this.soFar = soFar;
        }

        Grade unbuilt(Outcome why) {
            built = why;
            marks = all(Outcome.notRun("The submission was not built."));
            return report();
        }

        Grade report() {
            Grade grade = new Grade(points, name, origin, built, plugin, program, marks);
            soFar.accept(grade);
            return grade;
        }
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
