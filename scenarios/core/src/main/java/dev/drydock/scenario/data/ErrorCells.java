package dev.drydock.scenario.data;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.regex.Pattern;

/** Keeps a spreadsheet's error, such as #REF!, from starting a comment. It gets a full-width #, which {@link Cells#clean} undoes. */
final class ErrorCells extends BufferedReader {
    static final Pattern ERROR =
            Pattern.compile("#(([¡¿]?\\p{Lu}[\\p{Lu}/0]{1,14}[!?]|N/[ABD]|NV)(?![^,;\\t\\r\\n\\uFFFF])|#{4,}[,;\\t])");
    private static final int LONGEST = 18;

    private char previous = '\n';

    ErrorCells(Reader in) {
        super(in);
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int read = super.read(buffer, offset, length);
        for (int i = offset; i < offset + read; previous = buffer[i++]) {
            if (buffer[i] == '#' && (previous == '\n' || previous == '\r')) {
                StringBuilder start = new StringBuilder().append(buffer, i, Math.min(LONGEST, offset + read - i));
                mark(LONGEST);
                while (start.length() < LONGEST) {
                    start.append((char) read());
                }
                reset();
                buffer[i] = ERROR.matcher(start).lookingAt() ? '\uFF03' : '#';
            }
        }
        return read;
    }
}
