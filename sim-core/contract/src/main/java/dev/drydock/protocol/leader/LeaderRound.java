package dev.drydock.protocol.leader;

/**
 * The machines' reports on one interval, which may be out of date when they arrive. They do not change when a policy asks for
 * a transfer.
 *
 * <p>Machines, shards, replicas and the places of clients are indexed from 0, and are the same in every round.
 */
public interface LeaderRound {
    /** The {@link #leader} of a shard that no reporting machine led. */
    int UNKNOWN = -1;

    /** Returns the length of the interval, which is also the time between two rounds. */
    long intervalNanos();

    /** Returns the time since the interval ended. */
    long ageNanos();

    /** Returns the number of machines. */
    int machines();

    /** Returns a machine's name in the scenario, such as {@code m3}. */
    String name(int machine);

    /** Returns a machine's cores times their speed, above 0. */
    double capacity(int machine);

    /** Returns false if a machine sent no report, because it was down, paused or cut off, or has no replica. */
    boolean reported(int machine);

    /** Returns the processor time that a machine's replicas used in the interval; 0 without a report. */
    long cpuNanos(int machine);

    /** Returns the number of shards. */
    int shards();

    /** Returns the number of replicas of each shard. */
    int replicas();

    /** Returns the machine of a replica. */
    int machine(int shard, int replica);

    /** Returns the machine that led a shard when the interval ended, or {@link #UNKNOWN}. */
    int leader(int shard);

    /** Returns the number of places that have clients. */
    int places();

    /** Returns the mean round trip between the clients at a place and a machine, without faults; infinite if it has no replica. */
    double roundTripNanos(int place, int machine);

    /** Returns the operations on a shard that the clients at a place started in the interval; 0 if its leader is unknown. */
    long operations(int shard, int place);

    /** Returns the operations on a shard from all places. */
    default long operations(int shard) {
        long sum = 0;
        for (int place = 0; place < places(); place++) {
            sum += operations(shard, place);
        }
        return sum;
    }

    /**
     * Asks the operator to make the replica on a machine the leader of its shard. That takes time and can fail; later reports
     * show the outcome. The request is dropped if that replica leads by now, a transfer of the shard is under way, or the round
     * has reached its limit of transfers.
     *
     * @throws IllegalArgumentException if the shard does not exist, or has no replica on the machine
     */
    void transfer(int shard, int machine);
}
