package dev.drydock.check.model;

import dev.drydock.check.FailedCas;
import dev.drydock.check.OperationValues;
import dev.drydock.record.Action;
import dev.drydock.record.Call;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Whether the parts of a history (keys, or a set's elements), each of which has a valid order, also have one together. Locality
 * guarantees that unless processes move between parts at the same instant: each keeps its own order, which can close a cycle.
 *
 * @param finished false if the search reached its limit
 * @param conflict an operation that fits nowhere, followed by those around it; empty if none was found
 */
public record JointOrder(boolean finished, List<ClientOperation> conflict) {
    /** The result if nothing is wrong. */
    public static final JointOrder FITS = new JointOrder(true, List.of());

    private static final int MOST_OPERATIONS = 20_000;
    private static final int MOST_WORK = 20_000_000;

    /** Checks operations on registers, which are in order of invocation. */
    public static JointOrder ofRegisters(
            List<Operation> operations, String initial, FailedCas reading, BooleanSupplier stop) {
        return new Parts<Operation, String>(
                        operations,
                        each -> each.outcome() != Outcome.FAIL
                                || (reading == FailedCas.OBSERVED && each.action() instanceof Action.Cas),
                        each -> each.action().key(),
                        each -> each.outcome() == Outcome.FAIL || OperationValues.made(each) == null,
                        initial,
                        JointOrder::onRegister)
                .search(stop);
    }

    private static Optional<String> onRegister(String value, Operation operation) {
        boolean matches = operation.action() instanceof Action.Write || value.equals(OperationValues.seen(operation));
        if (operation.outcome() == Outcome.FAIL) {
            return matches ? Optional.empty() : Optional.of(value);
        }
        return matches
                ? Optional.of(Objects.requireNonNullElse(OperationValues.made(operation), value))
                : Optional.empty();
    }

    /** All parts as one object. The input of its calls is a position in {@code operations}. */
    record Parts<O extends ClientOperation, S>(
            List<O> operations,
            Predicate<O> counts,
            Function<O, Object> part,
            Predicate<O> readOnly,
            S start,
            BiFunction<S, O, Optional<S>> effect)
            implements Spec<Tree> {
        JointOrder search(BooleanSupplier stop) {
            Set<Object> linked = linked();
            List<Call> calls = new ArrayList<>();
            for (int i = 0; !linked.isEmpty() && i < operations.size(); i++) {
                O each = operations.get(i);
                if (counts.test(each) && linked.contains(part.apply(each))) {
                    if (calls.size() == MOST_OPERATIONS) {
                        return new JointOrder(false, List.of());
                    }
                    Outcome outcome = each.outcome() == Outcome.INFO ? Outcome.INFO : Outcome.OK;
                    calls.add(new Call(
                            each.process(), "", "", i, null, each.invokedNanos(), each.completedNanos(), outcome));
                }
            }
            if (calls.isEmpty()) {
                return FITS;
            }
            CallSearch<Tree> search = new CallSearch<>(this, initial(), calls, new Guide<>() {});
            CallSearch.Result result = search.run(MOST_WORK / search.workPerStep(), stop);
            List<ClientOperation> conflict = new ArrayList<>();
            if (result == CallSearch.Result.IMPOSSIBLE) {
                conflict.add(operation(search.culprit()));
                SearchStory.around(search.culprit(), calls).forEach(call -> conflict.add(operation(call)));
            }
            return new JointOrder(
                    result != CallSearch.Result.UNDECIDED,
                    conflict.stream().distinct().toList());
        }

        /** Returns the parts that may be on a cycle: at one instant, several processes move, and several parts are both left and entered. */
        private Set<Object> linked() {
            Set<Object> linked = new LinkedHashSet<>();
            Map<Integer, O> last = new LinkedHashMap<>();
            Set<Integer> moving = new LinkedHashSet<>();
            Set<Object> left = new LinkedHashSet<>();
            Set<Object> entered = new LinkedHashSet<>();
            for (int i = 0; i < operations.size(); i++) {
                O each = operations.get(i);
                long now = each.invokedNanos();
                O before = !counts.test(each)
                        ? null
                        : each.outcome() == Outcome.INFO ? last.get(each.process()) : last.put(each.process(), each);
                if (before != null
                        && before.completedNanos() == now
                        && !part.apply(before).equals(part.apply(each))) {
                    moving.add(each.process());
                    left.add(part.apply(before));
                    entered.add(part.apply(each));
                }
                if (!moving.isEmpty()
                        && (i + 1 == operations.size() || operations.get(i + 1).invokedNanos() > now)) {
                    left.retainAll(entered);
                    linked.addAll(moving.size() > 1 && left.size() > 1 ? left : List.of());
                    List.of(moving, left, entered).forEach(Set::clear);
                }
            }
            return linked;
        }

        private O operation(Call call) {
            return operations.get((Integer) call.input());
        }

        @Override
        public String name() {
            return "parts";
        }

        @Override
        public List<String> functions() {
            return List.of();
        }

        @Override
        public Tree initial() {
            return Tree.EMPTY;
        }

        @Override
        @SuppressWarnings("unchecked")
        public Optional<Tree> step(Tree states, Call call) {
            Object key = part.apply(operation(call));
            return effect.apply((S) states.get(key, start), operation(call))
                    .map(state -> state.equals(start) ? states.without(key) : states.with(key, state));
        }

        @Override
        public boolean isReadOnly(Call call) {
            return readOnly.test(operation(call));
        }
    }
}
