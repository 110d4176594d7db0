package dev.drydock.scenario.example;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.collection.NodeMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The register of Attiya, Bar-Noy and Dolev ("Sharing Memory Robustly in Message-Passing Systems"), one for each key. A
 * write stores a new version on a majority. A read asks a majority for its versions and, unless they agree, writes the
 * newest back to a majority before it returns. Nothing is sent again unless the client repeats its request.
 *
 * <p>As in the paper there is one writer, n1, which recognises a write that a client repeats. With {@code multiWriter},
 * any node writes, after it has asked a majority for the newest version. A repeated write then gets a second version, and
 * can take effect twice. A register cannot compare and set, which needs consensus.
 */
public final class Abd implements Protocol<Abd.State, Abd.AbdMessage> {
    private static final NodeId WRITER = new NodeId(1);

    /**
     * A value with its timestamp, which is the number and then the writer.
     *
     * @param write the request that wrote it; empty at first
     */
    public record Version(long number, NodeId writer, Optional<ClientRequest> write) implements JournalRecord {
        static final Version NONE = new Version(0, WRITER, Optional.empty());

        boolean isAfter(Version other) {
            return number != other.number ? number > other.number : writer.compareTo(other.writer) > 0;
        }

        String key() {
            return write.orElseThrow().command().touches();
        }

        Optional<String> value() {
            return write.map(request -> ((KeyValueCommand.Put) request.command()).value());
        }

        @Override
        public int bytes() {
            return 12 + write.map(ClientRequest::bytes).orElse(0);
        }

        @Override
        public String toString() {
            return write.map(request -> CommandText.of(request.command()) + "@" + number + "." + writer.number())
                    .orElse("nothing");
        }
    }

    /** How far an operation is. */
    public enum Phase {
        /** It asks for versions, and all so far are the same. */
        AGREEING,
        /** It asks for versions, and has heard of different ones. */
        DIFFERING,
        STORING
    }

    /**
     * A request that waits for a majority.
     *
     * @param version the newest that it has heard of, or the one that it stores
     * @param heard the nodes that have replied in this phase
     */
    public record Operation(ClientRequest request, Phase phase, Version version, NodeMap<Boolean> heard) {}

    /**
     * What a node knows.
     *
     * @param members maps each to false, as {@link Operation#heard} does before any reply
     * @param copies its version of each key
     * @param operations those that it leads, by the client's session
     * @param written on the only writer, the sequence number of each session's last write
     */
    public record State(
            NodeId self,
            NodeMap<Boolean> members,
            SortedMap<String, Version> copies,
            SortedMap<Long, Operation> operations,
            SortedMap<Long, Long> written) {
        Version copy(String key) {
            return copies.getOrDefault(key, Version.NONE);
        }

        /** Sets the operation of a session; null ends it. */
        State with(long session, Operation operation) {
            return new State(self, members, copies, changed(operations, session, operation), written);
        }
    }

    /** The messages. */
    public sealed interface AbdMessage extends Message {
        @Override
        default int bytes() {
            return switch (this) {
                case Forward forward -> forward.write().bytes();
                case Query query -> 16 + query.key().length();
                case Report report -> 16 + report.version().bytes();
                case Store store -> 16 + store.version().bytes();
                case Ack ack -> 28;
            };
        }

        @Override
        default int carriedEntries() {
            return this instanceof Query || this instanceof Ack ? 0 : 1;
        }
    }

    /** Passes a client's write to the only writer. */
    public record Forward(ClientRequest write) implements AbdMessage {}

    /** Asks for a node's version of a key. */
    public record Query(RequestId id, String key) implements AbdMessage {}

    /** Answers a {@link Query}. */
    public record Report(RequestId id, Version version) implements AbdMessage {}

    /** Asks a node to keep a version, unless it has a newer one. */
    public record Store(RequestId id, Version version) implements AbdMessage {}

    /** Answers a {@link Store}: this version, or a newer one, is durable. Only its timestamp counts towards the size. */
    public record Ack(RequestId id, Version version) implements AbdMessage {}

    private final AbdProvider.Options options;

    Abd(AbdProvider.Options options) {
        this.options = options;
    }

    @Override
    public State start(Start start, Effects<AbdMessage> effects) {
        if (start.condition() == Start.Condition.CORRUPT) {
            effects.halt("its journal is corrupt, so it may have lost a version that it acknowledged");
        } else if (!options.multiWriter()) {
            effects.note(new Note.RoleChanged(start.self().equals(WRITER) ? Role.LEADER : Role.FOLLOWER, 1));
        }
        State state = new State(
                start.self(), NodeMap.of(start.members(), false), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        for (JournalRecord record : start.journal()) {
            state = holding(state, (Version) record);
        }
        return state;
    }

    @Override
    public State step(State state, Input<AbdMessage> input, Effects<AbdMessage> effects) {
        if (input instanceof Input.Request<AbdMessage>(ClientRequest request)) {
            return onRequest(state, request, effects);
        }
        if (!(input instanceof Input.Receive<AbdMessage>(NodeId from, AbdMessage message))) {
            return state;
        }
        return switch (message) {
            case Forward forward -> onRequest(state, forward.write(), effects);
            case Query query -> {
                effects.awaitPersisted();
                effects.send(from, new Report(query.id(), state.copy(query.key())));
                yield state;
            }
            case Store store -> {
                State next = keep(state, store.version(), effects);
                effects.send(from, new Ack(store.id(), store.version()));
                yield next;
            }
            case Report report -> onReply(state, from, report.id(), false, report.version(), effects);
            case Ack ack -> onReply(state, from, ack.id(), true, ack.version(), effects);
        };
    }

    private State onRequest(State state, ClientRequest request, Effects<AbdMessage> effects) {
        boolean writes = request.command() instanceof KeyValueCommand.Put;
        if (!writes && !(request.command() instanceof KeyValueCommand.Get)) {
            effects.explain(() -> "refuses: a register can only be read and written");
            effects.reply(request.id(), new Reply.Refused("a register can only be read and written"));
            return state;
        }
        String key = request.command().touches();
        Version own = state.copy(key);
        if (!writes || options.multiWriter()) {
            effects.awaitPersisted();
            return begin(state, request, Phase.AGREEING, own, new Query(request.id(), key), effects);
        } else if (!state.self().equals(WRITER)) {
            effects.explain(() -> "passes the write to n1, the only writer");
            effects.send(WRITER, new Forward(request));
            return state;
        } else if (request.id().sequence()
                <= state.written().getOrDefault(request.id().session(), 0L)) {
            effects.explain(() -> "makes no new version for a repeated write, and stores " + own + " again");
            return store(state, request, own, effects);
        }
        return write(state, request, own, effects);
    }

    /** Counts a reply. One that belongs to another request, phase or version changes nothing. */
    private State onReply(
            State state, NodeId from, RequestId id, boolean storing, Version version, Effects<AbdMessage> effects) {
        Operation open = state.operations().get(id.session());
        if (open == null
                || !open.request().id().equals(id)
                || (open.phase() == Phase.STORING) != storing
                || (storing && !open.version().equals(version))) {
            return state;
        }
        Version newest = version.isAfter(open.version()) ? version : open.version();
        Phase phase = version.equals(open.version()) ? open.phase() : Phase.DIFFERING;
        return advance(
                state, new Operation(open.request(), phase, newest, open.heard().with(from, true)), effects);
    }

    /** Ends the phase of an operation if a majority has replied. */
    private State advance(State state, Operation operation, Effects<AbdMessage> effects) {
        ClientRequest request = operation.request();
        Version version = operation.version();
        boolean reads = request.command().readOnly();
        if (operation.heard().count(heard -> heard) <= state.members().size() / 2) {
            return state.with(request.id().session(), operation);
        } else if (operation.phase() == Phase.STORING) {
            effects.explain(() -> "answers: a majority has " + version + " or a newer version");
        } else if (!reads) {
            Version own = state.copy(request.command().touches());
            return write(state, request, own.isAfter(version) ? own : version, effects);
        } else if (operation.phase() == Phase.AGREEING) {
            effects.explain(() ->
                    "answers: a majority has " + version + (options.writeBack() ? ", so no write-back is needed" : ""));
        } else if (options.writeBack()) {
            effects.explain(() -> "writes " + version + " back, so that no later read returns an older version");
            return store(state, request, version, effects);
        } else {
            effects.explain(() -> "answers with " + version + " at once, although a majority may not have it");
        }
        effects.reply(
                request.id(),
                new Reply.Answered(reads ? new KeyValueResult.Found(version.value()) : new KeyValueResult.Stored()));
        return state.with(request.id().session(), null);
    }

    private State write(State state, ClientRequest request, Version newest, Effects<AbdMessage> effects) {
        Version version = new Version(newest.number() + 1, state.self(), Optional.of(request));
        effects.explain(() -> "makes the version " + version + ": the newest that it knows of is " + newest);
        return store(state, request, version, effects);
    }

    private State store(State state, ClientRequest request, Version version, Effects<AbdMessage> effects) {
        return begin(
                keep(state, version, effects),
                request,
                Phase.STORING,
                version,
                new Store(request.id(), version),
                effects);
    }

    /** Begins a phase. This node counts towards the majority, so the caller has made the messages wait for its disk. */
    private State begin(
            State state,
            ClientRequest request,
            Phase phase,
            Version version,
            AbdMessage message,
            Effects<AbdMessage> effects) {
        for (NodeId node : state.members().nodes()) {
            if (!node.equals(state.self())) {
                effects.send(node, message);
            }
        }
        NodeMap<Boolean> heard = state.members().with(state.self(), true);
        return advance(state, new Operation(request, phase, version, heard), effects);
    }

    /** Keeps a version if it is newer. Either way, what the step sends after this waits until the copy is durable. */
    private State keep(State state, Version version, Effects<AbdMessage> effects) {
        if (!version.isAfter(state.copy(version.key()))) {
            effects.awaitPersisted();
            return state;
        }
        effects.persist(version);
        return holding(state, version);
    }

    private State holding(State state, Version version) {
        ClientRequest write = version.write().orElseThrow();
        return new State(
                state.self(),
                state.members(),
                changed(state.copies(), version.key(), version),
                state.operations(),
                state.self().equals(WRITER) && !options.multiWriter()
                        ? changed(
                                state.written(),
                                write.id().session(),
                                write.id().sequence())
                        : state.written());
    }

    /** Returns a copy of a map with another value for a key; null removes it. */
    private static <K, V> SortedMap<K, V> changed(SortedMap<K, V> map, K key, V value) {
        SortedMap<K, V> copy = new TreeMap<>(map);
        if (value == null) {
            copy.remove(key);
        } else {
            copy.put(key, value);
        }
        return copy;
    }
}
