package dev.drydock.record.edn;

import java.io.IOException;

/**
 * Skips values that are not needed, whatever they contain: an error may include the printed form of any object. Only
 * strings, characters, comments and brackets are parsed, to find the end.
 */
final class ValueSkipper {
    private static final int LONGEST_TEXT = 1000;

    private ValueSkipper() {}

    /** Consumes one value and returns it as written, on one line; a very long value is truncated. */
    static String text(Characters in, TextPlace opened) throws IOException, HistoryFormatException {
        in.skipBlanks();
        in.mark();
        skip(in, opened);
        String text = in.sinceMark(LONGEST_TEXT);
        return text.indexOf('\n') < 0 ? text : text.replaceAll("\\s*\n\\s*", " ");
    }

    /** Consumes one value with its tags and metadata. */
    static void skip(Characters in, TextPlace opened) throws IOException, HistoryFormatException {
        int depth = 0;
        int wanted = 1;
        while (wanted > 0) {
            int c = in.skipBlanks();
            int more = 0;
            switch (c) {
                case Characters.END -> throw new HistoryFormatException(opened, "what starts here is not closed");
                case '[', '(', '{' -> {
                    in.take();
                    depth++;
                    continue;
                }
                case ']', ')', '}' -> {
                    if (depth == 0) {
                        throw new HistoryFormatException(in.place(), "a value is missing before this " + (char) c);
                    }
                    in.take();
                    depth--;
                    more = -1;
                }
                case ';' -> in.takeLine();
                case '"' -> {
                    string(in);
                    more = -1;
                }
                case '^' -> {
                    in.take();
                    more = 1;
                }
                case '#' -> more = dispatch(in);
                case '\\' -> {
                    in.take();
                    in.take();
                    in.advance(in.wordLength());
                    more = -1;
                }
                default -> {
                    in.advance(in.wordLength());
                    more = -1;
                }
            }
            if (depth == 0) {
                wanted += more;
            }
        }
    }

    /**
     * Consumes a {@code #} and what belongs to it, and returns the change in the number of values still to be consumed.
     */
    private static int dispatch(Characters in) throws IOException, HistoryFormatException {
        TextPlace place = in.place();
        in.take();
        return switch (in.peek()) {
            case '_' -> {
                in.take();
                yield 1;
            }
            case '<' -> {
                object(in, place);
                yield -1;
            }
            case '#', '\'' -> {
                in.advance(in.wordLength());
                yield -1;
            }
            default -> {
                // A tag, or an empty word before the bracket of a set or the quote of a regular expression.
                in.advance(in.wordLength());
                yield 0;
            }
        };
    }

    private static void string(Characters in) throws IOException, HistoryFormatException {
        TextPlace opened = in.place();
        in.take();
        for (int c = in.take(); c != '"'; c = in.take()) {
            if (c == '\\') {
                c = in.take();
            }
            if (c == Characters.END) {
                throw new HistoryFormatException(opened, "the string that starts here is not closed");
            }
        }
    }

    /**
     * Consumes the rest of an unreadable object, such as {@code #<Socket unconnected>}, after its first character.
     */
    static String object(Characters in, TextPlace opened) throws IOException, HistoryFormatException {
        StringBuilder text = new StringBuilder("#");
        int before = 0;
        int c = in.take();
        while (c != '>' || before == '-' || before == '=' || !endsValue(in.peek())) {
            if (c == Characters.END || text.length() == Characters.LONGEST) {
                throw new HistoryFormatException(opened, "the object that starts here is not closed");
            }
            text.append((char) c);
            before = c;
            c = in.take();
        }
        return text.append('>').toString();
    }

    private static boolean endsValue(int c) {
        return c == Characters.END || Characters.isBlank(c) || c == '}' || c == ']' || c == ')';
    }
}
