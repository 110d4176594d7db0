package dev.drydock.protocol;

/**
 * The short form of a large value of a workload: {@code 17:3...(4096)} represents {@code 17:3} followed by dots, 4096
 * characters in all. Messages, journals and snapshots count it at its full size, but never hold the dots.
 */
public final class LargeValue {
    /** Values up to this size are kept in full. */
    public static final int LONGEST_IN_FULL = 256;

    private static final String OMITTED = "...(";
    private static final int MOST_DIGITS = 7;

    private LargeValue() {}

    /**
     * Returns the short form of a value.
     *
     * @param token what comes before the dots
     * @param size above {@link #LONGEST_IN_FULL}, and below ten million
     */
    public static String of(String token, int size) {
        return token + OMITTED + size + ")";
    }

    /** Returns the size of any value: its length, unless it is a short form. */
    public static int size(String value) {
        int length = value.length();
        if (length == 0 || value.charAt(length - 1) != ')') {
            return length;
        }
        int size = 0;
        int from = length - 1;
        for (int unit = 1; from > 0 && length - from <= MOST_DIGITS && isDigit(value.charAt(from - 1)); unit *= 10) {
            size += unit * (value.charAt(--from) - '0');
        }
        return size > Math.max(length, LONGEST_IN_FULL) && value.startsWith(OMITTED, from - OMITTED.length())
                ? size
                : length;
    }

    private static boolean isDigit(char letter) {
        return letter >= '0' && letter <= '9';
    }

    /** Returns the token of a short form, and any other value as it is. */
    public static String token(String value) {
        return size(value) == value.length() ? value : value.substring(0, value.lastIndexOf(OMITTED));
    }

    /** Returns the {@link String#hashCode} that any value has in full. */
    public static int hashInFull(String value) {
        String token = token(value);
        int hash = token.hashCode();
        // Appending a run of dots multiplies the hash by one number and adds another; each round doubles the run.
        int factor = 31;
        int sum = '.';
        for (int dots = size(value) - token.length(); dots > 0; dots >>= 1) {
            hash = (dots & 1) == 0 ? hash : hash * factor + sum;
            sum = sum * factor + sum;
            factor *= factor;
        }
        return hash;
    }
}
