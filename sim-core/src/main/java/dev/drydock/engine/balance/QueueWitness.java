package dev.drydock.engine.balance;

/**
 * Sees everything that happens to the messages of one queue, for tools that step through a run. It must not change anything.
 * Times are in nanoseconds. A message is known by a small number, which is reused when {@link #published} is called with it again.
 */
public interface QueueWitness {

    /** A message is new; serial numbers count from 1. */
    void published(long now, int message, long serial, boolean poisoned);

    /**
     * The broker has stored and confirmed a message.
     *
     * @param partition from 0; -1 in a queue without partitions
     * @param key null if the message has none with a name
     */
    void stored(long now, int message, int partition, long offset, String key);

    /** What can happen to a message. */
    enum Step {
        /** The broker did not accept it. */
        REFUSED,
        DELIVERED,
        /** A consumer's handler has started. */
        STARTED,
        DONE,
        /** It was handled successfully, and not for the first time. */
        DONE_AGAIN,
        FAILED,
        /** The handler ended without a result. */
        INTERRUPTED,
        /** It waits for a delivery again. */
        RETURNED,
        /** The broker no longer has it, after an acknowledgement or a commit. */
        ACKNOWLEDGED,
        DEAD_LETTERED,
        LOST
    }

    /**
     * Something has happened to a message.
     *
     * @param server of the consumer; -1 if the broker acted alone
     * @param why a clause, such as {@code its consumer crashed}; empty if there is nothing to add
     */
    void step(long now, int message, Step step, int server, String why);

    /** Something has happened to the broker or to a consumer, such as a rebalance. */
    void remark(long now, String text);
}
