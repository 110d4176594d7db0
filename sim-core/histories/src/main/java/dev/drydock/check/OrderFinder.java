package dev.drydock.check;

import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds an order of the operations on one key that explains their results. Irrelevant operations are omitted. */
public final class OrderFinder {
    private final CheckOptions options;

    /**
     * @param options options whose limits apply to each search
     */
    public OrderFinder(CheckOptions options) {
        this.options = options;
    }

    /**
     * Returns an order; empty if there is none or the limits were reached.
     *
     * @param operations all operations on the key, in order of invocation
     */
    public Optional<List<Operation>> find(List<Operation> operations) {
        KeyHistory key = KeyHistoryBuilder.build(operations, options);
        Search search = new Search(key);
        return search.run(new Budget(options.maxSteps(), options.stop())) == Search.Result.ORDERED
                ? Optional.of(Arrays.stream(search.order())
                        .mapToObj(number -> key.source[number])
                        .toList())
                : Optional.empty();
    }

    /**
     * Returns an order of what had happened when an operation completed, with its own outcome and later ones treated as
     * unknown.
     */
    public Optional<List<Operation>> findUntil(Operation last, List<Operation> operations) {
        Map<Operation, Operation> originals = new HashMap<>();
        List<Operation> before = new ArrayList<>();
        for (Operation operation : operations) {
            if (operation.invokedNanos() <= last.completedNanos()) {
                boolean known = operation.completedNanos() < last.completedNanos();
                Operation asKnown = known ? operation : open(operation);
                originals.put(asKnown, operation);
                before.add(asKnown);
            }
        }
        return find(before).map(order -> order.stream().map(originals::get).toList());
    }

    private static Operation open(Operation operation) {
        return new Operation(
                operation.process(),
                operation.action(),
                operation.intendedNanos(),
                operation.invokedNanos(),
                Long.MAX_VALUE,
                operation.outcome() == Outcome.FAIL ? Outcome.FAIL : Outcome.INFO);
    }
}
