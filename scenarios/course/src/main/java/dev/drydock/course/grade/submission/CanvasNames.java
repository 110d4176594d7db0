package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Author;
import dev.drydock.course.grade.Points;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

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
        boolean isMarked =
                names.values().stream().anyMatch(name -> name.author().late() || isText(name.file()));
        Map<String, List<Upload>> solutions = new TreeMap<>();
        groups.forEach((prefix, files) -> solutions.put(prefix, solutions(points, files)));
        List<Integer> merged = solutions.values().stream()
                .map(files -> withoutVersions(points, files, isMarked))
                .toList();
        // Without Canvas's own words, prefixes that mostly have several versions may be a teacher's groups.
        List<Integer> counts =
                isMarked ? merged : solutions.values().stream().map(List::size).toList();
        int total = counts.stream().mapToInt(Integer::intValue).sum();
        List<Author> authors = names.values().stream().map(ExportName::author).toList();
        long ids = authors.stream().map(Author::id).distinct().count();
        long people = Math.min(
                ids, authors.stream().map(CanvasNames::person).distinct().count());
        boolean isCanvas = (names.size() == 1 && (total == 1 || isMarked || entries.size() == 1))
                || (people > 1 && people > total / people && lead(merged) > 0 && lead(counts) >= 0);
        groups.forEach((prefix, files) -> {
            List<String> own = files.stream().map(Upload::name).toList();
            // Canvas numbers the copies of a file.
            if (!isCanvas || own.stream().anyMatch(file -> Collections.frequency(own, file) > 2)) {
                split.add(prefix);
            } else if (solutions.get(prefix).size() > 1
                    || unreferenced(points, files) > 1
                    || (people < FEWEST_PEOPLE && files.size() > 1)) {
                joinedInDoubt.add(prefix);
            }
        });
        names.values().removeIf(name -> split.contains(name.student()));
    }

    private static String person(Author author) {
        return author.name().equals("anon") ? author.id() : author.name();
    }

    /** Returns how many more prefixes have one solution than have several. */
    private static long lead(List<Integer> counts) {
        return Collections.frequency(counts, 1)
                - counts.stream().filter(count -> count > 1).count();
    }

    private static boolean isText(String file) {
        return file.equals("text.html") || file.equals("link.html");
    }

    /** Counts the sources that none of the others mentions. One that looks like a helper may be another student's solution. */
    private static long unreferenced(Points points, List<Upload> files) {
        List<Upload> sources = files.stream()
                .filter(file -> Submission.mayBeWhole(points, file.name()))
                .toList();
        List<String> stems = sources.stream()
                .map(file -> FileNames.stem(FileNames.original(file.name())))
                .toList();
        List<String> left = new ArrayList<>(stems);
        for (int i = 0; i < sources.size() && left.size() > 1; i++) {
            String own = stems.get(i);
            String text = sources.get(i).read(StudentFile::text).orElse("");
            left.removeIf(stem -> !stem.equals(own) && JavaSource.mentions(text, stem));
        }
        return left.size();
    }

    /** Returns true if some files have one solution, apart from backups and numbered copies of the wanted file. */
    static boolean isOneStudents(Points points, List<Upload> files) {
        List<Upload> current = files.stream()
                .filter(file -> FileNames.backupWords(file.belowTop()) == 0)
                .toList();
        return solutions(points, current).stream()
                        .map(file -> byName(points, file).isPresent() ? FileNames.original(file.name()) : file.name())
                        .distinct()
                        .count()
                == 1;
    }

    /** Returns the files that could each be a different student's. */
    private static List<Upload> solutions(Points points, List<Upload> files) {
        List<Upload> work = files.stream()
                .filter(file -> Submission.mayBeWhole(points, file.name()) || isText(file.name()))
                .toList();
        Optional<Candidate> named =
                work.stream().flatMap(file -> byName(points, file).stream()).findFirst();
        return work.size() > 1
                        && work.stream()
                                .anyMatch(file -> candidate(points, file).isPresent())
                ? work.stream().filter(file -> !isHelper(points, file, named)).toList()
                : work;
    }

    /** A Java file that lacks the type of its name may be another student's broken solution. */
    private static boolean isHelper(Points points, Upload upload, Optional<Candidate> named) {
        Optional<Candidate> own = candidate(points, upload);
        if (own.isPresent()) {
            return named.filter(main -> main.uses(own.get())).isPresent();
        }
        String name = FileNames.original(upload.name()).replaceFirst(".*/", "");
        return !FileNames.isArchive(name)
                && (!name.endsWith(".java")
                        || new JavaSource(upload.read(StudentFile::text).orElse("")).declares(FileNames.stem(name)));
    }

    private static Optional<Candidate> candidate(Points points, Upload upload) {
        return Stream.concat(
                        points.sources().stream().limit(1),
                        points.programs().stream().map(Points.Program::file))
                .flatMap(name -> upload.read(file -> Candidate.of(points, name, file, false)).stream())
                .findFirst();
    }

    private static Optional<Candidate> byName(Points points, Upload upload) {
        return candidate(points, upload).filter(each -> each.fit() == Candidate.Fit.NAME);
    }

    /** Counts solutions without numbered copies and a leftover skeleton. Equal names are copies only in a marked export. */
    private static int withoutVersions(Points points, List<Upload> files, boolean isMarked) {
        if (files.size() < 2
                || (!isMarked && files.stream().map(Upload::name).distinct().count() < files.size())) {
            return files.size();
        }
        return (int) files.stream()
                .filter(file ->
                        byName(points, file).filter(Candidate::isSkeleton).isEmpty())
                .map(file -> FileNames.original(file.name()))
                .distinct()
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
