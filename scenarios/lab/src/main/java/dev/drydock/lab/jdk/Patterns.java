package dev.drydock.lab.jdk;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Stand-ins for what TeaVM's regular expressions lack; named groups are compiled as numbered ones. */
final class Patterns {
    /** Names of the groups, by the pattern that was compiled; the first has number 1. */
    private static final Map<String, List<String>> NAMES = new HashMap<>();

    /** The parts of the category N, which TeaVM lacks; for use in brackets. */
    private static final String NUMBERS = "\\p{Nd}\\p{Nl}\\p{No}";

    private Patterns() {}

    static Pattern compile(String text) {
        return compile(text, 0);
    }

    static Pattern compile(String text, int flags) {
        String known = text.replace("\\p{N}", NUMBERS);
        return Pattern.compile(known.contains("(?<") ? numbered(known) : known, flags);
    }

    static String group(Matcher matcher, String name) {
        return matcher.group(1 + NAMES.get(matcher.pattern().pattern()).indexOf(name));
    }

    static Stream<MatchResult> results(Matcher matcher) {
        List<MatchResult> results = new ArrayList<>();
        matcher.reset();
        while (matcher.find()) {
            results.add(matcher.toMatchResult());
        }
        return results.stream();
    }

    @SuppressWarnings("JdkObsolete") // TeaVM's matcher takes only a StringBuffer.
    static String replaceAll(Matcher matcher, Function<MatchResult, String> replacement) {
        StringBuffer text = new StringBuffer();
        matcher.reset();
        while (matcher.find()) {
            matcher.appendReplacement(text, replacement.apply(matcher.toMatchResult()));
        }
        return matcher.appendTail(text).toString();
    }

    private static String numbered(String text) {
        StringBuilder numbered = new StringBuilder();
        List<String> names = new ArrayList<>();
        boolean inClass = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            numbered.append(c);
            if (c == '\\') {
                i++;
                if (text.startsWith("k<", i)) {
                    int end = text.indexOf('>', i);
                    numbered.append(1 + names.indexOf(text.substring(i + 2, end)));
                    i = end;
                } else {
                    numbered.append(text.charAt(i));
                }
            } else if (c == '[' || c == ']') {
                inClass = c == '[';
            } else if (c == '(' && !inClass) {
                if (text.startsWith("?<", i + 1) && Character.isLetter(text.charAt(i + 3))) {
                    int end = text.indexOf('>', i);
                    names.add(text.substring(i + 3, end));
                    i = end;
                } else if (text.charAt(i + 1) != '?') {
                    names.add("");
                }
            }
        }
        NAMES.put(numbered.toString(), names);
        return numbered.toString();
    }
}
