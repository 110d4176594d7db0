package dev.drydock.record.edn;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;

/**
 * The characters of a text with their positions and a maximum length. Words and lines can be inspected in the buffer
 * without copying them.
 */
final class Characters {
    static final int END = -1;

    /** Maximum length of a word or string. */
    static final int LONGEST = 1 << 20;

    private static final int LONGEST_LINE = 1 << 24;

    private static final int MOST_DIGITS = 18;
    private static final int NO_MARK = -1;
    private static final int MOST_KEPT = 2 * LONGEST_LINE;
    private static final boolean[] DELIMITERS = delimiters();

    private final Reader reader;
    private char[] buffer;
    private long left;
    private int from;
    private int to;
    private int line = 1;
    /** Start of the current line in the buffer; negative if that part has been dropped. */
    private int lineStart;

    private int wordHash;
    /** Position from which characters are kept in the buffer even after they were consumed. */
    private int mark = NO_MARK;

    /**
     * @param most maximum number of characters in the text
     */
    Characters(Reader reader, long most) {
        this(reader, most, 1 << 16);
    }

    /**
     * @param atOnce initial number of characters per read
     */
    Characters(Reader reader, long most, int atOnce) {
        this.reader = reader;
        this.left = most;
        buffer = new char[atOnce];
    }

    private static boolean[] delimiters() {
        boolean[] delimiters = new boolean[128];
        for (char c : "()[]{}\"; ,\n\r\t\f".toCharArray()) {
            delimiters[c] = true;
        }
        return delimiters;
    }

    /**
     * Returns true for a character that only separates words, including non-breaking spaces, which occur in pasted
     * text.
     */
    static boolean isBlank(int c) {
        return c <= ' '
                ? c == ' ' || c == '\n' || c == '\t' || c == '\r' || c == '\f'
                : c == ',' || c == 0xA0 || c == 0xFEFF;
    }

    private static boolean isDelimiter(char c) {
        return c < 128 ? DELIMITERS[c] : isBlank(c);
    }

    int line() {
        return line;
    }

    /** Returns the column of the next character, from 1. */
    int column() {
        return from - lineStart + 1;
    }

    TextPlace place() {
        return new TextPlace(line, column());
    }

    /** Returns the next character, or {@link #END}, without consuming it. */
    int peek() throws IOException, HistoryFormatException {
        return from < to || fill() ? buffer[from] : END;
    }

    /** Returns the character after the next, or {@link #END}. */
    int peekSecond() throws IOException, HistoryFormatException {
        return from + 1 < to || (from < to && fill() && from + 1 < to) ? buffer[from + 1] : END;
    }

    /** Consumes and returns the next character; returns {@link #END} at the end. */
    int take() throws IOException, HistoryFormatException {
        if (from == to && !fill()) {
            return END;
        }
        char c = buffer[from++];
        if (c == '\n' || c == '\r') {
            lineMayEnd(c);
        }
        return c;
    }

    /** Counts a line if this was its last character: a line feed, or a carriage return in very old files. */
    private void lineMayEnd(char taken) throws IOException, HistoryFormatException {
        if (taken == '\n' || peek() != '\n') {
            line++;
            lineStart = from;
        }
    }

    /** Consumes blanks and returns the character after them without consuming it. */
    int skipBlanks() throws IOException, HistoryFormatException {
        while (from < to || fill()) {
            char c = buffer[from];
            if (!isBlank(c)) {
                return c;
            }
            from++;
            if (c == '\n' || c == '\r') {
                lineMayEnd(c);
            }
        }
        return END;
    }

    /**
     * Returns the length of the word that starts here, without consuming it. Until the next call, the word is in {@link
     * #buffer} from {@link #position} on.
     */
    int wordLength() throws IOException, HistoryFormatException {
        int length = 0;
        int hash = 0;
        do {
            char[] chars = buffer;
            int end = from + length;
            for (int last = to; end < last && !isDelimiter(chars[end]); end++) {
                hash = 31 * hash + chars[end];
            }
            length = end - from;
            if (length > LONGEST) {
                throw new HistoryFormatException(place(), "a word must have at most " + LONGEST + " characters");
            }
        } while (from + length == to && fill());
        wordHash = hash;
        return length;
    }

    /**
     * Returns the hash code of the word found by {@link #wordLength}, equal to that of a string with its characters.
     */
    int wordHash() {
        return wordHash;
    }

    /** Consumes a text without line ends if it comes next, and if a value begins directly after it within the buffer. */
    boolean takeBeforeValue(char[] text) {
        char[] chars = buffer;
        int start = from;
        int end = start + text.length;
        if (end >= to) {
            return false;
        }
        for (int i = 0; i < text.length; i++) {
            if (chars[start + i] != text[i]) {
                return false;
            }
        }
        char next = chars[end];
        if (isBlank(next) || next == ';' || next == '#' || next == '}') {
            return false;
        }
        from = end;
        return true;
    }

    /** Returns true if the characters consumed since a position are all in this line, and still in the buffer. */
    boolean keepsSince(int ofLine, int column) {
        return ofLine == line && column() - column <= from;
    }

    /** Returns the characters consumed since a column for which {@link #keepsSince} is true. */
    char[] since(int column) {
        return Arrays.copyOfRange(buffer, from - (column() - column), from);
    }

    /** Consumes a word of at most 18 digits and returns its value; otherwise returns -1. */
    long takeDigits() throws IOException, HistoryFormatException {
        if (to - from <= MOST_DIGITS) {
            wordLength();
        }
        char[] chars = buffer;
        int last = Math.min(to - 1, from + MOST_DIGITS);
        int end = from;
        long number = 0;
        for (; end < last && chars[end] >= '0' && chars[end] <= '9'; end++) {
            number = number * 10 + (chars[end] - '0');
        }
        if (end == from || !isDelimiter(chars[end])) {
            return -1;
        }
        from = end;
        return number;
    }

    /**
     * Returns the length up to the bracket that seems to close the one that comes next, as {@link #wordLength} does for a
     * word; 0 if it is not near, or not within the buffer. Brackets in strings are counted too.
     */
    int vectorLength() {
        char[] chars = buffer;
        int last = Math.min(to, from + WordCache.LONGEST);
        int hash = 0;
        int depth = 0;
        for (int i = from; i < last; i++) {
            char c = chars[i];
            hash = 31 * hash + c;
            if (c == '[') {
                depth++;
            } else if (c == ']' && --depth == 0) {
                wordHash = hash;
                return i + 1 - from;
            }
        }
        return 0;
    }

    /** Returns the length of the rest of the line, without its end, as {@link #wordLength} does for a word. */
    int lineLength() throws IOException, HistoryFormatException {
        int length = lineLength(LONGEST_LINE + 1);
        if (length > LONGEST_LINE) {
            throw new HistoryFormatException(place(), "a line must have at most " + LONGEST_LINE + " characters");
        }
        return length;
    }

    /** Returns the length of the rest of the line, at most {@code most}. */
    int lineLength(int most) throws IOException, HistoryFormatException {
        int length = 0;
        while (length < most && (from + length < to || fill()) && !endsLine(buffer[from + length])) {
            length++;
        }
        return length;
    }

    static boolean endsLine(int c) {
        return c == '\n' || c == '\r';
    }

    char[] buffer() {
        return buffer;
    }

    int position() {
        return from;
    }

    /** Consumes characters already in the buffer, none of which ends a line. */
    void advance(int count) {
        from += count;
    }

    /** Consumes and returns the next characters, none of which ends a line. */
    String take(int count) {
        String taken = new String(buffer, from, count);
        from += count;
        return taken;
    }

    /** Starts keeping the consumed characters, for {@link #sinceMark}. */
    void mark() {
        mark = from;
    }

    /** Returns the characters consumed since the mark, at most {@code most}, and clears the mark. */
    String sinceMark(int most) {
        String taken = new String(buffer, mark, Math.min(from - mark, most));
        mark = NO_MARK;
        return taken;
    }

    /**
     * Consumes the string that starts with this quote and returns its value, if it has no escapes and ends within the
     * buffer; otherwise returns null.
     */
    EdnValue plainString(WordCache strings) {
        int start = from + 1;
        int hash = 0;
        for (int i = start; i < to; i++) {
            char c = buffer[i];
            if (c == '"') {
                from = i + 1;
                int slot = strings.slot(hash);
                EdnValue known = strings.get(slot, buffer, start, i - start);
                return known != null
                        ? known
                        : strings.put(
                                slot,
                                buffer,
                                start,
                                i - start,
                                EdnValue.Quoted.of(new String(buffer, start, i - start)));
            }
            hash = 31 * hash + c;
            if (c == '\\' || endsLine(c)) {
                return null;
            }
        }
        return null;
    }

    /** Consumes the rest of the line and returns it without its end. */
    String takeLine() throws IOException, HistoryFormatException {
        String rest = take(lineLength());
        if (take() == '\r' && peek() == '\n') {
            take();
        }
        return rest;
    }

    private boolean fill() throws IOException, HistoryFormatException {
        int kept = mark == NO_MARK ? from : mark;
        if (kept > 0) {
            System.arraycopy(buffer, kept, buffer, 0, to - kept);
            to -= kept;
            lineStart -= kept;
            from -= kept;
            mark = mark == NO_MARK ? NO_MARK : 0;
        } else if (to == buffer.length) {
            if (to >= MOST_KEPT) {
                throw new HistoryFormatException(place(), "a value must have at most " + MOST_KEPT + " characters");
            }
            buffer = Arrays.copyOf(buffer, buffer.length * 2);
        }
        try {
            int read = reader.read(buffer, to, buffer.length - to);
            if (read <= 0) {
                return false;
            }
            left -= read;
            to += read;
        } catch (CharacterCodingException e) {
            throw new HistoryFormatException(place(), "invalid UTF-8: this is not a text file");
        }
        if (left < 0) {
            throw new HistoryFormatException(place(), "the history is too long");
        }
        return true;
    }
}
