package mypackage;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import dev.drydock.protocol.collection.NodeMap;
import dev.drydock.protocol.collection.SharedList;
import java.util.List;
import java.util.Optional;

/**
 * An example to start from. Node n1 always leads: it copies its log to the others, and answers a command once the
 * command is durable on a majority. Reads go through the log too. While n1 is down, clients wait.
 *
 * <p>A step must not change its state, but return a new one. Messages can be lost, repeated and reordered. A crash
 * loses the state and the state machine, and {@link #start} gets only what was persisted. What a step sends after
 * {@code persist} waits for the disk.
 */
final class MyName implements Protocol<MyName.State, MyName.MyMessage> {
    private static final NodeId LEADER = new NodeId(1);

    /**
     * What a node knows.
     *
     * @param committed number of commands at the start of the log that are committed and applied
     * @param durable number of durable commands on each node, as far as this node knows
     */
    record State(NodeId self, SharedList<ClientRequest> log, int committed, NodeMap<Integer> durable) {
        boolean leads() {
            return self.equals(LEADER);
        }

        State with(SharedList<ClientRequest> log) {
            return new State(self, log, committed, durable);
        }

        State with(int committed) {
            return new State(self, log, committed, durable);
        }

        State with(NodeId node, int count) {
            return new State(self, log, committed, durable.with(node, count));
        }
    }

    sealed interface MyMessage extends Message {}

    /** From n1: these commands follow the first {@code after} of the log; the first {@code committed} are committed. */
    record Copy(int after, List<ClientRequest> commands, int committed) implements MyMessage {
        @Override
        public int bytes() {
            return 16 + commands.stream().mapToInt(ClientRequest::bytes).sum();
        }

        @Override
        public int carriedEntries() {
            return commands.size();
        }
    }

    /** To n1: this number of commands is durable here. */
    record Stored(int count) implements MyMessage {
        @Override
        public int bytes() {
            return 16;
        }
    }

    /** What survives a crash: one command, and how many were before it. */
    record Entry(int after, ClientRequest command) implements JournalRecord {
        @Override
        public int bytes() {
            return 8 + command.bytes();
        }
    }

    enum Timer implements TimerName {
        REPEAT
    }

    private final long repeatNanos;

    MyName(MyNameProvider.Options options) {
        repeatNanos = options.repeat().toNanos();
    }

    @Override
    public State start(Start start, Effects<MyMessage> effects) {
        SharedList<ClientRequest> log = SharedList.empty();
        for (JournalRecord record : start.journal()) {
            Entry entry = (Entry) record;
            log = log.truncate(entry.after()).append(entry.command());
        }
        State state = new State(start.self(), log, 0, NodeMap.of(start.members(), 0));
        if (start.condition() == Start.Condition.CORRUPT) {
            effects.halt("its journal is corrupt");
        } else if (state.leads()) {
            effects.note(new Note.RoleChanged(Role.LEADER, 1));
            effects.setTimer(Timer.REPEAT, repeatNanos, repeatNanos);
        } else {
            effects.note(new Note.RoleChanged(Role.FOLLOWER, 1));
        }
        return state.with(start.self(), log.size());
    }

    @Override
    public State step(State state, Input<MyMessage> input, Effects<MyMessage> effects) {
        return switch (input) {
            case Input.Request<MyMessage>(ClientRequest request) -> onRequest(state, request, effects);
            case Input.Persisted<MyMessage>(long count) -> commit(state.with(state.self(), (int) count), effects);
            case Input.Receive<MyMessage>(NodeId from, Copy copy) -> onCopy(state, copy, effects);
            case Input.Receive<MyMessage>(NodeId from, Stored stored) -> onStored(state, from, stored.count(), effects);
            case Input.Timeout<MyMessage> timeout -> {
                effects.setTimer(Timer.REPEAT, repeatNanos, repeatNanos);
                copy(state, effects);
                yield state;
            }
            default -> state;
        };
    }

    private State onRequest(State state, ClientRequest request, Effects<MyMessage> effects) {
        if (request.command() instanceof Administration) {
            effects.reply(request.id(), new Reply.Refused("the members never change"));
            return state;
        }
        if (!state.leads()) {
            effects.explain(() -> "sends the client to " + LEADER + ": only the leader adds to the log");
            effects.reply(request.id(), new Reply.NotLeader(Optional.of(LEADER)));
            return state;
        }
        effects.persist(new Entry(state.log().size(), request));
        State next = state.with(state.log().append(request));
        effects.notifyPersisted(next.log().size()); // Comes back as Input.Persisted.
        copy(next, effects);
        return next;
    }

    /** Sends each node what it lacks, once that is durable here: otherwise a crash could replace what others have. */
    private static void copy(State state, Effects<MyMessage> effects) {
        effects.awaitPersisted();
        for (NodeId node : state.durable().nodes()) {
            if (!node.equals(state.self())) {
                int after = state.durable().get(node).orElseThrow();
                List<ClientRequest> missing = state.log().slice(after, state.log().size());
                effects.send(node, new Copy(after, missing, state.committed()));
            }
        }
    }

    private static State onCopy(State state, Copy copy, Effects<MyMessage> effects) {
        SharedList<ClientRequest> log = state.log();
        for (int place = log.size(); place < copy.after() + copy.commands().size(); place++) {
            if (place < copy.after()) {
                break; // Something is missing in between. The answer says what is here, and n1 sends the rest.
            }
            ClientRequest command = copy.commands().get(place - copy.after());
            effects.persist(new Entry(place, command));
            log = log.append(command);
        }
        effects.awaitPersisted();
        effects.send(LEADER, new Stored(log.size()));
        return apply(state.with(log), Math.min(copy.committed(), log.size()), effects);
    }

    private static State onStored(State state, NodeId from, int count, Effects<MyMessage> effects) {
        boolean isNews = count > state.durable().get(from).orElseThrow();
        return isNews ? commit(state.with(from, count), effects) : state;
    }

    /** Commits what is durable on a majority. */
    private static State commit(State state, Effects<MyMessage> effects) {
        int committed = state.committed();
        while (committed < state.log().size() && isOnMajority(state, committed + 1)) {
            committed++;
        }
        if (committed > state.committed()) {
            int last = committed;
            // For the player, which puts the node's name before it. It is only composed when it is shown.
            effects.explain(() -> "commits up to entry " + last + ": it is durable on a majority");
        }
        return apply(state, committed, effects);
    }

    private static boolean isOnMajority(State state, int count) {
        return state.durable().count(stored -> stored >= count) > state.durable().size() / 2;
    }

    /** Applies the newly committed commands to Drydock's state machine, which also recognises repeated ones. */
    private static State apply(State state, int committed, Effects<MyMessage> effects) {
        for (int place = state.committed(); place < committed; place++) {
            ClientRequest command = state.log().get(place);
            if (state.leads()) {
                effects.applyAndReply(place + 1, command);
            } else {
                effects.apply(place + 1, command);
            }
        }
        return committed > state.committed() ? state.with(committed) : state;
    }
}
