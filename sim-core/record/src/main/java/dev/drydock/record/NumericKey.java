package dev.drydock.record;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A swept key whose values are all numbers of one kind. Maps count as numbers if they are equal except for one number,
 * such as <code>{poisson: 100/s}</code> and <code>{poisson: 200/s}</code>.
 *
 * @param inner the name of that number in the map; empty if the values are plain numbers
 * @param numbers by the text of each value
 * @param written the text of each number, by the text of its value
 */
public record NumericKey(
        String key, String inner, Amount.Kind kind, Map<String, Double> numbers, Map<String, String> written) {
    private static final Pattern ENTRY = Pattern.compile("([\\w-]+): ([^,{}\\[\\]]+)(?=[,}])");

    /** Reads the numeric keys from the settings of variants, sorted. Reports take them from {@link RunSetup#numbers}. */
    public static List<NumericKey> read(List<? extends Map<String, String>> settings) {
        return VariantNames.keys(settings).stream()
                .flatMap(key -> of(settings, key).stream())
                .toList();
    }

    /** Returns a variant's number; empty if the variant does not set the key. */
    public Optional<Double> of(VariantRecord variant) {
        return Optional.ofNullable(variant.settings().get(key)).map(numbers::get);
    }

    private static Optional<NumericKey> of(List<? extends Map<String, String>> settings, String key) {
        List<String> texts = settings.stream()
                .map(variant -> variant.get(key))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        return texts.getFirst().startsWith("{") ? ofMaps(key, texts) : of(key, "", texts, texts);
    }

    private static Optional<NumericKey> ofMaps(String key, List<String> maps) {
        List<NumericKey> found = new ArrayList<>();
        String first = maps.getFirst();
        for (Matcher entry = ENTRY.matcher(first); entry.find(); ) {
            String before = first.substring(0, entry.start(2));
            String after = first.substring(entry.end(2));
            int around = before.length() + after.length();
            if (maps.stream().allMatch(map -> map.length() > around && map.startsWith(before) && map.endsWith(after))) {
                List<String> between = maps.stream()
                        .map(map -> map.substring(before.length(), map.length() - after.length()))
                        .toList();
                of(key, entry.group(1), maps, between).ifPresent(found::add);
            }
        }
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static Optional<NumericKey> of(String key, String inner, List<String> values, List<String> texts) {
        List<Amount> amounts = texts.stream()
                .flatMap(text -> Amount.parse(Amount.unambiguous(inner.isEmpty() ? key : inner, text)).stream())
                .toList();
        Amount.Kind kind = amounts.stream()
                .map(Amount::kind)
                .filter(each -> each != Amount.Kind.COUNT)
                .findFirst()
                .orElse(Amount.Kind.COUNT);
        if (amounts.size() < texts.size() || !amounts.stream().allMatch(amount -> fits(amount, kind))) {
            return Optional.empty();
        }
        Map<String, Double> numbers = new LinkedHashMap<>();
        Map<String, String> written = new LinkedHashMap<>();
        for (int i = 0; i < values.size(); i++) {
            numbers.put(values.get(i), amounts.get(i).value());
            written.put(values.get(i), texts.get(i));
        }
        return Optional.of(new NumericKey(key, inner, kind, numbers, written));
    }

    /** A zero needs no unit, and a share can be written as a fraction. */
    private static boolean fits(Amount amount, Amount.Kind kind) {
        return amount.kind() == kind
                || (amount.kind() == Amount.Kind.COUNT && (amount.value() == 0 || kind == Amount.Kind.SHARE));
    }
}
