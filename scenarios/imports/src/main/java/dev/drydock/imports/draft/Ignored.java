package dev.drydock.imports.draft;

/**
 * A directive that could change the answer, but is left out or only approximated.
 *
 * @param directive its name, never its value
 * @param instead what is simulated in its place, in a few words; empty if it is simply left out
 */
public record Ignored(String directive, Place place, String instead) {
    public Ignored(String directive, Place place) {
        this(directive, place, "");
    }
}
