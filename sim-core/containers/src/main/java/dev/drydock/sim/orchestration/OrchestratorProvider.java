package dev.drydock.sim.orchestration;

/**
 * Provides an orchestrator that scenario files use by name. Found through {@link java.util.ServiceLoader}, so that an
 * orchestrator in another jar is used exactly like the built-in ones.
 *
 * @param <O> the options: a record with components as in {@link dev.drydock.protocol.ProtocolProvider}
 */
public interface OrchestratorProvider<O extends Record> {

    /** The name in scenario files, such as {@code swarm}. */
    String name();

    /** One line for lists. */
    String summary();

    /** Returns the origin of its rules: project, version, files. */
    String source();

    /** Returns the default options. */
    O defaults();

    /**
     * Returns the orchestrator with these options.
     *
     * @throws IllegalArgumentException if the options contradict each other; the message is for the user
     */
    OrchestratorFactory create(O options);
}
