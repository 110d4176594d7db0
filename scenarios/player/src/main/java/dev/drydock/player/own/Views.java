package dev.drydock.player.own;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Word;
import dev.drydock.player.tape.Restart;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateView;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What people see of the nodes and messages of a group as it is now. */
@SuppressWarnings("unchecked") // The group runs this protocol.
final class Views<S, M extends Message, O extends Record> implements NodeSource {
    /** Of a longer log, the end is seen. */
    private static final int MOST_ENTRIES = 10_000;

    private final ProtocolSpec<S, M, O> protocol;
    private final Group<S, M> group;
    private final Display<S, M> display;

    Views(ProtocolSpec<S, M, O> protocol, Group<?, ?> group) {
        this.protocol = protocol;
        this.group = (Group<S, M>) group;
        this.display = protocol.provider().display();
    }

    @Override
    public int size() {
        return group.size();
    }

    @Override
    public boolean isUp(int node) {
        return group.isUp(node);
    }

    @Override
    public Optional<Role> role(int node) {
        return group.node(node).role();
    }

    @Override
    public IntSupplier applied(int node, String write) {
        if (!(group.words().write(write) instanceof Word word)) {
            throw new InputException("'applied' is not known in a play that continues a trial; use 'committed'");
        }
        return () -> Collections.frequency(group.node(node).writes(word.part()), write);
    }

    /** Returns the view of a node, or of its disk while it is down. */
    @Override
    public StateView view(int node) {
        return group.node(node)
                .state()
                .map(state -> whole(display, state))
                .or(() -> disk(node))
                .orElse(StateView.of(List.of()));
    }

    /** Returns what a node would start with; empty if the protocol cannot read its journal. */
    Optional<StateView> disk(int node) {
        List<NodeId> members = IntStream.rangeClosed(1, group.size())
                .filter(each -> !group.node(each).spare())
                .mapToObj(NodeId::new)
                .toList();
        Start start = new Start(new NodeId(node), members, group.node(node).journal(), Start.Condition.INTACT);
        try {
            return Optional.of(
                    whole(display, Restart.of(protocol.create(), start).state()));
        } catch (RuntimeException | StackOverflowError | AssertionError unreadable) {
            // Starting the node reports it.
            return Optional.empty();
        }
    }

    /** Returns the view of a state with its whole log. */
    static <S> StateView whole(Display<S, ?> display, S state) {
        StateView ends = display.view(state, new StateView.Window(1, 0));
        long from = Math.max(ends.firstIndex(), ends.lastIndex() - MOST_ENTRIES + 1);
        return display.view(state, new StateView.Window(from, (int) Math.max(0, ends.lastIndex() - from + 1)));
    }

    String text(Envelope<?> envelope) {
        return display.message((M) envelope.message());
    }

    /** The names of all laws that are checked. */
    List<String> laws() {
        return Stream.concat(protocol.invariants().stream().map(Invariant::name), group.style().laws().stream())
                .toList();
    }
}
