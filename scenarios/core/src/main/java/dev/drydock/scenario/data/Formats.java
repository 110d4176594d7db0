package dev.drydock.scenario.data;

import dev.drydock.record.CommandLineText;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Tells a file in a format that is not read from a table or a log with an error. Any text can be split into rows, so
 * advice about one of them helps only if the file has the shape of a table.
 */
public final class Formats {
    private static final String READ =
            "Drydock reads tables such as CSV, JSON with one record per line, the logs of nginx,"
                    + " Apache, HAProxy and Envoy, and for 'empirical' the histograms of HdrHistogram and Prometheus";

    private static final Pattern JSON = Pattern.compile("\\s*(\\{|\\[\\s*([{\\[\"\\]]|-?[\\d.]+(e-?\\d+)?\\s*[,\\]]))");
    private static final Pattern TRACES =
            Pattern.compile("\"(resourceSpans|scopeSpans)\"\\s*:|\"spans\"\\s*:\\s*\\[\\s*\\{\\s*\"(trace|span)ID\"");
    private static final Pattern NESTED = Pattern.compile("\":\\s*[{\\[]");
    private static final Pattern RECORDS = Pattern.compile("\":\\s*\\[\\s*\\{");

    /** Marks running text, as opposed to a name or a value: a label with its value, markup, or a control character. */
    private static final Pattern TEXT = Pattern.compile("[:=]$|: |(^| )\\w*=|^<[A-Za-z/]|[\\x00-\\x08\\x1B]");

    /** Quoted text may have separators, and stray quotes would end the survey. */
    private static final Pattern QUOTED = Pattern.compile("\"[^\"\\n]*\"");

    private static final Pattern WORD = Pattern.compile("[A-Za-z]{2}");
    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final int MOST_WORDS = 4;

    private Formats() {}

    /**
     * Returns the error for a file in a format that is not read.
     *
     * @param what says what the file is, and what to use instead
     */
    public static IllegalArgumentException notRead(String file, String what) {
        return new DataFault(
                "the file '" + file + "' is in a format that is not read: " + what + (what.endsWith("?") ? " " : ". ")
                        + READ,
                0,
                "its format is not read: " + what);
    }

    /** Returns the error of a reader of tables, or the true reason if the file is no table. */
    static IllegalArgumentException explained(DataFile file, List<String> wanted, IllegalArgumentException error) {
        if (Log.of(file).isPresent()) {
            return isOneLineWith(file, NESTED) ? json(file) : error;
        }
        return mayBeTable(file.start(), wanted)
                ? error
                : notRead(
                        file.name(),
                        "its lines are not the rows of one table; export the single measurements as CSV, with the"
                                + " names of the columns in the first line");
    }

    /** Rejects JSON of another form, before any of it is taken for a row. */
    static void refuseJson(DataFile file, boolean isLog) {
        if (TRACES.matcher(file.start()).find()) {
            throw file.wrong("has traces: turn them into a scenario with drydock import "
                            + CommandLineText.quoted(file.name()))
                    .because("traces must be plain JSON: delete the text around it");
        }
        if (isLog ? isOneLineWith(file, RECORDS) : JSON.matcher(file.start()).lookingAt()) {
            throw json(file);
        }
    }

    private static boolean isOneLineWith(DataFile file, Pattern part) {
        String start = file.start().strip();
        return start.lines().count() == 1 && part.matcher(start).find();
    }

    private static IllegalArgumentException json(DataFile file) {
        return notRead(
                file.name(),
                "it is one JSON document, not JSON lines; if it lists the single measurements, convert it, as"
                        + " with jq -c '.[]'");
    }

    /** True unless running text is in place of the names of the columns, or of a third of the rows. */
    private static boolean mayBeTable(String start, List<String> wanted) {
        Survey survey;
        try {
            survey = Survey.of(QUOTED.matcher(start).replaceAll("quoted").replace("\"", ""));
        } catch (LineFault e) {
            return true;
        }
        Heading heading = Heading.of(survey, wanted);
        List<Row> all = survey.first().stream().filter(row -> row.extent() > 0).toList();
        List<Row> below =
                all.stream().filter(row -> row.line() >= heading.firstLine()).toList();
        Optional<Row> names = heading.row();
        boolean several = names.filter(row -> row.filled() > 1).isPresent();
        if (names.filter(row -> any(row, several ? Formats::isFigure : Formats::isText))
                .isPresent()) {
            // It may still be a long name above plain values.
            return 2 * below.stream().filter(row -> isValue(row.at(0))).count() > below.size();
        }
        // Without a row of several names, nothing says that the lines above the values are only a title.
        List<Row> rows = several ? below : all;
        long texts = rows.stream().filter(Formats::isOfText).count();
        return texts == 0 || (texts == 1 && all.size() > 1) || 3 * texts < rows.size();
    }

    private static boolean isOfText(Row row) {
        return any(row, cell -> cell.endsWith(":")) || (any(row, Formats::isText) && !any(row, Formats::isValue));
    }

    /** True for running text that reports a number, as no name of a column does. */
    private static boolean isFigure(String cell) {
        return isText(cell) && cell.chars().anyMatch(Character::isDigit);
    }

    private static boolean any(Row row, Predicate<String> cell) {
        return IntStream.range(0, row.width()).mapToObj(row::at).anyMatch(cell);
    }

    private static boolean isValue(String cell) {
        ColumnFacts facts = new ColumnFacts();
        facts.add(1, cell);
        return facts.isOfValues();
    }

    private static boolean isText(String cell) {
        return TEXT.matcher(cell).find() || (WORD.matcher(cell).find() && SPACES.split(cell, -1).length > MOST_WORDS);
    }
}
