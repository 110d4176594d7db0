package dev.drydock.report.text;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;

/**
 * Writes trees of maps, lists, arrays, texts, numbers, truth values and null as JSON. Entries keep their order. NaN and
 * infinite numbers, which JSON lacks, become texts.
 */
public final class JsonText {
    private static final String HEX = "0123456789ABCDEF";

    private final StringBuilder out = new StringBuilder();
    private final boolean indented;
    private final boolean inScript;
    private int depth;

    private JsonText(boolean indented, boolean inScript) {
        this.indented = indented;
        this.inScript = inScript;
    }

    /** Returns the tree on one line. It is safe inside a script element, because it contains no {@code <}. */
    public static String inScript(Object tree) {
        JsonText json = new JsonText(false, true);
        json.write(tree);
        return json.out.toString();
    }

    /** Returns the tree on one line, without a line break at the end. */
    public static String line(Object tree) {
        JsonText json = new JsonText(false, false);
        json.write(tree);
        return json.out.toString();
    }

    /** Returns the tree on several lines, without a line break at the end. */
    static String indented(Object tree) {
        JsonText json = new JsonText(true, false);
        json.write(tree);
        return json.out.toString();
    }

    private void write(Object value) {
        switch (value) {
            case null -> out.append("null");
            case BigDecimal number -> out.append(number.toPlainString());
            case Long number -> out.append(number.longValue());
            case String text -> quote(text);
            case Double number when !Double.isFinite(number) -> quote(number.toString());
            case Number number -> out.append(number);
            case Boolean truth -> out.append(truth);
            case Map<?, ?> map -> writeMap(map);
            case Iterable<?> list -> writeList(list.iterator());
            case long[] numbers -> writeList(Arrays.stream(numbers).iterator());
            case double[] numbers -> writeList(Arrays.stream(numbers).iterator());
            default ->
                throw new IllegalArgumentException("JSON trees hold maps, lists, texts, numbers and truth values, not "
                        + value.getClass().getName());
        }
    }

    private void writeMap(Map<?, ?> map) {
        out.append('{');
        depth++;
        String separator = "";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            out.append(separator);
            breakLine();
            quote(entry.getKey().toString());
            out.append(indented ? " : " : ":");
            write(entry.getValue());
            separator = ",";
        }
        depth--;
        if (map.isEmpty()) {
            out.append(indented ? " " : "");
        } else {
            breakLine();
        }
        out.append('}');
    }

    private void writeList(Iterator<?> values) {
        String space = indented ? " " : "";
        out.append('[').append(space);
        while (values.hasNext()) {
            write(values.next());
            if (values.hasNext()) {
                out.append(',').append(space);
            } else {
                out.append(space);
            }
        }
        out.append(']');
    }

    private void breakLine() {
        if (indented) {
            out.append('\n').append("  ".repeat(depth));
        }
    }

    private void quote(String text) {
        out.append('"');
        int done = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\' || (c == '<' && inScript)) {
                out.append(text, done, i);
                escape(c);
                done = i + 1;
            }
        }
        out.append(text, done, text.length()).append('"');
    }

    private void escape(char c) {
        out.append('\\');
        switch (c) {
            case '"', '\\' -> out.append(c);
            case '\b' -> out.append('b');
            case '\f' -> out.append('f');
            case '\n' -> out.append('n');
            case '\r' -> out.append('r');
            case '\t' -> out.append('t');
            case '<' -> out.append("u003c");
            default -> out.append("u00").append(HEX.charAt(c >> 4)).append(HEX.charAt(c & 0xF));
        }
    }
}
