package dev.drydock.report.wording;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names a set of variants by the settings that they have and no other variant does. */
public final class SettingWords {
    private static final String UNSET = "–";
    private static final int MOST_VALUES = 3;

    private final RunRecord run;

    /** A key, and the values of which a variant has one. */
    private record Setting(String key, List<String> values) {}

    /** Creates the words for the variants of a run. */
    public SettingWords(RunRecord run) {
        this.run = run;
    }

    /** Returns words to follow {@code with}: those of {@link #exactly}, or else an example. */
    public String of(List<VariantRecord> some) {
        return text(naming(some)) + others(some);
    }

    /** Returns the subject of a sentence, such as {@code EPaxos with 3 nodes}. */
    public String subject(List<VariantRecord> some) {
        List<Setting> all = naming(some);
        if (all.isEmpty() || !isMain(all.getFirst().key())) {
            return "the variant with " + of(some);
        }
        return text(all.subList(0, 1))
                + (all.size() == 1 ? "" : " with " + text(all.subList(1, all.size())))
                + others(some);
    }

    /** Returns true if one value of one key names these variants. */
    public boolean isShort(List<VariantRecord> some) {
        return distinctive(some)
                .filter(all -> all.size() == 1 && all.getFirst().values().size() == 1)
                .isPresent();
    }

    /** Returns the words for several sets. If the run sweeps one key, later values leave it out, unless they have no unit. */
    public List<String> ofEach(List<List<VariantRecord>> sets) {
        boolean oneKey = VariantNames.keys(run).size() == 1;
        return IntStream.range(0, sets.size())
                .mapToObj(i -> text(naming(sets.get(i)), i == 0 || !oneKey) + others(sets.get(i)))
                .toList();
    }

    private List<Setting> naming(List<VariantRecord> some) {
        return distinctive(some).orElseGet(() -> settings(some.getFirst().settings()));
    }

    private String others(List<VariantRecord> some) {
        return some.size() == 1 || distinctive(some).isPresent()
                ? ""
                : " (and " + CountText.grouped(some.size() - 1, "other variant") + ")";
    }

    /** Returns some of the settings of a variant. */
    public String of(VariantRecord variant, List<String> keys) {
        SortedMap<String, String> some = new TreeMap<>(variant.settings());
        some.keySet().retainAll(keys);
        return text(settings(some.isEmpty() ? variant.settings() : some));
    }

    /** Returns one value of a key that the sentence has already named. */
    public String value(String key, String value) {
        return name(key, value, isBare(value));
    }

    /** Returns a legend of the values that sentences call by a quite different name; empty if there are none. */
    public Optional<String> glossary() {
        List<String> entries = new ArrayList<>();
        for (String key : VariantNames.keys(run)) {
            for (String value : values(run.variants(), key)) {
                String written = withoutRemark(VariantNames.shown(value));
                title(key, value)
                        .map(SettingWords::withoutRemark)
                        .filter(title -> !letters(title).contains(letters(written)))
                        .ifPresent(title -> entries.add(Words.setting("", written) + " = " + title));
            }
        }
        return entries.isEmpty()
                ? Optional.empty()
                : Optional.of("Labels in the tables: " + String.join("; ", entries) + ".");
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[\\s-]", "");
    }

    /** Begins a clause with words such as {@code with 3 nodes, }; nothing for all variants. */
    public String with(List<VariantRecord> some) {
        return some.size() == run.variants().size() ? "" : "with " + of(some) + ", ";
    }

    /** Returns words such as {@code `latency: 5ms`} or {@code Raft or EPaxos}; empty if no few words fit these alone. */
    public Optional<String> exactly(List<VariantRecord> some) {
        return distinctive(some).map(this::text);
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
                return Optional.of(Stream.concat(settings(common).stream(), Stream.of(new Setting(key, values)))
                        .toList());
            }
        }
        return Optional.empty();
    }

    /** Returns for each key the values all of whose variants are among these, such as {@code `load: 20%` or `30%`}. */
    public List<String> sufficient(List<VariantRecord> some) {
        List<String> keys = new ArrayList<>();
        for (String key : VariantNames.keys(run)) {
            List<String> values = values(some, key).stream()
                    .filter(value -> count(variant -> value(variant, key).equals(value))
                            == some.stream()
                                    .filter(variant -> value(variant, key).equals(value))
                                    .count())
                    .toList();
            if (!values.isEmpty() && values.size() <= MOST_VALUES) {
                keys.add(text(List.of(new Setting(key, values))));
            }
        }
        return keys;
    }

    private long count(Predicate<VariantRecord> which) {
        return run.variants().stream().filter(which).count();
    }

    private static List<String> values(List<VariantRecord> some, String key) {
        return some.stream().map(variant -> value(variant, key)).distinct().toList();
    }

    private static String value(VariantRecord variant, String key) {
        return variant.settings().getOrDefault(key, UNSET);
    }

    private String text(List<Setting> settings) {
        return text(settings, true);
    }

    private String text(List<Setting> settings, boolean withKeys) {
        if (settings.isEmpty()) {
            return "the default settings";
        }
        return settings.stream()
                .map(each -> (settings.size() > 1 && each.values().size() == 2 ? "either " : "")
                        + ListText.of(
                                IntStream.range(0, each.values().size())
                                        .mapToObj(i -> name(
                                                each.key(),
                                                each.values().get(i),
                                                i == 0
                                                        && (withKeys
                                                                || isBare(each.values()
                                                                        .get(i)))))
                                        .toList(),
                                "or"))
                .collect(Collectors.joining(" and "));
    }

    private static boolean isBare(String value) {
        return withoutRemark(value).matches("[\\d.]+|true|false");
    }

    private String name(String key, String value, boolean withKey) {
        if (value.equals(UNSET)) {
            return "the default " + Words.code(VariantNames.shortKey(run, key));
        } else if (key.equals("nodes.group.count")
                && value.matches("\\d{1,9}")
                && title(key, value).isEmpty()) {
            return CountText.of(Integer.parseInt(value), "node");
        }
        String brief = withoutRemark(whole(key, value));
        boolean unique = count(other -> !value(other, key).equals(value)
                        && withoutRemark(whole(key, value(other, key))).equals(brief))
                == 0;
        String name = unique ? brief : whole(key, value);
        if (title(key, value).isPresent()) {
            return name;
        } else if (key.equals(VariantNames.POINT)
                || count(other -> Words.isLabel(withoutRemark(VariantNames.shown(value(other, key))))) > 0) {
            return Words.quoted(name);
        }
        boolean keyed = withKey
                && (Words.needsKey(name) || !VariantNames.named(run, key, "").isEmpty());
        return Words.setting(keyed ? shortKey(key) : "", name);
    }

    /** A preposition, such as a fault's {@code for}, says nothing without the key above it. */
    private String shortKey(String key) {
        String last = VariantNames.shortKey(run, key);
        return last.matches("for|at|from|to|after|every|over")
                ? key.substring(key.lastIndexOf('.', key.lastIndexOf('.') - 1) + 1)
                : last;
    }

    private String whole(String key, String value) {
        return title(key, value).orElse(VariantNames.shown(value));
    }

    /** A sentence with the results needs no remark such as that of {@code 15s (cure)}. */
    private static String withoutRemark(String name) {
        return name.replaceFirst(" \\([a-z]+\\)$", "");
    }

    /** A policy keeps its own name, which is what users set. */
    private Optional<String> title(String key, String value) {
        FigureOptions options = run.figures() == null ? FigureOptions.DEFAULTS : run.figures();
        return VariantWords.title(
                VariantNames.isPolicy(key) ? FigureOptions.DEFAULTS : options, options.names(), key, value);
    }

    private static boolean isMain(String key) {
        return VariantNames.isPolicy(key) || key.equals("nodes.group.protocol");
    }

    /** A named point needs only its name. */
    private List<Setting> settings(SortedMap<String, String> settings) {
        List<String> implied = settings.containsKey(VariantNames.POINT) ? VariantNames.impliedByPoint(run) : List.of();
        return settings.entrySet().stream()
                .filter(setting -> !implied.contains(setting.getKey()))
                .sorted(Comparator.comparing(setting -> !isMain(setting.getKey())))
                .map(setting -> new Setting(setting.getKey(), List.of(setting.getValue())))
                .toList();
    }
}
