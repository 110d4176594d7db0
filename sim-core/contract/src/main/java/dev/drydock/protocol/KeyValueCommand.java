package dev.drydock.protocol;

/** A command for {@link KeyValueStore}. Its size is {@link #bytes}, since a value may be a {@link LargeValue}. */
public sealed interface KeyValueCommand extends Command {

    /** Returns the key that it reads or writes. */
    String key();

    @Override
    default String touches() {
        return key();
    }

    @Override
    default boolean readOnly() {
        return this instanceof Get;
    }

    /** Reads a key. */
    record Get(String key) implements KeyValueCommand {
        @Override
        public int bytes() {
            return key.length();
        }
    }

    /** Writes a key. */
    record Put(String key, String value) implements KeyValueCommand {
        @Override
        public int bytes() {
            return key.length() + LargeValue.size(value);
        }
    }

    /** Writes a key if it holds the expected value (compare-and-set). */
    record Cas(String key, String expected, String value) implements KeyValueCommand {
        @Override
        public int bytes() {
            return key.length() + LargeValue.size(expected) + LargeValue.size(value);
        }
    }
}
