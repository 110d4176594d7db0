package dev.drydock.lab.controls;

import dev.drydock.record.Amount;
import dev.drydock.scenario.text.TreeLeaves;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A key to which a scenario gives a single value, or for which its sweep has named values.
 *
 * @param values the last is the present one
 * @param swept the key of the sweep in which it is written; empty if it is outside the sweep
 */
record WrittenKey(String path, List<String> values, String swept) {
    /** Ends the name of the variant that a control adds. The other variants stay, because names and bounds refer to their values. */
    static final String YOURS = " (yours)";

    /**
     * Returns the keys in the order of the file, without those that the sweep overrules or already shows as a curve.
     *
     * @param defaults count as written where the file leaves them out
     */
    static List<WrittenKey> in(YamlValue root, List<WrittenKey> defaults) {
        Map<String, YamlValue> sweep =
                root.under("sweep").map(YamlValue::entries).orElse(Map.of());
        List<String> overruled = new ArrayList<>(sweep.keySet());
        overruled.add("sweep");
        if (sweep.containsKey("points")) {
            parts(sweep.get("points"))
                    .forEach(point -> overruled.addAll(point.entries().keySet()));
        }
        // A load scales the arrivals, whatever their rate.
        overruled.addAll(Stream.concat(overruled.stream(), leaves(root).map(YamlValue::path))
                .filter(key -> key.endsWith(".traffic.load"))
                .map(key -> key.replace(".traffic.load", ".traffic.arrivals"))
                .toList());
        List<WrittenKey> all = new ArrayList<>();
        leaves(root)
                // A list of policies is a sweep, in which the options are part of the names.
                .filter(leaf -> !leaf.path().contains(".policy["))
                .forEach(leaf -> all.add(new WrittenKey(leaf.path(), List.of(text(leaf.path(), leaf)), "")));
        all.addAll(defaults.stream()
                .filter(key -> all.stream().noneMatch(written -> written.isWithin(key.path)))
                .toList());
        all.removeIf(each -> overruled.stream().anyMatch(each::isWithin));
        sweep.forEach((key, named) -> {
            if (!key.equals("points") && named.under("from").isEmpty()) {
                all.addAll(inSweep(key, named));
            }
        });
        return all;
    }

    private static List<WrittenKey> inSweep(String key, YamlValue named) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (YamlValue variant : named.entries().values()) {
            leaves(variant).forEach(leaf -> {
                String path = key + leaf.path().substring(variant.path().length());
                values.computeIfAbsent(path, any -> new ArrayList<>()).add(text(path, leaf));
            });
        }
        // Within blocks, a key that tells the variants apart is left alone.
        return values.entrySet().stream()
                .filter(each -> each.getKey().equals(key)
                        || each.getValue().stream().distinct().count() == 1)
                .map(each -> new WrittenKey(each.getKey(), each.getValue(), key))
                .toList();
    }

    private static Stream<YamlValue> parts(YamlValue value) {
        return TreeLeaves.parts(value, Integer.MAX_VALUE);
    }

    private static Stream<YamlValue> leaves(YamlValue value) {
        return TreeLeaves.scalars(value, Integer.MAX_VALUE);
    }

    private static String text(String path, YamlValue leaf) {
        return Amount.unambiguous(path, leaf.text().orElse(""));
    }

    private boolean isWithin(String key) {
        return (path + ".").startsWith(key + ".") || path.startsWith(key + "[");
    }

    boolean addsVariant() {
        return path.equals(swept);
    }

    /** Describes how its values differ from these. */
    String changeFrom(List<String> old) {
        if (old.size() == values.size()) {
            return old.getLast() + " → " + values.getLast();
        }
        return old.size() < values.size() ? values.getLast() + " added" : old.getLast() + " removed";
    }

    /** Returns the argument of {@code --set} that gives it a value. */
    String setting(YamlValue root, String value) {
        if (swept.isEmpty()) {
            return path + "=" + value;
        }
        List<String> variants = new ArrayList<>();
        boolean isNew = addsVariant();
        YamlValue named = root.entries().get("sweep").entries().get(swept);
        for (Map.Entry<String, YamlValue> each : named.entries().entrySet()) {
            YamlValue variant = each.getValue();
            if (!addsVariant() || !each.getKey().endsWith(YOURS)) {
                String place = addsVariant() ? "" : variant.path() + path.substring(swept.length());
                variants.add(YamlPrinter.flow(each.getKey()) + ": " + flow(variant, place, value));
                isNew &= !text(path, variant).equals(value);
            }
        }
        if (isNew) {
            variants.add(value + YOURS + ": " + value);
        }
        return "sweep." + swept + "={" + String.join(", ", variants) + "}";
    }

    /** Prints a value with another at one place in it. */
    private static String flow(YamlValue written, String place, String value) {
        if (written.isMap()) {
            return written.entries().entrySet().stream()
                    .map(each -> YamlPrinter.flow(each.getKey()) + ": " + flow(each.getValue(), place, value))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (written.isList()) {
            return parts(written).map(each -> flow(each, place, value)).collect(Collectors.joining(", ", "[", "]"));
        }
        String text = written.text().orElse("");
        return written.path().equals(place) ? value : written.isQuoted() ? YamlPrinter.flow(text) : text;
    }
}
