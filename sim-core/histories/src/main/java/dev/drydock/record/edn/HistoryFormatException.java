package dev.drydock.record.edn;

/** A text is not a valid history. The message is one sentence that starts with line and column. */
public final class HistoryFormatException extends Exception {
    private static final long serialVersionUID = 1;

    private final String sentence;
    private final int line;
    private final int column;

    HistoryFormatException(TextPlace place, String sentence) {
        super("line " + place.line() + ", column " + place.column() + ": " + sentence);
        this.sentence = sentence;
        line = place.line();
        column = place.column();
    }

    /** Returns the same error at another position: that of the text from which this one was extracted. */
    HistoryFormatException at(TextPlace place) {
        return new HistoryFormatException(place, sentence);
    }

    /** Returns the line, from 1. */
    public int line() {
        return line;
    }

    /** Returns the column, from 1. */
    public int column() {
        return column;
    }
}
