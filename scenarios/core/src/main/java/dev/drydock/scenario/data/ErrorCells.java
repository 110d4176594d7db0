package dev.drydock.scenario.data;

import java.io.IOException;
import java.io.Reader;
import java.util.regex.Pattern;

/** Keeps a spreadsheet's error, such as #REF!, from starting a comment. It gets a full-width #, which {@link Cells#clean} undoes. */
final class ErrorCells extends Reader {
    static final Pattern ERROR =
            Pattern.compile("#(([¡¿]?\\p{Lu}[\\p{Lu}/0]{1,14}[!?]|N/[ABD]|NV)(?![^,;\\t\\r\\n])|#{4,}[,;\\t])");
    private static final int LONGEST = 18;

    private final Reader in;
    private final char[] chunk = new char[8192];
    /** What has been read ahead. In the browser, a BufferedReader with a mark corrupts the text. */
    private final StringBuilder ahead = new StringBuilder();

    private char previous = '\n';
    private boolean ended;

    ErrorCells(Reader in) {
        this.in = in;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        while (!ended && ahead.length() <= LONGEST) {
            int read = in.read(chunk, 0, chunk.length);
            ended = read < 0;
            ahead.append(new String(chunk, 0, Math.max(0, read)));
        }
        int count = Math.min(length, ahead.length() - (ended ? 0 : LONGEST));
        for (int i = 0; i < count; i++) {
            char next = ahead.charAt(i);
            boolean error = next == '#'
                    && (previous == '\n' || previous == '\r')
                    && ERROR.matcher(ahead.substring(i, Math.min(ahead.length(), i + LONGEST)))
                            .lookingAt();
            buffer[offset + i] = error ? '\uFF03' : next;
            previous = next;
        }
        ahead.delete(0, count);
        return count == 0 && length > 0 ? -1 : count;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
