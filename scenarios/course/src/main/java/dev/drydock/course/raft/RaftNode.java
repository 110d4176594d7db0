package dev.drydock.course.raft;

import java.util.List;

/**
 * One server of a Raft cluster: the fields of Figure 2 of the paper, five handlers for you to write, and what they can do.
 *
 * <p>One handler runs at a time, and nothing else happens until it returns. So there are no threads and no locks, and a handler
 * never waits. When it has returned, {@link #currentTerm}, {@link #votedFor} and {@link #log} are written to the disk, and then its
 * messages leave. After a crash those three are back, and all other fields have their initial values.
 *
 * <p>You may add fields and classes. The lab saves and restores them, to try other orders of events. A constructor runs at every
 * boot; it may set up your own fields, and must leave the others alone. Decisions must not depend on a clock, on random numbers
 * without a seed, or on sharing a static field.
 */
public abstract class RaftNode {
    /** For the lab: collects what the current handler asks for. */
    Turn turn = Turn.ofNewNode();

    /** For the lab: what your own fields hold now; null if that is not known. */
    Snapshot unchangedSince;

    /** The number of this server, from 1 to {@link #clusterSize}. Pictures and scripts call server 2 {@code n2}. */
    protected final int id = turn.id();

    /** The number of servers, including this one. It is at least 3, and never changes. */
    protected final int clusterSize = turn.clusterSize();

    /** The numbers of all other servers, in ascending order. */
    protected final List<Integer> peers = turn.peers();

    /** The latest term that this server has seen. Persistent. */
    protected int currentTerm;

    /** The candidate that got this server's vote in {@link #currentTerm}; null if there is none. Persistent. */
    protected Integer votedFor;

    /** The entries; the first has index 1. Persistent. */
    protected final Log log = new Log();

    /** The state of this server. It starts as a follower, also after a crash. */
    protected Role role = Role.FOLLOWER;

    /** The highest index that is known to be committed. It never decreases, but is 0 again after a crash. */
    protected int commitIndex;

    /** The highest index that was given to {@link #apply}. It is 0 again after a crash, as the state machine is then empty. */
    protected int lastApplied;

    /** On a leader: for the number of each peer, the index of the next entry to send there. */
    protected final int[] nextIndex = new int[clusterSize + 1];

    /** On a leader: for the number of each peer, the highest index that is known to be stored there. */
    protected final int[] matchIndex = new int[clusterSize + 1];

    /** Creates a server. Only the lab can do that. */
    protected RaftNode() {}

    /** Handles a timer: the election timeout of a follower or a candidate, or a leader's time for heartbeats. */
    protected abstract void onTimeout(Timeout timeout);

    /** Handles a candidate's request, and returns the reply. */
    protected abstract RequestVoteReply onRequestVote(RequestVote request);

    /** Handles a leader's request, and returns the reply. */
    protected abstract AppendEntriesReply onAppendEntries(AppendEntries request);

    /**
     * Handles the reply to a request of this server. It may come late, twice or never.
     *
     * @param from the server that replies
     */
    protected abstract void onReply(int from, Reply reply);

    /**
     * Handles a client's command. If this does not append it to the log, the lab tells the client to try another server. If it
     * does, the lab answers the client when this leader applies the entry.
     */
    protected abstract void onClientRequest(Command command);

    /** Sends a request to a peer. It may be lost, delayed, overtaken or duplicated. The reply goes to {@link #onReply}. */
    protected final void send(int to, RequestVote request) {
        turn.send(to, request);
    }

    /** Sends a request to a peer, in the same way. */
    protected final void send(int to, AppendEntries request) {
        turn.send(to, request);
    }

    /**
     * Starts the election timer afresh, with a random time from 150 to 300 ms. The lab does so itself only when a server boots, and
     * when a leader steps down. It stops the timer while a server leads.
     */
    protected final void resetElectionTimer() {
        turn.resetElectionTimer();
    }

    /** Gives the entry at an index to the state machine. It does not change {@link #lastApplied}. */
    protected final void apply(int index) {
        turn.apply(index, log);
    }

    /** Adds a sentence to this step in {@code drydock play}, such as the reason for a decision. It affects nothing else. */
    protected final void explain(String sentence) {
        turn.explain(sentence);
    }

    /** Writes {@link #currentTerm} and {@link #votedFor} to the disk. Only for the optional last part; elsewhere it does nothing. */
    protected final void saveTermAndVote() {
        turn.saveTermAndVote(currentTerm, votedFor);
    }

    /**
     * Replaces the entries on the disk, from an index on, by those of {@link #log}. Only for the optional last part; elsewhere it
     * does nothing.
     *
     * @param fromIndex from 1 to {@code log.lastIndex() + 1}
     */
    protected final void saveLog(int fromIndex) {
        turn.saveLog(fromIndex, log);
    }
}
