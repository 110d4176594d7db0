package dev.drydock.cli.grade;

import dev.drydock.cli.terminal.Console;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Examination;
import dev.drydock.course.grade.results.GradeText;
import dev.drydock.course.grade.session.ChildExaminer;
import dev.drydock.course.grade.session.GradeFolder;
import dev.drydock.course.grade.session.Grader;
import dev.drydock.course.grade.submission.HandIn;
import dev.drydock.scenario.text.Visible;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/** Grades submissions one after the other, each in its own child JVM, until it is stopped. */
final class Grading {
    private final Grader grader;
    private final List<Check> chosen;
    private final boolean startsPrograms;
    private final Optional<PrintWriter> progress;
    private final List<Grade> grades = new ArrayList<>();
    private ChildExaminer current;
    private boolean stopped;

    /** @param progress gets a line that names the current check, if it is a terminal */
    Grading(
            Points points,
            List<Check> chosen,
            Optional<Long> seed,
            boolean playsSaved,
            boolean startsPrograms,
            Optional<PrintWriter> progress) {
        this.chosen = chosen;
        this.grader = new Grader(points, points.withNeeds(chosen), seed, playsSaved, this::start);
        this.startsPrograms = startsPrograms;
        this.progress = progress.filter(any -> Console.showsProgress());
    }

    private synchronized Examination start(Examination.Job job) {
        if (stopped) {
            throw new CancellationException();
        }
        current = new ChildExaminer(job, GradeWorker.command(startsPrograms));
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

    /** Returns the grades so far. The last one is unfinished if grading was stopped. */
    List<Grade> grades() {
        return List.copyOf(grades);
    }

    /**
     * Grades a submission, and writes its report after every check.
     *
     * @param place begins the line of progress
     * @param isSent whether the report is for a student on another machine
     */
    void grade(HandIn submission, GradeFolder out, String place, boolean isSent, Consumer<Grade> afterEach) {
        int number = grades.size();
        try {
            grader.grade(submission, out, soFar -> {
                Grade grade = soFar.counting(chosen);
                grades.subList(number, grades.size()).clear();
                grades.add(grade);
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
