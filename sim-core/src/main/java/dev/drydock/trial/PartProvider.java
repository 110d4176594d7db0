package dev.drydock.trial;

/**
 * Makes a further kind of part available in scenario files, under a top-level key. Providers are found
 * through {@link java.util.ServiceLoader}. Their parts are created and started after Drydock's own, in order of keys. A
 * scenario still needs nodes or services.
 *
 * @param <O> the options: a record with components as in {@link dev.drydock.protocol.ProtocolProvider}
 */
public interface PartProvider<O extends Record> extends PartKind<O> {
    /** Returns a one-line description of its key. */
    String summary();

    /** Returns the options with their default values. */
    O defaults();
}
