package dev.drydock.scenario.data;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * One JSON object per line, as k6, vegeta and nginx write them. Nested keys are joined by dots: {@code data.value}.
 * Jackson is not used, because the lab page does not contain it, and because nginx by default writes escapes that are
 * not JSON.
 */
final class JsonLines implements Log.Format {
    private static final int DEEPEST = 32;

    /** Recognises the format by the first lines of a file. */
    static Optional<Log.Format> of(List<String> start) {
        JsonLines format = new JsonLines();
        long records = start.stream()
                .filter(line -> format.split(line, (name, value) -> {}))
                .count();
        return records > 0 && 3 * records >= start.size() ? Optional.of(format) : Optional.empty();
    }

    @Override
    public boolean split(String line, BiConsumer<String, String> field) {
        Parser parser = new Parser(line, field, false);
        parser.take('[');
        if (!parser.take('{') || !parser.members("", 0)) {
            return false;
        }
        return (parser.take(',') || parser.take(']') || parser.at == line.length()) && parser.at == line.length();
    }

    /** Passes on all values of one document, with the elements of arrays named by their index; false if it is malformed. */
    static boolean document(String text, BiConsumer<String, String> field) {
        Parser parser = new Parser(text, field, true);
        return parser.value("", 0) && text.substring(parser.at).isBlank();
    }

    @Override
    public String record() {
        return "a whole JSON object";
    }

    /** Reads one line; its methods return false or null at an error. */
    private static final class Parser {
        private final String line;
        private final BiConsumer<String, String> field;
        private final boolean withArrays;
        private int at;

        Parser(String line, BiConsumer<String, String> field, boolean withArrays) {
            this.withArrays = withArrays;
            this.line = line;
            this.field = field;
        }

        boolean take(char expected) {
            while (at < line.length() && line.charAt(at) <= ' ') {
                at++;
            }
            boolean found = at < line.length() && line.charAt(at) == expected;
            at += found ? 1 : 0;
            return found;
        }

        /** Reads the rest of an object; a null prefix skips it. */
        boolean members(String prefix, int depth) {
            if (take('}')) {
                return true;
            }
            do {
                String key = take('"') ? string() : null;
                if (key == null || !take(':') || !value(name(prefix, key), depth)) {
                    return false;
                }
            } while (take(','));
            return take('}');
        }

        private static String name(String prefix, String key) {
            if (prefix == null || prefix.length() + key.length() > 200) {
                return null;
            }
            return prefix.isEmpty() ? key : prefix + "." + key;
        }

        private boolean value(String name, int depth) {
            if (take('{')) {
                return depth < DEEPEST && members(name, depth + 1);
            }
            if (take('[')) {
                return depth < DEEPEST && elements(withArrays ? name : null, depth + 1);
            }
            String value = take('"') ? string() : word();
            if (value != null && name != null) {
                field.accept(name, value.strip());
            }
            return value != null;
        }

        private boolean elements(String prefix, int depth) {
            if (take(']')) {
                return true;
            }
            int index = 0;
            do {
                if (!value(name(prefix, Integer.toString(index++)), depth)) {
                    return false;
                }
            } while (take(','));
            return take(']');
        }

        /** Reads the rest of a string. Only slashes are unescaped: dates have them, and no other text is used. */
        private String string() {
            int from = at;
            boolean escapes = false;
            while (at < line.length() && line.charAt(at) != '"') {
                boolean escape = line.charAt(at) == '\\';
                escapes |= escape;
                at += escape ? 2 : 1;
            }
            if (at >= line.length()) {
                return null;
            }
            String text = line.substring(from, at++);
            return escapes ? text.replace("\\/", "/").replace("\\u002B", "+") : text;
        }

        private String word() {
            int from = at;
            while (at < line.length() && ",}]\"".indexOf(line.charAt(at)) < 0) {
                at++;
            }
            return line.substring(from, at);
        }
    }
}
