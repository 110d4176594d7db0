package dev.drydock.player.own;

import dev.drydock.player.tape.Restart;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateView;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A condition of {@code docs/stories.md} that depends only on the states of the nodes, for searches that have no group.
 * A node that is down has no facts and no log here. Several threads may use one goal at once.
 *
 * @param <S> the state of one node
 */
public final class StateGoal<S> {
    private static final StateView NOTHING = StateView.of(List.of());

    private final ThreadLocal<Reading<S>> readings;

    private StateGoal(Supplier<Reading<S>> reading) {
        readings = ThreadLocal.withInitial(reading);
        // Reads the goal now, so that an invalid one is refused before the search starts.
        readings.set(reading.get());
    }

    /**
     * Reads a condition such as {@code n1 leader and all committed w1}.
     *
     * @param nodes number of members
     * @throws InputException if it is invalid, names a node or a fact that the group does not have, or is about
     *     messages, clients, state machines or laws
     */
    public static <S, M extends Message, O extends Record> StateGoal<S> read(
            ProtocolSpec<S, M, O> spec, int nodes, String text) {
        List<NodeId> members =
                IntStream.rangeClosed(1, nodes).mapToObj(NodeId::new).toList();
        List<Optional<S>> fresh = members.stream()
                .map(id -> Optional.of(
                        Restart.of(spec.create(), Start.fresh(id, members)).state()))
                .toList();
        return new StateGoal<>(() -> new Reading<>(spec.provider().display(), fresh, text));
    }

    /**
     * Returns whether the condition holds.
     *
     * @param states of n1, n2 and so on; empty for a node that is down
     * @param roles the one that each node has last reported
     */
    public boolean holds(List<Optional<S>> states, List<Optional<Role>> roles) {
        Reading<S> reading = readings.get();
        reading.states = states;
        reading.roles = roles;
        return reading.condition.holds();
    }

    private static InputException refused(String word) {
        return new InputException("this goal must be about the roles, facts or logs of nodes, such as 'n1 leader' or"
                + " 'all committed w1'; '" + word + "' needs more than their states");
    }

    /** The condition of one thread, with the nodes that it looks at. */
    private static final class Reading<S> implements NodeSource {
        private final Display<S, ?> display;
        private final Condition condition;

        /** The last view of each node, because most steps leave most nodes as they are. */
        private final List<Viewed<S>> viewed = new ArrayList<>();

        private List<Optional<S>> states;
        private List<Optional<Role>> roles = List.of();

        private record Viewed<S>(S state, StateView view) {}

        Reading(Display<S, ?> display, List<Optional<S>> fresh, String text) {
            this.display = display;
            states = fresh;
            fresh.forEach(state -> viewed.add(new Viewed<>(null, NOTHING)));
            Vocabulary vocabulary = new Vocabulary(List.of());
            vocabulary.acceptAny();
            condition = new ConditionText(this, vocabulary).read(text, (word, rest) -> {
                throw refused(word);
            });
        }

        @Override
        public int size() {
            return viewed.size();
        }

        @Override
        public boolean isUp(int node) {
            return states.get(node - 1).isPresent();
        }

        @Override
        public Optional<Role> role(int node) {
            return isUp(node) ? roles.get(node - 1) : Optional.empty();
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // Comparing two states takes as long as viewing one.
        public StateView view(int node) {
            S state = states.get(node - 1).orElse(null);
            if (viewed.get(node - 1).state() != state) {
                viewed.set(node - 1, new Viewed<>(state, state == null ? NOTHING : Views.whole(display, state)));
            }
            return viewed.get(node - 1).view();
        }

        @Override
        public IntSupplier applied(int node, String write) {
            throw refused("applied");
        }
    }
}
