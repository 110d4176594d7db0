package dev.drydock.report;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Population;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.VariantRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** The causes of a run and where its time went, in the form of a {@link CsvReport}. */
final class CauseCsv {
    private static final List<String> COMMON = List.of("owner", "noun", "measure", "cause", "title", "reason", "key");

    private CauseCsv() {}

    /** Writes a row for each cause of each variant. */
    static void causes(RunRecord run, Appendable out) throws IOException {
        write(
                run,
                List.of("fate", "perTrial", "share", "standardError", "trials"),
                List.of(),
                variant -> variant.causes().stream().map(CauseCsv::cells),
                out);
    }

    /** Writes a row for each part of each time of each variant. */
    static void times(RunRecord run, Appendable out) throws IOException {
        write(
                run,
                List.of("medianNanos", "slowestNanos"),
                List.of("meanNanos"),
                variant -> variant.times().stream()
                        .flatMap(time -> time.parts().stream().map(part -> cells(time, part))),
                out);
    }

    /** @param later columns that follow the swept numbers, so that those of earlier versions keep their places */
    private static void write(
            RunRecord run,
            List<String> own,
            List<String> later,
            Function<VariantRecord, Stream<List<String>>> rows,
            Appendable out)
            throws IOException {
        VariantColumns columns = new VariantColumns(run);
        List<String> first = CsvReport.concat(columns.textHeadings(), COMMON, own);
        CsvReport.row(out, CsvReport.concat(first, columns.numberHeadings(), later));
        for (int i = 0; i < run.variants().size(); i++) {
            for (List<String> cells : rows.apply(run.variants().get(i)).toList()) {
                List<String> row = new ArrayList<>(columns.texts(i));
                row.addAll(cells);
                row.addAll(first.size(), columns.numbers(i));
                CsvReport.row(out, row);
            }
        }
    }

    private static List<String> cells(CauseSummary cause) {
        return cells(
                cause.of(),
                cause.measure(),
                cause.cause(),
                cause.fate().name().toLowerCase(Locale.ROOT),
                CsvReport.number(cause.perTrial()),
                cause.share() > 0 ? CsvReport.number(cause.share()) : "",
                CsvReport.number(cause.standardError()),
                Integer.toString(cause.trials()));
    }

    private static List<String> cells(TimeSpent time, TimeSpent.Part part) {
        return cells(
                time.of(),
                time.measure(),
                part.cause(),
                CsvReport.number(part.medianNanos()),
                CsvReport.number(part.slowestNanos()),
                part.meanNanos().isPresent() ? CsvReport.number(part.meanNanos().getAsDouble()) : "");
    }

    private static List<String> cells(Population of, String measure, Cause cause, String... own) {
        return CsvReport.concat(
                List.of(of.owner(), of.noun(), measure, cause.name(), cause.title(), cause.reason(), cause.key()),
                List.of(own),
                List.of());
    }
}
