package dev.drydock.sim.container;

/**
 * Something that a container {@linkplain Behaviour#needs needs} to be ready, and does not have.
 *
 * @param what such as {@code a quorum} or {@code db}
 * @param why a clause, such as {@code no replica of db serves}
 * @param peers number of replicas of its own workload that must run to meet the need; 0 if it needs others
 */
public record UnmetNeed(String what, String why, int peers) {
    /** Returns a phrase that follows the name of whatever waits. */
    public String phrase() {
        return "waits for " + what + ": " + why;
    }
}
