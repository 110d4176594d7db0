package dev.drydock.check.explore;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Numbers the states of nodes and what happens to them, and computes each step once. */
final class Nodes<S, M extends Message> {
    private static final int[] NOTHING = {};

    /** Held while code of the protocol or of a law runs, and while a table changes. */
    final Object lock;

    final Symmetry symmetry;
    final Stimulus restart;
    final Stimulus crash;
    final Stimulus loss;
    final Stimulus sync;
    final Stimulus forgetJournal;

    private final Explorer<S, M> task;
    private final ProtocolProvider<S, M, ?> provider;
    private final Protocol<S, M> protocol;
    private final SearchBounds bounds;
    private final List<NodeId> members;
    private final Table<NodeValue<S>, Node<S>> nodes = new Table<>();
    private final Table<Stimulus.Cause, Stimulus> stimuli = new Table<>();
    private final Map<Node<S>, Node<S>> adopted = new ConcurrentHashMap<>();
    private final Map<Stimulus, Stimulus> adoptedMessages = new ConcurrentHashMap<>();
    private final boolean hasLaws;
    /** The invariants, only to know which effects they must see. */
    private final List<Invariant<S>> watching;

    /** What the protocol's fields held at first. */
    private final List<Optional<Contents>> fields;

    private int steps;

    Nodes(Explorer<S, M> task, Symmetry symmetry) {
        this(task, symmetry, new Object(), true);
    }

    private Nodes(Explorer<S, M> task, Symmetry symmetry, Object lock, boolean hasLaws) {
        this.lock = lock;
        this.hasLaws = hasLaws;
        this.task = task;
        watching = hasLaws ? task.invariants.get() : List.of();
        provider = task.provider;
        protocol = task.protocol;
        bounds = task.bounds;
        fields = Purity.fieldsOf(protocol);
        this.symmetry = symmetry;
        members = IntStream.rangeClosed(1, bounds.get(Bound.MEMBERS))
                .mapToObj(NodeId::new)
                .toList();
        restart = stimulus(Stimulus.Plain.RESTART);
        sync = stimulus(Stimulus.Plain.SYNC);
        forgetJournal = stimulus(Stimulus.Plain.FORGET_JOURNAL);
        crash = stimulus(Stimulus.Plain.CRASH);
        loss = stimulus(Stimulus.Plain.LOSS);
    }

    /** Returns an empty table for steps that are not folded, and that no law looks at. */
    Nodes<S, M> unfolded() {
        return new Nodes<>(task, Symmetry.none(bounds.nodes()), lock, false);
    }

    /** Returns the entry for a node of another table, which will not crash. */
    Node<S> adopt(Node<S> other) {
        Node<S> own = adopted.get(other);
        if (own == null) {
            synchronized (lock) {
                own = node(step(intern(other.value), forgetJournal.id).to);
            }
            adopted.put(other, own);
        }
        return own;
    }

    /** Returns the entry for a message of another table. */
    Stimulus adopt(Stimulus other) {
        Stimulus own = adoptedMessages.get(other);
        if (own == null) {
            own = stimulus(other.cause);
            adoptedMessages.put(other, own);
        }
        return own;
    }

    Node<S> node(int id) {
        return nodes.get(id);
    }

    Stimulus stimulus(int id) {
        return stimuli.get(id);
    }

    /** Returns the stimulus of a cause that is no message. */
    Stimulus stimulus(Stimulus.Cause cause) {
        synchronized (lock) {
            symmetry.link(renaming -> stimuli.intern(renamed(cause, renaming), Stimulus::new));
            return stimuli.intern(cause, Stimulus::new);
        }
    }

    Stimulus image(Stimulus stimulus, int renaming) {
        return stimuli.image(stimulus, renaming);
    }

    Node<S> image(Node<S> node, int renaming) {
        return nodes.image(node, renaming);
    }

    /** Returns the same step of the renamed node. */
    Transition<S> image(Transition<S> step, int renaming) {
        return renaming == 0
                ? step
                : step(image(node(step.from), renaming), image(stimulus(step.stimulus), renaming).id);
    }

    /** Returns the first step of a node. */
    Transition<S> boot(int number) {
        synchronized (lock) {
            symmetry.link(renaming -> intern(NodeValue.fresh(symmetry.rename(renaming, number))));
            return step(intern(NodeValue.fresh(number)), restart.id);
        }
    }

    /**
     * Returns the step of a node for a stimulus.
     *
     * @throws Symmetry.Broken if a renamed node takes another step
     * @throws InputException if the protocol is no function of immutable values
     */
    Transition<S> step(Node<S> node, int stimulus) {
        Transition<S> known = node.find(stimulus);
        return known != null ? known : learn(node, stimulus(stimulus));
    }

    private Transition<S> learn(Node<S> node, Stimulus stimulus) {
        synchronized (lock) {
            Transition<S> known = node.find(stimulus.id);
            if (known != null) {
                return known;
            }
            Map<Long, Transition<S>> distinct = new LinkedHashMap<>();
            List<Transition<S>> images = new ArrayList<>();
            for (int renaming = 0; renaming < symmetry.size(); renaming++) {
                Node<S> from = image(node, renaming);
                Stimulus cause = image(stimulus, renaming);
                images.add(distinct.computeIfAbsent(((long) from.id << 32) | cause.id, key -> compute(from, cause)));
            }
            if (images.size() > 1) {
                link(images);
            }
            distinct.values().forEach(step -> node(step.from).add(step));
            return images.getFirst();
        }
    }

    /** Takes the results of a step under all renamings as images of each other. */
    private void link(List<Transition<S>> images) {
        Transition<S> own = images.getFirst();
        for (Transition<S> image : images) {
            Symmetry.require(image.deeds == own.deeds
                    && image.sent.length == own.sent.length
                    && Objects.equals(image.thrown, own.thrown));
        }
        symmetry.link(renaming -> node(images.get(renaming).to));
        int[] earlier = new int[bounds.nodes() + 1];
        for (int message : own.sent) {
            int to = stimulus(message).to;
            int which = earlier[to]++;
            symmetry.link(renaming -> sent(images.get(renaming), symmetry.rename(renaming, to), which));
        }
        Node<S> after = node(own.to);
        for (int renaming = 0; renaming < images.size(); renaming++) {
            Symmetry.require(offers(after).equals(offers(image(after, renaming))));
        }
    }

    /** Returns what decides which moves a node offers. */
    private static List<?> offers(Node<?> node) {
        NodeValue.Disk disk = node.value.disk();
        return List.of(
                node.state.isPresent(),
                node.awaitsSync,
                node.value.timers(),
                disk == null ? -1 : disk.records().size());
    }

    /** Returns one of the messages of a step to a node, counted from 0. */
    private Stimulus sent(Transition<S> step, int to, int which) {
        int left = which;
        for (int message : step.sent) {
            if (stimulus(message).to == to && left-- == 0) {
                return stimulus(message);
            }
        }
        throw new Symmetry.Broken();
    }

    private Transition<S> compute(Node<S> node, Stimulus stimulus) {
        int id = steps++;
        boolean checks = hasLaws && Purity.isDue(id);
        Optional<Contents> before = checks ? Purity.read(node.value.state(), stimulus.cause) : Optional.empty();
        NodeStep<S, M> step = stepOf(node);
        NodeValue<S> value;
        long term;
        try {
            value = step.take(stimulus.cause);
            term = Math.max(step.term, value.isUp() ? provider.term(value.state()) : 0);
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            String name = thrown.getClass().getSimpleName();
            return new Transition<>(id, stimulus.id, node.id, node.id, NOTHING, 0, 0, List.of(), List.of(), name);
        }
        Node<S> after = intern(value);
        if (checks) {
            Purity.checkUnchanged(before, Purity.read(node.value.state(), stimulus.cause));
            NodeStep<S, M> again = stepOf(node);
            Purity.checkRepeated(List.of(value, step.sent), () -> List.of(again.take(stimulus.cause), again.sent));
            Purity.checkEqual(value.state(), after.value.state());
        }
        int[] sent = step.sent.stream()
                .filter(envelope -> envelope.to().number() <= bounds.nodes())
                .mapToInt(envelope -> arrival(envelope, checks).id)
                .toArray();
        boolean idle = after.id == node.id && sent.length == 0 && step.deeds == 0;
        int deeds = step.deeds
                | (idle && stimulus.cause != Stimulus.Plain.RESTART ? Transition.IDLE : 0)
                | (term > bounds.get(Bound.TERMS) ? Transition.BEYOND : 0)
                | (term > 0 ? Transition.HAS_TERM : 0)
                | (step.answered.containsKey(Ending.WRITE) ? Transition.PROGRESSES : 0)
                | (step.answered.containsKey(Ending.READ) ? Transition.ENDS_READ : 0);
        int last = step.answered.values().stream().reduce(0, Places::max);
        if ((deeds & Transition.IDLE) != 0) {
            // Invariants do not see it, but a request that is tried all the same belongs to the history.
            step.sights.removeIf(
                    sight -> !(sight instanceof Sight.OfClients<S>) || bounds.has(Switch.SKIP_IDLE_INPUTS));
        }
        return new Transition<>(
                id,
                stimulus.id,
                node.id,
                after.id,
                sent.length == 0 ? NOTHING : sent,
                deeds,
                step.answered.getOrDefault(Ending.WRITE, last),
                List.copyOf(step.answered.keySet()),
                hasLaws ? List.copyOf(step.sights) : List.of(),
                null);
    }

    private Stimulus arrival(Envelope<?> envelope, boolean checks) {
        Stimulus known = stimuli.intern(new Stimulus.Arrival(envelope), Stimulus::new);
        if (checks && known.cause instanceof Stimulus.Arrival(Envelope<?> earlier)) {
            Purity.checkEqual(envelope.message(), earlier.message());
        }
        return known;
    }

    private NodeStep<S, M> stepOf(Node<S> node) {
        return new NodeStep<>(protocol, watching, task.style, members, bounds.has(Switch.SLOW_DISKS), node.value);
    }

    private Node<S> intern(NodeValue<S> value) {
        return nodes.intern(
                value,
                key -> new Node<>(
                        key,
                        key.timers().stream()
                                .map(timer -> stimulus(new Stimulus.Timeout(timer)))
                                .toArray(Stimulus[]::new)));
    }

    private Stimulus.Cause renamed(Stimulus.Cause cause, int renaming) {
        if (!(cause instanceof Stimulus.Request(ClientRequest request)
                && request.command() instanceof Administration command)) {
            return cause;
        }
        UnaryOperator<NodeId> rename = node -> symmetry.rename(renaming, node);
        Administration renamed = switch (command) {
            case Administration.AddMember add -> new Administration.AddMember(rename.apply(add.member()));
            case Administration.RemoveMember remove -> new Administration.RemoveMember(rename.apply(remove.member()));
            case Administration.TransferLeadership transfer ->
                new Administration.TransferLeadership(transfer.to().map(rename));
            case Administration.ChangeMembers change ->
                new Administration.ChangeMembers(
                        change.members().stream().map(rename).sorted().toList());
        };
        return new Stimulus.Request(new ClientRequest(request.id(), renamed));
    }

    /** Throws an {@link InputException} if a step has changed a field of the protocol. */
    void checkKeepsNothing() {
        Purity.checkKeepsNothing(fields, protocol);
    }

    /** Number of distinct states of single nodes so far. */
    int size() {
        synchronized (lock) {
            return nodes.size();
        }
    }
}
