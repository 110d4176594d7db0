package dev.drydock.record;

import dev.drydock.protocol.text.CountText;

/**
 * How much a check looked at.
 *
 * @param unit in the singular, such as {@code operation}; its plural ends in s
 */
public record Evidence(long count, String unit) {
    /** Returns the evidence of two trials together. */
    public Evidence plus(Evidence more) {
        return new Evidence(count + more.count, unit);
    }

    /** Returns words such as {@code 1,200 operations}. */
    public String words() {
        return CountText.grouped(count, unit);
    }
}
