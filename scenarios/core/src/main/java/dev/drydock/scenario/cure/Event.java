package dev.drydock.scenario.cure;

/**
 * Something that happens in a scenario, and that a rerun can leave out.
 *
 * @param key its whole path, such as {@code services.api.servers.faults[0]}
 * @param word what the file calls it, such as {@code crash}
 * @param target what follows that word; empty if that is a block
 * @param at its time as written; empty if it has none
 */
public record Event(Kind kind, String key, String word, String target, String at) {
    /** What happens. */
    public enum Kind {
        FAULT,
        /** A change of containers, or an operator's task. */
        UPDATE,
        SPIKE
    }
}
