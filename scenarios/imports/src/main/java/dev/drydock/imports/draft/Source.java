package dev.drydock.imports.draft;

import java.util.Optional;

/**
 * Where a value comes from.
 *
 * @param detail the place in a file, or the reason for a guess or a stand-in; otherwise empty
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
        STAND_IN,
        FILE,
        OPTION
    }

    public static Source file(Place place) {
        return new Source(Kind.FILE, place.toString());
    }

    /** Returns the line that states a value, or else the proxy's default. */
    public static Source of(Optional<Place> place) {
        return place.map(Source::file).orElse(PROXY_DEFAULT);
    }

    /** Explains a value that is in no file, but makes the model behave like the proxy. */
    public static Source standIn(String reason) {
        return new Source(Kind.STAND_IN, reason);
    }

    /** Marks a guess, with a reason of a few words. */
    public static Source guess(String reason) {
        return new Source(Kind.GUESS, reason);
    }
}
