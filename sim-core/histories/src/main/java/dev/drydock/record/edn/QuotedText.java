package dev.drydock.record.edn;

import java.io.IOException;

/** Reads the content of a string. */
final class QuotedText {
    private QuotedText() {}

    /**
     * Returns the characters up to the closing quote, which is consumed too. Control characters are allowed, as in
     * Clojure.
     */
    static String read(Characters in, TextPlace opened) throws IOException, HistoryFormatException {
        StringBuilder content = new StringBuilder();
        while (true) {
            int c = in.take();
            if (c == '"') {
                return content.toString();
            }
            if (c == Characters.END) {
                throw new HistoryFormatException(opened, "the string that starts here is not closed");
            }
            if (content.length() == Characters.LONGEST) {
                throw new HistoryFormatException(
                        opened, "a string must have at most " + Characters.LONGEST + " characters");
            }
            content.append(c == '\\' ? escaped(in) : (char) c);
        }
    }

    private static char escaped(Characters in) throws IOException, HistoryFormatException {
        TextPlace place = in.place();
        int c = in.take();
        return switch (c) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case '"', '\\', '/' -> (char) c;
            case '0', '1', '2', '3', '4', '5', '6', '7' -> octal(c - '0', in);
            case 'u' -> unicode(in, place);
            default -> throw new HistoryFormatException(place, "unknown escape in a string");
        };
    }

    private static char octal(int first, Characters in) throws IOException, HistoryFormatException {
        int code = first;
        for (int i = 0; i < 2 && in.peek() >= '0' && in.peek() <= '7'; i++) {
            code = code * 8 + in.take() - '0';
        }
        return (char) code;
    }

    private static char unicode(Characters in, TextPlace place) throws IOException, HistoryFormatException {
        int code = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(in.take(), 16);
            if (digit < 0) {
                throw new HistoryFormatException(place, "\\u must be followed by four hexadecimal digits");
            }
            code = code * 16 + digit;
        }
        return (char) code;
    }
}
