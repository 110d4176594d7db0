package dev.drydock.report;

import dev.drydock.record.Estimate;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Measures of a run as comma-separated values (RFC 4180, with LF line endings) for spreadsheets, R and pandas. Times
 * are in nanoseconds. Every row begins with the number of its variant and one column for each swept setting; in the
 * table of measures it ends with the swept values that are numbers. Text that a spreadsheet would run as a formula is prefixed with an apostrophe.
 */
public final class CsvReport {
    private static final List<String> MEASURE_COLUMNS = List.of(
            "measure",
            "unit",
            "trials",
            "mean",
            "mean.low",
            "mean.high",
            "mean.confidence",
            "median",
            "median.low",
            "median.high",
            "median.confidence",
            "min",
            "max",
            "missing",
            "censored");

    private static final Pattern FORMULA = Pattern.compile("(?s)[=+\\-@\t\r\uFF1D\uFF0B\uFF0D\uFF20].*");
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");

    private CsvReport() {}

    /**
     * Writes one row for each measure of each variant. {@code missing} trials have no value; {@code censored} trials
     * ended before the measured time did, and count with the time until their end.
     */
    public static void measures(RunRecord run, Appendable out) throws IOException {
        VariantColumns columns = new VariantColumns(run);
        row(out, concat(columns.textHeadings(), MEASURE_COLUMNS, columns.numberHeadings()));
        for (int i = 0; i < run.variants().size(); i++) {
            VariantRecord variant = run.variants().get(i);
            for (MeasureSummary summary : variant.summary()) {
                row(out, concat(columns.texts(i), cells(variant, summary), columns.numbers(i)));
            }
        }
    }

    private static List<String> cells(VariantRecord variant, MeasureSummary summary) {
        List<String> cells = new ArrayList<>();
        cells.add(summary.measure().name());
        cells.add(summary.measure().unit().name().toLowerCase(Locale.ROOT));
        cells.add(Integer.toString(summary.samples().size()));
        for (Estimate estimate : List.of(summary.mean(), summary.median())) {
            cells.add(number(estimate.value()));
            cells.add(number(estimate.low()));
            cells.add(number(estimate.high()));
            cells.add(number(estimate.confidence()));
        }
        cells.add(number(summary.min()));
        cells.add(number(summary.max()));
        cells.add(Integer.toString(variant.trialsDone() - summary.samples().size()));
        cells.add(Integer.toString(summary.censored().size()));
        return cells;
    }

    static List<String> concat(List<String> first, List<String> second, List<String> third) {
        List<String> all = new ArrayList<>(first);
        all.addAll(second);
        all.addAll(third);
        return all;
    }

    /** Writes one row, with its cells quoted where they need it. */
    public static void row(Appendable out, List<String> cells) throws IOException {
        out.append(cells.stream().map(CsvReport::quoted).collect(Collectors.joining(",")))
                .append('\n');
    }

    /** Returns a cell as it is written in a row. */
    public static String quoted(String cell) {
        boolean runs = FORMULA.matcher(cell).matches() && !NUMBER.matcher(cell).matches();
        String safe = runs ? "'" + cell : cell;
        boolean plain =
                safe.indexOf(',') < 0 && safe.indexOf('"') < 0 && safe.indexOf('\n') < 0 && safe.indexOf('\r') < 0;
        return plain ? safe : '"' + safe.replace("\"", "\"\"") + '"';
    }

    /** Returns a finite number with all its digits and without an exponent; it needs no quotes. */
    public static String number(double value) {
        boolean whole = value == Math.rint(value) && Math.abs(value) < 1L << 53;
        return whole ? Long.toString((long) value) : BigDecimal.valueOf(value).toPlainString();
    }
}
