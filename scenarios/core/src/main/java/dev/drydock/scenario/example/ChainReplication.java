package dev.drydock.scenario.example;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import dev.drydock.protocol.collection.SharedList;
import java.util.List;

/**
 * Chain replication (van Renesse and Schneider, "Chain Replication for Supporting High Throughput and Availability"). The
 * nodes form a chain from n1, the head, to the last one, the tail. The head orders the writes, each node passes them on,
 * and the tail answers both writes and reads. Acknowledgements travel back up the chain.
 *
 * <p>There is no master that takes a failed node out of the chain, so writes wait until it has restarted. The paper's
 * reliable, ordered links are not needed: every message carries all writes that are not yet acknowledged.
 */
public final class ChainReplication implements Protocol<ChainReplication.State, ChainReplication.ChainMessage> {
    private static final long RESEND_NANOS = 100_000_000;

    /**
     * What a node knows.
     *
     * @param history the writes, in the order of the head
     * @param applied number of those that are durable here, and so are applied and passed on
     * @param acknowledged number of those that the tail is known to have
     */
    public record State(
            NodeId self, List<NodeId> chain, SharedList<ClientRequest> history, int applied, int acknowledged) {
        boolean isHead() {
            return self.equals(chain.getFirst());
        }

        boolean isTail() {
            return self.equals(chain.getLast());
        }

        NodeId neighbour(int direction) {
            return chain.get(chain.indexOf(self) + direction);
        }
    }

    /** The messages. */
    public sealed interface ChainMessage extends Message {}

    /** Passes a client's write to the head, or its read to the tail. */
    public record Forward(ClientRequest request) implements ChainMessage {
        @Override
        public int bytes() {
            return request.bytes();
        }

        @Override
        public int carriedEntries() {
            return 1;
        }
    }

    /** To the successor: these writes follow the first {@code after} of the history. */
    public record Update(int after, List<ClientRequest> writes) implements ChainMessage {
        @Override
        public int bytes() {
            return 8 + writes.stream().mapToInt(ClientRequest::bytes).sum();
        }

        @Override
        public int carriedEntries() {
            return writes.size();
        }
    }

    /** To the predecessor: the tail has this number of writes. */
    public record Ack(int count) implements ChainMessage {
        @Override
        public int bytes() {
            return 8;
        }
    }

    /** The next write of the history, in the journal. */
    public record Entry(ClientRequest write) implements JournalRecord {
        @Override
        public int bytes() {
            return write.bytes();
        }
    }

    /** Runs while writes are not acknowledged. */
    public enum Timer implements TimerName {
        RESEND
    }

    private final boolean readsAnywhere;

    ChainReplication(ChainReplicationProvider.Options options) {
        readsAnywhere = options.reads() == ChainReplicationProvider.Reads.ANY;
    }

    @Override
    public State start(Start start, Effects<ChainMessage> effects) {
        SharedList<ClientRequest> history = SharedList.empty();
        if (start.condition() == Start.Condition.CORRUPT) {
            effects.halt("its journal is corrupt, so it may have lost a write that it passed on");
            return new State(start.self(), start.members(), history, 0, 0);
        }
        for (JournalRecord record : start.journal()) {
            history = history.append(((Entry) record).write());
            effects.apply(history.size(), ((Entry) record).write());
        }
        return passOn(new State(start.self(), start.members(), history, history.size(), 0), effects);
    }

    @Override
    public State step(State state, Input<ChainMessage> input, Effects<ChainMessage> effects) {
        return switch (input) {
            case Input.Request<ChainMessage>(ClientRequest request) -> onRequest(state, request, effects);
            case Input.Receive<ChainMessage> receive ->
                switch (receive.message()) {
                    case Forward forward -> onRequest(state, forward.request(), effects);
                    case Update update -> onUpdate(state, update, effects);
                    case Ack ack -> acknowledge(state, ack.count(), effects);
                };
            case Input.Persisted<ChainMessage>(long count) -> onDurable(state, (int) count, effects);
            case Input.Timeout<ChainMessage> resend -> passOn(state, effects);
            default -> state;
        };
    }

    private State onRequest(State state, ClientRequest request, Effects<ChainMessage> effects) {
        if (request.command() instanceof Administration) {
            effects.reply(request.id(), new Reply.Refused("the chain never changes"));
        } else if (!request.command().readOnly()) {
            if (state.isHead()) {
                return append(state, List.of(request), effects);
            }
            effects.explain(() -> "passes the write to the head, which orders all writes");
            effects.send(state.chain().getFirst(), new Forward(request));
        } else if (state.isTail() || readsAnywhere) {
            effects.explain(() -> state.isTail()
                    ? "answers the read: every node has what the tail has"
                    : "answers the read itself, although the tail may not have all of its writes yet");
            effects.read(request);
        } else {
            effects.explain(() -> "passes the read to the tail: its own writes may not have got there yet");
            effects.send(state.chain().getLast(), new Forward(request));
        }
        return state;
    }

    private static State onUpdate(State state, Update update, Effects<ChainMessage> effects) {
        int known = state.history().size() - update.after();
        int size = update.writes().size();
        if (known >= 0 && known < size) {
            return append(state, update.writes().subList(known, size), effects);
        } else if (state.acknowledged() > update.after()) {
            effects.explain(() -> "acknowledges again: its predecessor repeats what the tail already has");
            effects.send(state.neighbour(-1), new Ack(state.acknowledged()));
        }
        return state;
    }

    private static State append(State state, List<ClientRequest> writes, Effects<ChainMessage> effects) {
        SharedList<ClientRequest> history = state.history();
        for (ClientRequest write : writes) {
            effects.persist(new Entry(write));
            history = history.append(write);
        }
        effects.notifyPersisted(history.size());
        return new State(state.self(), state.chain(), history, state.applied(), state.acknowledged());
    }

    /** Only a durable write goes on, so that no crash leaves a node with less than its successor. */
    private static State onDurable(State state, int count, Effects<ChainMessage> effects) {
        for (int place = state.applied(); place < count; place++) {
            if (state.isTail()) {
                effects.explain(() -> "answers the write: it has reached the tail, so every node has it");
                effects.applyAndReply(place + 1L, state.history().get(place));
            } else {
                effects.apply(place + 1L, state.history().get(place));
            }
        }
        return passOn(new State(state.self(), state.chain(), state.history(), count, state.acknowledged()), effects);
    }

    /** Sends the successor all that is not acknowledged; the tail acknowledges it instead. */
    private static State passOn(State state, Effects<ChainMessage> effects) {
        if (state.isTail()) {
            return acknowledge(state, state.applied(), effects);
        } else if (state.acknowledged() < state.applied()) {
            List<ClientRequest> open = state.history().slice(state.acknowledged(), state.applied());
            effects.send(state.neighbour(1), new Update(state.acknowledged(), open));
            effects.setTimer(Timer.RESEND, RESEND_NANOS, RESEND_NANOS);
        }
        return state;
    }

    private static State acknowledge(State state, int count, Effects<ChainMessage> effects) {
        if (count <= state.acknowledged()) {
            return state;
        }
        if (!state.isHead()) {
            effects.send(state.neighbour(-1), new Ack(count));
        }
        if (count >= state.applied() && !state.isTail()) {
            effects.cancelTimer(Timer.RESEND);
        }
        return new State(state.self(), state.chain(), state.history(), state.applied(), count);
    }
}
