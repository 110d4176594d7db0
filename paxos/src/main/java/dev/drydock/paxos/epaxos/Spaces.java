package dev.drydock.paxos.epaxos;

import java.util.Arrays;

/**
 * What a replica knows about the instances of all replicas: a {@link Space} for each, by place. An immutable value.
 *
 * <p>Nearly every message is compared with {@link Space#highest} or {@link Space#known} of all spaces, so these numbers
 * are also stored side by side.
 */
public final class Spaces {
    private final Space[] spaces;
    private final Deps highest;
    private final Deps known;

    private Spaces(Space[] spaces, Deps highest, Deps known) {
        this.spaces = spaces;
        this.highest = highest;
        this.known = known;
    }

    /** Returns the spaces of a group of this size in which nothing has been seen. */
    static Spaces empty(int replicas) {
        Space[] spaces = new Space[replicas];
        Arrays.fill(spaces, Space.EMPTY);
        return new Spaces(spaces, Deps.none(replicas), Deps.none(replicas));
    }

    /** The space of the replica at a place. */
    Space at(int place) {
        return spaces[place];
    }

    /** For each replica, the greatest instance number seen. */
    Deps highest() {
        return highest;
    }

    /** For each replica, the number up to which its instances are known. */
    Deps known() {
        return known;
    }

    /** Returns these with another space for the replica at a place. */
    Spaces with(int place, Space space) {
        Space[] changed = spaces.clone();
        changed[place] = space;
        return new Spaces(changed, highest.with(place, space.highest()), known.with(place, space.known()));
    }

    /** Returns these after some instances have been seen, if only as dependencies. */
    Spaces heardOf(Deps instances) {
        Space[] changed = spaces.clone();
        for (int place = 0; place < changed.length; place++) {
            if (instances.at(place) > highest.at(place)) {
                changed[place] = spaces[place].heardOf(instances.at(place));
            }
        }
        return new Spaces(changed, highest.union(instances), known);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Spaces that && Arrays.equals(spaces, that.spaces);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(spaces);
    }

    @Override
    public String toString() {
        return Arrays.toString(spaces);
    }
}
