package dev.drydock.protocol.balance;

/** Creates the admission rule of each server of a service. Factories that create equal rules must be equal. */
public interface AdmissionFactory {

    /** Returns true if its rules depend on the time that requests wait in a queue, or change the queue's order. */
    boolean looksAtQueue();

    /**
     * Creates the rule of one server.
     *
     * @param random the server's own random stream, which the rule keeps
     */
    Admission create(Randomness random);
}
