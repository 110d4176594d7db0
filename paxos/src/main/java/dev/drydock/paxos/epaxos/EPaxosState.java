package dev.drydock.paxos.epaxos;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.collection.LongMap;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The state of one replica.
 *
 * @param replicas the group
 * @param spaces partly persistent: what it knows about each replica's instances
 * @param conflicts persistent, by way of the instances and the checkpoints: the interfering instances
 * @param attempts volatile: its attempts to get instances committed, by instance
 * @param clients volatile: the commands that it leads for clients, by the numbers of its own instances
 * @param waits volatile: the progress of execution and what it waits for
 * @param checkpoints the progress of checkpoints, here and at other replicas
 * @param rounds volatile: the rounds of the recovery timer since the start
 * @param thrift volatile: the peers that it leaves out, and why
 */
@RecordBuilder
public record EPaxosState(
        Replicas replicas,
        Spaces spaces,
        Conflicts conflicts,
        LongMap<Attempt> attempts,
        LongMap<ClientRequest> clients,
        Waits waits,
        Checkpoints checkpoints,
        Rounds rounds,
        Thrift thrift)
        implements EPaxosStateBuilder.With {

    /**
     * Rounds of recovery.
     *
     * @param count number of times that the recovery timer has fired
     * @param seen for each replica, the greatest instance number seen when it last fired
     */
    public record Rounds(long count, Deps seen) {}

    /** What this replica knows about the instances of the replica at a place. */
    public Space space(int place) {
        return spaces.at(place);
    }

    /** What this replica knows about the instances of an instance's owner. */
    public Space space(Instance instance) {
        return space(replicas.place(instance.replica()));
    }

    /** What this replica knows about an instance; nothing if it has never seen it or has dropped it. */
    public InstanceState instance(Instance instance) {
        InstanceState known = space(instance).get(instance.number());
        return known == null ? replicas.unknown() : known;
    }

    /** For each replica, the number up to which its instances are committed here. */
    public Deps committed() {
        return map(Space::committed);
    }

    /** For each replica, the number up to which its instances are executed here. */
    public Deps executed() {
        return map(Space::executed);
    }

    /** For each replica, the number up to which its instances have been dropped here. */
    public Deps trimmed() {
        return map(Space::trimmed);
    }

    /** Whether all instances up to these numbers are executed here, interfering or not. */
    boolean hasExecuted(Deps deps) {
        for (int place = 0; place < deps.size(); place++) {
            if (space(place).executed() < deps.at(place)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the first of the dependencies of which it is not known yet whether it interferes; or null. */
    Instance firstUnknown(Deps deps) {
        Deps known = spaces.known();
        for (int place = 0; place < deps.size(); place++) {
            if (known.at(place) < deps.at(place)) {
                return replicas.instance(place, known.at(place) + 1);
            }
        }
        return null;
    }

    /** Returns this with another space for the replica at a place. */
    EPaxosState withSpace(int place, Space space) {
        return withSpaces(spaces.with(place, space));
    }

    private Deps map(java.util.function.ToLongFunction<Space> number) {
        long[] numbers = new long[replicas.size()];
        for (int place = 0; place < numbers.length; place++) {
            numbers[place] = number.applyAsLong(space(place));
        }
        return Deps.of(numbers);
    }
}
