package dev.drydock.sim.service.queue.cause;

/** What the causes read and note in the table of a queue's messages. */
public interface MessageRows {
    /** The largest {@linkplain #note note}. */
    int MOST_NOTE = 63;

    /** Returns when a message was published. */
    long published(int row);

    /** Returns the place of a message in the order of publishing, from 1. */
    long serial(int row);

    /** Returns how often a message has been delivered, up to 4,095. */
    int deliveries(int row);

    /** Returns true if a message is done, given up, refused or lost. */
    boolean isSettled(int row);

    boolean isPoisoned(int row);

    /** Returns how much of its age a message that has been delivered has spent since its first delivery. */
    long held(int row, long age);

    /** Lets the first delivery of a message count from this time, if that is later. */
    void heldFrom(int row, long time);

    /** Returns the small number that is noted for a message that has been delivered; at first 0. */
    int note(int row);

    void note(int row, int note);
}
