package dev.drydock.record.course;

/**
 * The longest of some periods, each from a moment at which a request was waiting until the next answer to any. They do not end when clients
 * give up.
 *
 * @param from when it began
 * @param open true if it is a lower bound
 */
record Outage(long from, long nanos, boolean open) {

    /** In place of an answer that never came. */
    static final long NEVER = Long.MAX_VALUE;

    static final Outage NONE = new Outage(0, 0, false);

    /**
     * Returns the longest with one more period. Some request is waiting at the end of almost every load, so that period counts until its
     * answer. If it has none, or is the longest by then and may have ended only because the load did, the result is a lower bound.
     *
     * @param end of the load
     */
    Outage with(long begins, long answer, long end) {
        if (begins >= end) {
            return this;
        }
        boolean unended = answer == NEVER || (answer > end && end - begins > nanos);
        long length = (unended ? end : answer) - begins;
        if (length > nanos || (length == nanos && begins < from)) {
            return new Outage(begins, length, open || unended);
        }
        return unended ? new Outage(from, nanos, true) : this;
    }
}
