package dev.drydock.record.edn;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Locale;

/**
 * Converts between EDN values and the texts of {@link dev.drydock.record.Action}. Different values have different
 * texts. The text of a string is its characters, unless another value has that text; then it keeps its quotes, as
 * {@code "1"} does to differ from the number. A symbol gets an apostrophe. Any other value is written in canonical EDN.
 */
final class EdnText {
    private static final String BEGIN_OTHER_VALUES = "0123456789+-:'[({#\"\\^";

    private EdnText() {}

    /** Returns a character as EDN, given its name without the backslash: {@code a}, {@code newline}, {@code u0041}. */
    static String ofCharacter(String name) {
        String character = switch (name) {
            case "newline" -> "\n";
            case "space" -> " ";
            case "tab" -> "\t";
            case "return" -> "\r";
            case "backspace" -> "\b";
            case "formfeed" -> "\f";
            default -> name;
        };
        if (name.length() == 5 && name.charAt(0) == 'u') {
            try {
                character = String.valueOf((char) Integer.parseInt(name.substring(1), 16));
            } catch (NumberFormatException e) {
                character = name;
            }
        }
        return "\\" + character;
    }

    /** Returns the text of a string. */
    static String ofString(String content) {
        return isPlain(content) ? content : quoted(content);
    }

    /**
     * Returns the text of a value that a user wrote in EDN or as plain characters: {@code 0x10}, {@code "a b"} or
     * {@code a b}.
     */
    static String ofWritten(String written) {
        try {
            EdnReader reader =
                    new EdnReader(new Characters(new StringReader(written), written.length(), written.length() + 1));
            EdnValue value = reader.next();
            boolean meant = value != null
                    && !(value instanceof EdnValue.Symbol)
                    && !(value instanceof EdnValue.Unreadable)
                    && reader.next() == null;
            return meant ? value.text() : ofString(written);
        } catch (HistoryFormatException e) {
            return ofString(written);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns true if the characters alone can be the text: they are not empty, all are visible, and no other value has
     * that text.
     */
    private static boolean isPlain(String content) {
        if (content.isEmpty() || content.equals("nil") || content.equals("true") || content.equals("false")) {
            return false;
        }
        for (int i = 0; i < content.length(); i++) {
            if (Character.isISOControl(content.charAt(i))) {
                return false;
            }
        }
        return BEGIN_OTHER_VALUES.indexOf(content.charAt(0)) < 0 || valueOf(content) == null;
    }

    /** Returns the value other than a plain string that has this text; null if there is none. */
    private static EdnValue valueOf(String text) {
        if (EdnNumber.beginsLikeOne(text)) {
            return text.equals(EdnNumber.canonical(text)) ? new EdnValue.Scalar(text) : null;
        }
        try {
            EdnReader reader = new EdnReader(new Characters(new StringReader(text), text.length(), text.length() + 1));
            EdnValue value = reader.next();
            boolean readable = value != null && !(value instanceof EdnValue.Unreadable);
            return readable && reader.next() == null && value.text().equals(text) ? value : null;
        } catch (HistoryFormatException e) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Converts the text of an action to EDN. */
    static String written(String text) {
        if (text.equals("nil") || text.equals("true") || text.equals("false")) {
            return text;
        }
        boolean other = !text.isEmpty() && BEGIN_OTHER_VALUES.indexOf(text.charAt(0)) >= 0;
        EdnValue value = other ? valueOf(text) : null;
        return value == null ? quoted(text) : value.edn();
    }

    /** Returns a string as EDN, with escapes for invisible characters. */
    static String quoted(String content) {
        StringBuilder quoted = new StringBuilder(content.length() + 2).append('"');
        for (int i = 0; i < content.length(); i++) {
            char c = content.charAt(i);
            switch (c) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                default -> {
                    if (Character.isISOControl(c)) {
                        quoted.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
                    } else {
                        quoted.append(c);
                    }
                }
            }
        }
        return quoted.append('"').toString();
    }
}
