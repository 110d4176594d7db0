package dev.drydock.manifest.compose;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Target;
import dev.drydock.manifest.ValueInFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The value at one position of a project, or nothing. Invalid values were reported when the file was checked; here they
 * count as missing.
 *
 * @param spot where it begins; for a missing value, where the nearest enclosing one begins
 * @param tree empty for a missing value
 */
record Part(Findings findings, Spot spot, String path, Optional<Tree> tree) implements ValueInFile {

    static Part of(Findings findings, Tree.Entry entry, String path) {
        return new Part(findings, entry.key(), path, some(entry.value()));
    }

    private static Optional<Tree> some(Tree tree) {
        return Optional.of(tree).filter(each -> !(each instanceof Tree.Nothing || each instanceof Tree.Marked));
    }

    boolean isThere() {
        return tree.isPresent();
    }

    /** The value of a key of this map. */
    Part at(String key) {
        Tree.Entry entry = tree.isPresent() && tree.get() instanceof Tree.Keys keys
                ? keys.entries().get(key)
                : null;
        String below = pathOf(key);
        return entry == null ? new Part(findings, spot, below, Optional.empty()) : of(findings, entry, below);
    }

    /** True if this is a map with the key, even without a value. */
    boolean has(String key) {
        return tree.isPresent()
                && tree.get() instanceof Tree.Keys keys
                && keys.entries().containsKey(key);
    }

    /** The value of each key of this map; empty for anything else. */
    Map<String, Part> keys() {
        Map<String, Part> parts = new LinkedHashMap<>();
        if (tree.isPresent() && tree.get() instanceof Tree.Keys keys) {
            keys.entries().forEach((key, entry) -> parts.put(key, of(findings, entry, path + "." + key)));
        }
        return parts;
    }

    /** The elements of a list; a single text counts as a list of one; empty for anything else. */
    List<Part> elements() {
        List<Part> parts = new ArrayList<>();
        if (tree.isPresent() && tree.get() instanceof Tree.Items items) {
            for (Tree each : items.all()) {
                parts.add(new Part(findings, each.spot(), path + "[" + parts.size() + "]", some(each)));
            }
        } else if (text().isPresent()) {
            parts.add(this);
        }
        return parts;
    }

    /** The names in a list, or the keys of a map, with their positions. */
    Map<String, Part> names() {
        if (tree.isPresent() && tree.get() instanceof Tree.Keys) {
            return keys();
        }
        Map<String, Part> names = new LinkedHashMap<>();
        elements().forEach(each -> each.text().ifPresent(name -> names.putIfAbsent(name, each)));
        return names;
    }

    Optional<String> text() {
        return tree.filter(Tree.Text.class::isInstance).map(text -> ((Tree.Text) text).text());
    }

    /** True if it contains a variable without a value. */
    boolean isUnset() {
        return tree.isPresent()
                && tree.get() instanceof Tree.Text text
                && !text.unset().isEmpty();
    }

    /** A text that is not blank. */
    Optional<String> word() {
        return text().map(String::strip).filter(text -> !text.isEmpty());
    }

    boolean truth(boolean otherwise) {
        return word().filter(Scalars::isTruth).map(Scalars::truth).orElse(otherwise);
    }

    /** A duration in nanoseconds; a number without a unit is in seconds. */
    OptionalLong duration() {
        return amount(text -> {
            OptionalLong seconds = Amounts.whole(text);
            return seconds.isPresent()
                    ? OptionalLong.of(Math.multiplyExact(Math.min(seconds.getAsLong(), 1_000_000_000L), 1_000_000_000L))
                    : Amounts.duration(text);
        });
    }

    OptionalLong size() {
        return amount(Amounts::size);
    }

    OptionalLong whole() {
        return amount(Amounts::whole);
    }

    OptionalLong cpuMillis() {
        return amount(Amounts::cpuMillis);
    }

    Optional<Double> number() {
        return word().flatMap(Amounts::number).map(Number::doubleValue);
    }

    private OptionalLong amount(Function<String, OptionalLong> parser) {
        return word().map(parser).orElse(OptionalLong.empty());
    }

    /** The whole number here. One that is out of range is reported, and counts as missing. */
    int whole(int least, int most, int otherwise) {
        OptionalLong value = whole();
        return value.isPresent() && checkRange(value.getAsLong(), least, most) ? (int) value.getAsLong() : otherwise;
    }

    /** One of several words; any other is reported. */
    <T> T choice(Map<String, T> words, T otherwise) {
        Optional<String> word = word();
        return word.isEmpty() || isUnset() ? otherwise : lookUp(word.get(), words, otherwise);
    }

    @Override
    public void error(String text) {
        findings.error(spot, path, text);
    }

    /** Reports something that can be read here but that Docker rejects. */
    void refused(String text) {
        findings.refused(spot, path, text);
    }

    /** Reports something that can be read here but that one target rejects. */
    void refused(Target by, String text) {
        findings.refused(by, spot, path, text);
    }

    void warn(String text) {
        findings.warn(spot, path, text);
    }

    void warn(String text, Concern concern) {
        findings.warn(spot, path, text, concern);
    }
}
