package dev.drydock.course.grade.submission;

import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the name of a file in a submission says about it. */
final class FileNames {
    /** What archivers and editors add to folders. */
    private static final Pattern CLUTTER = Pattern.compile("\\..*|__MACOSX|Thumbs\\.db|desktop\\.ini");

    private static final Pattern OUTPUT = Pattern.compile("(?i)build|target|node_modules|__pycache__|venv|runs|graded");

    /** Canvas calls a second upload {@code Raft-1.java}, and a browser a second download {@code Raft (1).java}. */
    private static final Pattern COPY = Pattern.compile("(?:-(\\d{1,4})| ?\\((\\d{1,4})\\))+(?=(\\.\\w+)+$)");

    private static final Pattern BACKUP =
            Pattern.compile("(?i)(?<!\\p{L})(old|bak|backups?|archived|previous|drafts?)(?!\\p{L})");

    private FileNames() {}

    static String of(Path file) {
        return clean(String.valueOf(file.getFileName()));
    }

    /** Joins the accents that macOS stores apart from their letters, and replaces what a list of files cannot hold. */
    static String clean(String name) {
        return printable(Normalizer.normalize(name, Normalizer.Form.NFC));
    }

    static String printable(String name) {
        return name.replaceAll("[\\p{Cc}\\v\\\\]", "_");
    }

    static boolean isClutter(String name) {
        return CLUTTER.matcher(name).matches();
    }

    static boolean isOutput(String folder) {
        return OUTPUT.matcher(folder).matches();
    }

    /** Returns true for a path that leads through clutter or a build's output. A folder's path ends with a slash. */
    static boolean isSkipped(String path) {
        List<String> parts = List.of(path.split("/", -1));
        return parts.stream().anyMatch(FileNames::isClutter)
                || parts.stream().limit(parts.size() - 1L).anyMatch(FileNames::isOutput);
    }

    /** Returns true for a path that is absolute, or may lead out of its folder. */
    static boolean leadsOutside(String path) {
        return path.matches("/.*|[A-Za-z]:.*|(.*/)?\\.\\.(/.*)?");
    }

    /** Counts the words such as "old" and "backup" in a path. One that all of a student's paths share thus decides nothing. */
    static long backupWords(String path) {
        return BACKUP.matcher(path).results().count();
    }

    static boolean isZip(String name) {
        return extension(name).equals(".zip");
    }

    static boolean isArchive(String name) {
        return extension(name).matches("\\.(zip|tar|gz|tgz|7z|rar)");
    }

    /** Returns a name without the number of a copy, and without the {@code .txt} that an editor has added. */
    static String original(String name) {
        return COPY.matcher(name).replaceFirst("").replaceFirst("(?i)(\\.\\w+)\\.txt$", "$1");
    }

    /** Returns the number of a copy, or 0. */
    static int copy(String name) {
        Matcher copy = COPY.matcher(name);
        return copy.find() ? Integer.parseInt(Objects.requireNonNullElse(copy.group(1), copy.group(2))) : 0;
    }

    static String stem(String name) {
        return name.replaceFirst("\\.\\w+$", "");
    }

    /** Returns the extension in lower case, with its dot; empty if there is none. */
    static String extension(String name) {
        return name.substring(stem(name).length()).toLowerCase(Locale.ROOT);
    }

    static int depth(String path) {
        return (int) path.chars().filter(letter -> letter == '/').count();
    }
}
