package dev.drydock.sim.service.load;

/**
 * Requests that reach a service by one way, in the long run.
 *
 * @param from the service that sends them; empty for traffic from outside
 * @param gate the first service on the way that waits for them with a limited number of cores or connections, so that they pile
 *     up there instead; empty if there is none
 * @param random whether their times vary by chance
 * @param keyed whether they share keys, so that hashing does not spread them evenly
 */
record Flow(String from, double perSecond, String gate, boolean random, boolean keyed, Precision precision) {
    /** How the true rate relates to {@link #perSecond}. Later ones know less. */
    enum Precision {
        EXACT,
        AT_LEAST,
        /** It would be this rate if the gate kept up, which it does not. */
        ASKED
    }

    /** Returns requests whose rate is not known. */
    static Flow unknown(String from) {
        return new Flow(from, 0, "", true, true, Precision.AT_LEAST);
    }

    /** Returns the same requests at another rate. */
    Flow at(double rate) {
        return new Flow(from, rate, gate, random, keyed, precision);
    }
}
