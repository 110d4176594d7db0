package dev.drydock.live.load;

import dev.drydock.record.WrittenValue;

/** Shortens written values by the dots that pad them, see {@link WrittenValue}. */
final class Padding {
    private Padding() {}

    /** Removes the padding of a value; returns null if {@link WrittenValue#padded} could not restore it. */
    static String shorten(String value, int valueBytes) {
        if (value.length() < valueBytes) {
            return null;
        }
        int end = value.length();
        while (end > 0 && value.charAt(end - 1) == '.') {
            end--;
        }
        String shortened = value.substring(0, end);
        return WrittenValue.padded(shortened, valueBytes).equals(value) ? shortened : null;
    }
}
