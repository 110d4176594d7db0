package dev.drydock.paxos.multi.snapshot;

import dev.drydock.paxos.multi.membership.Configurations;
import java.util.Optional;

/**
 * The snapshots of a node: the latest, and the previous one while another node is fetching it, so that a slow node need
 * not start over at each new snapshot. There are never more than two.
 *
 * @param taking the snapshot that was requested from the driver, if any
 * @param fetched whether a part of {@code latest} has been fetched since it was taken
 */
public record Snapshots(
        Optional<Taking> taking, Optional<Snapshot> latest, boolean fetched, Optional<Snapshot> previous) {
    private static final Snapshots NONE = new Snapshots(Optional.empty(), Optional.empty(), false, Optional.empty());

    /** A snapshot that was requested from the driver: its last slot, and the configurations after it. */
    public record Taking(long slot, Configurations configurations) {}

    /** Returns no snapshots. */
    public static Snapshots none() {
        return NONE;
    }

    /** Returns these with a requested snapshot. */
    public Snapshots withTaking(Taking asked) {
        return new Snapshots(Optional.of(asked), latest, fetched, previous);
    }

    /** Returns these with a snapshot that was taken or received. */
    public Snapshots with(Snapshot snapshot) {
        return new Snapshots(Optional.empty(), Optional.of(snapshot), false, fetched ? latest : Optional.empty());
    }

    /** Returns these after a part of one was fetched. */
    public Snapshots fetched(Snapshot which) {
        boolean newest = latest.isPresent() && latest.get().slot() == which.slot();
        return !newest || fetched ? this : new Snapshots(taking, latest, true, previous);
    }

    /** Returns the snapshot that ends at this slot, or else the latest. */
    public Optional<Snapshot> upTo(long slot) {
        return previous.filter(snapshot -> snapshot.slot() == slot).or(() -> latest);
    }

    /** The last slot of the latest snapshot, taken or requested; 0 if there is none. */
    public long lastSlot() {
        if (taking.isPresent()) {
            return taking.get().slot();
        }
        return latest.isPresent() ? latest.get().slot() : 0;
    }
}
