package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Points;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The submissions in a class's folder or zip, in the order of their names. They can be read until it is closed. */
public final class Roster implements AutoCloseable {
    private final Optional<Zip> zip;
    private final List<HandIn> submissions;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    /**
     * Lists a folder or a zip.
     *
     * @param out the folder of the results, which may be in it
     * @throws InputException if it has no submission, or the rubric is in one
     */
    public Roster(Path all, Points points, Path out) {
        try {
            zip = Files.isDirectory(all) ? Optional.empty() : Optional.of(new Zip(all));
        } catch (InputException damaged) {
            throw new InputException(
                    "--each needs a folder or a zip, but cannot open " + all + ": " + damaged.getMessage());
        }
        Export export = new Export(
                points, zip.map(opened -> inZip(opened, points)).orElseGet(() -> inFolder(all, points, out)));
        submissions = export.students();
        warnings.addAll(export.warnings());
        if (zip.isEmpty() && submissions.size() == 1 && !submissions.getFirst().hasLooseFiles()) {
            warnings.add("the folder " + submissions.getFirst().name()
                    + " counts as one student; if it holds the class, grade that folder");
        }
        leftOut.addAll(export.leftOut());
        if (submissions.isEmpty()) {
            close();
            throw new InputException(
                    "--each needs a folder, a zip or a source file for each student, but " + all + " has none");
        }
    }

    public List<HandIn> submissions() {
        return submissions;
    }

    /** Returns the names of its other entries, each with the reason. */
    public List<String> leftOut() {
        return List.copyOf(leftOut);
    }

    /** Says what was assumed where the names of files are ambiguous. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    private List<Upload> inZip(Zip export, Points points) {
        List<Upload> files = new ArrayList<>(export.files());
        List<String> names = export.names();
        while (true) {
            files.stream()
                    .filter(file -> FileNames.leadsOutside(file.top()))
                    .forEach(file -> leftOut.add(file.name() + " (a path outside the zip)"));
            files.removeIf(file -> isSkipped(file.top()));
            List<String> tops = files.stream().map(Upload::top).distinct().toList();
            names.stream()
                    .map(name -> name.replaceFirst("/.*", "/"))
                    .distinct()
                    .filter(top -> !top.isEmpty() && !tops.contains(top) && !isSkipped(top))
                    .forEach(top -> {
                        if (top.endsWith("/")) {
                            files.add(new Upload(top, 0, Upload.NOTHING));
                        } else {
                            leftOut.add(top + " (a link)");
                        }
                    });
            String wrapper = wrapper(files, points);
            if (wrapper.isEmpty()) {
                return files;
            }

            files.stream()
                    .filter(file -> !file.top().equals(wrapper))
                    .forEach(file -> leftOut.add(file.name() + " (outside " + wrapper + ")"));
            files.removeIf(file -> !file.top().equals(wrapper) || !file.hasContent());
            files.replaceAll(file -> file.named(file.belowTop()));
            names = names.stream()
                    .filter(name -> name.startsWith(wrapper))
                    .map(name -> name.substring(wrapper.length()))
                    .toList();
        }
    }

    /** Returns the folder of all submissions that a zip was made from; empty if there is none. */
    private String wrapper(List<Upload> files, Points points) {
        List<Upload> filled = files.stream().filter(Upload::hasContent).toList();
        List<String> tops = (filled.isEmpty() ? files : filled)
                .stream()
                        .map(Upload::top)
                        .distinct()
                        .filter(top -> top.endsWith("/")
                                || Submission.mayBeWhole(points, top)
                                || ExportName.of(top).isPresent())
                        .toList();
        if (tops.size() != 1
                || !tops.getFirst().endsWith("/")
                || ExportName.of(tops.getFirst()).isPresent()) {
            return "";
        }
        if (filled.isEmpty() || filled.size() == files.size()) {
            return tops.getFirst();
        }
        // Beside empty folders, it may belong to the only student who has handed in.
        boolean isStudents = SolutionCount.isOneStudents(points, filled);
        warnings.add("only one folder has files, and " + tops.getFirst() + " counts as "
                + (isStudents ? "one student" : "the class")
                + "; if that is wrong, unzip the class and grade its folder");
        return isStudents ? "" : tops.getFirst();
    }

    private static boolean isSkipped(String top) {
        return FileNames.leadsOutside(top) || FileNames.isClutter(top.replace("/", ""));
    }

    private List<Upload> inFolder(Path folder, Points points, Path out) {
        if (FileTree.isSame(out, folder)) {
            throw new InputException("--out must not be the folder of the submissions; name another");
        }
        List<Upload> uploads = new ArrayList<>();
        try (Stream<Path> all = Files.list(folder)) {
            Path teachers = points.file().toRealPath();
            for (Path entry : all.sorted().toList()) {
                String name = FileNames.of(entry);
                if (FileNames.isClutter(name) || FileTree.isSame(entry, out) || FileTree.isSame(entry, teachers)) {
                    continue;
                }
                if (Files.isSymbolicLink(entry)) {
                    leftOut.add(name + " (a link)");
                } else if (teachers.startsWith(entry.toRealPath())) {
                    throw new InputException("--points must be your own file, outside the submissions, but "
                            + points.file() + " is in the submission " + name);
                } else {
                    String asStored = FileNames.printable(entry.getFileName().toString());
                    uploads.add(new Upload(asStored + (Files.isDirectory(entry) ? "/" : ""), 0, scratch -> entry));
                }
            }
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + folder + ": " + e, e);
        }
        return uploads;
    }

    @Override
    public void close() {
        zip.ifPresent(Zip::close);
    }
}
