package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Points;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files of one student.
 *
 * @param root what was handed in: a folder, or a single file
 * @param files by the names that the file of points gives them
 * @param helpers the other Java files in their folders
 * @param program empty for Java sources
 */
public record Submission(Path root, Map<String, Path> files, List<Path> helpers, Optional<Points.Program> program) {
    /** What archivers, editors and builds add to folders. */
    private static final String CLUTTER = "\\..*|__MACOSX|Thumbs\\.db|desktop\\.ini";

    private static final String OUTPUT = "build|target|node_modules|runs|graded";
    private static final String ARCHIVE = "(?is).*\\.(zip|tar|gz|tgz|7z|rar)";

    /** What builds read besides the sources of their language. */
    private static final String OF_BUILDS = ".*\\.(h|hpp)|makefile|go\\.mod|cargo\\.toml|package\\.json";

    private static final int DEEPEST = 12;
    private static final int MOST_FILES = 20_000;
    private static final int MOST_HELPERS = 100;

    /**
     * Finds the files, in the folder or below it.
     *
     * @throws InputException if one is missing, or several could be meant; the message is for the student
     */
    public static Submission find(Points points, Path root) {
        List<Path> all = Files.isDirectory(root) ? below(root) : List.of(root);
        if (!points.programs().isEmpty()) {
            return ofProgram(points, root, all);
        }
        Map<String, Path> files = new LinkedHashMap<>();
        for (String name : points.sources()) {
            // Course systems and browsers rename files: alice_1234_Raft.java, Raft (1).java, Raft.java.txt.
            String renamed = "(?is)(.*[-_ .])?" + name.replace(".java", "") + "([-_ (].*)?\\.java(\\.txt)?";
            boolean isAlone = points.sources().size() == 1 && all.equals(List.of(root));
            files.put(
                    name,
                    nearest(root, all, name::equals)
                            .or(() -> nearest(root, all, name::equalsIgnoreCase))
                            .or(() -> nearest(root, all, each -> each.matches(renamed)))
                            .or(() -> nearest(root, all, each -> isAlone && each.endsWith(".java")))
                            .orElseThrow(() -> missing("the file " + name, all)));
        }
        List<Path> helpers = all.stream()
                .filter(file -> name(file).matches("\\w+\\.java") && !files.containsValue(file))
                .filter(file -> points.sources().stream().noneMatch(name(file)::equalsIgnoreCase))
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .filter(file -> files.values().stream()
                        .anyMatch(source -> source.resolveSibling(name(file)).equals(file)))
                .limit(MOST_HELPERS)
                .toList();
        return new Submission(root, files, helpers, Optional.empty());
    }

    private static Submission ofProgram(Points points, Path root, List<Path> all) {
        if (!Files.isDirectory(root)) {
            throw missing("a folder of its own", all);
        }
        for (Points.Program program : points.programs()) {
            Optional<Path> file = nearest(root, all, program.file()::equals);
            if (file.isPresent()) {
                return new Submission(root, Map.of(program.file(), file.get()), List.of(), Optional.of(program));
            }
        }
        List<String> names =
                points.programs().stream().map(Points.Program::file).toList();
        throw missing("the file " + Nearest.oneOf(names), all);
    }

    /** Returns true for a file that may be all of a submission. An archive is one, so that its student learns what is wrong. */
    public static boolean mayBeWhole(Points points, Path file) {
        return name(file).matches("(?is).*\\.java(\\.txt)?")
                || name(file).matches(ARCHIVE)
                || programOf(points, file).isPresent();
    }

    /** Course systems rename files, as to {@code kim_123_node.py}, so the ending decides if the name does not. */
    private static Optional<Points.Program> programOf(Points points, Path file) {
        String name = name(file).toLowerCase(Locale.ROOT);
        return Stream.of("", ".*(?=\\.)")
                .flatMap(stem -> points.programs().stream()
                        .filter(program -> name.endsWith(
                                program.file().toLowerCase(Locale.ROOT).replaceFirst(stem, ""))))
                .findFirst();
    }

    /** Returns the name that its commands use for a program that is a single file; empty for any other submission. */
    public static Optional<String> programName(Points points, Path root) {
        return programOf(points, root)
                .filter(any -> Files.isRegularFile(root, LinkOption.NOFOLLOW_LINKS))
                .map(Points.Program::file);
    }

    /** Returns a text in which the files of a program are named from its folder, as the student knows them. */
    public String withoutFolder(String text) {
        if (program.isEmpty()) {
            return text;
        }
        String shown = text;
        try {
            shown = shown.replace(folder().toRealPath() + File.separator, "");
        } catch (IOException removed) {
            // The folder is still known by the name that was given.
        }
        return shown.replace(folder() + File.separator, "");
    }

    /**
     * Returns true for a source, and for a folder that may have some. A program is built where it is, so only the ending
     * separates the student's files from those of the build.
     */
    public static boolean mayBeSource(Points points, Path entry) {
        String name = name(entry).toLowerCase(Locale.ROOT);
        if (isClutter(entry)) {
            return false;
        } else if (Files.isDirectory(entry)) {
            return !Files.isSymbolicLink(entry) && !name.matches(OUTPUT);
        }
        return mayBeWhole(points, entry) || name.matches(OF_BUILDS);
    }

    /** Returns true for a file or folder that no student has meant to hand in. */
    public static boolean isClutter(Path entry) {
        return name(entry).matches(CLUTTER);
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** Lists files, the least nested first. Links to folders are not followed. */
    private static List<Path> below(Path root) {
        List<Path> files = new ArrayList<>();
        List<Path> folders = List.of(root);
        for (int depth = 0; depth < DEEPEST && files.size() + folders.size() < MOST_FILES; depth++) {
            List<Path> deeper = new ArrayList<>();
            for (Path folder : folders) {
                for (Path entry : entries(folder)) {
                    if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                        files.add(entry);
                    } else if (!name(entry).toLowerCase(Locale.ROOT).matches(OUTPUT)) {
                        deeper.add(entry);
                    }
                }
            }
            folders = deeper;
        }
        return files;
    }

    private static List<Path> entries(Path folder) {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(entry -> !isClutter(entry)).sorted().toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private static Optional<Path> nearest(Path root, List<Path> all, Predicate<String> fits) {
        List<Path> found = all.stream().filter(file -> fits.test(name(file))).toList();
        if (found.size() > 1 && found.get(1).getNameCount() == found.get(0).getNameCount()) {
            throw new InputException("A submission must have each file once, but this one has "
                    + shown(root, found.get(0)) + " and " + shown(root, found.get(1)) + ".");
        }
        // A link could point to another student's file or the teacher's solution, and a pipe would never end.
        if (!found.isEmpty() && !Files.isRegularFile(found.getFirst(), LinkOption.NOFOLLOW_LINKS)) {
            throw new InputException(
                    shown(root, found.getFirst()) + " must be an ordinary file, not a link or a special file.");
        }
        return found.stream().findFirst();
    }

    private static InputException missing(String what, List<Path> all) {
        List<String> names = all.stream().map(Submission::name).distinct().toList();
        String has = names.stream()
                .filter(name -> name.matches(ARCHIVE))
                .findFirst()
                .map(archive -> "has it at most in the archive " + archive + "; unpack that first")
                .orElse(
                        names.isEmpty()
                                ? "is empty"
                                : "has only " + String.join(", ", names.subList(0, Math.min(3, names.size())))
                                        + (names.size() > 3 ? " and " + (names.size() - 3) + " more" : ""));
        return new InputException("A submission must have " + what + ", but this one " + has + ".");
    }

    private static String shown(Path root, Path file) {
        return file.equals(root) ? name(file) : root.relativize(file).toString();
    }

    /** Returns the path of one of its files as the student knows it. */
    public String shown(Path file) {
        return shown(root, file);
    }

    /** Returns the folder of its first file, in which a program runs. */
    public Path folder() {
        return files.values().iterator().next().toAbsolutePath().normalize().getParent();
    }
}
