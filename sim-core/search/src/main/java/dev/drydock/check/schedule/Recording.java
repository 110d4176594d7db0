package dev.drydock.check.schedule;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Start;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Writes down the inputs of nodes that something else drives, such as the simulator, as a schedule for a {@link Group}. A
 * message that was lost is never delivered, so partitions need no events. Unless {@link #withSessions} is used, each request
 * gets a client of its own. It keeps its key and its kind; values get short names.
 */
public final class Recording {
    private final boolean slowDisks;
    private final LongSupplier now;
    private final List<Cause> causes;
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final boolean sized;
    private final boolean anyChannels;
    private final boolean sessions;
    private boolean readsClocks;

    /** An event, which includes the inputs that follow it at once. */
    private static final class Cause {
        final int number;
        final Event event;
        final Optional<Origin> about;
        final List<Origin> caused = new ArrayList<>(0);
        Optional<Step.Reading> reading = Optional.empty();

        Cause(int number, Event event, Optional<Origin> about) {
            this.number = number;
            this.event = event;
            this.about = about;
        }

        Origin next(int node, int to) {
            int which = 1;
            for (Origin earlier : caused) {
                which += earlier.to() == to ? 1 : 0;
            }
            caused.add(new Origin(number, node, to, which));
            return caused.getLast();
        }
    }

    /** A message under way, of which the network may have made copies. */
    private static final class Flight {
        final Object message;
        Origin origin;
        int copies;

        Flight(Object message, Origin origin) {
            this.message = message;
            this.origin = origin;
        }
    }

    /** A write that is not durable yet, and the tokens that wait for it. */
    private record Write(Origin origin, List<Long> tokens) {}

    /** An input that a node is about to get: its kind, its token, and the event that it belongs to. */
    private record Awaited(Class<?> kind, long token, Cause cause) {}

    private static final class Node {
        final List<Flight> incoming = new ArrayList<>();
        final Deque<Write> writes = new ArrayDeque<>();
        final List<Awaited> awaited = new ArrayList<>();
        /** Number of the awaited clock readings that hold a nonce. */
        int nonces;
    }

    /**
     * Begins a recording of nodes that are all down.
     *
     * @param slowDisks false if writes are durable at once
     * @param now gives the true time in nanoseconds
     */
    public Recording(boolean slowDisks, LongSupplier now) {
        this(slowDisks, now, new ArrayList<>(), false, false, false);
        if (slowDisks) {
            add(new Event.SlowWrites());
        }
    }

    private Recording(
            boolean slowDisks,
            LongSupplier now,
            List<Cause> causes,
            boolean sized,
            boolean anyChannels,
            boolean sessions) {
        this.slowDisks = slowDisks;
        this.now = now;
        this.causes = causes;
        this.sized = sized;
        this.anyChannels = anyChannels;
        this.sessions = sessions;
    }

    /** Returns a finished recording with values of the sizes that they had, for a {@link Reducer}. */
    public Recording withValueSizes() {
        return new Recording(slowDisks, now, causes, true, anyChannels, sessions);
    }

    /** Returns a finished recording that first lifts the limits of a group's {@link Channels}, for a {@link Reducer}. */
    public Recording withAnyChannels() {
        return new Recording(slowDisks, now, causes, sized, true, sessions);
    }

    /** Returns a finished recording whose clients keep their sessions for as long as they get answers, for a {@link Reducer}. */
    public Recording withSessions() {
        return new Recording(slowDisks, now, causes, sized, anyChannels, true);
    }

    /** Number of events so far. */
    public int size() {
        return causes.size();
    }

    /** Whether a node has read its clock. */
    public boolean readsClocks() {
        return readsClocks;
    }

    /** Records that a node starts; returns the effects to give to the protocol. */
    public <M extends Message> Effects<M> starts(Start start, Effects<M> effects) {
        int node = start.self().number();
        if (start.condition() == Start.Condition.CORRUPT) {
            add(new Event.Corrupt(node, start.journal().size()));
        }
        return watched(node, add(new Action.Start(node)), effects);
    }

    /** Records that a node gets an input; returns the effects to give to the protocol. */
    public <M extends Message> Effects<M> steps(int node, Input<M> input, Effects<M> effects) {
        Cause cause = switch (input) {
            case Input.Receive<M> receive -> delivery(receive.from().number(), node, receive.message());
            case Input.Timeout<M> timeout -> add(new Action.Timeout(node, timeout.timer()));
            case Input.Request<M> request -> add(new Action.Ask(node, request.request()));
            case Input.Persisted<M> persisted -> causeOf(node, input, persisted.token());
            case Input.SnapshotTaken<M> taken -> causeOf(node, input, taken.token());
            case Input.ClockReading<M> reading -> {
                if (node(node).nonces > 0) {
                    node(node).nonces--;
                    yield causeOf(node, input, 0);
                }
                Cause asking = causeOf(node, input, 0);
                asking.reading = Optional.of(new Step.Reading(node, now.getAsLong(), reading.nanos()));
                readsClocks = true;
                yield asking;
            }
        };
        return watched(node, cause, effects);
    }

    /** Records that all but this number of a node's latest writes are durable. */
    public void synced(int number, long unfinished) {
        Node node = node(number);
        while (node.writes.size() > Math.max(0, unfinished)) {
            Write write = node.writes.remove();
            Cause sync = add(new Action.Sync(number), write.origin());
            write.tokens().forEach(token -> node.awaited.add(new Awaited(Input.Persisted.class, token, sync)));
        }
    }

    /** Records that a node has gone down. */
    public void crashed(int number) {
        node(number).writes.clear();
        node(number).awaited.clear();
        node(number).nonces = 0;
        add(new Action.Crash(number));
    }

    /** Records a fault of a disk. */
    public void happened(Event event) {
        add(event);
    }

    /** Records that the network will deliver a message once more. */
    public void duplicated(int from, int to, Object message) {
        flight(from, to, message).ifPresent(flight -> flight.copies++);
    }

    /** Records that a message is lost. */
    public void lost(int from, int to, Object message) {
        flight(from, to, message).filter(flight -> flight.copies-- == 0).ifPresent(flight -> {
            node(to).incoming.remove(flight);
            add(new Action.OneMessage(Action.Fate.LOSE, from, to, 1), flight.origin);
        });
    }

    /** @param losses whether messages are lost, which matters only if those that are left will be delivered */
    List<Step> schedule(boolean losses) {
        UnaryOperator<ClientRequest> names = new ScriptNames(ScriptNames.Keys.KEPT, sized, sessions)::of;
        List<Step> steps = new ArrayList<>();
        if (anyChannels) {
            steps.add(new Step(0, new Event.UseChannels(Channels.ANY), Optional.empty(), Optional.empty()));
        }
        for (Cause cause : causes) {
            Event event = cause.event instanceof Action.Ask(int node, ClientRequest request)
                    ? new Action.Ask(node, names.apply(request))
                    : cause.event;
            if (losses || !(event instanceof Action.OneMessage one && one.fate() == Action.Fate.LOSE)) {
                steps.add(new Step(cause.number, event, cause.about, cause.reading));
            }
        }
        return steps;
    }

    /** Returns the number of messages that a step of the {@link #schedule} sent. */
    long messagesOf(Step step) {
        return step.number() == 0
                ? 0
                : causes.get(step.number() - 1).caused.stream()
                        .filter(origin -> origin.to() != 0)
                        .count();
    }

    private Cause add(Event event) {
        causes.add(new Cause(causes.size() + 1, event, Optional.empty()));
        return causes.getLast();
    }

    private Cause add(Event event, Origin about) {
        causes.add(new Cause(causes.size() + 1, event, Optional.of(about)));
        return causes.getLast();
    }

    private Node node(int number) {
        return nodes.computeIfAbsent(number, any -> new Node());
    }

    @SuppressWarnings("ReferenceEquality") // Equal messages can have different origins.
    private Optional<Flight> flight(int from, int to, Object message) {
        return node(to).incoming.stream()
                .filter(flight -> flight.message == message && flight.origin.node() == from)
                .findFirst();
    }

    private Cause delivery(int from, int to, Object message) {
        Flight flight = flight(from, to, message).orElseGet(() -> new Flight(message, new Origin(0, from, to, 1)));
        Origin origin = flight.origin;
        if (flight.copies-- > 0) {
            flight.origin = add(new Action.OneMessage(Action.Fate.DUPLICATE, from, to, 1), origin)
                    .next(from, to);
        } else {
            node(to).incoming.remove(flight);
        }
        return add(new Action.OneMessage(Action.Fate.DELIVER, from, to, 1), origin);
    }

    private Cause causeOf(int node, Input<?> input, long token) {
        List<Awaited> awaited = node(node).awaited;
        for (int place = 0; place < awaited.size(); place++) {
            if (awaited.get(place).kind().isInstance(input)
                    && awaited.get(place).token() == token) {
                return awaited.remove(place).cause();
            }
        }
        return add(new Action.Sync(node));
    }

    private <M extends Message> Effects<M> watched(int number, Cause cause, Effects<M> effects) {
        Node node = node(number);
        return new ForwardingEffects<>(effects) {
            @Override
            public void send(NodeId to, M message) {
                node(to.number()).incoming.add(new Flight(message, cause.next(number, to.number())));
                super.send(to, message);
            }

            @Override
            public void persist(JournalRecord record) {
                write();
                super.persist(record);
            }

            @Override
            public void checkpoint(List<JournalRecord> records) {
                write();
                super.checkpoint(records);
            }

            private void write() {
                if (slowDisks) {
                    node.writes.add(new Write(cause.next(number, 0), new ArrayList<>(0)));
                }
            }

            @Override
            public void notifyPersisted(long token) {
                if (node.writes.isEmpty()) {
                    node.awaited.add(new Awaited(Input.Persisted.class, token, cause));
                } else {
                    node.writes.getLast().tokens().add(token);
                }
                super.notifyPersisted(token);
            }

            @Override
            public void takeSnapshot(long token) {
                node.awaited.add(new Awaited(Input.SnapshotTaken.class, token, cause));
                super.takeSnapshot(token);
            }

            @Override
            public void readClock() {
                node.awaited.add(new Awaited(Input.ClockReading.class, 0, cause));
                super.readClock();
            }

            @Override
            public void drawNonce() {
                node.awaited.add(new Awaited(Input.ClockReading.class, 0, cause));
                node.nonces++;
                super.drawNonce();
            }
        };
    }
}
