package dev.drydock.scenario.data;

import dev.drydock.scenario.data.ColumnFacts.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Statistics of a whole text under one assumed layout: how well the layout fits, and what the columns contain. */
final class Survey {
    private static final int KEPT = 60;
    private static final int MOST_COLUMNS = 4096;
    private static final int KEPT_AT_END = 6;
    /** A line of digits grouped by spaces, as between thousands. */
    private static final Pattern GROUPED = Pattern.compile("(?m)^[ \\t]*\\d{1,3}(?: \\d{3})+[ \\t]*$");

    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final char[] SEPARATORS = {',', ';', '\t', '|'};

    private final Consumer<Consumer<Row>> source;
    private final Layout layout;
    private final List<Row> first = new ArrayList<>();
    private final Deque<Row> last = new ArrayDeque<>();
    private final List<ColumnFacts> columns = new ArrayList<>();
    private final SortedMap<Integer, Integer> widths = new TreeMap<>();
    private int rows;
    private long filled;
    private long values;

    private Survey(String text, Layout layout) {
        this(visitor -> layout.each(text, visitor), layout);
    }

    private Survey(Consumer<Consumer<Row>> source, Layout layout) {
        this.source = source;
        this.layout = layout;
        source.accept(this::add);
    }

    /** Surveys the records of a log. */
    static Survey of(Log log) {
        return new Survey(log::each, new Layout(Layout.NONE, false));
    }

    /** Surveys a file that is too large to be kept, with the separator that fits its first lines. */
    static Survey ofLarge(DataFile file) {
        String start = file.start();
        // The first lines may end within a quoted value.
        boolean open = start.chars().filter(c -> c == '"').count() % 2 == 1;
        Layout layout =
                of(open ? start.substring(0, start.lastIndexOf('\n', start.lastIndexOf('"')) + 1) : start).layout;
        if (layout.separator() == '\t' && start.indexOf('\t') < 0) {
            throw file.refused(
                    "must have commas, semicolons or tabs between its values, not spaces, because it has more"
                            + " than " + (DataFile.LARGEST_KEPT >> 20) + " MiB");
        }
        return new Survey(visitor -> layout.each(file, visitor), layout);
    }

    private void add(Row row) {
        if (first.size() < KEPT) {
            first.add(row);
        }
        if (row.extent() == 0) {
            return;
        }
        rows++;
        last.addLast(row);
        if (last.size() > KEPT_AT_END) {
            last.removeFirst();
        }
        widths.merge(row.width(), 1, Integer::sum);
        for (int i = 0; i < row.width(); i++) {
            if (i == columns.size() && i < MOST_COLUMNS) {
                columns.add(new ColumnFacts());
            }
            Kind kind = column(i).add(row.line(), row.at(i));
            filled += row.at(i).isEmpty() ? 0 : 1;
            values += kind == Kind.MISSING || kind == Kind.TEXT ? 0 : 1;
        }
    }

    /**
     * How well the layout fits: the share of rows with the most frequent number of values, weighted by the share of
     * numbers and times.
     */
    private double fit() {
        int usual = widths.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        return filled == 0 ? 0 : (double) usual / rows * (1 + (double) values / filled);
    }

    /**
     * Surveys a text with the separator that fits best.
     *
     * @throws IllegalArgumentException with a sentence for the user if quotes are malformed under every separator
     */
    static Survey of(String text) {
        Optional<Survey> best = Optional.empty();
        Optional<LineFault> broken = Optional.empty();
        for (char separator : SEPARATORS) {
            if (text.indexOf(separator) < 0) {
                continue;
            }
            try {
                Survey survey = quoted(text, separator);
                if (best.isEmpty() || survey.fit() > best.get().fit()) {
                    best = Optional.of(survey);
                }
            } catch (LineFault e) {
                broken = broken.isPresent() && broken.get().line() >= e.line() ? broken : Optional.of(e);
            }
        }
        if (best.isEmpty() && broken.isPresent()) {
            throw broken.get();
        }
        if (best.isPresent() && best.get().width() > 1) {
            return best.get();
        }
        Survey single = best.orElseGet(() -> unseparated(text));
        return aligned(text).orElse(single);
    }

    /** Surveys columns separated by spaces, unless each line is one value, such as a date with a time. */
    private static Optional<Survey> aligned(String text) {
        if (text.indexOf(' ') < 0 || text.indexOf('"') >= 0) {
            return Optional.empty();
        }
        boolean single = unseparated(text).columns.stream().anyMatch(ColumnFacts::isOfValues);
        Matcher grouped = GROUPED.matcher(text);
        boolean doubtful = single && grouped.find();
        if (single && !doubtful) {
            return Optional.empty();
        }
        String tabbed = text.lines()
                .map(line -> line.replaceFirst("^#{2,}", "#").strip())
                .map(line -> SPACES.matcher(line).replaceAll("\t"))
                .collect(Collectors.joining("\n"));
        Survey survey = new Survey(tabbed, new Layout('\t', false));
        int usual = survey.widths.values().stream()
                .mapToInt(Integer::intValue)
                .max()
                .orElse(0);
        boolean fits = usual >= survey.rows - 1 && survey.columns.stream().anyMatch(ColumnFacts::isOfValues);
        Optional<Row> names = Heading.of(survey, List.of()).row();
        if (doubtful && fits && names.isEmpty()) {
            int line = (int) text.substring(0, grouped.start()).lines().count() + 1;
            throw new LineFault(
                    line,
                    "'" + grouped.group().strip() + "' may be one number or several values: name the"
                            + " columns in the first line",
                    "a row may be one number or several: name the columns in the first line",
                    null);
        }
        boolean named = names.map(row -> row.extent() == survey.width()).orElse(true);
        return fits && named ? Optional.of(survey) : Optional.empty();
    }

    private static Survey quoted(String text, char separator) {
        try {
            return new Survey(text, new Layout(separator, false));
        } catch (LineFault e) {
            if (text.contains("\\\"")) {
                return new Survey(text, new Layout(separator, true));
            }
            throw e;
        }
    }

    /** Surveys a text in which each line is one value. */
    static Survey unseparated(String text) {
        return quoted(text, Layout.NONE);
    }

    /** Number of values of the widest row. */
    int width() {
        return columns.size();
    }

    /** Visits all rows again, including blank ones. */
    void each(Consumer<Row> visitor) {
        source.accept(visitor);
    }

    Layout layout() {
        return layout;
    }

    /** The first rows, including blank ones. */
    List<Row> first() {
        return first;
    }

    /** The last rows that are not blank. */
    List<Row> last() {
        return List.copyOf(last);
    }

    /** Number of rows that are not blank. */
    int rows() {
        return rows;
    }

    List<ColumnFacts> columns() {
        return columns;
    }

    /** Statistics of a column; columns far to the right share theirs. */
    ColumnFacts column(int index) {
        return columns.isEmpty() ? new ColumnFacts() : columns.get(Math.min(index, columns.size() - 1));
    }
}
