package dev.drydock.paxos.epaxos;

import dev.drydock.protocol.Portable;
import java.util.Arrays;
import java.util.List;

/**
 * The instances that a command depends on (section 4.3.1): for each replica, in the order of the group, a number up to
 * which it depends on all of the replica's instances whose commands interfere with it. The paper stores the latest
 * interfering instance of each replica instead (section 4.5). That covers the earlier ones only if each of them depends
 * on the one before, which is not the case if one of them becomes a no-op or only reads.
 */
public final class Deps implements Portable<Deps.Parts> {
    private final long[] numbers;

    /**
     * The content of this value as a record.
     *
     * @param numbers for each replica, in the order of the group
     */
    public record Parts(List<Long> numbers) {
        public Parts {
            numbers = List.copyOf(numbers);
        }
    }

    private Deps(long[] numbers) {
        this.numbers = numbers;
    }

    /** Returns no dependencies, in a group of this size. */
    public static Deps none(int replicas) {
        return new Deps(new long[replicas]);
    }

    /** Returns dependencies on the instances up to these numbers. */
    public static Deps of(long... numbers) {
        return new Deps(numbers.clone());
    }

    /** Rebuilds the value from its parts. */
    public static Deps of(Parts parts) {
        return new Deps(parts.numbers().stream().mapToLong(Long::longValue).toArray());
    }

    @Override
    public Parts parts() {
        return new Parts(Arrays.stream(numbers).boxed().toList());
    }

    /** Number of replicas. */
    public int size() {
        return numbers.length;
    }

    /** The number up to which it depends on interfering instances of the replica at a place; 0 for none. */
    public long at(int place) {
        return numbers[place];
    }

    /** Returns a copy of the numbers. */
    long[] toArray() {
        return numbers.clone();
    }

    /** Returns the instances that are in either. */
    public Deps union(Deps other) {
        long[] union = null;
        for (int place = 0; place < numbers.length; place++) {
            if (other.numbers[place] > numbers[place]) {
                union = union == null ? numbers.clone() : union;
                union[place] = other.numbers[place];
            }
        }
        return union == null ? this : new Deps(union);
    }

    /** Returns the instances that are in both. */
    public Deps intersection(Deps other) {
        long[] both = numbers.clone();
        for (int place = 0; place < both.length; place++) {
            both[place] = Math.min(both[place], other.numbers[place]);
        }
        return new Deps(both);
    }

    /** Whether the other contains all of these instances. */
    public boolean isWithin(Deps other) {
        for (int place = 0; place < numbers.length; place++) {
            if (numbers[place] > other.numbers[place]) {
                return false;
            }
        }
        return true;
    }

    /** Returns these with another number for a replica. */
    public Deps with(int place, long number) {
        if (numbers[place] == number) {
            return this;
        }
        long[] changed = numbers.clone();
        changed[place] = number;
        return new Deps(changed);
    }

    /** Returns the numbers that are greater here than in others, and 0 for the rest. */
    Deps beyond(Deps others) {
        long[] greater = new long[numbers.length];
        for (int place = 0; place < greater.length; place++) {
            greater[place] = numbers[place] > others.numbers[place] ? numbers[place] : 0;
        }
        return new Deps(greater);
    }

    /** The sum of all numbers. */
    public long sum() {
        return Arrays.stream(numbers).sum();
    }

    /** The approximate size in bytes. */
    int bytes() {
        return 8 * numbers.length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Deps deps && Arrays.equals(numbers, deps.numbers);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(numbers);
    }

    @Override
    public String toString() {
        return Arrays.toString(numbers);
    }
}
