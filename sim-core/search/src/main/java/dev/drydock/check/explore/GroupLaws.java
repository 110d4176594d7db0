package dev.drydock.check.explore;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.protocol.GroupInvariant;
import dev.drydock.protocol.GroupState;
import dev.drydock.protocol.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Checks the invariants over all nodes in a state, under every renaming that is folded into it. */
final class GroupLaws<S, M extends Message> {

    /** Reports that a law has asked for the messages in flight, which reductions have changed. */
    static final class ReadsMessages extends RuntimeException {
        private static final long serialVersionUID = 1;

        ReadsMessages(String law) {
            super(law, null, false, false);
        }
    }

    /** A law, or the exception that one threw, in the state whose nodes are renamed like this. */
    record Broken(String law, int renaming) {}

    private final List<GroupInvariant<S, M>> all = new ArrayList<>();
    private final Nodes<S, M> nodes;
    private final int size;
    private final boolean mayReadMessages;
    private final boolean duplicating;
    private final Optional<Contents> memories;

    @SuppressWarnings("unchecked") // A provider's invariants are about its own messages.
    GroupLaws(Explorer<S, M> task, Nodes<S, M> nodes) {
        this.nodes = nodes;
        size = task.bounds.nodes();
        mayReadMessages = task.reductions.watchesMessages();
        duplicating = task.channels().duplicating();
        task.invariants.get().stream()
                .filter(GroupInvariant.class::isInstance)
                .forEach(law -> all.add((GroupInvariant<S, M>) law));
        memories = memories();
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the first law that a state breaks. None is checked while a node is down. */
    Optional<Broken> check(int[] state, int length) {
        for (int place = Moves.NODES; place < Moves.NODES + size; place++) {
            if (nodes.node(state[place]).state.isEmpty()) {
                return Optional.empty();
            }
        }
        for (int renaming = 0; renaming < nodes.symmetry.size(); renaming++) {
            View view = new View(state, length, renaming);
            for (GroupInvariant<S, M> law : all) {
                Optional<String> broken = brokenBy(law, view);
                if (view.messages != null && !mayReadMessages) {
                    throw new ReadsMessages(law.name());
                } else if (broken.isPresent()) {
                    return Optional.of(new Broken(broken.get(), renaming));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> brokenBy(GroupInvariant<S, M> law, View view) {
        try {
            return law.check(view).map(sentence -> law.name());
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            return Optional.of(Reducer.lawOf(thrown));
        }
    }

    private Optional<Contents> memories() {
        return Purity.read(all.stream().map(GroupInvariant::memory).toArray());
    }

    /** Refuses laws that have remembered something, since they see states in no schedule's order. */
    void checkKeepsNothing() {
        if (!all.isEmpty() && !memories().equals(memories)) {
            throw Purity.refusal("a GroupInvariant must remember nothing, but a field of one has changed; keep the"
                    + " past in the nodes' states, or use an Invariant");
        }
    }

    private final class View implements GroupState<S, M> {
        private final int[] state;
        private final int length;
        private final int renaming;
        private final List<S> states = new ArrayList<>(Collections.nCopies(size, null));
        /** Null until a law asks for them. */
        private List<InFlight<M>> messages;

        View(int[] state, int length, int renaming) {
            this.state = state;
            this.length = length;
            this.renaming = renaming;
            for (int place = Moves.NODES; place < Moves.NODES + size; place++) {
                NodeValue<S> node = nodes.image(nodes.node(state[place]), renaming).value;
                states.set(node.number() - 1, node.state());
            }
        }

        @Override
        public List<S> nodes() {
            return Collections.unmodifiableList(states);
        }

        @Override
        @SuppressWarnings("unchecked") // Only this protocol sends.
        public List<InFlight<M>> messages() {
            if (messages == null) {
                messages = new ArrayList<>();
                for (int place = Moves.NODES + size; place < length; place++) {
                    if (!duplicating || Moves.isFirst(state, Moves.NODES + size, place)) {
                        Envelope<?> one = nodes.image(nodes.stimulus(state[place]), renaming)
                                .envelope();
                        messages.add(new InFlight<>(one.from(), one.to(), (M) one.message()));
                    }
                }
            }
            return Collections.unmodifiableList(messages);
        }
    }
}
