package dev.drydock.scenario.pair;

import dev.drydock.record.RunRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.verdict.pair.RunTrials;
import dev.drydock.verdict.pair.VariantTrials;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Reads what {@code trials.csv} says about single trials. Without a table that fits it, the record alone is used. */
public final class TrialsCsv {
    private TrialsCsv() {}

    /** Opens the text of the table. */
    public interface Table {
        Reader open() throws IOException;
    }

    public static RunTrials read(RunRecord record, RunFolder folder) {
        return read(record, folder.path().toString(), () -> Files.newBufferedReader(folder.file(RunFolder.TRIALS)));
    }

    public static RunTrials read(RunRecord record, String folder, Table table) {
        return fromTable(record, table)
                .map(variants -> new RunTrials(folder, record, variants))
                .orElseGet(() -> new RunTrials(folder, record));
    }

    /** People open the table in other programs, which may save it in another form; then it is not used. */
    private static Optional<List<VariantTrials>> fromTable(RunRecord record, Table table) {
        List<VariantTrials> variants =
                record.variants().stream().map(VariantTrials::new).toList();
        try (Reader in = table.open();
                CSVParser parser = CSVFormat.RFC4180.parse(in)) {
            Iterator<CSVRecord> rows = parser.iterator();
            List<String> headings = rows.hasNext() ? rows.next().toList() : List.of();
            // A swept key may have the name of a later column.
            Map<String, Integer> columns = new TreeMap<>();
            headings.forEach(heading -> columns.put(heading, headings.lastIndexOf(heading)));
            while (rows.hasNext()) {
                List<String> cells = rows.next().toList();
                UnaryOperator<String> cell = name -> cells.get(columns.getOrDefault(name, -1));
                String notHeld = cell.apply("notHeld");
                variants.get(Integer.parseInt(cells.getFirst()) - 1)
                        .add(
                                Integer.parseInt(cell.apply("trial")),
                                cell.apply("traceHash"),
                                new VariantTrials.Checks(
                                        cell.apply("checks").equals("broken"),
                                        notHeld.isEmpty() ? List.of() : List.of(notHeld.split("; ", -1))),
                                measure -> !cell.apply(measure).isEmpty());
            }
        } catch (IOException
                | UncheckedIOException
                | IllegalArgumentException
                | IndexOutOfBoundsException missingOrEdited) {
            return Optional.empty();
        }
        return Optional.of(variants).filter(all -> all.stream().allMatch(VariantTrials::fitsRecord));
    }
}
