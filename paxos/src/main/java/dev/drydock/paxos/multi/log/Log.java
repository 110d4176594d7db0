package dev.drydock.paxos.multi.log;

import dev.drydock.paxos.Ballot;
import dev.drydock.protocol.collection.LongMap;
import dev.drydock.protocol.collection.SharedList;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What one node knows about the slots 1, 2, 3 ..., as an immutable value: the slots known to be chosen, without a gap,
 * and the accepted proposals after them, where there may be gaps. The oldest chosen values may have been trimmed,
 * because a snapshot replaces them.
 *
 * @param trimmed the last trimmed slot; 0 if there is none
 * @param chosen the values of the slots {@code trimmed + 1}, {@code trimmed + 2} ..., all known to be chosen
 * @param open the proposals accepted for later slots
 */
public record Log(long trimmed, SharedList<Value> chosen, LongMap<Proposal> open) {
    private static final Log EMPTY = new Log(0, SharedList.empty(), LongMap.empty());

    /** Returns a log that knows nothing. */
    public static Log empty() {
        return EMPTY;
    }

    /** Returns a log that begins after a snapshot of all slots up to one; the values of the last few may be kept. */
    public static Log behind(long slot, List<Value> tail) {
        return new Log(slot - tail.size(), SharedList.<Value>empty().appendAll(tail.toArray()), LongMap.empty());
    }

    /** The last slot up to which all values are known to be chosen; they have been executed. */
    public long decided() {
        return trimmed + chosen.size();
    }

    /** The last slot for which a value was accepted or is known to be chosen. */
    public long last() {
        return Math.max(decided(), open.lastKeyOr(0));
    }

    /**
     * Returns the chosen value of a slot.
     *
     * @throws IndexOutOfBoundsException unless {@code trimmed < slot <= decided()}
     */
    public Value get(long slot) {
        return chosen.get(Math.toIntExact(slot - trimmed - 1));
    }

    /**
     * Returns the chosen values from one slot to another, both included.
     *
     * @throws IndexOutOfBoundsException unless {@code trimmed < first <= last + 1} and {@code last <= decided()}
     */
    public List<Value> slice(long first, long last) {
        return chosen.slice(Math.toIntExact(first - trimmed - 1), Math.toIntExact(last - trimmed));
    }

    /** Whether the node has accepted a proposal of this ballot for a slot, or knows that its value is chosen. */
    public boolean hasAccepted(long slot, Ballot ballot) {
        if (slot <= decided()) {
            return true;
        }
        Proposal proposal = open.find(slot);
        return proposal != null && proposal.ballot().equals(ballot);
    }

    /**
     * Returns the end of the run of slots, from {@code first} to at most {@code last}, that were all accepted in this
     * ballot; {@code first - 1} if the run is empty.
     *
     * @param first after {@link #decided}
     */
    public long acceptedThrough(long first, long last, Ballot ballot) {
        return open.endOfRun(first, last, proposal -> proposal.ballot().equals(ballot));
    }

    /** Tests the {@link #value} of each slot from one to another, both included, until one is missing or fails. */
    public void testValues(long first, long last, Predicate<Value> test) {
        long slot = first;
        for (; slot <= Math.min(last, decided()); slot++) {
            if (!test.test(get(slot))) {
                return;
            }
        }
        open.endOfRun(slot, last, proposal -> test.test(proposal.value()));
    }

    /** Returns the value of a slot that is not trimmed: the chosen one, or else the accepted one. */
    public Optional<Value> value(long slot) {
        return slot <= decided() ? Optional.of(get(slot)) : open.get(slot).map(Proposal::value);
    }

    /** Returns this log with these proposals accepted. Slots whose value is known to be chosen do not change. */
    public Log accept(Ballot ballot, long first, List<Value> values) {
        int known = Math.clamp(decided() - first + 1, 0, values.size());
        int count = values.size() - known;
        if (count == 0) {
            return this;
        }
        LongMap<Proposal> more = count == 1
                ? open.with(first + known, new Proposal(ballot, values.get(known)))
                : open.withRun(first + known, count, place -> new Proposal(ballot, values.get(known + place)));
        return new Log(trimmed, chosen, more);
    }

    /** Returns this log with the slots after {@link #decided} known to be chosen with these values. */
    public Log choose(List<Value> values) {
        SharedList<Value> longer = chosen;
        for (int i = 0; i < values.size(); i++) {
            longer = longer.append(values.get(i));
        }
        return new Log(trimmed, longer, open.above(decided() + values.size()));
    }

    /**
     * Returns this log with all slots up to this one known to be chosen with their accepted values.
     *
     * @throws NoSuchElementException if there is a gap
     */
    public Log chooseAccepted(long slot) {
        if (slot <= decided()) {
            return this;
        }
        if (slot == decided() + 1) {
            return new Log(trimmed, chosen.append(open.get(slot).orElseThrow().value()), open.above(slot));
        }
        List<Value> values = new ArrayList<>((int) Math.min(slot - decided(), open.size()));
        long end = open.endOfRun(decided() + 1, slot, proposal -> values.add(proposal.value()));
        if (end < slot) {
            throw new NoSuchElementException("no value was accepted for slot " + (end + 1));
        }
        return new Log(trimmed, chosen.appendAll(values.toArray()), open.above(slot));
    }

    /** Returns this log without the values of the slots up to one, which is at most {@link #decided}. */
    public Log trim(long slot) {
        if (slot <= trimmed) {
            return this;
        }
        Log behind = behind(decided(), slice(slot + 1, decided()));
        return new Log(behind.trimmed, behind.chosen, open);
    }

    /** Returns this log after a snapshot of all slots up to one, which is later than {@link #decided}. */
    public Log jump(long slot) {
        return new Log(slot, SharedList.empty(), open.above(slot));
    }
}
