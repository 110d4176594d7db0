package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Points;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The submissions in a folder, in the order of their names.
 *
 * @param leftOut names of its other entries, each with the reason
 */
public record Roster(List<Path> submissions, List<String> leftOut) {
    /**
     * Lists a folder.
     *
     * @param out the folder of the results, which may be in it
     * @throws InputException if it has no submission, or the file of points is in one
     */
    public static Roster of(Path folder, Points points, Path out) {
        List<Path> submissions = new ArrayList<>();
        List<String> leftOut = new ArrayList<>();
        try (Stream<Path> all = Files.list(folder)) {
            Path teachers = points.file().toRealPath();
            Path results =
                    Files.exists(out) ? out.toRealPath() : out.toAbsolutePath().normalize();
            if (results.equals(folder.toRealPath())) {
                throw new InputException("--out must not be the folder of the submissions; name another");
            }
            for (Path entry :
                    all.filter(each -> !Submission.isClutter(each)).sorted().toList()) {
                String name = String.valueOf(entry.getFileName());
                Path real = folder.toRealPath().resolve(name);
                if (real.equals(results)) {
                    continue;
                }
                if (Files.isSymbolicLink(entry)) {
                    leftOut.add(name + " (a link)");
                } else if (Files.isDirectory(entry) && teachers.startsWith(real)) {
                    throw new InputException("--points must be your own file, outside the submissions, but "
                            + points.file() + " is in the submission " + name);
                } else if (Files.isDirectory(entry) || Submission.mayBeWhole(points, entry)) {
                    submissions.add(entry);
                } else if (!real.equals(teachers)) {
                    leftOut.add(name + " (no folder or source file)");
                }
            }
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + folder + ": " + e, e);
        }
        if (submissions.isEmpty()) {
            throw new InputException(
                    "--each needs a folder or a source file for each student, but " + folder + " has none");
        }
        return new Roster(submissions, leftOut);
    }
}
