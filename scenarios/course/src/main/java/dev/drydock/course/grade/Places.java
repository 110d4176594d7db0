package dev.drydock.course.grade;

import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.YamlValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds values in the text of a rubric, so that an error can name their line. The file need not be valid. */
public record Places(Document document) {
    /** Returns the values of a key that has one or a list; none if the key is missing. */
    static List<YamlValue> under(YamlValue map, String key) {
        return map.under(key)
                .map(value -> value.isList() ? value.elements() : List.of(value))
                .orElse(List.of());
    }

    /** Returns the checks of all parts, in order. */
    List<YamlValue> checks() {
        return under(document.root(), "parts").stream()
                .flatMap(part -> under(part, "checks").stream())
                .toList();
    }

    /** Returns a word of a key at the top of the file. */
    public YamlValue of(String key, String word) {
        return find(document.root(), key, word).orElse(document.root());
    }

    /** Returns a word of a key in a check, or else in its part, or else at the top. If none has it, returns the check. */
    public YamlValue of(Check check, String key, String word) {
        YamlValue part = part(check);
        return Stream.of(of(check), part, document.root())
                .flatMap(map -> find(map, key, word).stream())
                .findFirst()
                .orElse(of(check));
    }

    /** Returns a whole check. */
    public YamlValue of(Check check) {
        return under(part(check), "checks").get(index(check, 1));
    }

    private YamlValue part(Check check) {
        return under(document.root(), "parts").get(index(check, 0));
    }

    private static int index(Check check, int level) {
        return Integer.parseInt(check.number().split("\\.", -1)[level]) - 1;
    }

    private static Optional<YamlValue> find(YamlValue map, String key, String word) {
        return under(map, key).stream()
                .filter(value -> value.text().equals(Optional.of(word)))
                .findFirst();
    }
}
