package dev.drydock.cli.grade;

import dev.drydock.cli.output.OutputFile;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.results.GradeTable;
import dev.drydock.course.grade.submission.HandIn;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** The table of a class. Every student has a row from the start, and only a complete table replaces an earlier CSV file. */
record ClassTable(Points points, List<Check> checks, Grading grading, Optional<OutputFile> csv) {
    GradeTable soFar() {
        return new GradeTable(points, checks, grading.grades());
    }

    /**
     * Fills in the rows until grading is stopped. Returns the earlier file if that was kept.
     *
     * @param grade grades a submission, given its number from 1
     */
    Optional<OutputFile> fill(List<HandIn> submissions, ObjIntConsumer<HandIn> grade) {
        submissions.forEach(grading::expect);
        Optional<OutputFile> earlier = csv.filter(OutputFile::hasContent);
        for (int i = 0; i < submissions.size() && !grading.isStopped(); i++) {
            csv.filter(file -> earlier.isEmpty() && !file.isStream()).ifPresent(file -> file.write(soFar().rows()));
            grade.accept(submissions.get(i), i + 1);
        }
        Optional<OutputFile> kept = earlier.filter(any -> grading.isStopped());
        csv.filter(any -> kept.isEmpty()).ifPresent(file -> file.write(soFar().rows()));
        return kept;
    }
}
