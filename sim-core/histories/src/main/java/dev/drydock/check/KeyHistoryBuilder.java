package dev.drydock.check;

import dev.drydock.check.KeyHistory.Coded;
import dev.drydock.check.KeyHistory.Codes;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Converts the operations on one key to a {@link KeyHistory}. Its maps are only used for look-ups, never iterated, so
 * that their order has no effect.
 *
 * <p>Irrelevant operations are omitted: failed reads and writes, reads with an unknown outcome, and optional operations
 * that make a value that is never observed, if no failed compare-and-set could have observed the value before. The last
 * case is a simple and cheap form of a rule of {@link Search}.
 */
final class KeyHistoryBuilder {
    private static final int NONE = -1;

    /** Differs from all regular kinds: it would be a failed compare-and-set that stores a value. */
    private static final long OWN_KIND = 0xC000_0000_0000_0000L | 1L << 30;

    private static final Comparator<Coded> SWAPS_FIRST = Comparator.comparing(coded -> coded.action() != Register.CAS);

    private final CheckOptions options;
    private final Map<String, Integer> values = new HashMap<>();
    private final Map<Long, Integer> kinds = new HashMap<>();

    private KeyHistoryBuilder(CheckOptions options) {
        this.options = options;
        values.put(OperationValues.NIL, Register.NOTHING);
    }

    static KeyHistory build(List<Operation> operations, CheckOptions options) {
        return new KeyHistoryBuilder(options).build(operations);
    }

    private KeyHistory build(List<Operation> operations) {
        int initial = options.initial().map(this::code).orElse(Register.NOTHING);
        List<Coded> mandatory = new ArrayList<>(operations.size());
        List<Coded> optional = new ArrayList<>();
        List<Operation> inOrder = inOrderOfInvocation(operations);
        for (int place = 0; place < inOrder.size(); place++) {
            Coded coded = code(inOrder.get(place), place);
            if (coded != null) {
                (coded.mandatory() ? mandatory : optional).add(coded);
            }
        }
        return arrays(mandatory, useful(mandatory, optional), initial);
    }

    private static List<Operation> inOrderOfInvocation(List<Operation> operations) {
        for (int i = 1; i < operations.size(); i++) {
            if (operations.get(i - 1).invokedNanos() > operations.get(i).invokedNanos()) {
                return operations.stream()
                        .sorted(Comparator.comparingLong(Operation::invokedNanos))
                        .toList();
            }
        }
        return operations;
    }

    private Coded code(Operation operation, int place) {
        boolean ok = operation.outcome() == Outcome.OK;
        boolean failed = operation.outcome() == Outcome.FAIL;
        if (operation.action() instanceof Action.Cas cas) {
            return code(operation, place, code(cas.expected()), code(cas.value()));
        }
        if (operation.action() instanceof Action.Write write) {
            return failed ? null : new Coded(operation, place, Register.WRITE, 0, code(write.value()), ok);
        }
        return ok ? new Coded(operation, place, Register.READ, code(OperationValues.seen(operation)), 0, true) : null;
    }

    private Coded code(Operation operation, int place, int expected, int value) {
        return switch (operation.outcome()) {
            // A successful compare-and-set from a value to the same value is a read of it.
            case OK ->
                new Coded(operation, place, expected == value ? Register.READ : Register.CAS, expected, value, true);
            case INFO -> expected == value ? null : new Coded(operation, place, Register.CAS, expected, value, false);
            case FAIL ->
                options.failedCas() != FailedCas.OBSERVED || operation.completedNanos() == Long.MAX_VALUE
                        ? null
                        : new Coded(operation, place, Register.CAS_FAILED, expected, 0, true);
        };
    }

    private int code(String value) {
        Integer known = values.putIfAbsent(value, values.size());
        return known == null ? values.size() - 1 : known;
    }

    private List<Coded> useful(List<Coded> mandatory, List<Coded> optional) {
        if (optional.isEmpty() || mandatory.stream().anyMatch(coded -> coded.action() == Register.CAS_FAILED)) {
            return optional;
        }
        boolean[] observed = new boolean[values.size()];
        mandatory.forEach(coded -> observed[coded.expected()] |= coded.action() != Register.WRITE);
        optional.forEach(coded -> observed[coded.expected()] |= coded.action() != Register.WRITE);
        return optional.stream().filter(coded -> observed[coded.value()]).toList();
    }

    private KeyHistory arrays(List<Coded> mandatory, List<Coded> optional, int initial) {
        EventOrder events =
                new EventOrder(times(mandatory, Operation::invokedNanos), times(mandatory, Operation::completedNanos));
        List<Coded> all = new ArrayList<>(mandatory);
        boolean ties = events.ties;
        if (!optional.isEmpty()) {
            optional.stream().sorted(SWAPS_FIRST.thenComparingInt(this::kindOf)).forEach(all::add);
            ties |= optional.stream()
                    .anyMatch(coded -> events.returnsAt(coded.source().invokedNanos()));
        }
        int[] after = new int[all.size()];
        Arrays.fill(after, NONE);
        boolean[] special = new boolean[all.size()];
        if (ties) {
            chainProcesses(all, after, special);
        }
        int[] kind = new int[all.size()];
        for (int i = 0; i < kind.length; i++) {
            kind[i] = special[i] ? ownKind(i) : kindOf(all.get(i));
        }
        return new KeyHistory(all, events, kind, after, new Codes(values.size(), kinds.size(), initial));
    }

    private static long[] times(List<Coded> operations, ToLongFunction<Operation> time) {
        long[] times = new long[operations.size()];
        for (int i = 0; i < times.length; i++) {
            times[i] = time.applyAsLong(operations.get(i).source());
        }
        return times;
    }

    /** Finds pairs of operations of one process in which the first returned exactly when the second was invoked. */
    private static void chainProcesses(List<Coded> all, int[] after, boolean[] special) {
        Map<Integer, Map<Long, Integer>> returned = new HashMap<>();
        long[] byPlace = new long[after.length];
        Arrays.setAll(byPlace, i -> ((long) all.get(i).place() << Integer.SIZE) | i);
        Arrays.sort(byPlace);
        for (long placeAndNumber : byPlace) {
            int i = (int) placeAndNumber;
            Operation operation = all.get(i).source();
            Map<Long, Integer> ofProcess = returned.computeIfAbsent(operation.process(), process -> new HashMap<>());
            Integer before = ofProcess.get(operation.invokedNanos());
            if (before != null) {
                after[i] = before;
                special[before] = true;
                special[i] = true;
            }
            if (all.get(i).mandatory()) {
                ofProcess.put(operation.completedNanos(), i);
            }
        }
    }

    private int kindOf(Coded coded) {
        long alike = ((long) coded.action() << 62) | ((long) coded.expected() << 31) | coded.value();
        return kind(alike);
    }

    /** Returns a separate kind for an operation in such a pair, because it cannot be exchanged with any other. */
    private int ownKind(int number) {
        return kind(OWN_KIND | number);
    }

    private int kind(long description) {
        Integer known = kinds.putIfAbsent(description, kinds.size());
        return known == null ? kinds.size() - 1 : known;
    }
}
