package dev.drydock.sim.shard;

import dev.drydock.sim.network.Place;
import dev.drydock.sim.node.SharedMachine;
import java.util.List;

/**
 * The shards of a trial and their machines, as they are now. Shards, replicas, machines and sites are indexed from 0; users
 * see shard 0 as "shard 1". Counts and times only grow, and no method takes longer with more shards.
 */
public interface ShardView {
    /** Means no replica. */
    int NOBODY = -1;

    /** Hears what happens to shards, also before time 0. */
    interface Observer {
        /** Called when {@link ShardView#leader} has changed; either replica may be {@link ShardView#NOBODY}. */
        default void leaderChanged(int shard, int from, int to) {}

        /** Called when a replica has started or stopped running, and before a link of its shard is cut or joined. */
        default void changed(int shard) {}

        /** Called when {@link ShardView#isUp} may have changed. */
        default void machineChanged(int machine) {}
    }

    int shards();

    /** Returns the number of replicas of each shard. */
    int replicas();

    int machines();

    int machineOf(int shard, int replica);

    /** Returns the cores, the disk and the card of a machine. */
    SharedMachine machine(int machine);

    String name(int machine);

    Place place(int machine);

    /** Returns true if a machine is up and not paused, and its network is not cut. */
    boolean isUp(int machine);

    /** Returns the running replica that leads the highest term that ever had a leader, even if it is cut off; or {@link #NOBODY}. */
    int leader(int shard);

    /** Returns true if a replica runs, and exchanges messages with a majority of its shard. */
    boolean hasQuorum(int shard, int replica);

    /** Returns true if some replica {@link #hasQuorum}. */
    boolean hasMajority(int shard);

    /** Returns the share of all keys that a shard has. */
    double keyShare(int shard);

    /** Returns the number of operations that the replicas on a machine have answered. */
    long answered(int machine);

    /** Returns the place of each site of clients; empty without clients. Sites may share a place. */
    List<Place> sites();

    /** Returns the number of operations that have begun in a shard. */
    long operations(int shard);

    /** Returns the number of those that came from one site. */
    long operations(int shard, int site);

    /** Returns the mean time there and back between a site and a replica, in nanoseconds. */
    long roundTrip(int shard, int replica, int site);

    /** Returns the processor time that the replicas on a machine have used, in nanoseconds. */
    long busyNanos(int machine);

    /** Returns the processor time that containers have used on a machine. */
    long containerNanos(int machine);

    /**
     * Asks a shard's operator to hand the leadership to a replica.
     *
     * @param done runs if the shard confirms the transfer
     * @return false, and does nothing, if another transfer is under way
     */
    boolean transfer(int shard, int replica, long giveUpNanos, Runnable done);

    /** Adds an observer, before the trial starts. */
    void observe(Observer observer);
}
