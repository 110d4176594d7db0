package dev.drydock.live.outcome;

/**
 * What a client learnt about a request that failed.
 *
 * @param status of the HTTP answer; 0 if there was none
 * @param server of the last attempt, such as {@code s2}; null if the balancer named none
 * @param broken how the connection to that server failed, or without an answer the one to the balancer; null if it did not
 */
public record Symptom(int status, String server, Broken broken) {
    /** The ways in which a connection fails. */
    public enum Broken {
        REFUSED,
        RESET;

        /** Returns the way for a request that certainly did not reach its server, or may have. */
        public static Broken of(boolean refused) {
            return refused ? REFUSED : RESET;
        }
    }
}
