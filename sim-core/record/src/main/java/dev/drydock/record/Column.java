package dev.drydock.record;

import java.util.Objects;

/**
 * A column of a {@link Block.Table}.
 *
 * @param spare true if a terminal that is too narrow may leave it out
 */
public record Column(String heading, Kind kind, boolean spare) {
    /** What a column holds. */
    public enum Kind {
        /** Words, aligned left. */
        TEXT,
        /** Numbers, aligned right. */
        NUMBER,
        /** Numbers about one thing, such as a server, whose name is the heading. */
        NUMBER_OF
    }

    public Column {
        Objects.requireNonNull(heading);
        Objects.requireNonNull(kind);
    }

    /** Returns a column of words. A page capitalises its heading. */
    public static Column text(String heading) {
        return new Column(heading, Kind.TEXT, false);
    }

    /** Returns a column of numbers. A page capitalises its heading. */
    public static Column number(String heading) {
        return new Column(heading, Kind.NUMBER, false);
    }

    /** Returns a column of numbers whose heading is a name, which is shown as it is. */
    public static Column numberOf(String name) {
        return new Column(name, Kind.NUMBER_OF, false);
    }

    /** Returns this column as one that a narrow terminal may leave out. */
    public Column ifItFits() {
        return new Column(heading, kind, true);
    }
}
