package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Points;
import dev.drydock.protocol.InputException;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The files of one student that are built.
 *
 * @param files by the names that the rubric gives them
 * @param helpers the other Java files that they may use, by the names that the compiler looks for
 * @param program empty for Java sources
 */
public record Submission(
        Map<String, StudentFile> files, Map<String, StudentFile> helpers, Optional<Points.Program> program) {
    /** What builds read besides the sources of their language. */
    private static final String OF_BUILDS = "(?i).*\\.(h|hpp)|makefile|go\\.mod|cargo\\.toml|package\\.json";

    static Submission of(Points points, Map<String, StudentFile> files, Map<String, StudentFile> helpers) {
        return new Submission(
                files,
                helpers,
                points.programs().stream()
                        .filter(program -> files.containsKey(program.file()))
                        .findFirst());
    }

    /**
     * Finds the files in a folder without zips; {@link HandIn#open} takes any submission.
     *
     * @throws InputException if one is missing, or several could be meant
     */
    public static Submission find(Points points, Path root) {
        try (Scratch scratch = new Scratch()) {
            return HandIn.of("", root).open(points, scratch, root).submission();
        }
    }

    /** Writes the list of its files, for another JVM to {@link #read}. */
    public void write(Path list) throws IOException {
        List<String> words = new ArrayList<>();
        for (Map<String, StudentFile> group : List.of(files, helpers)) {
            words.add(Integer.toString(group.size()));
            group.forEach((name, file) ->
                    words.addAll(List.of(name, file.shown(), file.path().toUri().toString())));
        }
        Files.write(list, words);
    }

    public static Submission read(Points points, Path list) throws IOException {
        Iterator<String> words = Files.readAllLines(list).iterator();
        return of(points, group(words), group(words));
    }

    private static Map<String, StudentFile> group(Iterator<String> words) {
        Map<String, StudentFile> group = new LinkedHashMap<>();
        for (int left = Integer.parseInt(words.next()); left > 0; left--) {
            group.put(words.next(), new StudentFile(words.next(), Path.of(URI.create(words.next())), 0));
        }
        return group;
    }

    /** Returns its files and helpers. */
    Map<String, StudentFile> all() {
        Map<String, StudentFile> all = new LinkedHashMap<>(files);
        all.putAll(helpers);
        return all;
    }

    /** Returns those that can be read, in one package and with the classes that the rubric names. */
    Map<String, String> javaTexts(String packageName) {
        Map<String, String> texts = new LinkedHashMap<>();
        all().forEach((name, file) -> file.text().ifPresent(text -> texts.put(name, text)));
        return JavaSource.fitted(texts, files.keySet(), packageName);
    }

    /** Returns true for a file that may be all of a submission. Any archive is one, so that its student gets a row. */
    public static boolean mayBeWhole(Points points, String name) {
        String extension = FileNames.extension(FileNames.original(name));
        return extension.equals(".java")
                || FileNames.isArchive(name)
                || points.programs().stream()
                        .anyMatch(program -> extension.isEmpty()
                                ? name.endsWith(program.file())
                                : extension.equals(FileNames.extension(program.file())));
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
        String name = FileNames.of(entry);
        if (FileNames.isClutter(name)) {
            return false;
        } else if (Files.isDirectory(entry)) {
            return !Files.isSymbolicLink(entry) && !FileNames.isOutput(name);
        }
        return mayBeWhole(points, name) || name.matches(OF_BUILDS);
    }

    /** Returns the folder of its first file, in which a program runs. */
    public Path folder() {
        return files.values()
                .iterator()
                .next()
                .path()
                .toAbsolutePath()
                .normalize()
                .getParent();
    }
}
