package dev.drydock.sim.orchestration;

import dev.drydock.sim.service.queue.Offsets;
import java.util.List;

/**
 * What a broker reports to an autoscaler about a queue.
 *
 * @param partitions of all its topics; 0 if it has none
 * @param scalesByLag true if targets for the lag apply to it, false if those for the length do
 * @param up false while the broker is down, so that an autoscaler gets no numbers
 * @param ready number of messages that wait for a delivery
 * @param held number of ready and unacknowledged messages, or the lag
 * @param offsets of each partition
 * @param commitsByTimer true if handled messages count as lag until a timer commits them
 */
public record QueueStatus(
        String name,
        int partitions,
        boolean scalesByLag,
        boolean up,
        long ready,
        long held,
        List<Offsets> offsets,
        boolean commitsByTimer) {
    public QueueStatus {
        offsets = List.copyOf(offsets);
    }
}
