package dev.drydock.scenario.combined;

import dev.drydock.check.schedule.Dice;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Draws YAML texts from rules. A rule is {@code name = text}; indented lines continue it, and {@code #} starts a line of comment.
 *
 * <pre>{@code
 * (a|b|)      one of these, each equally likely
 * <a>         a, one time in three
 * $name       a text drawn from that rule, or the value of that variable
 * !name=a;    draws a now, as the value of a variable
 * ~           a line break
 * }</pre>
 *
 * Commas that separate nothing are removed.
 */
public final class Grammar {
    /** Its usual table is slow to fill, which it is whenever a server comes or goes. */
    private static final String SMALL_MAGLEV = "{ maglev: { tableSize: 251 } }";

    private final Map<String, String> rules = new TreeMap<>();

    /** A text, the rules that it was drawn from, and how many optional parts it took. */
    public record Drawn(String text, Set<String> rules, int optionalParts) {}

    Grammar(String source) {
        for (String rule :
                source.replaceAll("(?m)^#.*\n", "").replaceAll("\n +", " ").split("\n+", -1)) {
            if (!rule.isBlank()) {
                String[] sides = rule.split(" = ", 2);
                rules.put(sides[0], sides[1]);
            }
        }
    }

    /** Reads the rules of these resources, and adds {@code policy} and {@code placement}. */
    public static Grammar of(String... resources) throws IOException {
        StringBuilder source = new StringBuilder(
                rule("policy", Combination.PROTOCOLS.policies().keySet()).replace("maglev", SMALL_MAGLEV)
                        + rule("placement", Combination.PROTOCOLS.placements().keySet()));
        for (String resource : resources) {
            try (InputStream in = Grammar.class.getResourceAsStream(resource)) {
                source.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return new Grammar(source.toString());
    }

    private static String rule(String name, Set<String> choices) {
        return name + " = (" + String.join("|", new TreeSet<>(choices)) + ")\n";
    }

    Set<String> rules() {
        return rules.keySet();
    }

    public Drawn draw(String rule, long seed) {
        return draw(rule, seed, Set.of());
    }

    /** Draws the same text without some of its optional parts, which are numbered from 0. */
    public Drawn draw(String rule, long seed, Set<Integer> without) {
        Drawing drawing = new Drawing(new Dice(seed), without);
        return new Drawn(tidy(drawing.named(rule)) + "\n", drawing.used, drawing.optionalParts);
    }

    /** Removes the spaces and commas that separate nothing, and breaks the lines. */
    static String tidy(String text) {
        return text.replaceAll(" +", " ")
                .replaceAll("( ?,)+", ",")
                .replaceAll("([{\\[]) ?,", "$1")
                .replaceAll(",( ?[}\\]])", "$1")
                .replaceAll("( ?[~\n] ?)+", "\n");
    }

    private final class Drawing {
        private final Dice dice;
        private final Map<String, String> variables = new HashMap<>();
        private final Set<String> used = new TreeSet<>();

        private final Set<Integer> without;
        private int optionalParts;

        Drawing(Dice dice, Set<Integer> without) {
            this.without = without;
            this.dice = dice;
        }

        String named(String name) {
            if (variables.containsKey(name)) {
                return variables.get(name);
            }
            if (!rules.containsKey(name)) {
                throw new IllegalArgumentException("there is no rule or variable '" + name + "'");
            }
            used.add(name);
            return expanded(rules.get(name));
        }

        private String optional(String text) {
            return without.contains(optionalParts++) ? "" : text;
        }

        private String expanded(String text) {
            StringBuilder result = new StringBuilder();
            int at = 0;
            while (at < text.length()) {
                int end = end(text, at);
                String part = text.substring(at, end);
                switch (part.charAt(0)) {
                    case '(' -> {
                        List<String> choices = choices(inside(part));
                        result.append(expanded(choices.get(dice.below(choices.size()))));
                    }
                    case '<' -> result.append(dice.below(3) == 0 ? optional(expanded(inside(part))) : "");
                    case '$' -> result.append(named(part.substring(1)));
                    case '!' -> {
                        String[] sides = inside(part).split("=", 2);
                        variables.put(sides[0], expanded(sides[1]));
                    }
                    default -> result.append(part);
                }
                at = end;
            }
            return result.toString();
        }
    }

    private static String inside(String part) {
        return part.substring(1, part.length() - 1);
    }

    private static List<String> choices(String text) {
        List<String> choices = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < text.length(); at = end(text, at)) {
            if (text.charAt(at) == '|') {
                choices.add(text.substring(from, at));
                from = at + 1;
            }
        }
        choices.add(text.substring(from));
        return choices;
    }

    /** Returns the index after the name, bracket or single character that begins at an index. */
    private static int end(String text, int start) {
        int at = start + 1;
        if (text.charAt(start) == '$') {
            while (at < text.length() && (Character.isLetter(text.charAt(at)) || text.charAt(at) == '-')) {
                at++;
            }
            return at;
        }
        int bracket = "(<!".indexOf(text.charAt(start));
        if (bracket < 0) {
            return at;
        }
        while (text.charAt(at) != ")>;".charAt(bracket)) {
            at = end(text, at);
        }
        return at + 1;
    }
}
