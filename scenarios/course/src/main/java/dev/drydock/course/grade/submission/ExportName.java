package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Author;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a learning platform has put into the name of a file or folder of its export.
 *
 * @param student the part that all entries of one student share
 * @param attempt Blackboard's time of the attempt, which sorts as text; otherwise empty
 * @param upload Canvas's id of the file, which grows with time; otherwise 0
 * @param file the student's own name for it; empty for a folder or a receipt
 */
record ExportName(String student, Author author, String attempt, long upload, String file) {
    private static final String CANVAS_FILE = "_(?:(?<upload>\\d{1,18})_|(?=(?:text|link)\\.html$))(?<file>[^/]+)";
    private static final List<Pattern> CANVAS = List.of(
            Pattern.compile("(?<late>LATE_)?(?<name>anon)_(?<id>\\p{Alnum}{5})" + CANVAS_FILE),
            Pattern.compile("(?<name>.+?)_(?<late>(?i:late)_)?(?<id>\\d+)" + CANVAS_FILE));
    private static final Pattern MOODLE = Pattern.compile("((.+?)(?:_(\\d+))?)_assignsubmission_[a-z]+_?([^/]*)/?");
    private static final Pattern BLACKBOARD =
            Pattern.compile("(.+?_([^_]+))_attempt_(\\d{4}(?:-\\d\\d){5})(?:_([^/]+)|\\.txt)");

    /**
     * Reads a name from Moodle or Blackboard, whose own words identify them.
     *
     * @param entry ends with a slash if it is a folder
     */
    static Optional<ExportName> of(String entry) {
        Matcher moodle = MOODLE.matcher(entry);
        if (moodle.matches()) {
            Author author =
                    new Author(Objects.requireNonNullElse(moodle.group(3), moodle.group(2)), moodle.group(2), false);
            return Optional.of(
                    new ExportName(moodle.group(1), author, "", 0, entry.endsWith("/") ? "" : moodle.group(4)));
        }
        Matcher blackboard = BLACKBOARD.matcher(entry);
        if (blackboard.matches()) {
            return Optional.of(new ExportName(
                    blackboard.group(1),
                    Author.named(blackboard.group(2)),
                    blackboard.group(3),
                    0,
                    Objects.requireNonNullElse(blackboard.group(4), "")));
        }
        return Optional.empty();
    }

    /** Reads a name as if it came from Canvas; {@link CanvasNames} decides whether it does. */
    static Optional<ExportName> asCanvas(String entry) {
        return CANVAS.stream()
                .map(pattern -> pattern.matcher(entry))
                .filter(Matcher::matches)
                .findFirst()
                .map(canvas -> new ExportName(
                        canvas.group("name") + "_" + canvas.group("id"),
                        new Author(canvas.group("id"), canvas.group("name"), canvas.group("late") != null),
                        "",
                        Long.parseLong(Objects.requireNonNullElse(canvas.group("upload"), "0")),
                        canvas.group("file")));
    }

    /** Returns the name of an entry that is all of one student's work, and comes from no platform. */
    static ExportName plain(String entry) {
        String name = entry.replace("/", "");
        return entry.endsWith("/")
                ? new ExportName(entry, Author.named(name), "", 0, "")
                : new ExportName(entry, Author.named(FileNames.stem(name)), "", 0, name);
    }

    /** Returns true for the text that Blackboard adds to each attempt. */
    boolean isReceipt() {
        return !attempt.isEmpty() && file.isEmpty();
    }

    /** Returns true if it belongs to a later attempt of the same student, or is a later upload of the same file. */
    boolean replaces(ExportName other) {
        return attempt.compareTo(other.attempt) > 0
                || (upload > other.upload && FileNames.original(file).equalsIgnoreCase(FileNames.original(other.file)));
    }
}
