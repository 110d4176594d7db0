package dev.drydock.record.edn;

/** A text is not a valid history. The message is one sentence that starts with line and column. */
public final class HistoryFormatException extends Exception {
    private static final long serialVersionUID = 1;

    private final String sentence;

    HistoryFormatException(TextPlace place, String sentence) {
        super("line " + place.line() + ", column " + place.column() + ": " + sentence);
        this.sentence = sentence;
    }

    /** Returns the same error at another position: that of the text from which this one was extracted. */
    HistoryFormatException at(TextPlace place) {
        return new HistoryFormatException(place, sentence);
    }
}
