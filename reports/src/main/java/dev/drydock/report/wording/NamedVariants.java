package dev.drydock.report.wording;

import dev.drydock.record.Amount;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.VariantRecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives swept values the names from {@code figures.names}, so that tables agree with sentences and charts. */
public final class NamedVariants {
    private NamedVariants() {}

    /** Returns the run with those names in place of the values. It is only for display. */
    public static RunRecord in(RunRecord run) {
        if (run.figures() == null || run.figures().names().isEmpty()) {
            return run;
        }
        List<String> keys = VariantNames.keys(run).stream()
                .filter(key -> canBeNamed(run, key))
                .toList();
        return run.withVariants(run.variants().stream()
                .map(variant -> named(run, variant, keys))
                .toList());
    }

    /** Rankings and curves need the values themselves, and different values must stay different. */
    private static boolean canBeNamed(RunRecord run, String key) {
        List<String> values = run.variants().stream()
                .flatMap(variant -> variant.settings().entrySet().stream())
                .filter(setting -> setting.getKey().equals(key))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
        return (run.comparing() == null || !run.comparing().keys().contains(key))
                && values.stream().noneMatch(value -> Amount.parse(value).isPresent())
                && values.stream().map(value -> name(run, value)).distinct().count() == values.size();
    }

    private static VariantRecord named(RunRecord run, VariantRecord variant, List<String> keys) {
        SortedMap<String, String> settings = new TreeMap<>(variant.settings());
        settings.replaceAll((key, value) -> keys.contains(key) ? name(run, value) : value);
        return VariantRecordBuilder.builder(variant).settings(settings).build();
    }

    private static String name(RunRecord run, String value) {
        return VariantWords.title(FigureOptions.DEFAULTS, run.figures().names(), "", value)
                .orElse(value);
    }
}
