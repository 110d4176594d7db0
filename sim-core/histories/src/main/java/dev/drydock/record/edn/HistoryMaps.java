package dev.drydock.record.edn;

import java.io.IOException;

/** Reads a history of maps, one after the other or in a vector or list. */
final class HistoryMaps {
    /** Ends a code block in Markdown, from which a history may have been copied. */
    private static final int FENCE = '`';

    private final Characters in;
    private final EdnReader edn;

    HistoryMaps(Characters in, EdnReader edn) {
        this.in = in;
        this.edn = edn;
    }

    void read(EventDecoder decoder) throws IOException, HistoryFormatException {
        TextPlace start = edn.skipToValue();
        OperationReader operations = new OperationReader(in, edn);
        int c = skipTags();
        boolean enclosed = c == '[' || c == '(';
        if (enclosed) {
            in.take();
            c = skipTags();
        }
        while (c != Characters.END && c != FENCE && !(enclosed && (c == ']' || c == ')'))) {
            if (c != '{') {
                throw new HistoryFormatException(
                        in.place(),
                        "}])".indexOf(c) >= 0
                                ? "unmatched " + (char) c
                                : "an operation must be a map such as " + EventDecoder.EXAMPLE);
            }
            RawOperation draft = operations.read();
            if (draft.message != null && draft.type == null && !draft.start.isGiven()) {
                LoggedOperations.readMessage(draft.message, draft.place(), decoder);
            } else {
                decoder.add(draft);
            }
            c = skipTags();
        }
        if (enclosed) {
            if (c == Characters.END || c == FENCE) {
                throw new HistoryFormatException(start, "what starts here is not closed");
            }
            in.take();
            c = edn.skip();
            if (c != Characters.END && c != FENCE) {
                throw new HistoryFormatException(in.place(), "nothing may follow after the history's closing bracket");
            }
        }
    }

    /** Consumes blanks, comments, tags and metadata, and returns the character after them. */
    private int skipTags() throws IOException, HistoryFormatException {
        int c = edn.skip();
        while (c == '#' || c == '^') {
            TextPlace place = in.place();
            in.take();
            if (c == '^') {
                ValueSkipper.skip(in, place);
            } else {
                in.advance(in.wordLength());
            }
            c = edn.skip();
        }
        return c;
    }
}
