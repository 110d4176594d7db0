package dev.drydock.check.explore;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A toy to plant faults in. A node's timer adds 1 to its count, and tells the others, which add 1 too. */
record Counters(Protocol<Counters.Count, Counters.Added> protocol, Supplier<List<Invariant<Counters.Count>>> laws)
        implements ProtocolProvider<Counters.Count, Counters.Added, Counters.None> {

    record None() {}

    record Count(NodeId self, List<NodeId> members, int value, Object extra) {
        Count plus() {
            return new Count(self, members, value + 1, extra);
        }
    }

    record Added() implements Message {
        @Override
        public int bytes() {
            return 1;
        }
    }

    enum Timer implements TimerName {
        ADD
    }

    static class Plain implements Protocol<Count, Added> {
        Object extra() {
            return "";
        }

        @Override
        public Count start(Start start, Effects<Added> effects) {
            effects.setTimer(Timer.ADD, 1, 1);
            return new Count(start.self(), start.members(), 0, extra());
        }

        @Override
        public Count step(Count state, Input<Added> input, Effects<Added> effects) {
            if (input instanceof Input.Timeout<Added>) {
                state.members().stream()
                        .filter(node -> !node.equals(state.self()))
                        .forEach(node -> effects.send(node, new Added()));
            }
            return input instanceof Input.Request<Added> ? state : state.plus();
        }
    }

    /** A law about each step, which the subclass can give a memory. */
    abstract static class Law implements Invariant<Count> {
        private final String name;

        Law(String name) {
            this.name = name;
        }

        abstract boolean breaks(NodeId node, int value);

        @Override
        public String name() {
            return name;
        }

        @Override
        public Optional<String> started(NodeId node, Count state) {
            return Optional.empty();
        }

        @Override
        public Optional<String> stepped(NodeId node, Count before, Count after) {
            return breaks(node, after.value()) ? Optional.of(node + " counts " + after.value()) : Optional.empty();
        }
    }

    static Law atMost(int max) {
        return new Law("At Most") {
            @Override
            boolean breaks(NodeId node, int value) {
                return value > max;
            }
        };
    }

    static Counters with(Supplier<List<Invariant<Count>>> laws) {
        return new Counters(new Plain(), laws);
    }

    @Override
    public SearchBounds searchBounds() {
        return SearchBounds.DEFAULTS.with(Bound.WRITES, 0).with(Bound.TIMEOUTS, 3);
    }

    @Override
    public String name() {
        return "counters";
    }

    @Override
    public String summary() {
        return "counts timeouts";
    }

    @Override
    public None defaults() {
        return new None();
    }

    @Override
    public Protocol<Count, Added> create(None options) {
        return protocol;
    }

    @Override
    public List<Invariant<Count>> invariants() {
        return laws.get();
    }
}
