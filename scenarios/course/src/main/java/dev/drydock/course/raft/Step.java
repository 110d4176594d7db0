package dev.drydock.course.raft;

import java.util.Arrays;
import java.util.List;

/**
 * One call of a handler, as the rules see it.
 *
 * @param input a {@link Timeout}, a {@link Command} or an {@link Rpc}
 * @param from the sender of an RPC; otherwise 0
 * @param reply what the handler returned; null if nothing
 */
record Step(Server before, Object input, int from, Server after, Reply reply, Turn turn) {

    boolean keepsTerm() {
        return after.currentTerm() == before.currentTerm();
    }

    boolean isElected() {
        return after.leads() && !(before.leads() && keepsTerm());
    }

    boolean hasHigherTerm() {
        return input instanceof Rpc rpc && rpc.term() > before.currentTerm();
    }

    boolean hasOldTerm() {
        return input instanceof Rpc rpc && rpc.term() < before.currentTerm();
    }

    boolean grantsVote() {
        return reply instanceof RequestVoteReply vote && vote.voteGranted();
    }

    boolean acceptsEntries() {
        return reply instanceof AppendEntriesReply results && results.success();
    }

    boolean keepsLog() {
        return after.lastIndex() == before.lastIndex() && after.shared(before.log()) == before.lastIndex();
    }

    /** Whether it sends the very request again whose reply it handles. That would get the same reply, for ever. */
    boolean echoes() {
        return input instanceof AppendEntriesReply results
                && turn.sent.contains(new Turn.Sent(from, results.request()));
    }

    /** Returns the index of the last new entry, in the words of Figure 2; for a heartbeat, its {@code prevLogIndex}. */
    static int lastNew(AppendEntries request) {
        return request.prevLogIndex() + request.entries().size();
    }

    /** Begins a sentence with the server and its input, as in {@code n1, leader in term 2, got a client's command}. */
    String got() {
        return "n" + before.id() + ", " + word(before.role()) + " in term " + before.currentTerm() + ", "
                + switch (input) {
                    case Timeout timeout ->
                        timeout == Timeout.ELECTION ? "had an election timeout" : "had its heartbeat timer fire";
                    case Rpc rpc -> "got " + text(rpc) + " from n" + from;
                    default -> "got a client's command";
                };
    }

    /** Returns an RPC with the names of Figure 2. */
    static String text(Rpc rpc) {
        return switch (rpc) {
            case RequestVote m ->
                "RequestVote(term " + m.term() + ", lastLogIndex " + m.lastLogIndex() + ", lastLogTerm "
                        + m.lastLogTerm() + ")";
            case AppendEntries m ->
                "AppendEntries(term " + m.term() + ", prevLogIndex " + m.prevLogIndex() + ", prevLogTerm "
                        + m.prevLogTerm() + ", " + entries(m.entries().size()) + ", leaderCommit " + m.leaderCommit()
                        + ")";
            case RequestVoteReply m -> "RequestVoteReply(term " + m.term() + ", voteGranted " + m.voteGranted() + ")";
            case AppendEntriesReply m ->
                "AppendEntriesReply(term " + m.term() + ", success " + m.success() + "; the request had prevLogIndex "
                        + m.request().prevLogIndex() + " and "
                        + entries(m.request().entries().size()) + ")";
        };
    }

    static String entries(int count) {
        return count == 0 ? "no entries" : count == 1 ? "1 entry" : count + " entries";
    }

    /** Names the first difference between two unequal parts of a log, which both begin at the index {@code first}. */
    static String difference(String holder, int first, List<Entry> actual, List<Entry> wanted) {
        int place = Arrays.mismatch(actual.toArray(), wanted.toArray());
        return holder + " must have " + (place < wanted.size() ? wanted.get(place) : "no entry") + " at index "
                + (first + place) + ", but has " + (place < actual.size() ? actual.get(place) : "none");
    }

    static String word(Role role) {
        return switch (role) {
            case FOLLOWER -> "follower";
            case CANDIDATE -> "candidate";
            case LEADER -> "leader";
        };
    }

    /** Returns where a log ends, as in {@code ends at index 3, term 2}. */
    static String end(Server server) {
        return server.lastIndex() == 0
                ? "is empty"
                : "ends at index " + server.lastIndex() + ", term " + server.lastTerm();
    }
}
