package dev.drydock.scenario.remark;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.VariantNames;
import dev.drydock.scenario.Variant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Collects the remarks of single variants, and has each name the variants of which it is true, unless those are all. */
final class SomeVariants {
    /** In the place of a variant, for a remark whose own words say where it is true. */
    static final int NAMED = -1;

    private static final int MOST_NAMED = 3;

    /** By key and remark: the numbers of the variants, from 0. */
    private final SortedMap<String, Map<Remark, Set<Integer>>> found = new TreeMap<>();

    void add(Remark remark, int variant) {
        found.computeIfAbsent(remark.key(), key -> new LinkedHashMap<>())
                .computeIfAbsent(remark, same -> new TreeSet<>())
                .add(variant);
    }

    /** Returns all remarks, in the order of their keys. */
    List<Remark> remarks(List<Variant> variants) {
        List<Remark> all = new ArrayList<>();
        found.values()
                .forEach(ofKey -> ofKey.forEach((remark, some) -> all.add(
                        some.size() == variants.size() || some.contains(NAMED)
                                ? remark
                                : limited(remark, names(some, variants)))));
        return all;
    }

    /** Returns the first remark about a key that has one wherever it is set, so that it needs names only if they differ. */
    Remark first(String key, List<Variant> variants) {
        Map<Remark, Set<Integer>> ofKey = found.get(key);
        Remark first = ofKey.keySet().iterator().next();
        return ofKey.size() == 1
                ? first
                : limited(first, names(ofKey.get(first), variants) + "; the other variants have other reasons");
    }

    private static Remark limited(Remark remark, String names) {
        return new Remark(remark.key(), remark.what() + " (with " + names + ")", remark.change(), remark.kind());
    }

    /** Names variants by the values of one swept key if that tells them from the others, and otherwise one by one. */
    private static String names(Set<Integer> some, List<Variant> variants) {
        List<String> labels =
                VariantNames.labels(variants.stream().map(Variant::settings).toList(), false);
        List<String> names = some.stream().map(labels::get).toList();
        for (String key : variants.getFirst().settings().keySet()) {
            List<String> values = some.stream()
                    .map(number -> value(variants.get(number), key))
                    .distinct()
                    .toList();
            boolean decides = IntStream.range(0, variants.size())
                    .allMatch(number -> some.contains(number) == values.contains(value(variants.get(number), key)));
            if (decides && values.size() <= MOST_NAMED && !values.contains("")) {
                return key.substring(key.lastIndexOf('.') + 1) + " = "
                        + ListText.of(values.stream().map(VariantNames::shown).toList(), "or");
            }
        }
        return String.join("; with ", names.subList(0, Math.min(MOST_NAMED, names.size())))
                + (names.size() > MOST_NAMED ? "; and in " + (names.size() - MOST_NAMED) + " more" : "");
    }

    private static String value(Variant variant, String key) {
        return variant.settings().getOrDefault(key, "");
    }
}
