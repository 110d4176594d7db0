package dev.drydock.record.course;

import dev.drydock.record.TrialRecord;
import java.util.Comparator;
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
    /** Begins the name of a fault that empties disks; the names of their nodes follow. */
    public static final String WIPE = "wipe ";

    /** Begins the name of a fault that makes disks lie. */
    public static final String LYING = "lying disk ";

    /** The remark of a node that went down with a lying disk. */
    public static final String LIED = "lost writes that its lying disk had confirmed";

    /** Returns the first loss of a trial; empty if there was none. */
    public static Optional<DiskLoss> first(TrialRecord trial) {
        Stream<DiskLoss> wipes = trial.faults().stream()
                .filter(fault -> fault.what().startsWith(WIPE))
                .map(fault -> new DiskLoss(fault.fromNanos(), wiped(fault.what().substring(WIPE.length()))));
        Stream<DiskLoss> lies = trial.timeline().stream()
                .filter(event -> LIED.equals(event.text()))
                .map(event -> new DiskLoss(event.timeNanos(), event.node() + " " + LIED));
        return Stream.concat(wipes, lies).min(Comparator.comparingLong(DiskLoss::nanos));
    }

    private static String wiped(String nodes) {
        return nodes.contains(" ")
                ? nodes.replace(" ", ", ") + " lost their whole disks"
                : nodes + " lost its whole disk";
    }
}
