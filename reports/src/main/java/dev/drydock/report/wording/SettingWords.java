package dev.drydock.report.wording;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Names a set of variants by the settings that they have and no other variant does. */
public final class SettingWords {
    /** Separates two settings. */
    public static final String AND = " and ";

    private static final int MOST_VALUES = 3;

    private final RunRecord run;

    /** Creates the words for the variants of a run. */
    public SettingWords(RunRecord run) {
        this.run = run;
    }

    /** Returns words to follow {@code with}: those of {@link #exactly}, or else an example. */
    public String of(List<VariantRecord> some) {
        return exactly(some)
                .orElseGet(() -> settings(some.getFirst().settings()) + " (and "
                        + CountText.grouped(some.size() - 1, "other variant") + ")");
    }

    /** Returns some of the settings of a variant. */
    public String of(VariantRecord variant, List<String> keys) {
        SortedMap<String, String> some = new TreeMap<>(variant.settings());
        some.keySet().retainAll(keys);
        return settings(some.isEmpty() ? variant.settings() : some);
    }

    /** Begins a clause with words such as {@code with count = 3, }; nothing for all variants. */
    public String with(List<VariantRecord> some) {
        return some.size() == run.variants().size() ? "" : "with " + of(some) + ", ";
    }

    /** Returns words such as {@code latency = 5ms} or {@code policy = a or b}; empty if no few words fit these alone. */
    public Optional<String> exactly(List<VariantRecord> some) {
        SortedMap<String, String> common = new TreeMap<>(some.getFirst().settings());
        some.forEach(variant -> common.keySet()
                .removeIf(key -> !common.get(key).equals(variant.settings().get(key))));
        if (!common.isEmpty()
                && count(variant -> variant.settings().entrySet().containsAll(common.entrySet())) == some.size()) {
            return Optional.of(settings(common));
        }
        for (String key : VariantNames.keys(run)) {
            List<String> values = values(some, key);
            if (!common.containsKey(key)
                    && values.size() <= MOST_VALUES
                    && count(variant -> variant.settings().entrySet().containsAll(common.entrySet())
                                    && values.contains(value(variant, key)))
                            == some.size()) {
                return Optional.of((common.isEmpty() ? "" : settings(common) + AND) + alternatives(key, values));
            }
        }
        return Optional.empty();
    }

    /** Returns the values all of whose variants are among these, such as {@code load = 20% or 30%}; empty if there are none. */
    public Optional<String> sufficient(List<VariantRecord> some) {
        List<String> keys = new ArrayList<>();
        for (String key : VariantNames.keys(run)) {
            List<String> values = values(some, key).stream()
                    .filter(value -> count(variant -> value(variant, key).equals(value))
                            == some.stream()
                                    .filter(variant -> value(variant, key).equals(value))
                                    .count())
                    .toList();
            if (!values.isEmpty() && values.size() <= MOST_VALUES) {
                keys.add(alternatives(key, values));
            }
        }
        return keys.isEmpty() ? Optional.empty() : Optional.of(String.join(", and with ", keys));
    }

    private long count(Predicate<VariantRecord> which) {
        return run.variants().stream().filter(which).count();
    }

    private static List<String> values(List<VariantRecord> some, String key) {
        return some.stream().map(variant -> value(variant, key)).distinct().toList();
    }

    private static String value(VariantRecord variant, String key) {
        return variant.settings().getOrDefault(key, "–");
    }

    private String alternatives(String key, List<String> values) {
        return VariantNames.named(
                run, key, ListText.of(values.stream().map(VariantNames::shown).toList(), "or"));
    }

    /** A named point needs only its name. */
    private String settings(SortedMap<String, String> settings) {
        List<String> implied = settings.containsKey(VariantNames.POINT) ? VariantNames.impliedByPoint(run) : List.of();
        return settings.entrySet().stream()
                .filter(setting -> !implied.contains(setting.getKey()))
                .map(setting -> VariantNames.named(run, setting.getKey(), setting.getValue()))
                .collect(Collectors.joining(AND));
    }
}
