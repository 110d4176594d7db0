package dev.drydock.cli.grade;

import dev.drydock.cli.terminal.Console;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Examination;
import dev.drydock.course.grade.results.GradeText;
import dev.drydock.course.grade.session.GradeFolder;
import dev.drydock.course.grade.session.Grader;
import dev.drydock.course.grade.submission.HandIn;
import dev.drydock.scenario.text.Visible;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Grades submissions one after the other, until it is stopped. */
final class Grading {
    private final Grader grader;
    private final List<Check> chosen;
    private final Function<Examination.Job, Examination> examinations;
    private final Optional<PrintWriter> progress;
    private final Map<String, Grade> grades = new LinkedHashMap<>();
    private Examination current;
    private boolean stopped;

    /** @param progress gets a line that names the current check, if it is a terminal */
    Grading(
            Points points,
            List<Check> chosen,
            Optional<Long> seed,
            boolean playsSaved,
            Function<Examination.Job, Examination> examinations,
            Optional<PrintWriter> progress) {
        this.chosen = chosen;
        this.grader = new Grader(points, points.withNeeds(chosen), seed, playsSaved, this::start);
        this.examinations = examinations;
        this.progress = progress.filter(any -> Console.showsProgress());
    }

    private synchronized Examination start(Examination.Job job) {
        if (stopped) {
            throw new CancellationException();
        }
        current = examinations.apply(job);
        return current;
    }

    /** Ends the current check, from any thread. */
    synchronized void stop() {
        stopped = true;
        if (current != null) {
            current.stop();
        }
    }

    synchronized boolean isStopped() {
        return stopped;
    }

    /** Returns the grades so far. Those that grading has not completed are unfinished. */
    List<Grade> grades() {
        return List.copyOf(grades.values());
    }

    /** Gives a submission an unfinished grade until its turn comes. */
    void expect(HandIn submission) {
        grades.put(submission.name(), grader.waiting(submission).counting(chosen));
    }

    /**
     * Grades a submission, and writes its report after every check.
     *
     * @param place begins the line of progress
     * @param isSent whether the report is for a student on another machine
     */
    void grade(HandIn submission, GradeFolder out, String place, boolean isSent, Consumer<Grade> afterEach) {
        try {
            grader.grade(submission, out, soFar -> {
                Grade grade = soFar.counting(chosen);
                grades.put(submission.name(), grade);
                out.writeReport(GradeText.report(grade, isSent));
                afterEach.accept(grade);
                show(place + next(grade));
            });
        } catch (CancellationException interrupted) {
            stop();
        } finally {
            show("");
        }
    }

    private static String next(Grade grade) {
        return !grade.build().isPassed()
                ? "Building ..."
                : grade.marks().stream()
                        .filter(mark -> mark.outcome().obstacle() == Outcome.Obstacle.WAITING)
                        .findFirst()
                        .map(mark -> mark.check().label() + " ...")
                        .orElse("");
    }

    private void show(String words) {
        progress.ifPresent(err -> {
            String line = Visible.of(words);
            err.print("\r\u001b[K" + line.substring(0, Math.min(line.length(), Console.width() - 1)));
            err.flush();
        });
    }
}
