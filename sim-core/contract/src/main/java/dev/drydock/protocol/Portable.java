package dev.drydock.protocol;

/**
 * An immutable value that is not a record but can be converted to one and back, so that it can be sent in messages and
 * stored in journals. Its class needs a static method {@code of} that takes only that record and throws {@link
 * IllegalArgumentException} if no value corresponds to it.
 *
 * @param <P> the record that holds the value's parts
 */
public interface Portable<P extends Record> {

    /** Returns the value's parts. */
    P parts();
}
