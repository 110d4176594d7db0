package dev.drydock.verdict;

import dev.drydock.record.NumericKey;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A numeric key over which the variants of a run form curves.
 *
 * @param name the key's name for people
 * @param values its different numbers, ascending; at least two
 * @param along the keys that change together with it, as in a list of points
 * @param rest the keys that distinguish the lines
 * @param lines one for each combination of those, in the order of the sweep
 */
public record SweptAxis(
        NumericKey key, String name, List<Double> values, List<String> along, List<String> rest, List<Line> lines) {
    /** Number of values from which on there is a curve to speak of. */
    private static final int CURVED = 3;

    /**
     * The variants of one curve.
     *
     * @param settings what distinguishes it from the other lines
     * @param variants in ascending order of the key
     */
    public record Line(SortedMap<String, String> settings, List<VariantRecord> variants) {}

    /** Returns the axes of a run: first the one with the most values, or with as many the one that sets the load. */
    public static List<SweptAxis> of(RunRecord run) {
        List<NumericKey> numeric = run.setup().numbers();
        List<SweptAxis> axes = new ArrayList<>();
        numeric.stream()
                .flatMap(key -> of(run, key, numeric).stream())
                .sorted(Comparator.comparingInt((SweptAxis axis) -> -axis.values.size())
                        .thenComparing(axis -> !Variants.isLoad(axis.key.key())))
                .toList()
                .forEach(axis -> {
                    if (axes.stream().noneMatch(earlier -> earlier.along.contains(axis.key.key()))) {
                        axes.add(axis);
                    }
                });
        return axes;
    }

    /** Returns the first axis of a run, if it has enough values for the run to be about a curve. */
    public static Optional<SweptAxis> main(RunRecord run) {
        return of(run).stream().findFirst().filter(SweptAxis::isCurved);
    }

    private static Optional<SweptAxis> of(RunRecord run, NumericKey key, List<NumericKey> numeric) {
        List<Double> written = key.numbers().values().stream().distinct().toList();
        if (written.size() < 2
                || endsWithOff(written)
                || run.variants().stream().anyMatch(variant -> key.of(variant).isEmpty())) {
            return Optional.empty();
        }
        // Named points are either on this axis, or else their names stand for their keys.
        List<String> implied = VariantNames.impliedByPoint(run);
        List<String> redundant = implied.contains(key.key()) ? List.of(VariantNames.POINT) : implied;
        List<String> others = VariantNames.keys(run).stream()
                .filter(other -> !redundant.contains(other))
                .filter(other -> !other.equals(key.key()) && combinations(run, Stream.of(other)) > 1)
                .toList();
        List<String> free = others.stream()
                .filter(other -> combinations(run, Stream.of(key.key(), other))
                        > key.numbers().size())
                .toList();
        List<String> named = free.stream()
                .filter(other -> numeric.stream().noneMatch(each -> each.key().equals(other)))
                .toList();
        boolean namesSuffice = combinations(run, Stream.concat(Stream.of(key.key()), named.stream()))
                == run.variants().size();
        List<String> rest = namesSuffice ? named : free;
        List<Line> lines = new ArrayList<>();
        grouped(run.variants(), VariantRecord::settings, rest)
                .forEach((settings, variants) -> lines.add(new Line(
                        settings,
                        variants.stream()
                                .sorted(Comparator.comparingDouble(
                                        variant -> key.of(variant).orElseThrow()))
                                .toList())));
        return lines.size() == run.variants().size()
                ? Optional.empty()
                : Optional.of(new SweptAxis(
                        key,
                        VariantNames.shortKey(run, key.key()) + (key.inner().isEmpty() ? "" : "." + key.inner()),
                        written.stream().sorted().toList(),
                        others.stream().filter(other -> !rest.contains(other)).toList(),
                        rest,
                        lines));
    }

    /** A 0 after ascending values, as in {@code snapshotEvery: [500, 5000, 0]}, means never and is on no curve. */
    private static boolean endsWithOff(List<Double> written) {
        return written.size() > 2
                && written.getLast() == 0
                && written.getFirst() > 0
                && written.get(1) > written.getFirst();
    }

    private static int combinations(RunRecord run, Stream<String> keys) {
        return grouped(run.variants(), VariantRecord::settings, keys.toList()).size();
    }

    /** Groups variants or lines by their values of some keys, in order of first appearance. */
    public static <T> Map<SortedMap<String, String>, List<T>> grouped(
            List<T> all, Function<T, Map<String, String>> settings, List<String> keys) {
        Map<SortedMap<String, String>, List<T>> groups = new LinkedHashMap<>();
        for (T each : all) {
            groups.computeIfAbsent(only(settings.apply(each), keys), some -> new ArrayList<>())
                    .add(each);
        }
        return groups;
    }

    /** Returns the settings of these keys. */
    public static SortedMap<String, String> only(Map<String, String> settings, List<String> keys) {
        SortedMap<String, String> some = new TreeMap<>();
        keys.stream().filter(settings::containsKey).forEach(key -> some.put(key, settings.get(key)));
        return some;
    }

    /** Returns true if it has enough values for a curve. */
    public boolean isCurved() {
        return values.size() >= CURVED;
    }

    /** Returns true if the key, or one that changes with it, sets how much the clients ask for. */
    public boolean isLoad() {
        return Stream.concat(Stream.of(key.key()), along.stream()).anyMatch(Variants::isLoad);
    }

    /** Returns a variant's number on this axis. */
    public double at(VariantRecord variant) {
        return key.of(variant).orElseThrow();
    }

    /** Returns that number as it was written, such as {@code 50%}. */
    public String written(VariantRecord variant) {
        return key.written().get(variant.settings().get(key.key()));
    }
}
