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
        boolean isMarked =
                names.values().stream().anyMatch(name -> name.author().late() || SolutionCount.isText(name.file()));
        Map<String, SolutionCount> counted = new TreeMap<>();
        groups.forEach((prefix, files) -> counted.put(prefix, SolutionCount.of(points, files, isMarked)));
        List<Integer> merged =
                counted.values().stream().map(SolutionCount::withoutVersions).toList();
        // Without Canvas's own words, prefixes that mostly have several versions may be a teacher's groups.
        List<Integer> counts = isMarked
                ? merged
                : counted.values().stream().map(SolutionCount::all).toList();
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
            } else if (counted.get(prefix).mayBeSeveral() || (people < FEWEST_PEOPLE && files.size() > 1)) {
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
