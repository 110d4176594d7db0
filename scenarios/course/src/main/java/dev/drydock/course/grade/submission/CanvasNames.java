package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Author;
import dev.drydock.course.grade.Points;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides from a whole class whether its files were named by Canvas. One name cannot show that, because a teacher's
 * {@code lab_1_1001_ann.java} has the same form. Canvas has a prefix with its own name and id for each student, whereas a
 * teacher has a few prefixes with many solutions each.
 */
final class CanvasNames {
    private static final int FEWEST_PEOPLE = 3;

    private final Map<String, ExportName> names = new TreeMap<>();
    private final List<String> split = new ArrayList<>();
    private final List<String> joinedInDoubt = new ArrayList<>();

    CanvasNames(Points points, Map<String, List<Upload>> entries) {
        Map<String, List<Upload>> groups = new TreeMap<>();
        entries.forEach((entry, uploads) -> ExportName.asCanvas(entry).ifPresent(name -> {
            names.put(entry, name);
            groups.computeIfAbsent(name.student(), any -> new ArrayList<>())
                    .add(uploads.getFirst().named(name.file()));
        }));
        Map<String, Long> solutions = new TreeMap<>();
        groups.forEach((prefix, files) -> solutions.put(prefix, Math.max(1, solutions(points, files))));
        long total = solutions.values().stream().mapToLong(Long::longValue).sum();
        List<Author> authors = names.values().stream().map(ExportName::author).toList();
        long ids = authors.stream().map(Author::id).distinct().count();
        long people = Math.min(
                ids, authors.stream().map(CanvasNames::person).distinct().count());
        boolean isOneEach = total == ids && (ids == 1 || people > 1);
        boolean isCanvas = isOneEach || (people >= FEWEST_PEOPLE && people > total / people);
        groups.forEach((prefix, files) -> {
            List<String> own = files.stream().map(Upload::name).toList();
            // Canvas numbers the copies of a file.
            if (!isCanvas || own.stream().anyMatch(file -> Collections.frequency(own, file) > 2)) {
                split.add(prefix);
            } else if (solutions.get(prefix) > 1 || (people < FEWEST_PEOPLE && files.size() > 1)) {
                joinedInDoubt.add(prefix);
            }
        });
        names.values().removeIf(name -> split.contains(name.student()));
    }

    private static String person(Author author) {
        return author.name().equals("anon") ? author.id() : author.name();
    }

    /** Counts the files that could each be a different student's. */
    private static long solutions(Points points, List<Upload> files) {
        List<String> wanted = new ArrayList<>(points.sources().stream().limit(1).toList());
        points.programs().forEach(program -> wanted.add(program.file()));
        List<Upload> work = files.stream()
                .filter(file -> Submission.mayBeWhole(points, file.name()))
                .filter(file -> FileNames.copy(file.name()) == 0
                        || files.stream().map(Upload::name).noneMatch(FileNames.original(file.name())::equals))
                .toList();
        if (work.size() == 1
                || work.stream()
                                .filter(file -> wanted.contains(FileNames.original(file.name())))
                                .count()
                        != 1) {
            return work.size();
        }
        // One file has the required name. It may be a leftover skeleton, and the others may be helpers.
        return work.stream()
                .filter(upload -> FileNames.isArchive(upload.name())
                        || wanted.stream()
                                .flatMap(name -> upload.read(file -> Candidate.of(points, name, file, false)).stream())
                                .anyMatch(each -> !each.isSkeleton() || each.fit() != Candidate.Fit.NAME))
                .count();
    }

    /** Returns the entries that count as named by Canvas. */
    Map<String, ExportName> accepted() {
        return names;
    }

    /** Says what was assumed where the names are ambiguous. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!split.isEmpty()) {
            warnings.add("names such as " + split.getFirst() + "_* may not come from Canvas, so each source file or zip"
                    + " counts as one student; if a student has several, put them in one folder");
        }
        if (!joinedInDoubt.isEmpty()) {
            warnings.add("files with the same prefix count as one student's, as on Canvas: "
                    + String.join("_*, ", joinedInDoubt) + "_*; if that is wrong, give each student a folder");
        }
        return warnings;
    }
}
