package dev.drydock.check;

import dev.drydock.record.Operation;
import java.util.List;

/** The result of a {@link LinearizabilityChecker}. */
public sealed interface Linearizability {

    /**
     * The history is linearizable.
     *
     * @param operations number of operations in the history
     * @param keys number of objects
     */
    record Linearizable(int operations, int keys) implements Linearizability {}

    /**
     * The operations on one key have no order.
     *
     * @param core a few operations of that key that already have no order, in order of invocation, together with the
     *     writes of the values they saw. Without any one of its reads, or if any one of its writes or compare-and-sets
     *     could end at any time, there would be an order. If the time was too short to find them, the culprit and
     *     operations around it
     * @param culprit the operation in the core after whose completion no order was left
     * @param order an order of core operations that explains everything that had completed before the culprit did
     */
    record NotLinearizable(String key, List<Operation> core, Operation culprit, List<Operation> order)
            implements Linearizability {
        public NotLinearizable {
            core = List.copyOf(core);
            order = List.copyOf(order);
        }
    }

    /**
     * The check reached its limits.
     *
     * @param key the first undecided key
     * @param reason a sentence
     */
    record Undecided(String key, String reason) implements Linearizability {}
}
