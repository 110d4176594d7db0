package dev.drydock.scenario.data;

import dev.drydock.protocol.text.ListText;
import dev.drydock.scenario.data.ColumnFacts.Example;
import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A table of values in a text. Its rows are parsed on each pass and not kept, so that a large file needs little memory.
 * Errors are {@link IllegalArgumentException}s whose message names the file and the line.
 */
public final class Table {
    private static final int MOST_NAMED = 20;
    private static final Pattern SPACES = Pattern.compile("\\s+");

    /** Nanoseconds since 1970, status, latency, and bytes out and in. */
    private static final Pattern VEGETA = Pattern.compile("\\d{19},\\d{1,3},\\d+,\\d+,\\d+,");

    private final DataFile file;
    private final boolean isLog;
    private final Optional<ProxyLog> proxy;
    private final Survey survey;
    private final Heading heading;
    private final List<Column> columns;
    private final Set<Integer> totals;
    private final Optional<DecimalSign> sign;
    /** The line that contains all values; 0 if they are on several lines. */
    private final int onlyLine;

    private Table(DataFile file, Survey survey, Heading heading, Optional<DecimalSign> sign, int onlyLine) {
        this(file, survey, heading, sign, onlyLine, Optional.empty());
    }

    private Table(
            DataFile file,
            Survey survey,
            Heading heading,
            Optional<DecimalSign> sign,
            int onlyLine,
            Optional<ProxyLog> proxy) {
        this.file = file;
        this.proxy = proxy;
        this.isLog = heading.row().filter(names -> names.line() == 0).isPresent();
        this.survey = survey;
        this.heading = heading;
        this.columns = columns(survey, heading);
        if (columns.isEmpty()) {
            throw file.refused("must have at least one line with values");
        }
        this.totals = isLog ? Set.of() : Totals.atEnd(survey, heading.firstLine());
        this.sign = sign;
        this.onlyLine = onlyLine;
        if (!isLog) {
            List<Row> last = survey.last().stream().filter(row -> isOfData(row)).toList();
            UnnamedTotal.line(this, last).ifPresent(totals::add);
        }
    }

    /**
     * Finds the table in a file, and passes it to a reader; the fields of a log are columns too.
     *
     * @param wanted the columns that the user named
     * @param sign the decimal sign, if the user set it
     */
    public static <T> T read(
            DataFile file, List<String> wanted, Optional<DecimalSign> sign, Function<Table, T> reader) {
        Histograms.refuseSummary(file);
        Optional<Log> log = Log.of(file);
        if (log.isEmpty() && VEGETA.matcher(file.start()).lookingAt() && wanted.isEmpty()) {
            throw Formats.notRead(
                    file.name(),
                    "it looks like the CSV of vegeta, which has no names; convert it with vegeta encode --to json");
        }
        Formats.refuseJson(file, log.isPresent());
        try {
            return reader.apply(of(file, log, wanted, sign));
        } catch (IllegalArgumentException e) {
            throw Formats.explained(file, wanted, e);
        }
    }

    private static Table of(DataFile file, Optional<Log> log, List<String> wanted, Optional<DecimalSign> sign) {
        if (log.isPresent()) {
            Survey survey = Survey.of(log.get());
            return new Table(
                    file,
                    survey,
                    log.get().heading(),
                    sign.or(() -> Optional.of(DecimalSign.POINT)),
                    0,
                    log.get().proxy());
        }
        try {
            if (file.whole().isPresent()) {
                return of(file, file.whole().get(), wanted, sign);
            }
            Survey survey = Survey.ofLarge(file);
            return new Table(file, survey, Heading.of(survey, wanted), sign, 0);
        } catch (LineFault e) {
            throw file.wrong(e.line(), String.valueOf(e.getMessage())).because(e.reason());
        }
    }

    private static Table of(DataFile file, String text, List<String> wanted, Optional<DecimalSign> sign) {
        Survey survey = Survey.of(text);
        if (survey.rows() == 0) {
            throw file.refused("is empty");
        }
        if (survey.rows() == 1 && wanted.isEmpty() && survey.columns().stream().anyMatch(ColumnFacts::isOfValues)) {
            return ofOneRow(file, survey, sign);
        }
        Heading heading = Heading.of(survey, wanted);
        if (survey.layout().separator() == ',' && survey.width() == 2) {
            Optional<Table> whole = ofDecimalCommas(file, text, wanted, sign, heading);
            if (whole.isPresent()) {
                return whole.get();
            }
        }
        return new Table(file, survey, heading, sign, 0);
    }

    /** Reads a single column whose numbers contain unquoted decimal commas; the heading has one name, or none. */
    private static Optional<Table> ofDecimalCommas(
            DataFile file, String text, List<String> wanted, Optional<DecimalSign> sign, Heading heading) {
        Survey whole;
        try {
            whole = Survey.unseparated(text);
        } catch (LineFault e) {
            return Optional.empty();
        }
        Heading names = Heading.of(whole, wanted);
        boolean twoNames = heading.row().map(row -> row.extent() > 1).orElse(false);
        boolean noName =
                names.row().filter(row -> Numeral.of(row.at(0)).isPresent()).isPresent();
        if (twoNames || noName || !isOfDecimalCommas(whole)) {
            return Optional.empty();
        }
        if (names.row().isEmpty() && sign.isEmpty()) {
            throw ambiguous(file, whole);
        }
        return Optional.of(new Table(file, whole, names, sign, 0));
    }

    /** Reads a single row as a column. */
    private static Table ofOneRow(DataFile file, Survey survey, Optional<DecimalSign> sign) {
        Row row = survey.last().getFirst();
        String upright = IntStream.range(0, row.width())
                .mapToObj(i -> SPACES.matcher(row.at(i)).replaceAll(" "))
                .collect(Collectors.joining("\n"));
        Survey values = Survey.unseparated(upright);
        return new Table(file, values, Heading.of(values, List.of()), sign, row.line());
    }

    private static boolean isOfDecimalCommas(Survey whole) {
        if (whole.columns().isEmpty()) {
            return false;
        }
        ColumnFacts facts = whole.columns().getFirst();
        boolean commas = facts.with(DecimalSign.COMMA).isPresent()
                || facts.ambiguous(DecimalSign.COMMA).isPresent();
        return commas
                && facts.isOfValues()
                && facts.with(DecimalSign.POINT).isEmpty()
                && facts.values() == facts.count(ColumnFacts.Kind.NUMBER) + facts.count(ColumnFacts.Kind.DURATION)
                && facts.count(ColumnFacts.Kind.TEXT) <= Math.min(3, facts.values());
    }

    private static IllegalArgumentException ambiguous(DataFile file, Survey whole) {
        ColumnFacts facts = whole.columns().getFirst();
        Example example = facts.with(DecimalSign.COMMA)
                .or(() -> facts.ambiguous(DecimalSign.COMMA))
                .orElseThrow();
        return file.wrong(
                        example.line(),
                        "'" + example.text()
                                + "' may be one number with a decimal comma, or two values: name the columns in the first"
                                + " line")
                .because("a comma may be a decimal sign or a separator: name the columns in the first line");
    }

    private static List<Column> columns(Survey survey, Heading heading) {
        int width = heading.row()
                .map(Row::extent)
                .orElseGet(() -> survey.first().stream()
                        .filter(row -> row.line() == heading.firstLine())
                        .mapToInt(Row::extent)
                        .findFirst()
                        .orElse(0));
        List<Column> columns = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            int index = i;
            String name = heading.row()
                    .map(row -> SPACES.matcher(row.at(index)).replaceAll(" "))
                    .orElse("");
            Optional<Long> unit =
                    heading.units().flatMap(row -> Units.alone(row.at(index))).or(() -> Units.inName(name));
            columns.add(new Column(i, name, unit, survey.column(i)));
        }
        return columns;
    }

    /** All columns, from left to right. */
    public List<Column> columns() {
        return List.copyOf(columns);
    }

    /** The name of the file. */
    String file() {
        return file.name();
    }

    DataFile data() {
        return file;
    }

    /** True if the rows are the records of a log, whose names are not in a line of the file. */
    boolean isLog() {
        return isLog;
    }

    /** The format, if the rows are the records of a proxy. */
    Optional<ProxyLog> proxy() {
        return proxy;
    }

    /** Finds the column with exactly this name. */
    Optional<Column> find(String name) {
        return columns.stream().filter(column -> column.name().equals(name)).findFirst();
    }

    /** True if a row names the columns. */
    boolean hasNames() {
        return heading.row().isPresent();
    }

    /** Finds a column by name, or by its number from 1 if the file has no line of names. */
    public Column column(String name) {
        if ((!hasNames() || (isLog && find(name).isEmpty()))
                && name.matches("[1-9]\\d{0,3}")
                && Integer.parseInt(name) <= columns.size()) {
            return columns.get(Integer.parseInt(name) - 1);
        }
        List<Column> found = Column.named(name, columns);
        if (found.size() != 1 && proxy.isPresent()) {
            throw wrong("has no column " + name + "; its timers are " + Log.timers(this, proxy.get()));
        }
        if (found.size() > 1) {
            throw wrong("has several columns that match " + name + ": "
                            + found.stream()
                                    .map(column -> column.called() + " (column " + (column.index() + 1) + ")")
                                    .collect(Collectors.joining(", "))
                            + ": give each its own name")
                    .because("each column must have its own name");
        }
        if (found.isEmpty()) {
            List<String> names = columns.stream().map(Column::called).toList();
            throw wrong(
                    hasNames()
                            ? "has no column " + name
                                    + Nearest.to(name, names)
                                            .map(near -> "; did you mean '" + near + "'?")
                                            .orElse("; it has " + listed(names))
                            : "has no column " + name + ": add a first line with the names of the columns");
        }
        return found.getFirst();
    }

    static String listed(List<String> names) {
        return ListText.first(names, MOST_NAMED, ", ");
    }

    /** An error about the file as a whole. */
    DataFault wrong(String what) {
        return file.wrong(what);
    }

    /** An error about one line. */
    DataFault wrong(int line, String what) {
        String place = onlyLine > 0 ? "line " + onlyLine + ", value " + line : "line " + line;
        return new DataFault(file.name() + ", " + place + ": " + what, onlyLine > 0 ? onlyLine : line, "");
    }

    /**
     * Visits the rows with values. Skips blank rows, totals and repeated headings.
     *
     * @param reader may reject a row with an {@link IllegalArgumentException}, whose message is shown with its line
     */
    public void each(Consumer<Row> reader) {
        eachUnchecked(row -> read(row, reader));
    }

    /** Passes one row to a reader, and adds its line to the reader's errors. */
    void read(Row row, Consumer<Row> reader) {
        if (row.extent() > columns.size()) {
            throw tooWide(row);
        }
        try {
            reader.accept(row);
        } catch (ArithmeticException e) {
            throw wrong(row.line(), "a number is too large to simulate").because("a number is too large to simulate");
        } catch (DataFault e) {
            throw wrong(row.line(), String.valueOf(e.getMessage()))
                    .because(e.reason().orElse(""));
        } catch (IllegalArgumentException e) {
            throw wrong(row.line(), String.valueOf(e.getMessage()));
        }
    }

    /** Visits the same rows, without checking them. */
    void eachUnchecked(Consumer<Row> reader) {
        int[] read = new int[1];
        survey.each(row -> {
            if (isOfData(row)) {
                reader.accept(row);
                read[0]++;
            }
        });
        if (read[0] == 0) {
            throw file.refused(
                    hasNames()
                            ? "must have at least one line with values below the names of its columns"
                            : "must have at least one line with values");
        }
    }

    private boolean isOfData(Row row) {
        if (isLog) {
            return true;
        }
        return row.line() >= heading.firstLine()
                && row.extent() > 0
                && !Heading.isDecoration(row)
                && !totals.contains(row.line())
                && !Totals.isNamed(row, columns)
                && !heading.row().map(row::hasSameValuesAs).orElse(false);
    }

    private IllegalArgumentException tooWide(Row row) {
        String separator = survey.layout().called();
        return wrong(
                        row.line(),
                        "there are " + row.extent() + " values, but line "
                                + heading.row().map(Row::line).orElse(heading.firstLine())
                                + (hasNames() ? " names " : " has ") + columns.size()
                                + "; write a value that contains " + separator + " in quotes (\")")
                .because(
                        "a row must not have more values than columns: put a value that contains the separator in quotes");
    }

    /**
     * Returns the decimal sign of a column, determined from its own values, or else from those of the other columns.
     *
     * @throws IllegalArgumentException if it is ambiguous: 1.285 may be 1285
     */
    DecimalSign sign(Column column) {
        return sign.or(() -> shownIn(column)).or(this::shownInOthers).orElseGet(() -> usual(column));
    }

    private Optional<DecimalSign> shownIn(Column column) {
        Optional<Example> point = column.facts().with(DecimalSign.POINT);
        Optional<Example> comma = column.facts().with(DecimalSign.COMMA);
        if (point.isPresent() && comma.isPresent()) {
            boolean pointLast = point.get().line() >= comma.get().line();
            Example first = pointLast ? comma.get() : point.get();
            Example last = pointLast ? point.get() : comma.get();
            throw wrong(
                            last.line(),
                            Cells.shown(last.text()) + " has "
                                    + (pointLast ? DecimalSign.POINT : DecimalSign.COMMA).called()
                                    + ", but " + Cells.shown(first.text()) + " in line " + first.line()
                                    + " does not: use the same decimal sign everywhere")
                    .because("all numbers must have the same decimal sign");
        }
        return point.map(shown -> DecimalSign.POINT).or(() -> comma.map(shown -> DecimalSign.COMMA));
    }

    private Optional<DecimalSign> shownInOthers() {
        boolean points = anyShows(DecimalSign.POINT);
        return points == anyShows(DecimalSign.COMMA)
                ? Optional.empty()
                : Optional.of(points ? DecimalSign.POINT : DecimalSign.COMMA);
    }

    private boolean anyShows(DecimalSign each) {
        return columns.stream()
                .map(Column::facts)
                .anyMatch(facts -> facts.isOfValues() && facts.with(each).isPresent());
    }

    /**
     * A point, as programs write it; but spreadsheets that separate values by semicolons also use it between thousands.
     */
    private DecimalSign usual(Column column) {
        boolean pointMayGroup = survey.layout().separator() == ';' || anyShows(DecimalSign.COMMA);
        Optional<Example> doubtful = column.facts()
                .ambiguous(DecimalSign.COMMA)
                .or(() -> column.facts().ambiguous(DecimalSign.POINT).filter(example -> pointMayGroup));
        if (doubtful.isPresent()) {
            String digits = doubtful.get().text().replace(',', '.');
            throw wrong(
                            doubtful.get().line(),
                            Cells.shown(doubtful.get().text()) + " can mean " + digits + " or "
                                    + digits.replace(".", "")
                                    + ": add 'decimal: comma' or 'decimal: point' beside 'file:'")
                    .because(
                            "a number must show whether its point or comma is the decimal sign: write 1.234 or 1234, with commas between columns");
        }
        return DecimalSign.POINT;
    }
}
