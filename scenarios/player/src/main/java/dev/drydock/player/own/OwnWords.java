package dev.drydock.player.own;

import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.GroupMoment;
import dev.drydock.check.schedule.PossibleCommands;
import dev.drydock.check.schedule.Words;
import dev.drydock.player.scene.RecordText;
import dev.drydock.player.tape.Halting;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateMachine;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.TimerName;
import dev.drydock.protocol.text.ThrowSite;
import dev.drydock.record.TimelineEvent;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Any protocol in scripts, known only by its provider. Options are those of scenario files, and timers are known once the
 * protocol has set one of them.
 *
 * @param <S> the state of one node
 * @param <M> the protocol's messages
 * @param <O> the protocol's options
 */
final class OwnWords<S, M extends Message, O extends Record> implements Words<S, M> {
    /** As in scenario files. */
    private static final int MOST_NODES = 101;

    private final ProtocolProvider<S, M, O> provider;
    private final Display<S, M> display;
    private final int spares;
    private final Replicated replicated;
    private final SortedSet<TimerName> timers = new TreeSet<>(Comparator.comparingInt(TimerName::ordinal));
    private final Set<Integer> started = new HashSet<>();
    private ProtocolSpec<S, M, O> protocol;
    private SeededMistake<S, M, O> mistake;
    private Tape tape;

    /** Gets the exceptions of the protocol, which then halt their nodes; null if they make the command fail. */
    private Consumer<Throwable> halting;

    /** @param spares number of nodes that the script will add to the group */
    OwnWords(ProtocolProvider<S, M, O> provider, int spares) {
        this.provider = provider;
        this.display = provider.display();
        this.spares = spares;
        this.replicated = Replicated.WORDS;
    }

    /** Prepares to continue a trial of this protocol. */
    OwnWords(ProtocolSpec<S, M, O> protocol) {
        this.provider = protocol.provider();
        this.display = provider.display();
        this.spares = 0;
        this.replicated = Replicated.KEYS_AND_VALUES;
        this.protocol = protocol;
    }

    /** From now on, an exception in a step halts the node, and is passed to the listener; null ends that. */
    void haltOnExceptions(Consumer<Throwable> listener) {
        halting = listener;
    }

    Replicated replicated() {
        return replicated;
    }

    /** The protocol with its options, and with its mistake if it makes one; null before the group is opened. */
    ProtocolSpec<S, M, O> protocol() {
        return protocol;
    }

    /** The mistake that all nodes make; empty if they are correct, and before the group is opened. */
    Optional<SeededMistake<?, ?, ?>> mistake() {
        return Optional.ofNullable(mistake);
    }

    /** What has happened in the group; null before it is opened. */
    Tape tape() {
        return tape;
    }

    @Override
    public Group<S, M> open(int members, List<String> options) {
        if (protocol != null) {
            throw new InputException("a script opens one group only");
        }
        if (members < 1 || members + spares > MOST_NODES) {
            throw new InputException("a group must have 1 to " + MOST_NODES + " nodes, not " + (members + spares));
        }
        ProtocolSpec<S, M, O> spec = GroupOptions.read(provider, members, options);
        Group<S, M> group = new Group<>(
                members,
                watched(spec.create()),
                spec.provider().invariants(spec.options()),
                this,
                ClientStyle.of(spec.provider(), spec.options()));
        protocol = spec;
        mistake = GroupOptions.mistake(provider, options).orElse(null);
        tape = new Tape(members + spares);
        group.watch(tape, 0);
        return group;
    }

    /**
     * Opens a group that continues.
     *
     * @param past what has happened so far
     */
    Group<S, M> continued(GroupMoment<S, M> moment, List<Invariant<S>> invariants, Tape past) {
        tape = past;
        moment.members().forEach(member -> started.add(member.number()));
        moment.nodes().forEach(node -> node.timers().forEach(due -> learn(due.timer())));
        return new Group<>(
                moment,
                watched(protocol.create()),
                invariants,
                this,
                ClientStyle.of(protocol.provider(), protocol.options()));
    }

    private void learn(TimerName timer) {
        if (timers.add(timer) && timer instanceof Enum<?> constant) {
            for (Object each : constant.getDeclaringClass().getEnumConstants()) {
                timers.add((TimerName) each);
            }
        }
    }

    private Protocol<S, M> watched(Protocol<S, M> own) {
        return new Protocol<>() {
            @Override
            public S start(Start start, Effects<M> effects) {
                started.add(start.self().number());
                return reported(() -> {
                    try {
                        return own.start(start, watched(effects));
                    } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
                        failedToStart(start, thrown);
                        throw thrown;
                    }
                });
            }

            @Override
            public S step(S state, Input<M> input, Effects<M> effects) {
                return halting == null
                        ? reported(() -> own.step(state, input, watched(effects)))
                        : Halting.step(own, state, input, watched(effects), halting);
            }
        };
    }

    /** A start that fails leaves no state, so the group cannot report it as a step. */
    private void failedToStart(Start start, Throwable thrown) {
        if (halting != null) {
            halting.accept(thrown);
            tape.became(
                    tape.lastTime(), start.self(), TimelineEvent.Kind.HALTED, Halting.reason(thrown) + " at its start");
        }
    }

    /** Distinguishes the failure of a protocol from a wrong command. */
    private static <S> S reported(Supplier<S> step) {
        try {
            return step.get();
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            throw new IllegalStateException("the protocol fails here: " + failure + ThrowSite.suffix(failure), failure);
        }
    }

    private Effects<M> watched(Effects<M> effects) {
        return new ForwardingEffects<>(effects) {
            @Override
            public void setTimer(TimerName timer, long minNanos, long maxNanos) {
                learn(timer);
                super.setTimer(timer, minNanos, maxNanos);
            }
        };
    }

    @Override
    public List<? extends TimerName> timers() {
        return List.copyOf(timers);
    }

    @Override
    public String message(M message) {
        return display.message(message);
    }

    /** Returns the text of a message of this protocol. */
    @SuppressWarnings("unchecked") // Only nodes of this protocol send messages.
    String text(Envelope<?> envelope) {
        return RecordText.of(message((M) envelope.message()));
    }

    @Override
    public String record(JournalRecord record) {
        return display.record(record);
    }

    /** Returns all facts that have a value, and the whole log. */
    @Override
    public String state(S state) {
        StateView view = display.view(state, new StateView.Window(1, 0));
        int length = (int) Math.min(Integer.MAX_VALUE, Math.max(0, view.lastIndex() - view.firstIndex() + 1));
        view = display.view(state, new StateView.Window(view.firstIndex(), length));
        String facts = view.facts().stream()
                .filter(fact -> !fact.value().isEmpty())
                .map(fact -> fact.name() + " " + fact.value())
                .collect(Collectors.joining(", "));
        return view.entries().isEmpty()
                ? facts
                : facts + ", log "
                        + view.entries().stream().map(OwnWords::text).collect(Collectors.joining(" ", "[", "]"));
    }

    private static String text(StateView.Entry entry) {
        return entry.text() + (entry.epoch().isEmpty() ? "" : "/" + entry.epoch());
    }

    @Override
    public Optional<StateMachine> machine() {
        return replicated.machine();
    }

    @Override
    public Command write(String text) {
        return replicated.write(text);
    }

    @Override
    public Command read(Optional<String> part) {
        return replicated.read(part);
    }

    @Override
    public String found(int writes, String last) {
        return last;
    }

    /** Performs the commands that describe what is in a node's journal before its first start. */
    @Override
    public boolean perform(Group<S, M> group, List<String> command) {
        if (CommandUse.isKnown(command.get(0))) {
            return false;
        }
        List<String> content = new ArrayList<>(command);
        int node = command.size() < 2 ? 0 : PossibleCommands.node(command.get(1));
        if (node > 0) {
            content.remove(1);
        }
        boolean isNew = node >= 1 && node <= group.size() && !started.contains(node);
        List<JournalRecord> journal;
        try {
            journal = display.journal(content, isNew ? group.node(node).journal() : List.of());
        } catch (InputException refused) {
            throw CommandUse.unknown(command.get(0), refused);
        }
        if (node < 1 || node > group.size()) {
            throw new InputException("'" + command.get(0) + "' must name one of the nodes n1 to n" + group.size()
                    + " first, such as " + command.get(0) + " n1 ...");
        }
        if (started.contains(node)) {
            throw new InputException(
                    "what n" + node + " has in its journal can only be set before its first start; put '"
                            + String.join(" ", command) + "' before 'start'");
        }
        group.prepare(node, journal);
        return true;
    }
}
