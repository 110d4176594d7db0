package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.Omission;
import dev.drydock.manifest.ValueInFile;
import dev.drydock.scenario.text.TextPosition;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A value at one position of an object, which may be missing. Reading a key marks it as used. */
final class Part implements ValueInFile {
    private static final long LONGEST_SECONDS = 300_000_000L;
    private static final long SECOND = 1_000_000_000L;

    private final ObjectFindings objectFindings;
    /** Null if only the position is known. */
    private final YamlValue nearest;

    private final Optional<TextPosition> place;
    private final boolean present;
    private final String path;

    private Part(ObjectFindings objectFindings, YamlValue nearest, boolean present, String path) {
        this(objectFindings, nearest, Optional.empty(), present, path);
    }

    private Part(
            ObjectFindings objectFindings,
            YamlValue nearest,
            Optional<TextPosition> place,
            boolean present,
            String path) {
        this.objectFindings = objectFindings;
        this.nearest = nearest;
        this.place = place;
        this.present = present;
        this.path = path;
    }

    /** The whole object. */
    static Part root(ObjectFindings objectFindings, YamlValue value) {
        return new Part(objectFindings, value, true, value.path());
    }

    /** The same position without its value, which would keep the whole object in memory. */
    Part emptied() {
        return new Part(objectFindings, null, Optional.of(place()), false, path);
    }

    TextPosition place() {
        return place.orElseGet(() -> nearest.place());
    }

    boolean isPresent() {
        return present;
    }

    @Override
    public String path() {
        return path;
    }

    ObjectFindings objectFindings() {
        return objectFindings;
    }

    /** The value of a key; missing if the key is missing or has no value. */
    Part at(String key) {
        String below = pathOf(key);
        objectFindings.ask(below);
        return present
                ? nearest.under(key)
                        .filter(value -> !value.isNothing())
                        .map(value -> new Part(objectFindings, value, true, below))
                        .orElseGet(() -> new Part(objectFindings, nearest, false, below))
                : new Part(objectFindings, nearest, place, false, below);
    }

    boolean isList() {
        return present && nearest.isList();
    }

    boolean isEmptyMap() {
        return present && nearest.isMap() && nearest.entries().isEmpty();
    }

    /** The elements of a list. */
    List<Part> each() {
        List<Part> parts = new ArrayList<>();
        if (present) {
            nearest.elements()
                    .forEach(value -> parts.add(new Part(objectFindings, value, !value.isNothing(), value.path())));
        }
        return parts;
    }

    /** Marks each entry of a map as used, and passes it on. */
    void entries(BiConsumer<String, Part> to) {
        if (present) {
            nearest.entries().keySet().forEach(key -> to.accept(key, at(key)));
        }
    }

    /** Marks everything below as used. */
    Part used() {
        entries((key, part) -> part.used());
        each().forEach(Part::used);
        return this;
    }

    /** A text; empty if the value is missing. A template in it is an error. */
    Optional<String> text() {
        Optional<String> text = present ? nearest.text() : Optional.empty();
        if (text.isPresent() && text.get().contains("{{")) {
            error(Templates.REASON);
            return Optional.empty();
        }
        return text;
    }

    /** Like {@link #text()}, but numbers and truth values are in their usual notation. */
    Optional<String> canonical() {
        return text().flatMap(text -> YamlScalars.canonical(nearest));
    }

    String text(String otherwise) {
        return text().orElse(otherwise);
    }

    /** The texts of a list. */
    List<String> texts() {
        return each().stream().flatMap(part -> part.text().stream()).toList();
    }

    /** The texts of a map; empty for keys without a value. */
    SortedMap<String, String> map() {
        SortedMap<String, String> map = new TreeMap<>();
        entries((key, part) -> (part.present ? part.text() : Optional.of("")).ifPresent(text -> map.put(key, text)));
        return map;
    }

    /** A whole number in the range of an int; empty if the value is missing or the type check has rejected it. */
    OptionalInt whole() {
        OptionalLong read = text().map(YamlScalars::whole).orElse(OptionalLong.empty());
        return read.isPresent() && checkRange(read.getAsLong(), Integer.MIN_VALUE, Integer.MAX_VALUE)
                ? OptionalInt.of((int) read.getAsLong())
                : OptionalInt.empty();
    }

    /** A whole number of at least {@code least}. */
    int whole(int otherwise, int least) {
        int number = whole().orElse(otherwise);
        if (number < least) {
            error("must be at least " + least + ", not " + number);
            return otherwise;
        }
        return number;
    }

    /** A number of seconds, in nanoseconds. */
    long seconds(long otherwise) {
        int seconds = whole((int) otherwise, 0);
        return Math.min(seconds, LONGEST_SECONDS) * SECOND;
    }

    boolean truth() {
        return text().filter(text -> text.matches("(?i)true|yes|on|y")).isPresent();
    }

    /** An amount of at least 0. */
    Optional<ResourceQuantity> quantity() {
        Optional<ResourceQuantity> quantity = canonical().flatMap(ResourceQuantity::parse);
        if (quantity.filter(ResourceQuantity::isNegative).isPresent()) {
            error("an amount must be at least 0, not " + nearest.described());
            return Optional.empty();
        }
        return quantity;
    }

    /** One of these words; {@code otherwise} if the value is missing, or an empty text that is not one of them. */
    <T> T choice(Map<String, T> words, T otherwise) {
        Optional<String> word = text().filter(text -> !text.isEmpty() || words.containsKey(text));
        return word.isEmpty() ? otherwise : lookUp(word.get(), words, otherwise);
    }

    @Override
    public void error(String text) {
        objectFindings.report(Finding.Kind.ERROR, place(), path, text);
    }

    void warn(String text) {
        objectFindings.report(Finding.Kind.WARNING, place(), path, text);
    }

    /** Warns, also beside every answer with this concern; the text must make sense without its position. */
    void warn(String text, Concern concern) {
        objectFindings.warn(place(), path, Omission.warning(text, concern));
    }

    /** Reports that this is not simulated, which can change an answer. */
    void ignored(String text, Omission omission) {
        objectFindings.ignore(place(), path, text, Optional.of(omission));
    }

    /** Reports that this is not simulated, which cannot change any answer. */
    void harmless(String text) {
        objectFindings.ignore(place(), path, text, Optional.empty());
    }

    /** The value as it is written, without marking anything as used. */
    Optional<YamlValue> written() {
        return present ? Optional.of(nearest) : Optional.empty();
    }

    /** Reports every key below that was not used. */
    void reportUnused() {
        objectFindings.reportUnused(nearest);
    }
}
