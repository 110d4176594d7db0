package dev.drydock.record;

import dev.drydock.protocol.LargeValue;

/**
 * Values written by load generators. Each is written only once, so that a history shows which write a read returned.
 */
public final class WrittenValue {
    /** The expected value of a compare-and-set on a key for which the client has seen no value. It is never written. */
    public static final String NEVER_WRITTEN = "-";

    private WrittenValue() {}

    /**
     * Returns the value for an operation.
     *
     * @param process the client process
     * @param operation its number within the process, from 1
     * @param length approximate length of the value, which is longer if needed to make it unique
     */
    public static String of(int process, int operation, int length) {
        return padded(process + ":" + operation, length);
    }

    /** Like {@link #of}, but a large value has its short form, as in simulations and histories. */
    public static String kept(int process, int operation, int length) {
        return kept(process + ":" + operation, length);
    }

    /** Returns the value that begins with a token and is filled up with dots; a large one has its short form. */
    public static String kept(String token, int length) {
        return length > LargeValue.LONGEST_IN_FULL && token.length() < length
                ? LargeValue.of(token, length)
                : padded(token, length);
    }

    /** Fills a token up with dots to a length. */
    public static String padded(String token, int length) {
        return token.length() < length ? token + ".".repeat(length - token.length()) : token;
    }

    /** Returns a value without the dots that only make it long. */
    public static String brief(String written) {
        String value = LargeValue.token(written);
        int end = value.length();
        while (end > 1 && value.charAt(end - 1) == '.') {
            end--;
        }
        return value.substring(0, end);
    }
}
