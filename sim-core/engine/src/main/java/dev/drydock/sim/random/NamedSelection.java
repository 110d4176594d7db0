package dev.drydock.sim.random;

import dev.drydock.protocol.balance.Randomness;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects some of several numbered things by texts: a name, or a random part of what a name means, drawn each time:
 * {@code 3 of all}, {@code 10% of a}.
 *
 * @param kind what the things are, in the plural, for messages
 * @param size number of things; they are numbered from 0
 * @param pool the numbers that a name means, ascending and at least one; may reject a name with an
 *     IllegalArgumentException for the user
 */
public record NamedSelection(String kind, int size, Function<String, List<Integer>> pool) {
    private static final Pattern SOME = Pattern.compile("([0-9]+(?:\\.[0-9]+)?%?) +of +(.+)");

    /**
     * Checks that each text selects something.
     *
     * @throws IllegalArgumentException with a sentence for the user if a text does not
     */
    public void require(List<String> texts) {
        for (String text : texts) {
            Matcher some = SOME.matcher(text);
            int there = pool.apply(some.matches() ? some.group(2) : text).size();
            if (some.matches() && count(some.group(1), there) > there) {
                throw new IllegalArgumentException(
                        "'" + text + "' asks for more " + kind + " than the " + there + " that exist");
            }
        }
    }

    /** Returns true if a text asks for a random part. */
    public static boolean isDrawn(String text) {
        return SOME.matcher(text).matches();
    }

    /** Returns the numbers that the texts select, ascending and without duplicates. */
    public List<Integer> select(List<String> texts, Randomness random) {
        boolean[] meant = new boolean[size];
        for (String text : texts) {
            Matcher some = SOME.matcher(text);
            List<Integer> from = new ArrayList<>(pool.apply(some.matches() ? some.group(2) : text));
            int count = some.matches() ? count(some.group(1), from.size()) : from.size();
            // The first steps of a Fisher-Yates shuffle.
            for (int i = 0; i < count; i++) {
                int drawn = count == from.size() ? i : i + random.nextInt(from.size() - i);
                meant[from.get(drawn)] = true;
                from.set(drawn, from.get(i));
            }
        }
        List<Integer> numbers = new ArrayList<>();
        for (int number = 0; number < size; number++) {
            if (meant[number]) {
                numbers.add(number);
            }
        }
        return numbers;
    }

    private int count(String text, int of) {
        if (!text.endsWith("%")) {
            BigDecimal count = new BigDecimal(text);
            if (count.stripTrailingZeros().scale() > 0 || count.precision() > 9) {
                throw new IllegalArgumentException("'" + text + "' is not a number of " + kind);
            }
            return count.intValueExact();
        }
        double share = Double.parseDouble(text.substring(0, text.length() - 1)) / 100;
        if (share > 1) {
            throw new IllegalArgumentException("a share of " + kind + " must be at most 100%, not " + text);
        }
        return (int) Math.round(share * of);
    }
}
