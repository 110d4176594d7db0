package dev.drydock.verdict.pair;

import dev.drydock.record.VariantNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Finds the variants of two runs that belong together, by the values of their swept keys. */
public final class SettingsMatch {
    private final List<? extends Map<String, String>> a;
    private final List<? extends Map<String, String>> b;
    private final SortedMap<Integer, Integer> pairs = new TreeMap<>();

    private SettingsMatch(List<? extends Map<String, String>> a, List<? extends Map<String, String>> b) {
        this.a = a;
        this.b = b;
        List<Integer> free =
                new ArrayList<>(IntStream.range(0, b.size()).boxed().toList());
        for (int i = 0; i < a.size(); i++) {
            for (int at = 0; at < free.size(); at++) {
                if (a.get(i).equals(b.get(free.get(at)))) {
                    pairs.put(i, free.remove(/* index */ at));
                    break;
                }
            }
        }
    }

    /** Returns, by position in the first list, the position of the same settings in the second. */
    public static SortedMap<Integer, Integer> same(
            List<? extends Map<String, String>> a, List<? extends Map<String, String>> b) {
        return new SettingsMatch(a, b).pairs;
    }

    /** Like {@link #same}, and also pairs settings that an edit has replaced, if there is only one way to do so. */
    public static SortedMap<Integer, Integer> edited(
            List<? extends Map<String, String>> a, List<? extends Map<String, String>> b) {
        SettingsMatch match = new SettingsMatch(a, b);
        match.pair((was, is) -> was.containsKey(VariantNames.POINT)
                && was.get(VariantNames.POINT).equals(is.get(VariantNames.POINT)));
        Map<String, Map<String, String>> replaced = match.replacedValues();
        match.pair((was, is) -> was.keySet().equals(is.keySet())
                && was.keySet().stream()
                        .allMatch(
                                key -> is.get(key).equals(replaced.get(key).getOrDefault(was.get(key), was.get(key)))));
        // In a list of points, the old or the new value may also be that of another point.
        if (match.gone().size() == 1 && match.added().size() == 1) {
            match.pair((was, is) -> was.keySet().equals(is.keySet())
                    && was.keySet().stream()
                                    .filter(key -> !was.get(key).equals(is.get(key)))
                                    .count()
                            == 1);
        }
        return match.pairs;
    }

    /** Returns for each key the value that is gone with the one that is new; nothing unless it has exactly one of each. */
    private Map<String, Map<String, String>> replacedValues() {
        Map<String, Map<String, String>> replaced = new TreeMap<>();
        a.stream().flatMap(each -> each.keySet().stream()).distinct().forEach(key -> {
            List<String> gone = onlyIn(a, b, key);
            List<String> added = onlyIn(b, a, key);
            replaced.put(
                    key,
                    gone.size() == 1 && added.size() == 1
                            ? Collections.singletonMap(gone.getFirst(), added.getFirst())
                            : Collections.emptyMap());
        });
        return replaced;
    }

    private static List<String> onlyIn(
            List<? extends Map<String, String>> one, List<? extends Map<String, String>> other, String key) {
        return one.stream()
                .map(each -> each.get(key))
                .filter(Objects::nonNull)
                .distinct()
                .filter(value -> other.stream().noneMatch(each -> value.equals(each.get(key))))
                .toList();
    }

    /** Pairs those that are left, where each fits the other and no third. */
    private void pair(BiPredicate<Map<String, String>, Map<String, String>> fits) {
        List<Integer> gone = gone();
        List<Integer> added = added();
        for (int was : gone) {
            List<Integer> found = added.stream()
                    .filter(is -> fits.test(a.get(was), b.get(is)))
                    .toList();
            if (found.size() == 1
                    && gone.stream()
                            .noneMatch(rival -> rival != was && fits.test(a.get(rival), b.get(found.getFirst())))) {
                pairs.put(was, found.getFirst());
            }
        }
    }

    private List<Integer> gone() {
        return IntStream.range(0, a.size())
                .filter(at -> !pairs.containsKey(at))
                .boxed()
                .toList();
    }

    private List<Integer> added() {
        return IntStream.range(0, b.size())
                .filter(at -> !pairs.containsValue(at))
                .boxed()
                .toList();
    }
}
