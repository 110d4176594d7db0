package dev.drydock.live.calibration;

/**
 * How a group performs at one load, live or simulated. A figure that is not known is 0.
 *
 * @param throughput successful operations in a second
 * @param leaderNanos processor time for an operation at the leader, or at the busiest node if there is none
 * @param followerNanos the mean of the other nodes
 * @param syncs of one node for an operation
 */
public record Performance(
        double throughput, double medianNanos, double leaderNanos, double followerNanos, double syncs) {}
