package dev.drydock.balance.proxy;

/**
 * One way in which a proxy chooses servers. The options of its policy are directives.
 *
 * @param name what the proxy calls it, such as {@code leastconn}
 * @param policy the name of Drydock's policy
 * @param line how it is written in the proxy's file; empty if it applies when the file names no method
 */
public record Method(String name, String policy, Match match, String line) {
    /** How well a policy models the method. */
    public enum Match {
        SAME,
        /** The policy ignores weights, so it is the same while these are equal. */
        UNWEIGHTED,
        /** Near enough for a live run with a note, but no reason to recommend the method. */
        NEAR
    }
}
