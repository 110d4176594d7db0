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
import java.util.Map;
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

    /**
     * Returns words to follow a value for each of several sets, such as {@code with Raft}. If the run sweeps one key, later
     * words leave it out, and numbers keep it. If any set needs several settings, all are in brackets: {@code (Raft, 5 nodes)}.
     */
    public List<String> afterValues(List<List<VariantRecord>> sets) {
        boolean oneKey = VariantNames.keys(run).size() == 1;
        boolean compound = sets.stream().anyMatch(some -> naming(some).size() > 1);
        return IntStream.range(0, sets.size())
                .mapToObj(i -> {
                    List<VariantRecord> some = sets.get(i);
                    return compound ? bracketed(some) : "with " + text(naming(some), i == 0 || !oneKey) + others(some);
                })
                .toList();
    }

    private String bracketed(List<VariantRecord> some) {
        List<String> parts = naming(some).stream().map(each -> text(each, true)).toList();
        return "("
                + (parts.isEmpty()
                        ? text(List.of())
                        : String.join(naming(some).getLast().values().size() > 1 ? "; " : ", ", parts))
                + (isExample(some) ? ", and " + CountText.grouped(some.size() - 1, "other variant") : "") + ")";
    }

    private boolean isExample(List<VariantRecord> some) {
        return some.size() > 1 && distinctive(some).isEmpty();
    }

    private List<Setting> naming(List<VariantRecord> some) {
        return distinctive(some).orElseGet(() -> settings(some.getFirst().settings()));
    }

    private String others(List<VariantRecord> some) {
        return isExample(some) ? " (and " + CountText.grouped(some.size() - 1, "other variant") + ")" : "";
    }

    /** Returns some of the settings of a variant. */
    public String of(VariantRecord variant, List<String> keys) {
        SortedMap<String, String> some = new TreeMap<>(variant.settings());
        some.keySet().retainAll(keys);
        return text(settings(some.isEmpty() ? variant.settings() : some));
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
                .map(each -> (settings.size() > 1 && each.values().size() == 2 ? "either " : "") + text(each, withKeys))
                .collect(Collectors.joining(" and "));
    }

    /** Only the first value has the key, which a number always needs. */
    private String text(Setting setting, boolean withKey) {
        List<String> values = setting.values();
        boolean keyed = withKey || Words.needsKey(withoutRemark(values.getFirst()));
        return ListText.of(
                IntStream.range(0, values.size())
                        .mapToObj(i -> name(setting.key(), values.get(i), i == 0 && keyed))
                        .toList(),
                "or");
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

    private boolean isProperName(String key, String value) {
        return title(key, value).filter(title -> title.matches("[A-Z].*")).isPresent();
    }

    /** A named point needs only its name. */
    private List<Setting> settings(SortedMap<String, String> settings) {
        List<String> implied = settings.containsKey(VariantNames.POINT) ? VariantNames.impliedByPoint(run) : List.of();
        return settings.entrySet().stream()
                .filter(setting -> !implied.contains(setting.getKey()))
                .sorted(Comparator.comparing((Map.Entry<String, String> setting) -> !isMain(setting.getKey()))
                        .thenComparing(setting -> !isProperName(setting.getKey(), setting.getValue())))
                .map(setting -> new Setting(setting.getKey(), List.of(setting.getValue())))
                .toList();
    }
}
