package dev.drydock.report;

import dev.drydock.record.NumericKey;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The columns of a CSV table that say which variant a row is about. Cells are not yet quoted. */
public final class VariantColumns {
    private final List<VariantRecord> variants;
    private final List<String> keys;
    private final List<NumericKey> numeric;

    /** Creates the columns of a run; of its variants, only the settings are read. */
    public VariantColumns(RunRecord run) {
        this.variants = run.variants();
        this.keys = VariantNames.keys(run);
        this.numeric = run.setup().numbers();
    }

    /** Returns the headings {@code variant} and each swept key. */
    public List<String> textHeadings() {
        return Stream.concat(Stream.of("variant"), keys.stream()).toList();
    }

    /** Returns the number of the variant with this index, and its swept values as they were written. */
    public List<String> texts(int index) {
        return Stream.concat(
                        Stream.of(Integer.toString(index + 1)),
                        keys.stream().map(key -> variants.get(index).settings().getOrDefault(key, "")))
                .toList();
    }

    /** Returns the headings {@code KEY.number} and {@code KEY.unit} for each key whose values are numbers. */
    public List<String> numberHeadings() {
        return numeric.stream()
                .flatMap(key -> Stream.of(key.key() + ".number", key.key() + ".unit"))
                .toList();
    }

    /** Returns the cells below {@link #numberHeadings} for the variant with this index. */
    public List<String> numbers(int index) {
        return numeric.stream()
                .flatMap(key -> key.of(variants.get(index))
                        .map(number -> Stream.of(
                                CsvReport.number(number), key.kind().name().toLowerCase(Locale.ROOT)))
                        .orElseGet(() -> Stream.of("", "")))
                .toList();
    }
}
