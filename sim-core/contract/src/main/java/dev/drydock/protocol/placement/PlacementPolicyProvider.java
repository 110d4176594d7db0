package dev.drydock.protocol.placement;

/**
 * Makes a placement policy available in scenario files. Providers are found through {@link java.util.ServiceLoader}, so
 * that a policy in another jar is used exactly like a built-in one.
 *
 * @param <O> the options: a record with components as in {@link dev.drydock.protocol.ProtocolProvider}
 */
public interface PlacementPolicyProvider<O extends Record> {

    /** Returns the name in scenario files, such as {@code best-fit}. */
    String name();

    /** Returns a one-line description for lists. */
    String summary();

    /** Returns its origin: authors, title, year, section. */
    String source();

    /** Returns the options with their default values. */
    O defaults();

    /**
     * Creates a policy for one fleet.
     *
     * @throws IllegalArgumentException if the options contradict each other; the message is shown to the user
     */
    PlacementPolicy create(O options);
}
