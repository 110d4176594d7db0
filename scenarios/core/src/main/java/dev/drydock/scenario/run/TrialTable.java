package dev.drydock.scenario.run;

import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.report.CsvReport;
import dev.drydock.report.VariantColumns;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes the table with a row for each trial and a column for each measure. */
final class TrialTable {
    private static final List<String> HEADINGS = List.of("trial", "seed", "traceHash", "checks", "notHeld", "censored");

    private final RunRecord run;
    private final VariantColumns variants;
    private final List<String> measures;

    TrialTable(RunRecord run) {
        this.run = run;
        this.variants = new VariantColumns(run);
        this.measures = run.variants().stream()
                .flatMap(variant -> variant.summary().stream())
                .map(summary -> summary.measure().name())
                .distinct()
                .toList();
    }

    /** @param tallies from which the record was made */
    void write(List<VariantTally> tallies, Appendable out) throws IOException {
        List<String> headings = new ArrayList<>(variants.textHeadings());
        headings.addAll(variants.numberHeadings());
        headings.addAll(HEADINGS);
        // A swept key can have the name of another column, as "seed" has.
        List<String> swept = List.copyOf(variants.textHeadings());
        headings.addAll(measures);
        for (int i = 1; i < swept.size(); i++) {
            if (headings.lastIndexOf(swept.get(i)) != i) {
                headings.set(i, "sweep." + swept.get(i));
            }
        }
        CsvReport.row(out, headings);
        for (int i = 0; i < tallies.size(); i++) {
            write(i, tallies.get(i), out);
        }
    }

    private void write(int variant, VariantTally tally, Appendable out) throws IOException {
        List<String> first = new ArrayList<>(variants.texts(variant));
        first.addAll(variants.numbers(variant));
        Map<String, Cursor> cursors = new LinkedHashMap<>();
        for (MeasureSummary summary : run.variants().get(variant).summary()) {
            String name = summary.measure().name();
            cursors.put(name, new Cursor(summary, tally.missing(name)));
        }
        for (Iterator<TrialRows.Row> rows = tally.rows(); rows.hasNext(); ) {
            TrialRows.Row row = rows.next();
            List<String> censored = new ArrayList<>();
            List<String> values = new ArrayList<>();
            for (String measure : measures) {
                Cursor cursor = cursors.get(measure);
                values.add(cursor == null ? "" : cursor.next(censored));
            }
            List<String> cells = new ArrayList<>(first);
            cells.addAll(List.of(
                    Integer.toString(row.number()),
                    Long.toString(tally.seedOf(row.number())),
                    row.traceHash(),
                    row.checks().status().name().toLowerCase(Locale.ROOT),
                    row.checks().names(),
                    String.join("; ", censored)));
            cells.addAll(values);
            CsvReport.row(out, cells);
        }
    }

    /** Goes through the values of one measure, trial by trial. */
    private static final class Cursor {
        private final MeasureSummary summary;
        private final List<Integer> missing;
        private int values;
        private int gaps;
        private int bounds;

        Cursor(MeasureSummary summary, List<Integer> missing) {
            this.summary = summary;
            this.missing = missing;
        }

        /** Returns the cell of the next trial, and adds the measure's name to the list if that is a lower bound. */
        String next(List<String> censored) {
            if (gaps < missing.size() && missing.get(gaps) == values + gaps) {
                gaps++;
                return "";
            }
            if (bounds < summary.censored().size() && summary.censored().get(bounds) == values) {
                bounds++;
                censored.add(summary.measure().name());
            }
            return CsvReport.number(summary.samples().get(values++));
        }
    }
}
