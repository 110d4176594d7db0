package dev.drydock.record;

import java.util.Optional;

/**
 * An operation requested by a client. Values are texts; in histories of other systems, they are written as in the file.
 */
public sealed interface Action {

    /** Returns the key of the object that the operation concerns. */
    String key();

    /**
     * A read.
     *
     * @param value the result; empty if the key had no value, or if the outcome is not {@link Outcome#OK}
     */
    record Read(String key, Optional<String> value) implements Action {}

    /** A write. */
    record Write(String key, String value) implements Action {}

    /**
     * A compare-and-set: {@link Outcome#OK} if it changed the value, {@link Outcome#FAIL} if the key held another
     * value.
     */
    record Cas(String key, String expected, String value) implements Action {}
}
