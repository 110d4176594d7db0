package dev.drydock.course.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Collects what one call of a handler asks for. The harness carries it out afterwards. */
final class Turn {
    /** Far more than a handler needs, and few enough to stop a loop early. */
    static final int MOST_CALLS = 100_000;

    /** Lets initializers of a student's fields use {@code id} and {@code peers}, without a constructor that passes them on. */
    private static final ThreadLocal<Turn> CONSTRUCTING = new ThreadLocal<>();

    record Sent(int to, Rpc request) {}

    /** @param entry null if the log had none at the index */
    record Applied(int index, Entry entry) {}

    final List<Sent> sent = new ArrayList<>();
    final List<Applied> applied = new ArrayList<>();
    final List<String> explanations = new ArrayList<>();
    final List<Disk.Entries> savedEntries = new ArrayList<>();

    /** Null unless the handler has saved them. */
    Disk.TermAndVote savedTermAndVote;

    boolean resetsTimer;

    private final int id;
    private final List<Integer> peers;
    private final boolean studentSaves;
    private boolean constructing;
    private int calls;

    Turn(int id, List<Integer> peers, boolean studentSaves) {
        this.id = id;
        this.peers = peers;
        this.studentSaves = studentSaves;
    }

    /** Makes a node with this number and these peers. */
    RaftNode construct(Supplier<RaftNode> constructor) {
        CONSTRUCTING.set(this);
        constructing = true;
        try {
            return constructor.get();
        } finally {
            CONSTRUCTING.set(null);
            constructing = false;
        }
    }

    static Turn ofNewNode() {
        Turn turn = CONSTRUCTING.get();
        if (turn == null) {
            throw new IllegalStateException("only the lab can create a server; run yours with drydock grade");
        }
        return turn;
    }

    int id() {
        return id;
    }

    int clusterSize() {
        return peers.size() + 1;
    }

    List<Integer> peers() {
        return peers;
    }

    void send(int to, Rpc request) {
        called("send");
        if (to == id || to < 1 || to > clusterSize()) {
            throw new IllegalArgumentException(
                    "server " + id + " can only send to its peers " + peers + ", not to " + (to == id ? "itself" : to));
        }
        sent.add(new Sent(to, Objects.requireNonNull(request, "send needs a request, not null")));
    }

    void resetElectionTimer() {
        called("resetElectionTimer");
        resetsTimer = true;
    }

    void apply(int index, Log log) {
        called("apply");
        applied.add(new Applied(index, index >= 1 && index <= log.lastIndex() ? log.get(index) : null));
    }

    void explain(String sentence) {
        called("explain");
        explanations.add(String.valueOf(sentence));
    }

    void saveTermAndVote(int term, Integer votedFor) {
        called("saveTermAndVote");
        if (studentSaves) {
            savedTermAndVote = new Disk.TermAndVote(term, votedFor);
        }
    }

    void saveLog(int from, Log log) {
        called("saveLog");
        if (studentSaves) {
            if (from < 1 || from > log.lastIndex() + 1) {
                throw new IndexOutOfBoundsException(
                        "the index of saveLog must be from 1 to log.lastIndex() + 1, which is " + (log.lastIndex() + 1)
                                + ", not " + from);
            }
            savedEntries.add(new Disk.Entries(from, log.from(from)));
        }
    }

    private void called(String method) {
        if (constructing) {
            throw new IllegalStateException(
                    method + " must be called in a handler, not in a constructor or an initializer;"
                            + " the lab starts the election timer itself when a server boots");
        }
        if (++calls > MOST_CALLS) {
            throw endless("calling " + method);
        }
    }

    static IllegalStateException endless(String doing) {
        return new IllegalStateException(
                "a handler must return, but this one keeps " + doing + "; check the condition of its loop");
    }
}
