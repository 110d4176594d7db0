package dev.drydock.paxos.log;

/**
 * A node's part of the replicated log.
 *
 * @param decided the decided and applied slots
 * @param pending the requests that wait for an answer
 * @param snapshotAsked the last slot of the snapshot being taken; 0 if there is none
 * @param missingAsked the first slot in the latest request to a node that had more decisions than this one; 0 if there
 *     was none
 */
public record ReplicatedLog(DecidedLog decided, Pending pending, long snapshotAsked, long missingAsked) {

    ReplicatedLog with(DecidedLog changed) {
        return new ReplicatedLog(changed, pending, snapshotAsked, missingAsked);
    }

    /** Returns this log with other waiting requests. */
    public ReplicatedLog with(Pending changed) {
        return new ReplicatedLog(decided, changed, snapshotAsked, missingAsked);
    }

    /** Returns this log after a retransmission timeout: the request for missing decisions may be lost, so it can be repeated. */
    public ReplicatedLog afterTimeout() {
        return missingAsked == 0 ? this : new ReplicatedLog(decided, pending, snapshotAsked, 0);
    }

    ReplicatedLog askingSnapshot(long slot) {
        return new ReplicatedLog(decided, pending, slot, missingAsked);
    }

    ReplicatedLog askingMissing() {
        return new ReplicatedLog(decided, pending, snapshotAsked, decided.firstUndecided());
    }
}
