package dev.drydock.course.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * The requests that a leader with other habits could have sent in place of the student's. A student's leader can hide the
 * mistakes of its followers: for example, one that goes back an entry at a time never sends a conflict after a matching entry.
 */
final class OtherLeaders {
    /** The number of entries by which a request grows at each end. */
    private static final int FURTHER = 2;

    private OtherLeaders() {}

    /** Returns the heartbeats of a leader with smaller batches, and of one that has gone further back. */
    static List<AppendEntries> heartbeats(AppendEntries sent) {
        List<AppendEntries> others = new ArrayList<>();
        if (!sent.entries().isEmpty()) {
            others.add(part(sent, 0, 0));
        }
        if (sent.prevLogIndex() > 0 && sent.leaderCommit() > 0) {
            others.add(with(sent, 0, 0, List.of()));
        }
        return others;
    }

    /** Returns requests with other parts of the leader's log; none unless the follower must store entries of this one. */
    static List<AppendEntries> batches(AppendEntries sent, Server follower) {
        int prev = sent.prevLogIndex();
        if (!bringsEntries(sent, follower)) {
            return List.of();
        }
        // By Log Matching, the leader has the follower's entries up to prevLogIndex.
        int known = Math.min(FURTHER, prev);
        List<Entry> entries = new ArrayList<>(follower.log().subList(prev - known, prev));
        entries.addAll(sent.entries());
        if (!hasLast(sent, follower)) {
            for (int added = 0; added < FURTHER; added++) {
                entries.add(new Entry(sent.term(), Command.NONE));
            }
        }
        AppendEntries longest = with(sent, prev - known, follower.termAt(prev - known), entries);
        return entries.size() == 1
                ? List.of()
                : List.of(longest, part(longest, 0, 1), part(longest, entries.size() - 1, entries.size()));
    }

    /**
     * Returns two requests in a row: a longer batch, and then this one with a leaderCommit beyond its end. So batches of every
     * size that the student's leader sends also meet a longer log. Returns none unless the follower lacks the last entry.
     */
    static List<AppendEntries> repetition(AppendEntries sent, Server follower) {
        if (!bringsEntries(sent, follower) || hasLast(sent, follower)) {
            return List.of();
        }
        List<Entry> longer = new ArrayList<>(sent.entries());
        longer.add(new Entry(sent.term(), Command.NONE));
        int last = Step.lastNew(sent);
        return List.of(
                committing(sent, longer, Math.min(sent.leaderCommit(), last)),
                committing(sent, sent.entries(), last + 1));
    }

    private static boolean bringsEntries(AppendEntries sent, Server follower) {
        return !sent.entries().isEmpty()
                && sent.term() >= follower.currentTerm()
                && follower.reaches(sent.prevLogIndex())
                && follower.termAt(sent.prevLogIndex()) == sent.prevLogTerm();
    }

    /** A follower that has the last entry may know how the leader's log goes on. For any other, it can go on in any way. */
    private static boolean hasLast(AppendEntries sent, Server follower) {
        int last = Step.lastNew(sent);
        return follower.reaches(last)
                && follower.termAt(last) == sent.entries().getLast().term();
    }

    private static AppendEntries committing(AppendEntries sent, List<Entry> entries, int leaderCommit) {
        return new AppendEntries(
                sent.term(), sent.leaderId(), sent.prevLogIndex(), sent.prevLogTerm(), entries, leaderCommit);
    }

    private static AppendEntries part(AppendEntries whole, int from, int to) {
        int term =
                from == 0 ? whole.prevLogTerm() : whole.entries().get(from - 1).term();
        return with(whole, whole.prevLogIndex() + from, term, whole.entries().subList(from, to));
    }

    private static AppendEntries with(AppendEntries sent, int prevLogIndex, int prevLogTerm, List<Entry> entries) {
        return new AppendEntries(sent.term(), sent.leaderId(), prevLogIndex, prevLogTerm, entries, sent.leaderCommit());
    }
}
