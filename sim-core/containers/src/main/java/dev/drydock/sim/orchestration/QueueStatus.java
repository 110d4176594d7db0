package dev.drydock.sim.orchestration;

/**
 * What a broker reports to an autoscaler about a queue.
 *
 * @param partitions of all its topics; 0 if it has none
 * @param scalesByLag true if targets for the lag apply to it, false if those for the length do
 * @param up false while the broker is down, so that an autoscaler gets no numbers
 * @param ready number of messages that wait for a delivery
 * @param held number of ready and unacknowledged messages, or the lag
 */
public record QueueStatus(String name, int partitions, boolean scalesByLag, boolean up, long ready, long held) {}
