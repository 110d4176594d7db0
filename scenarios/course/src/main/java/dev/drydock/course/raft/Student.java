package dev.drydock.course.raft;

import dev.drydock.jvm.rewrite.Escape;
import dev.drydock.jvm.rewrite.RestorableCode;
import dev.drydock.protocol.InputException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** A student's class: runs its handlers as functions from one immutable {@link Server} to the next. */
final class Student {
    private static final String NAME = "Raft";

    private final RestorableCode code;
    private final Surroundings surroundings;
    private final Constructor<? extends RaftNode> constructor;
    private final OwnFields own;

    private Student(RestorableCode code, Surroundings surroundings, Constructor<? extends RaftNode> constructor) {
        this.code = code;
        this.surroundings = surroundings;
        this.constructor = constructor;
        this.own = run(() -> new OwnFields(code.classes(), surroundings.isShared()));
    }

    /**
     * Loads a new copy of the class.
     *
     * @throws InputException if there is none, or if the lab cannot run it; the message is for the student
     */
    static Student in(ClassLoader loader, Surroundings surroundings) {
        RestorableCode code;
        try {
            code = new RestorableCode(loader, NAME);
        } catch (ClassNotFoundException missing) {
            throw new InputException(
                    "the lab needs a class Raft without a package, and found none. Run drydock grade, which"
                            + " compiles Raft.java, and then use --plugin build/classes",
                    missing);
        }
        Class<?> type = code.classes().getFirst();
        if (!RaftNode.class.isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())) {
            throw new InputException("the class Raft must extend RaftNode, and must not be abstract");
        }
        try {
            Constructor<? extends RaftNode> constructor =
                    type.asSubclass(RaftNode.class).getDeclaredConstructor();
            constructor.setAccessible(true);
            return new Student(code, surroundings, constructor);
        } catch (NoSuchMethodException missing) {
            throw new InputException(
                    "the class Raft must have a constructor without arguments, or none at all", missing);
        }
    }

    RestorableCode code() {
        return code;
    }

    OwnFields own() {
        return own;
    }

    Server boot(int id, List<Integer> peers, Disk disk) {
        synchronized (own) {
            own.reset();
            return run(() -> load(new Turn(id, peers, false).construct(this::construct), disk));
        }
    }

    /** Calls the handler for an input; see {@link Step}. The same server can take any number of steps. */
    Step step(Server before, Object input, int from, boolean studentSaves) {
        Turn turn = new Turn(before.id(), before.peers(), studentSaves);
        synchronized (own.lockOf(before.own())) {
            return code.needsProcess() ? run(() -> call(before, input, from, turn)) : call(before, input, from, turn);
        }
    }

    private <T> T run(Supplier<T> work) {
        try {
            return surroundings.newProcess().call(work);
        } catch (Escape escape) {
            throw new InputException("the lab must be able to repeat each step, but your code " + escape.getMessage()
                    + ". Remove that call. " + HiddenState.USE_TIMERS);
        }
    }

    private Step call(Server before, Object input, int from, Turn turn) {
        RaftNode node = thaw(before, turn);
        node.log.allowCalls(
                input instanceof AppendEntries request ? request.entries().size() : 0);
        Reply reply = null;
        switch (input) {
            case RequestVote request -> reply = node.onRequestVote(request);
            case AppendEntries request -> reply = node.onAppendEntries(request);
            case Reply results -> node.onReply(from, results);
            case Timeout timeout -> node.onTimeout(timeout);
            default -> node.onClientRequest((Command) input);
        }
        if (reply != null && !input.equals(reply.request())) {
            throw new IllegalStateException("a reply must have the request that it answers as its first argument, but "
                    + (input instanceof RequestVote ? "onRequestVote" : "onAppendEntries") + " returned one with "
                    + (reply.request() == null ? "null" : "another"));
        }
        return new Step(before, input, from, freeze(node, before), reply, turn);
    }

    private Server load(RaftNode node, Disk disk) {
        if (node.currentTerm != 0
                || node.votedFor != null
                || node.log.lastIndex() != 0
                || node.role != Role.FOLLOWER
                || node.commitIndex != 0
                || node.lastApplied != 0) {
            throw new InputException(
                    "the constructor of Raft must leave the fields of Figure 2 alone: the lab gives them their"
                            + " initial values, or those from the disk. The log needs no dummy entry, as log.termAt(0) is 0");
        }
        node.currentTerm = disk.termAndVote().term();
        node.votedFor = disk.termAndVote().votedFor();
        node.log.fill(disk.log());
        return freeze(node, List.of(), List.of());
    }

    private RaftNode thaw(Server server, Turn turn) {
        RaftNode node = (RaftNode) server.own().root();
        node.turn = turn;
        node.role = server.role();
        node.currentTerm = server.currentTerm();
        node.votedFor = server.votedFor();
        node.log.fill(server.log());
        node.commitIndex = server.commitIndex();
        node.lastApplied = server.lastApplied();
        for (int place = 0; place < node.nextIndex.length; place++) {
            node.nextIndex[place] = server.nextIndex().get(place);
            node.matchIndex[place] = server.matchIndex().get(place);
        }
        // Last, because a comparator may read the fields above.
        node.log.allowCalls(0);
        own.restore(server.own());
        return node;
    }

    private Server freeze(RaftNode node, Server before) {
        if (node.role == null) {
            throw new IllegalStateException("role must be FOLLOWER, CANDIDATE or LEADER, not null");
        } else if (node.votedFor != null && (node.votedFor < 1 || node.votedFor > node.clusterSize)) {
            throw new IllegalStateException("votedFor must be a server from 1 to " + node.clusterSize
                    + ", or null for no vote, not " + node.votedFor);
        }
        return freeze(node, before.nextIndex(), before.matchIndex());
    }

    private Server freeze(RaftNode node, List<Integer> nextBefore, List<Integer> matchBefore) {
        return new Server(
                node.id,
                node.peers,
                node.role,
                node.currentTerm,
                node.votedFor,
                node.log.frozen(),
                node.commitIndex,
                node.lastApplied,
                list(node.nextIndex, nextBefore),
                list(node.matchIndex, matchBefore),
                own.save(node));
    }

    /** Returns the numbers as a list, which is the earlier one if they have not changed. */
    private static List<Integer> list(int[] numbers, List<Integer> earlier) {
        boolean same = earlier.size() == numbers.length;
        for (int place = 0; same && place < numbers.length; place++) {
            same = earlier.get(place) == numbers[place];
        }
        if (same) {
            return earlier;
        }
        Integer[] boxed = new Integer[numbers.length];
        Arrays.setAll(boxed, place -> numbers[place]);
        return List.of(boxed);
    }

    private RaftNode construct() {
        try {
            return constructor.newInstance();
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof Error error) {
                throw error;
            }
            throw thrown.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(thrown.getCause());
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
