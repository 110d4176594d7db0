package dev.drydock.check.running;

import dev.drydock.check.CheckOptions;
import dev.drydock.check.Model;
import dev.drydock.check.OrderFinder;
import dev.drydock.check.QuickOrder;
import dev.drydock.check.cause.HistoryResult;
import dev.drydock.check.cause.Seen;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The recent operations on one key. Each check finds an order of them that follows the {@link Past}, and moves the
 * beginning of that order there. So the parts that are moved add up to an order of the whole history.
 */
final class KeyWindow {
    private static final CheckOptions OPTIONS = CheckOptions.of(Model.KV);
    private static final Comparator<Operation> BY_INVOCATION = Comparator.comparingLong(Operation::invokedNanos);

    /** Limit the searches that leave out writes of unknown outcome, because another search follows. */
    private static final long FEWEST_STEPS = 10_000;

    private static final long STEPS_FOR_EACH_OPERATION = 30;

    /**
     * Number of successful operations, one after the other, that stay. Later results can still decide between the orders
     * of those that overlap the last, and through failed compare-and-sets between those of the ones before.
     */
    private static final int MARGIN = 2;

    private final String key;
    private final Past past = new Past();
    private final UnknownWrites unknown = new UnknownWrites();

    /** The successful operations and failed compare-and-sets, in order of invocation. */
    private List<Operation> known = new ArrayList<>(0);

    /** Only needed to explain a violation. */
    private final List<Operation> failedWrites = new ArrayList<>(0);

    /** Number of checks to make: one for the last operations, and one to forget them. */
    private int checksDue;

    private boolean abandoned;

    KeyWindow(String key) {
        this.key = key;
    }

    static boolean isFailedCas(Operation operation) {
        return operation.outcome() == Outcome.FAIL && operation.action() instanceof Action.Cas;
    }

    /** Adds the next operation. */
    void add(Operation operation) {
        if (abandoned) {
            return;
        }
        checksDue = 2;
        if (operation.outcome() == Outcome.INFO) {
            unknown.add(operation);
        } else if (operation.outcome() == Outcome.OK || isFailedCas(operation)) {
            known.add(operation);
        } else if (operation.action() instanceof Action.Write) {
            failedWrites.add(operation);
        }
    }

    /** Removes what {@link #check} has left of an operation that will be added again. */
    void retract(Operation operation) {
        if (operation.outcome() == Outcome.INFO) {
            unknown.remove(operation);
        }
    }

    /**
     * Finds an order, and forgets its beginning.
     *
     * @param old operations that completed before this time may be forgotten; at most {@code horizon}
     * @param horizon operations that were invoked from this time on are removed, and will be added again
     * @return a violation, or that nothing was decided, after which the key is no longer checked; empty if there is an order
     */
    Optional<HistoryResult> check(long old, long horizon) {
        if (checksDue == 0) {
            return Optional.empty();
        }
        checksDue--;
        Map<String, Operation> seen = unknown.seenBy(known);
        Optional<List<Operation>> order = order(seen);
        if (order.isEmpty()) {
            List<Operation> all = with(unknown.since(Long.MIN_VALUE, Collections.emptyMap()));
            all.addAll(failedWrites);
            abandoned = true;
            checksDue = 0;
            known = List.of();
            return Optional.of(past.judge(key, all));
        }
        List<Operation> rest = forget(order.get(), seen, old);
        known = new ArrayList<>(rest.size());
        for (Operation operation : rest) {
            if (operation.outcome() != Outcome.INFO && operation.invokedNanos() < horizon) {
                known.add(operation);
            }
        }
        known.sort(BY_INVOCATION);
        failedWrites.removeIf(write -> write.completedNanos() < old || write.invokedNanos() >= horizon);
        return Optional.empty();
    }

    /**
     * Returns an order with few writes of unknown outcome, because one that is used cannot take effect later: with those
     * whose values were seen, otherwise with the recent ones too, otherwise with all.
     */
    private Optional<List<Operation>> order(Map<String, Operation> seen) {
        CheckOptions options = OPTIONS.withInitial(past.value());
        CheckOptions brief = options.withLimits(FEWEST_STEPS + STEPS_FOR_EACH_OPERATION * known.size(), options.stop());
        List<Operation> certain = with(List.copyOf(seen.values()));
        return QuickOrder.of(certain, options)
                .map(QuickOrder::operations)
                .or(() -> new OrderFinder(brief).find(certain))
                .or(() -> search(certain, unknown.since(recent(), seen), brief))
                .or(() -> search(certain, unknown.since(Long.MIN_VALUE, seen), options));
    }

    /** Returns a time that is as long before the known operations as they last. */
    private long recent() {
        return known.isEmpty()
                ? 0
                : 2 * known.getFirst().invokedNanos() - known.getLast().invokedNanos();
    }

    private static Optional<List<Operation>> search(List<Operation> some, List<Operation> more, CheckOptions options) {
        List<Operation> all = new ArrayList<>(some);
        all.addAll(more);
        return new OrderFinder(options).find(all);
    }

    /** Returns the known operations together with others, in order of invocation. */
    private List<Operation> with(List<Operation> others) {
        List<Operation> all = new ArrayList<>(known);
        if (all.addAll(others)) {
            all.sort(BY_INVOCATION);
        }
        return all;
    }

    /** Moves the beginning of an order to the past, and returns the rest. */
    private List<Operation> forget(List<Operation> order, Map<String, Operation> seen, long old) {
        long line = old;
        long witnessed = old;
        for (int i = 0; i < MARGIN; i++) {
            Operation witness = lastSuccessBefore(line);
            line = witness == null ? Long.MIN_VALUE : firstInvocationUnfinishedAt(witness.invokedNanos());
            witnessed = witness == null ? witnessed : witness.completedNanos();
        }
        // Failures that fit the value of the past can be first in any order.
        int count = 0;
        while (count < order.size()
                && isFailedCas(order.get(count))
                && order.get(count).completedNanos() < old) {
            count++;
        }
        for (int i = count; i < order.size(); i++) {
            if (order.get(i).completedNanos() < line) {
                count = i + 1;
            } else if (order.get(i).outcome() != Outcome.INFO) {
                break;
            }
        }
        for (Operation operation : order.subList(0, count)) {
            boolean certain = true;
            if (operation.outcome() == Outcome.INFO) {
                certain = seen.containsKey(Seen.made(operation).orElseThrow());
                unknown.remove(operation);
            }
            past.add(operation, certain, witnessed);
        }
        return order.subList(count, order.size());
    }

    /** Returns the last successful operation that completed before a time; null if there is none. */
    private Operation lastSuccessBefore(long time) {
        for (int i = known.size() - 1; i >= 0; i--) {
            if (known.get(i).outcome() == Outcome.OK && known.get(i).completedNanos() < time) {
                return known.get(i);
            }
        }
        return null;
    }

    private long firstInvocationUnfinishedAt(long time) {
        int first = 0;
        while (known.get(first).completedNanos() < time) {
            first++;
        }
        return known.get(first).invokedNanos();
    }

    /** Returns the number of operations in memory. */
    int size() {
        return known.size() + failedWrites.size() + unknown.size() + past.size();
    }
}
