package dev.drydock.imports.draft;

/**
 * Where a value comes from.
 *
 * @param detail the place in a file, or the reason for a guess; otherwise empty
 */
public record Source(Kind kind, String detail) {
    public static final Source PROXY_DEFAULT = new Source(Kind.PROXY_DEFAULT, "");
    public static final Source MEASURED = new Source(Kind.MEASURED, "");
    public static final Source OPTION = new Source(Kind.OPTION, "");

    /** Kinds of sources. Where two disagree, the later one wins. */
    public enum Kind {
        GUESS,
        MEASURED,
        PROXY_DEFAULT,
        FILE,
        OPTION
    }

    public static Source file(Place place) {
        return new Source(Kind.FILE, place.toString());
    }

    /** Marks a guess, with a reason of a few words. */
    public static Source guess(String reason) {
        return new Source(Kind.GUESS, reason);
    }
}
