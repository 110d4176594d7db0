package dev.drydock.protocol;

/**
 * Why a leader holds back writes that it has accepted, so that they have not been sent to a quorum.
 *
 * @param key the option that sets the window or the delay
 * @param batchKey the option that keeps the next batch from taking all writes that wait; empty if none does
 */
public record Hold(Kind kind, String key, String batchKey) {
    /** What the writes wait for. */
    public enum Kind {
        /** A delay in which a batch may fill. */
        BATCH_DELAY,
        /** A reply, after which all of them leave in one batch. That costs time, but does not limit their rate. */
        NEXT_BATCH,
        /** Room in a window that lets only a fixed amount pass in each round trip. */
        FULL_WINDOW
    }

    /** Creates a hold in which the size of a batch plays no part. */
    public Hold(Kind kind, String key) {
        this(kind, key, "");
    }
}
