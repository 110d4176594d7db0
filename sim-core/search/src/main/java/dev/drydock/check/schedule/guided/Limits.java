package dev.drydock.check.schedule.guided;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The group that a {@link GuidedSearch} runs, and the faults that it may cause.
 *
 * @param members number of members; at least 1
 * @param spares number of further nodes, which an operator may add; at least 0
 * @param faults the kinds that each schedule chooses from
 */
public record Limits(int members, int spares, Set<Fault> faults) {

    /** @throws IllegalArgumentException if a number is too small */
    public Limits {
        if (members < 1) {
            throw new IllegalArgumentException("members must be at least 1, not " + members);
        }
        if (spares < 0) {
            throw new IllegalArgumentException("spares must be at least 0, not " + spares);
        }
        Set<Fault> copy = EnumSet.noneOf(Fault.class);
        copy.addAll(faults);
        faults = Collections.unmodifiableSet(copy);
    }

    /** Returns a group of this size without spares, with every kind of fault. */
    public static Limits of(int members) {
        return new Limits(members, 0, EnumSet.allOf(Fault.class));
    }

    /** Returns these limits with another number of spares. */
    public Limits withSpares(int number) {
        return new Limits(members, number, faults);
    }

    /** Returns these limits without some kinds of fault. */
    public Limits without(Fault... kinds) {
        Set<Fault> rest = EnumSet.noneOf(Fault.class);
        rest.addAll(faults);
        rest.removeAll(List.of(kinds));
        return new Limits(members, spares, rest);
    }
}
