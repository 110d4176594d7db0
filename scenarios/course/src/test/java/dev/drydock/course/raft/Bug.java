package dev.drydock.course.raft;

import java.util.List;

/**
 * A mistake that students make, as an edit of the plain solution.
 *
 * @param check the check that must be lost
 * @param says a part of the reason that it must give
 * @param edits each text of the solution, and then what replaces it
 */
record Bug(String name, String check, String says, List<String> edits) {
    private static final String GRANT = "        if (grant) {";
    private static final String OBSERVE_REPLY = "        observe(reply.term());";
    private static final String OLD_REPLY = "if (reply.term() < currentTerm) {";
    private static final String TOO_OLD = "return new AppendEntriesReply(request, currentTerm, false); // too old";
    private static final String NO_MATCH = "return new AppendEntriesReply(request, currentTerm, false); // no match";
    private static final String CHECK = "if (index > log.lastIndex() || log.termAt(index) != request.prevLogTerm()) {";
    private static final String EACH_ENTRY = "for (Entry entry : request.entries()) {";
    private static final String FOLLOWER_COMMIT = "commit(Math.min(request.leaderCommit(), index));";
    private static final String CONFIRMED = "sent.prevLogIndex() + sent.entries().size()";
    private static final String FAILURE =
            "if (sent.prevLogIndex() == nextIndex[from] - 1 && sent.prevLogIndex() > matchIndex[from]) {";
    private static final String VOTES = "private final Set<Integer> votes = new HashSet<>();";
    private static final String UP_TO_DATE = "free && upToDate";

    /** Those of Gjengset's "Students' Guide to Raft" that concern Figure 2, in its order. */
    static final List<Bug> OF_THE_GUIDE = List.of(
            of(
                    "a refused vote resets the timer",
                    "Reset the election timer",
                    "refused its vote, and reset its election timer",
                    GRANT,
                    "resetElectionTimer();" + GRANT),
            of(
                    "an old AppendEntries resets the timer",
                    "Reset the election timer",
                    "and reset its election timer",
                    TOO_OLD,
                    "resetElectionTimer();" + TOO_OLD),
            of(
                    "heartbeats skip the check",
                    "Check the previous entry",
                    "even for a heartbeat",
                    CHECK,
                    "if (request.entries().isEmpty()) { return new AppendEntriesReply(request, currentTerm, true); }"
                            + CHECK),
            of(
                    "every AppendEntries truncates",
                    "Keep matching entries",
                    "which conflicts with no new entry",
                    EACH_ENTRY,
                    "log.deleteFrom(index + 1);" + EACH_ENTRY),
            of(
                    "a candidate never tries again",
                    "Start an election",
                    "must start a new election",
                    "currentTerm++;",
                    "if (role == Role.CANDIDATE) { return; } currentTerm++;"),
            of("a higher term keeps the vote", "Adopt a higher term", "from the old term", "votedFor = null;", ""),
            of(
                    "a higher term is taken after the vote",
                    "Grant one vote",
                    "not voted in term",
                    "observe(request.term());\n        boolean free = votedFor == null || votedFor == request.candidateId();",
                    "boolean free = votedFor == null || votedFor == request.candidateId(); observe(request.term());"),
            of(
                    "it goes on after an old term",
                    "Reject requests from old terms",
                    "must reply false at once",
                    TOO_OLD,
                    "role = Role.FOLLOWER;" + TOO_OLD),
            of(
                    "it goes on after a failed check",
                    "Check the previous entry",
                    "must return immediately",
                    NO_MATCH,
                    "commit(Math.min(request.leaderCommit(), log.lastIndex()));" + NO_MATCH),
            of(
                    "an index beyond the log throws",
                    "Check the previous entry",
                    "compare the index with log.lastIndex() first",
                    "index > log.lastIndex() || ",
                    ""),
            of(
                    "an index beyond the log matches",
                    "Check the previous entry",
                    "and replied true, although its log",
                    "index > log.lastIndex() || ",
                    "index > log.lastIndex() && request.entries().isEmpty() ? false : index > log.lastIndex() || ",
                    FOLLOWER_COMMIT,
                    "commit(Math.min(request.leaderCommit(), Math.min(index, log.lastIndex())));"),
            of(
                    "commitIndex passes the last new entry",
                    "Commit as a follower",
                    "Later entries of its log may not be the leader's",
                    FOLLOWER_COMMIT,
                    "commit(Math.min(request.leaderCommit(), log.lastIndex()));"),
            of(
                    "commitIndex is leaderCommit",
                    "Commit as a follower",
                    "min(leaderCommit, index of last new entry)",
                    FOLLOWER_COMMIT,
                    "commit(request.leaderCommit());",
                    "while (lastApplied < commitIndex) {",
                    "while (lastApplied < Math.min(commitIndex, log.lastIndex())) {"),
            of(
                    "logs are compared by length",
                    "Vote only for an up-to-date log",
                    "The later last term wins",
                    UP_TO_DATE,
                    "free && request.lastLogIndex() >= log.lastIndex()"),
            of(
                    "entries are applied twice",
                    "Apply in order",
                    "each exactly once",
                    "apply(++lastApplied);",
                    "apply(++lastApplied); apply(lastApplied);"),
            of(
                    "a leader applies only with the next command",
                    "Apply in order",
                    "must apply entries while commitIndex > lastApplied",
                    "commit(n);",
                    "commitIndex = n;",
                    "saveLog(log.lastIndex());",
                    "saveLog(log.lastIndex()); commit(commitIndex);"),
            of(
                    "a refusal of a higher term lowers nextIndex",
                    "Adopt a higher term",
                    "Any request or reply with a higher term",
                    OBSERVE_REPLY,
                    "if (reply instanceof RequestVoteReply) { observe(reply.term()); }"),
            of(
                    "a deposed leader retries",
                    "Send heartbeats",
                    "Only a leader may send one",
                    OBSERVE_REPLY,
                    "boolean led = role == Role.LEADER;" + OBSERVE_REPLY
                            + "if (led && role != Role.LEADER) { nextIndex[from] = Math.max(1, nextIndex[from] - 1); replicateTo(from); }"),
            of(
                    "an earlier term is committed by counting",
                    "Count copies only in the current term",
                    "log[N].term == currentTerm",
                    " && log.termAt(n) == currentTerm",
                    ""),
            of(
                    "nextIndex stands for matchIndex",
                    "Commit what a majority has",
                    "An entry is committed only when",
                    "copies += matchIndex[peer] >= n",
                    "copies += nextIndex[peer] - 1 >= n",
                    " && log.termAt(n) == currentTerm",
                    ""),
            of(
                    "matchIndex begins at the end of the log",
                    "Update matchIndex",
                    "After every election it must be 0",
                    "Arrays.fill(matchIndex, 0);",
                    "Arrays.fill(matchIndex, log.lastIndex());"),
            of(
                    "old votes count",
                    "Ignore votes from old terms",
                    "and became a leader",
                    OLD_REPLY,
                    "if (reply.term() < currentTerm && reply instanceof AppendEntriesReply) {"),
            of(
                    "old replies count",
                    "Ignore replies from old terms",
                    "must be ignored",
                    OLD_REPLY,
                    "if (reply.term() < currentTerm && reply instanceof RequestVoteReply) {"),
            of(
                    "old successes count",
                    "Ignore replies from old terms",
                    "changed matchIndex",
                    OLD_REPLY,
                    "if (reply.term() < currentTerm && !(reply instanceof AppendEntriesReply r && r.success() && !r.request().entries().isEmpty())) {"),
            of(
                    "matchIndex is the end of the log",
                    "Update matchIndex",
                    "may have changed since it was sent",
                    CONFIRMED,
                    "log.lastIndex()"),
            of(
                    "matchIndex is nextIndex - 1",
                    "Update matchIndex",
                    "may have changed since it was sent",
                    CONFIRMED,
                    "Math.min(log.lastIndex(), nextIndex[from] - 1 + sent.entries().size())"));

    /** Further ones, so that every rule and every other kind of check is seen to fail. */
    static final List<Bug> OTHERS = List.of(
            of(
                    "following a leader clears the vote",
                    "Keep the vote for the whole term",
                    "could now vote twice",
                    "role = Role.FOLLOWER; // of this leader",
                    "if (role != Role.FOLLOWER) { votedFor = null; } role = Role.FOLLOWER;"),
            of(
                    "a candidate does not vote for itself",
                    "Start an election",
                    "must vote for itself",
                    "votedFor = id;",
                    "votedFor = null;"),
            of("it votes twice", "Grant one vote", "only if votedFor is null or candidateId", UP_TO_DATE, "upToDate"),
            of("it votes twice, and two lead", "One leader per term", "voted for", UP_TO_DATE, "upToDate"),
            of(
                    "the vote is not recorded",
                    "Grant one vote",
                    "must set votedFor",
                    "votedFor = request.candidateId();",
                    ""),
            of(
                    "replies are counted, not voters",
                    "Win with a majority",
                    "Count each server once",
                    VOTES,
                    "private final List<Integer> votes = new ArrayList<>();"),
            of(
                    "half is a majority",
                    "Win with a majority",
                    "It needs 3 of 4 servers",
                    "votes.size() > clusterSize / 2",
                    "2 * votes.size() >= clusterSize"),
            of(
                    "a candidate ignores the leader",
                    "Follow the leader",
                    "is still a candidate",
                    "role = Role.FOLLOWER; // of this leader",
                    ""),
            of(
                    "a new leader is silent",
                    "Send heartbeats",
                    "A new leader must send one",
                    "replicate(); // at once",
                    ""),
            of(
                    "heartbeats do not reset the timer",
                    "Reset the election timer",
                    "did not call resetElectionTimer()",
                    "resetElectionTimer(); // as a follower",
                    ""),
            of(
                    "no leader lasts",
                    "A first leader",
                    "first stable leader",
                    "resetElectionTimer(); // as a follower",
                    ""),
            of(
                    "every reply gets a request",
                    "Avoid redundant requests",
                    "sent the same heartbeat again",
                    "advanceCommit();\n        } else",
                    "advanceCommit(); replicate(); } else"),
            of(
                    "every heartbeat is sent twice",
                    "Few messages when idle",
                    "number of messages",
                    "Timeout.HEARTBEAT) {",
                    "Timeout.HEARTBEAT) { replicate();"),
            of(
                    "followers append commands",
                    "Append a client's command",
                    "Only a leader creates entries",
                    "if (role == Role.LEADER) { // takes it",
                    "if (role != Role.LEADER) { log.append(new Entry(currentTerm, command)); } else {"),
            of(
                    "prevLogTerm is the last term",
                    "Send the right entries",
                    "prevLogTerm must be log.termAt(prevLogIndex)",
                    "log.termAt(prev), log.from",
                    "log.lastTerm(), log.from"),
            of(
                    "conflicts stay",
                    "Store new entries",
                    "had a different term from the new one",
                    "log.deleteFrom(index);",
                    ""),
            of(
                    "only the first entry can conflict",
                    "Store new entries",
                    "another correct leader could have",
                    "if (index <= log.lastIndex() &&",
                    "if (index == request.prevLogIndex() + 1 && index <= log.lastIndex() &&"),
            of(
                    "a follower takes only its own leader's batches",
                    "Store new entries",
                    "and threw IllegalStateException: too many, at Raft.onAppendEntries",
                    "log.from(prev + 1)",
                    "log.from(prev + 1, 1)",
                    EACH_ENTRY,
                    "if (request.entries().size() > 1) { throw new IllegalStateException(\"too many\"); }"
                            + EACH_ENTRY),
            of(
                    "lost entries are never sent again",
                    "Lost messages",
                    "no progress",
                    VOTES,
                    VOTES + "BitSet busy = new BitSet();",
                    "log.from(prev + 1), commitIndex));",
                    "busy.get(peer) ? List.of() : log.from(prev + 1), commitIndex)); if (prev < log.lastIndex()) { busy.set(peer); }",
                    "if (result.success()) {",
                    "if (!sent.entries().isEmpty()) { busy.clear(from); } if (result.success()) {",
                    "votes.clear();",
                    "votes.clear(); busy.clear();"),
            of(
                    "terms are compared as objects",
                    "Long logs",
                    "Granting Votes",
                    "request.term() == currentTerm",
                    "(Integer) request.term() == (Integer) currentTerm"),
            of(
                    "nextIndex never goes back",
                    "Update nextIndex",
                    "must decrement nextIndex",
                    "nextIndex[from]--;\n            replicateTo(from);",
                    ""),
            of(
                    "a node that is behind never catches up",
                    "Progress after faults",
                    "Progress",
                    "nextIndex[from]--;\n            replicateTo(from);",
                    ""),
            of(
                    "nextIndex goes below 1",
                    "Update nextIndex",
                    "It must stay between 1",
                    FAILURE,
                    "{",
                    "nextIndex[from]--;\n            replicateTo(from);",
                    "nextIndex[from]--;",
                    "int prev = nextIndex[peer] - 1;",
                    "int prev = Math.max(0, nextIndex[peer] - 1);"),
            of(
                    "a late reply lowers matchIndex",
                    "Update matchIndex",
                    "must never decrease",
                    "Math.max(matchIndex[from], " + CONFIRMED + ")",
                    CONFIRMED),
            of(
                    "a late reply confirms too little",
                    "Update matchIndex",
                    "The reply confirms the log up to",
                    CONFIRMED,
                    CONFIRMED + " - (sent.prevLogIndex() == nextIndex[from] - 1 ? 0 : 1)"),
            of(
                    "a leader does not count itself",
                    "Commit what a majority has",
                    "must be committed by now",
                    "int copies = 1;",
                    "int copies = 0;"),
            of(
                    "commitIndex decreases",
                    "Commit as a follower",
                    "must never decrease",
                    FOLLOWER_COMMIT,
                    "if (request.leaderCommit() > commitIndex) { commitIndex = Math.min(request.leaderCommit(), index); } commit(0);"),
            of("any log gets the vote", "The invariants of Figure 3", "Leader Completeness", UP_TO_DATE, "free"),
            of(
                    "the vote is in a field of its own",
                    "Elections across restarts",
                    "granted its vote, although votedFor was",
                    VOTES,
                    VOTES + "int votedIn;",
                    "boolean free = votedFor == null",
                    "boolean free = votedIn < currentTerm",
                    "votedFor = request.candidateId();",
                    "votedFor = request.candidateId(); votedIn = currentTerm;",
                    "votedFor = id;",
                    "votedFor = id; votedIn = currentTerm;"),
            of(
                    "the last term is in a field of its own",
                    "Everything at once",
                    "Election Restriction",
                    VOTES,
                    VOTES + "int last;",
                    "log.lastTerm()",
                    "last",
                    "saveLog(index);",
                    "saveLog(index); last = entry.term();",
                    "saveLog(log.lastIndex());",
                    "saveLog(log.lastIndex()); last = currentTerm;"),
            of(
                    "the vote is not saved",
                    "Save the term and the vote",
                    "call saveTermAndVote()",
                    "saveTermAndVote(); // as a voter",
                    ""),
            of("a follower does not save its log", "Save the log", "but its disk lacks entry", "saveLog(index);", ""),
            of(
                    "a deletion is not saved",
                    "Save the log",
                    "which it has deleted",
                    NO_MATCH,
                    "log.deleteFrom(Math.min(index, log.lastIndex() + 1));" + NO_MATCH),
            of(
                    "the whole log is saved",
                    "Save only what has changed",
                    "journal write volume",
                    "saveLog(index);",
                    "saveLog(1);"));

    /** Stalls that a next request would end. */
    static final List<Bug> OF_QUIET_ENDINGS = List.of(
            of(
                    "a lone entry waits for a batch",
                    "Progress after faults",
                    "the leader does not answer",
                    "log.from(prev + 1)",
                    "log.lastIndex() - prev < 2 ? List.of() : log.from(prev + 1)"),
            of(
                    "idle heartbeats have the indexes 0",
                    "Progress after faults",
                    "a follower does not apply",
                    "int prev = nextIndex[peer] - 1;",
                    "if (matchIndex[peer] == log.lastIndex()) { send(peer, new AppendEntries(currentTerm, id, 0, 0, List.of(), commitIndex)); return; }int prev = nextIndex[peer] - 1;"),
            of(
                    "a follower that was silent for long waits for the next command",
                    "Progress after faults",
                    "a follower does not apply",
                    VOTES,
                    VOTES + "int[] silent = new int[9];",
                    "AppendEntries sent = result.request();",
                    "AppendEntries sent = result.request();if (silent[from] < 20) { silent[from] = 0; }",
                    "// takes it",
                    "Arrays.fill(silent, 0);",
                    "log.from(prev + 1)",
                    "silent[peer]++ < 20 ? log.from(prev + 1) : List.of()"),
            of(
                    "a lone entry waits until all followers have the one before",
                    "Progress after faults",
                    "the leader does not answer",
                    "log.from(prev + 1)",
                    "log.lastIndex() - prev == 1 && peers.stream().anyMatch(p -> matchIndex[p] < prev) ? List.of() : log.from(prev + 1)"));

    /** Mistakes that show only in long logs. Their scripts take seconds to shorten, so only the long tests run them. */
    static final List<Bug> OF_LONG_LOGS = List.of(
            of(
                    "indices are compared as objects",
                    "Long logs",
                    "must decrement nextIndex",
                    "sent.prevLogIndex() == nextIndex[from] - 1",
                    "(Integer) sent.prevLogIndex() == (Integer) (nextIndex[from] - 1)"),
            of(
                    "a batch is the end of the log",
                    "Long logs",
                    "Sending Entries",
                    "log.from(prev + 1)",
                    "log.from(Math.max(prev + 1, log.lastIndex() - 49))"),
            of(
                    "a full batch commits the follower's whole log",
                    "Long logs",
                    "Follower Commit",
                    "log.from(prev + 1)",
                    "log.from(prev + 1, 16)",
                    "request.leaderCommit(), index)",
                    "request.leaderCommit(), request.entries().size() == 16 ? log.lastIndex() : index)"),
            of(
                    "a full batch is committed by one reply",
                    "A long backlog",
                    "Leader Commit",
                    "log.from(prev + 1)",
                    "log.from(prev + 1, 16)",
                    "advanceCommit();",
                    "advanceCommit(); if (sent.entries().size() == 16) { commit(matchIndex[from]); }"));

    private static Bug of(String name, String check, String says, String... edits) {
        return new Bug(name, check, says, List.of(edits));
    }

    String source() {
        return Grading.edited(edits.toArray(String[]::new));
    }

    @Override
    public String toString() {
        return name;
    }
}
