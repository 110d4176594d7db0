package dev.drydock.scenario;

import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.Quantity;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Compares choices with options, such as {@code peak-ewma {decay: 1s}}, however they are spelled. A stored scenario lists
 * all options, and in its own units, while its expectations stay as the user wrote them.
 */
final class WrittenOptions {
    private static final List<Function<String, Object>> READINGS = List.of(
            Forms.NUMBER.parse()::apply,
            Forms.LOAD.parse()::apply,
            text -> Quantity.DURATION.print(Quantity.DURATION.parse(text)),
            text -> Quantity.SIZE.print(Quantity.SIZE.parse(text)),
            text -> Forms.RATE.parse().apply(text) + "/s");

    private WrittenOptions() {}

    /** Returns true if a choice has the wanted name and all the wanted options. */
    static boolean include(String choice, String wanted) {
        int brace = wanted.indexOf(" {");
        return brace > 0
                && wanted.endsWith("}")
                && choice.startsWith(wanted.substring(0, brace + 2))
                && options(choice.substring(brace)).containsAll(options(wanted.substring(brace)));
    }

    /** Returns each key with its value; options within options are listed like the others. */
    private static List<List<Object>> options(String text) {
        return Arrays.stream(text.split("[{},]", -1))
                .filter(option -> !option.isBlank())
                .map(option -> Arrays.stream(option.split(":|\\.\\.", -1))
                        .map(word -> meaning(word.strip()))
                        .toList())
                .toList();
    }

    private static Object meaning(String word) {
        for (Function<String, Object> reading : READINGS) {
            try {
                return reading.apply(word);
            } catch (IllegalArgumentException e) {
                // It is of another kind.
            }
        }
        return word;
    }
}
