package dev.drydock.check.model;

import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Which calls of an object can take effect after a step. */
final class CallAgenda {
    static final int NONE = -1;

    /** The calls that were answered, in order of completion. */
    final int[] due;

    /** The calls without an answer that may or may not have taken effect, in order of invocation. */
    final int[] optional;

    final BitSet readOnly = new BitSet();

    private final List<Call> calls;

    /** The calls that took effect, in order of invocation. */
    private final int[] certain;

    /** By position in {@link #due}: how many certain calls had begun when that one ended. */
    private final int[] begun;

    /** By call: the one before it in its process, if that ended at the time at which it began. */
    private final int[] tied;

    /** By call: a number that it shares with those that do the same. */
    private final int[] kind;

    /** By position in {@link #optional}: that of the last one before it that does the same. */
    private final int[] twin;

    <S> CallAgenda(Spec<S> spec, List<Call> calls, Guide<S> guide) {
        this.calls = calls;
        Arrays.stream(where(call -> calls.get(call).outcome() != Outcome.FAIL && spec.isReadOnly(calls.get(call))))
                .forEach(readOnly::set);
        certain = where(call -> calls.get(call).isAnswered() || (isUnknown(call) && guide.isNeeded(call)));
        optional = where(
                call -> isUnknown(call) && !guide.isNeeded(call) && !guide.isNeedless(call) && !readOnly.get(call));
        due = Arrays.stream(where(call -> calls.get(call).isAnswered()))
                .boxed()
                .sorted(Comparator.comparingLong(call -> calls.get(call).completedNanos()))
                .mapToInt(Integer::intValue)
                .toArray();
        begun = new int[due.length];
        for (int position = 0, count = 0; position < due.length; position++) {
            while (count < certain.length && calls.get(certain[count]).invokedNanos() <= deadline(position)) {
                count++;
            }
            begun[position] = count;
        }
        tied = tied(calls);
        // A model of a plug-in may depend on who calls, or when.
        kind = spec instanceof BuiltIn
                ? kinds(calls)
                : IntStream.range(0, calls.size()).toArray();
        twin = new int[optional.length];
        Map<Integer, Integer> last = new LinkedHashMap<>();
        for (int i = 0; i < twin.length; i++) {
            twin[i] =
                    tied[optional[i]] == NONE ? Objects.requireNonNullElse(last.put(kind[optional[i]], i), NONE) : NONE;
        }
    }

    private int[] where(IntPredicate condition) {
        return IntStream.range(0, calls.size()).filter(condition).toArray();
    }

    private boolean isUnknown(int call) {
        return calls.get(call).outcome() == Outcome.INFO;
    }

    private static int[] tied(List<Call> calls) {
        int[] tied = new int[calls.size()];
        Map<Integer, Integer> last = new LinkedHashMap<>();
        for (int number = 0; number < tied.length; number++) {
            Call call = calls.get(number);
            Integer own = call.isAnswered() ? last.put(call.process(), number) : last.get(call.process());
            tied[number] = own != null && calls.get(own).completedNanos() == call.invokedNanos() ? own : NONE;
        }
        return tied;
    }

    private static int[] kinds(List<Call> calls) {
        Map<List<Object>, Integer> kinds = new LinkedHashMap<>();
        return calls.stream()
                .map(call -> Arrays.asList(call.function(), call.input(), call.output(), call.outcome()))
                .mapToInt(kind -> kinds.computeIfAbsent(kind, any -> kinds.size()))
                .toArray();
    }

    /** Returns how many calls are in progress, on average, when one ends. */
    int meanOpen() {
        return (int) IntStream.range(0, due.length)
                .map(position -> begun[position] - position)
                .average()
                .orElse(0);
    }

    long deadline(int position) {
        return calls.get(due[position]).completedNanos();
    }

    <S> Step<S> start(S state) {
        return new Step<>(null, NONE, state, 0, Arrays.copyOf(certain, due.length == 0 ? 0 : begun[0]), new BitSet());
    }

    /** Of open calls that do the same, the one that ends first can take the place of any other. */
    boolean isReady(Step<?> step, int call) {
        for (int other : step.open) {
            if (other == tied[call]
                    || (kind[other] == kind[call]
                            && tied[other] == NONE
                            && calls.get(other).completedNanos()
                                    < calls.get(call).completedNanos())) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if the optional call at a position has begun, and it is its turn among those that do the same. */
    boolean isAvailable(Step<?> step, int place) {
        return !step.used.get(place)
                && (twin[place] == NONE || step.used.get(twin[place]))
                && calls.get(optional[place]).invokedNanos() <= deadline(step.position);
    }

    <S> Step<S> after(Step<S> step, int call, S state) {
        int at = Arrays.binarySearch(step.open, call);
        if (at < 0) {
            BitSet used = (BitSet) step.used.clone();
            used.set(Arrays.binarySearch(optional, call));
            return new Step<>(step, call, state, step.position, step.open, used);
        }
        int known = begun[step.position];
        int position = step.position;
        while (position < due.length
                && due[position] <= certain[known - 1]
                && (due[position] == call || Arrays.binarySearch(step.open, due[position]) < 0)) {
            position++;
        }
        int more = position == due.length ? 0 : begun[position] - known;
        int[] open = new int[step.open.length - 1 + more];
        System.arraycopy(step.open, 0, open, 0, at);
        System.arraycopy(step.open, at + 1, open, at, step.open.length - 1 - at);
        System.arraycopy(certain, known, open, step.open.length - 1, more);
        return new Step<>(step, call, state, position, open, step.used);
    }
}
