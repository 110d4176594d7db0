package dev.drydock.course.raft;

import java.util.List;

/**
 * The fields of a student's node between two handlers, as an immutable value.
 *
 * @param nextIndex by the number of the server, so the first element is unused
 * @param own the student's further fields, as {@link OwnFields} has saved them
 */
record Server(
        int id,
        List<Integer> peers,
        Role role,
        int currentTerm,
        Integer votedFor,
        List<Entry> log,
        int commitIndex,
        int lastApplied,
        List<Integer> nextIndex,
        List<Integer> matchIndex,
        Snapshot own) {

    /** Returns only the fields of Figure 2, for comparisons. */
    Server withoutOwn() {
        return new Server(
                id, peers, role, currentTerm, votedFor, log, commitIndex, lastApplied, nextIndex, matchIndex, null);
    }

    boolean leads() {
        return role == Role.LEADER;
    }

    int clusterSize() {
        return peers.size() + 1;
    }

    int majority() {
        return clusterSize() / 2 + 1;
    }

    int lastIndex() {
        return log.size();
    }

    int lastTerm() {
        return termAt(lastIndex());
    }

    /** Whether {@link #termAt} takes the index. */
    boolean reaches(int index) {
        return index >= 0 && index <= lastIndex();
    }

    int termAt(int index) {
        return index == 0 ? 0 : log.get(index - 1).term();
    }

    boolean hasVotedFor(int candidate) {
        return votedFor != null && votedFor == candidate;
    }

    /** Returns the number of entries with which this log and another begin alike. */
    @SuppressWarnings("ReferenceEquality") // only saves comparisons
    int shared(List<Entry> other) {
        int both = Math.min(log.size(), other.size());
        int same = log == other ? both : 0;
        while (same < both && (log.get(same) == other.get(same) || log.get(same).equals(other.get(same)))) {
            same++;
        }
        return same;
    }
}
