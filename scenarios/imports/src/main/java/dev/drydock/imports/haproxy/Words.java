package dev.drydock.imports.haproxy;

import dev.drydock.imports.draft.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits lines into words: quotes, escapes, comments and variables (sections 2.2 and 2.3 of the manual). */
final class Words {
    private static final int MOST_EXPANDED = 4 << 20;
    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:([A-Za-z_.]\\w*+)|\\{([A-Za-z_.]\\w*+)(\\[\\*])?(?:-([^}]*+))?})");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x(\\p{XDigit}{2})|([ \t#\\\\'\"$]))");

    private final Map<String, String> variables;
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean quoted;
    private boolean lacksVariable;
    private long expanded;

    Words(Map<String, String> variables) {
        this.variables = variables;
    }

    /** Returns the directive of a line, if it has one. */
    Optional<Line> split(String text, Place place) {
        words.clear();
        lacksVariable = false;
        Matcher escape = ESCAPE.matcher(text);
        char quote = 0;
        for (int at = 0; at < text.length() && (quote != 0 || text.charAt(at) != '#'); at++) {
            char next = text.charAt(at);
            if (next == '\\'
                    && quote != '\''
                    && escape.region(at, text.length()).lookingAt()) {
                word.append(
                        escape.group(1) == null ? text.charAt(at + 1) : (char) Integer.parseInt(escape.group(1), 16));
                at = escape.end() - 1;
            } else if (quote == 0 ? next == '"' || next == '\'' : next == quote) {
                quote = quote == 0 ? next : 0;
                quoted = true;
            } else if (next == '$' && quote == '"') {
                at = expand(VARIABLE.matcher(text).region(at, text.length()), place) - 1;
            } else {
                add(next, quote == 0);
            }
        }
        if (quote != 0) {
            throw place.error("a quote must be closed on the same line");
        }
        add(' ', true);
        return words.stream().findFirst().map(name -> new Line("", words, place, lacksVariable).shifted(name));
    }

    private void add(char next, boolean splits) {
        if (!splits || !Character.isWhitespace(next)) {
            word.append(next);
        } else if (quoted || !word.isEmpty()) {
            words.add(word.toString());
            word.setLength(0);
            quoted = false;
        }
    }

    private int expand(Matcher variable, Place place) {
        if (!variable.lookingAt()) {
            throw place.error("a $ in double quotes must begin a variable, such as ${NAME}; write \\$ for the sign");
        }
        String name = variable.group(variable.group(1) == null ? 2 : 1);
        String value = name.equals(".LINE") ? "" + place.line() : variables.get(name);
        if (value == null) {
            lacksVariable = true;
            value = variable.group(4) == null ? "" : variable.group(4);
        }
        expanded += value.length();
        if (expanded > MOST_EXPANDED) {
            throw place.error("variables must expand to at most 4 MiB in all");
        }
        value.chars().forEach(next -> add((char) next, variable.start(3) >= 0));
        return variable.end();
    }
}
