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
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names a set of variants by the settings that they have and no other variant does. */
public final class SettingWords {
    private static final String AND = " and ";
    private static final int MOST_VALUES = 3;

    private final RunRecord run;

    /** @param key such as {@code load = }; empty if the value needs none */
    private record Setting(String key, String value) {}

    /** Creates the words for the variants of a run. */
    public SettingWords(RunRecord run) {
        this.run = run;
    }

    /** Returns words to follow {@code with}: those of {@link #exactly}, or else an example. */
    public String of(List<VariantRecord> some) {
        return text(naming(some)) + others(some);
    }

    /** Returns the words for several sets. If they name one key and agree up to its value, only the first has that part. */
    public List<String> ofEach(List<List<VariantRecord>> sets) {
        List<String> leads =
                sets.stream().map(some -> lead(naming(some))).distinct().toList();
        int shared = leads.size() == 1 ? leads.getFirst().length() : 0;
        return IntStream.range(0, sets.size())
                .mapToObj(i -> of(sets.get(i)).substring(i == 0 ? 0 : shared))
                .toList();
    }

    /** Returns the words before the value of the only key; none if a bare number would precede further settings. */
    private static String lead(List<Setting> settings) {
        List<Setting> keyed =
                settings.stream().filter(each -> !each.key().isEmpty()).toList();
        if (keyed.size() != 1) {
            return "";
        }
        Setting only = keyed.getFirst();
        int at = settings.indexOf(only);
        return at < settings.size() - 1 && only.value().matches("\\d.*")
                ? ""
                : text(settings.subList(0, at)) + (at > 0 ? AND : "") + only.key();
    }

    private List<Setting> naming(List<VariantRecord> some) {
        return distinctive(some).orElseGet(() -> settings(some.getFirst().settings()));
    }

    private String others(List<VariantRecord> some) {
        return distinctive(some).isPresent()
                ? ""
                : " (and " + CountText.grouped(some.size() - 1, "other variant") + ")";
    }

    /** Returns some of the settings of a variant. */
    public String of(VariantRecord variant, List<String> keys) {
        SortedMap<String, String> some = new TreeMap<>(variant.settings());
        some.keySet().retainAll(keys);
        return text(settings(some.isEmpty() ? variant.settings() : some));
    }

    /** Begins a clause with words such as {@code with count = 3, }; nothing for all variants. */
    public String with(List<VariantRecord> some) {
        return some.size() == run.variants().size() ? "" : "with " + of(some) + ", ";
    }

    /** Returns words such as {@code latency = 5ms} or {@code policy = a or b}; empty if no few words fit these alone. */
    public Optional<String> exactly(List<VariantRecord> some) {
        return distinctive(some).map(SettingWords::text);
    }

    private Optional<List<Setting>> distinctive(List<VariantRecord> some) {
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
                return Optional.of(Stream.concat(settings(common).stream(), Stream.of(alternatives(key, values)))
                        .toList());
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
                keys.add(text(List.of(alternatives(key, values))));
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

    private Setting alternatives(String key, List<String> values) {
        return new Setting(
                VariantNames.named(run, key, ""),
                ListText.of(values.stream().map(VariantNames::shown).toList(), "or"));
    }

    private static String text(List<Setting> settings) {
        return settings.stream().map(each -> each.key() + each.value()).collect(Collectors.joining(AND));
    }

    /** A named point needs only its name. */
    private List<Setting> settings(SortedMap<String, String> settings) {
        List<String> implied = settings.containsKey(VariantNames.POINT) ? VariantNames.impliedByPoint(run) : List.of();
        return settings.entrySet().stream()
                .filter(setting -> !implied.contains(setting.getKey()))
                .map(setting -> alternatives(setting.getKey(), List.of(setting.getValue())))
                .toList();
    }
}
