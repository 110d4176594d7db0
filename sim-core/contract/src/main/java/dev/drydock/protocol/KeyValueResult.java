package dev.drydock.protocol;

import java.util.Optional;

/** A result of {@link KeyValueStore}. */
public sealed interface KeyValueResult extends Result {

    /** The result of a {@link KeyValueCommand.Get}: the value, or empty if the key was never written. */
    record Found(Optional<String> value) implements KeyValueResult {
        @Override
        public int bytes() {
            return value.isPresent() ? LargeValue.size(value.get()) : 0;
        }
    }

    /** The result of a {@link KeyValueCommand.Put}. */
    record Stored() implements KeyValueResult {
        @Override
        public int bytes() {
            return 1;
        }
    }

    /**
     * The result of a {@link KeyValueCommand.Cas}: true if the key held the expected value and was changed to the new
     * one.
     */
    record Compared(boolean swapped) implements KeyValueResult {
        @Override
        public int bytes() {
            return 1;
        }
    }
}
