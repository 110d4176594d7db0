package dev.drydock.protocol.leader;

/**
 * Makes a leader policy available in scenario files. Providers are found through {@link java.util.ServiceLoader}, so that a
 * policy in another jar is used exactly like a built-in one.
 *
 * @param <O> the options: a record with components as in {@link dev.drydock.protocol.ProtocolProvider}
 */
public interface LeaderPolicyProvider<O extends Record> {
    /** Returns the name in scenario files, such as {@code by-load}. */
    String name();

    /** Returns a one-line description for lists. */
    String summary();

    /** Returns its origin: authors, title, year, section. */
    String source();

    /** Returns the options with their default values. */
    O defaults();

    /**
     * Creates a policy for one trial.
     *
     * @throws IllegalArgumentException if the options contradict each other; the message is shown to the user
     */
    LeaderPolicy create(O options);
}
