package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Points;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Chooses the files to grade among all that a student has handed in. */
public final class Selection {
    private static final int MOST_HELPERS = 100;
    private static final int MOST_NAMED = 3;

    private final Points points;
    private final Contents contents;
    private final Map<String, StudentFile> files = new LinkedHashMap<>();
    private final List<String> ignored = new ArrayList<>();

    Selection(Points points, Contents contents) {
        this.points = points;
        this.contents = contents;
        points.sources().forEach(name -> choose(List.of(name)));
        if (!points.programs().isEmpty()) {
            choose(points.programs().stream().map(Points.Program::file).toList());
        }
        ignored.addAll(few(contents.unread()));
    }

    private void choose(List<String> names) {
        List<Candidate> all = contents.files().stream()
                .flatMap(file -> names.stream()
                        .flatMap(name -> Candidate.of(
                                points, name, file, contents.files().size() == 1)
                                .stream())
                        .min(Comparator.comparing(Candidate::fit))
                        .stream())
                .toList();
        if (all.isEmpty()) {
            List<String> has = Stream.concat(
                            contents.unread().stream(),
                            contents.files().stream().map(StudentFile::name))
                    .distinct()
                    .toList();
            throw new InputException("A submission must have the file " + Nearest.oneOf(names) + ", but this one "
                    + (has.isEmpty() ? "is empty" : "has only " + String.join(", ", few(has))) + ".");
        }
        Candidate best = Candidate.best(all, names);
        files.put(best.wanted(), best.file());
        all.stream()
                .filter(other -> !other.equals(best) && !best.uses(other))
                .forEach(other -> ignored.add(other.ignoredFor(best)));
        if (best.isSkeleton()) {
            // The work may be in one of these, so the teacher should look.
            ignored.addAll(few(contents.files().stream()
                    .filter(file -> Submission.mayBeWhole(points, file.name()))
                    .filter(file -> all.stream().noneMatch(each -> each.file().equals(file))
                            && !points.sources().contains(file.name()))
                    .map(file -> file.shown() + " (not recognised as a solution)")
                    .toList()));
        }
    }

    private static List<String> few(List<String> names) {
        return names.size() <= MOST_NAMED
                ? names
                : Stream.concat(
                                names.stream().limit(MOST_NAMED),
                                Stream.of("and " + (names.size() - MOST_NAMED) + " more"))
                        .toList();
    }

    /** Returns the paths of the chosen files, as the student knows them. */
    public List<String> graded() {
        return files.values().stream().map(StudentFile::shown).toList();
    }

    /** Returns the other copies, and the archives that were not opened, each with the reason. */
    public List<String> ignored() {
        return List.copyOf(ignored);
    }

    /** Returns all files that were handed in. */
    List<StudentFile> all() {
        return contents.files();
    }

    /** Returns the chosen files, where they are now. */
    public Submission submission() {
        return Submission.of(points, files, helpers());
    }

    /** Other folders count only if their package is imported or named, because a class of another lab could hide one of this lab's. */
    private Map<String, StudentFile> helpers() {
        Map<StudentFile, JavaSource> rest = new LinkedHashMap<>();
        contents.files().stream()
                .filter(file -> FileNames.original(file.name()).endsWith(".java"))
                .sorted(Comparator.comparing((StudentFile file) -> !isBeside(file))
                        .thenComparingInt(StudentFile::age)
                        .thenComparing(file -> !hasPlainName(file))
                        .thenComparingInt(file -> -FileNames.copy(file.name())))
                .forEach(file -> file.text().ifPresent(text -> rest.put(file, new JavaSource(text))));
        Set<String> fullNames = new TreeSet<>(
                rest.values().stream().flatMap(JavaSource::fullNames).toList());
        Map<String, StudentFile> helpers = new LinkedHashMap<>();
        List<StudentFile> next = rest.keySet().stream().filter(this::isBeside).toList();
        while (!next.isEmpty()) {
            Set<String> packages = new TreeSet<>();
            for (StudentFile file : next) {
                JavaSource source = rest.remove(file);
                source.otherPackages().forEach(packages::add);
                source.used(fullNames).forEach(type -> packages.add(type.substring(0, type.lastIndexOf('.'))));
                String name = hasPlainName(file)
                        ? file.name()
                        : source.mainType().map(type -> type + ".java").orElse(FileNames.original(file.name()));
                if (helpers.size() < MOST_HELPERS
                        && name.matches("\\w{1,200}\\.java")
                        && !files.containsValue(file)
                        && files.keySet().stream().noneMatch(name::equalsIgnoreCase)) {
                    helpers.putIfAbsent(name, file);
                }
            }
            next = rest.keySet().stream()
                    .filter(file -> packages.contains(rest.get(file).packageName()))
                    .toList();
        }
        return helpers;
    }

    private static boolean hasPlainName(StudentFile file) {
        return file.name().matches("\\w+\\.java");
    }

    private boolean isBeside(StudentFile file) {
        return files.values().stream().anyMatch(chosen -> chosen.folder().equals(file.folder()));
    }
}
