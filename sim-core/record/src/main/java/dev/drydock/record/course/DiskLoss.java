package dev.drydock.record.course;

import dev.drydock.record.Disruption;
import dev.drydock.record.TimelineEvent.Mark;
import dev.drydock.record.TrialRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A loss of writes that a disk had confirmed, which its node cannot notice. A record has a wipe as a fault, and the loss of
 * a lying disk as a remark of its node.
 *
 * @param nanos since the start of the trial
 * @param what such as {@code n3 lost its whole disk}
 */
public record DiskLoss(long nanos, String what) {

    /** Returns the first loss of a trial; empty if there was none. */
    public static Optional<DiskLoss> first(TrialRecord trial) {
        Stream<DiskLoss> wipes = trial.faults().stream()
                .filter(fault -> fault.disruption().hitsNodesBy(Disruption.WIPE))
                .map(fault ->
                        new DiskLoss(fault.fromNanos(), wiped(fault.disruption().nodes())));
        Stream<DiskLoss> lies = trial.timeline().stream()
                .filter(event -> event.mark() == Mark.LOST_WRITES)
                .map(event -> new DiskLoss(
                        event.timeNanos(), event.node() + " " + event.mark().text()));
        return Stream.concat(wipes, lies).min(Comparator.comparingLong(DiskLoss::nanos));
    }

    /** Returns true if a fault made a disk lie in a trial. */
    public static boolean lies(TrialRecord trial) {
        return trial.faults().stream().anyMatch(fault -> fault.disruption().hitsNodesBy(Disruption.LYING_DISK));
    }

    /** Returns true if a lying disk lost writes, or the timeline is cut off and may lack that. */
    public static boolean mayHaveLied(TrialRecord trial) {
        return trial.timeline().stream()
                .anyMatch(event -> event.mark() == Mark.LOST_WRITES || event.mark() == Mark.FULL);
    }

    private static String wiped(List<String> nodes) {
        return String.join(", ", nodes) + (nodes.size() > 1 ? " lost their whole disks" : " lost its whole disk");
    }
}
