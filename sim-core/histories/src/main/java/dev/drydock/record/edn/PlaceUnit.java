package dev.drydock.record.edn;

/** What tells the records of a history apart for a reader: their lines, unless several share one. */
public enum PlaceUnit {
    LINE("line", "lines"),
    /** The field {@code index}. */
    INDEX("index", "indexes"),
    /** The position among the records of the file, from 1. */
    ENTRY("entry", "entries");

    private final String one;
    private final String many;

    PlaceUnit(String one, String many) {
        this.one = one;
        this.many = many;
    }

    /** Returns the singular, such as {@code line}. */
    public String word() {
        return one;
    }

    public String plural() {
        return many;
    }

    /** Returns a place in words, such as {@code line 20}. */
    public String of(int number) {
        return one + " " + number;
    }
}
