package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.form.ProxyPolicies;
import dev.drydock.scenario.text.Unknown;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Policies in command-line syntax: {@code random,power-of-d{d: 3}}. */
public final class PolicyList {
    private static final Pattern CHOICE = Pattern.compile("([\\w-]+)\\s*(\\{.*})?");
    private static final Pattern YAML = Pattern.compile("\\{\\s*([\\w-]+):\\s*(\\{.*})\\s*}");

    private PolicyList() {}

    /** Converts a list of policies to the syntax of scenario files, one element each. */
    public static List<String> of(String words, Collection<String> known) {
        return of(words, known, name -> ProxyPolicies.question(name).orElse(Unknown.question(name, known, "policies")));
    }

    /** Converts a list of leader policies. */
    static List<String> ofLeaders(String words, Collection<String> known) {
        return of(words, known, name -> Unknown.question(name, known, "leader-policies"));
    }

    /** Returns the names in a list, without options. */
    static List<String> names(String words) {
        return split(words).stream().map(PolicyList::nameOf).toList();
    }

    private static List<String> of(String words, Collection<String> known, UnaryOperator<String> hint) {
        List<String> policies = new ArrayList<>();
        for (String word : split(words)) {
            Matcher yaml = YAML.matcher(word);
            Matcher choice = CHOICE.matcher(yaml.matches() ? yaml.group(1) + yaml.group(2) : word);
            if (!choice.matches()) {
                throw new InputException("--policies: expected a name, or a name with options such as"
                        + " power-of-d{d: 3}, found '" + word + "'");
            }
            String name = choice.group(1);
            if (!known.contains(name)) {
                throw new InputException("--policies: unknown policy '" + name + "'" + hint.apply(name));
            }
            String options = choice.group(2);
            // YAML needs a blank after the colon, the command line does not.
            policies.add(options == null ? name : "{" + name + ": " + options.replaceAll(":(?=\\S)", ": ") + "}");
        }
        return policies;
    }

    /** Splits at commas outside braces. */
    private static List<String> split(String words) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int from = 0;
        for (int i = 0; i <= words.length(); i++) {
            char c = i == words.length() ? ',' : words.charAt(i);
            depth += "{[".indexOf(c) >= 0 ? 1 : "}]".indexOf(c) >= 0 ? -1 : 0;
            if ((c == ',' && depth <= 0) || i == words.length()) {
                parts.add(words.substring(from, i).strip());
                from = i + 1;
            }
        }
        return parts;
    }

    /** Name of a policy without its options. */
    public static String nameOf(String policy) {
        Matcher yaml = YAML.matcher(policy);
        return yaml.matches() ? yaml.group(1) : policy.replaceAll("[\\s{].*", "");
    }

    /** Formats a policy for a command line, without unnecessary blanks. */
    public static String compact(String policy) {
        Matcher yaml = YAML.matcher(policy.strip());
        String word = yaml.matches() ? yaml.group(1) + yaml.group(2) : policy;
        return word.replaceAll("\\s+", "");
    }
}
