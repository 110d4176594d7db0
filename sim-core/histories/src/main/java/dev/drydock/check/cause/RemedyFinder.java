package dev.drydock.check.cause;

import dev.drydock.check.CheckOptions;
import dev.drydock.check.FailedCas;
import dev.drydock.check.cause.Remedy.Kind;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Finds a single change that would explain a history with a violation, by testing a few changes that the cause
 * suggests.
 */
public final class RemedyFinder {
    private static final int MOST_TRIES = 8;

    private final CheckOptions options;
    private final Orders orders;

    /**
     * @param options the options with which the violation was found; their limits apply to each search
     */
    public RemedyFinder(CheckOptions options) {
        this.options = options;
        orders = new Orders(options);
    }

    /**
     * Finds a change; empty if none of those tested is sufficient.
     *
     * @param core the few operations that conflict
     * @param operations all operations on the key, in order of invocation
     */
    public Optional<Remedy> find(Cause cause, List<Operation> core, List<Operation> operations) {
        Operation observer = cause.operations().getFirst();
        return switch (cause) {
            case Cause.FailedThoughEqual failed -> ignored(observer, operations);
            case Cause.NeverWritten never when never.likeness() != Cause.Likeness.NONE -> without(observer, operations);
            case Cause.NeverWritten never -> initial(observer, operations).or(() -> without(observer, operations));
            case Cause.FutureRead future -> initial(observer, operations).or(() -> without(observer, operations));
            case Cause.AbortedRead aborted -> unknown(aborted.failed(), observer, operations);
            default ->
                ofWrites(observer, cause.operations(), operations)
                        .or(() -> ignoredIfAny(observer, core, operations))
                        .or(() -> without(observer, operations))
                        .or(() -> ofWrites(observer, core.reversed(), operations));
        };
    }

    private Optional<Remedy> ofWrites(Operation observer, List<Operation> candidates, List<Operation> operations) {
        return candidates.stream()
                .filter(operation -> !operation.equals(observer))
                .filter(operation -> operation.outcome() == Outcome.OK
                        && Seen.made(operation).isPresent())
                .limit(MOST_TRIES)
                .flatMap(operation -> unknown(operation, observer, operations).stream())
                .findFirst();
    }

    private Optional<Remedy> ignoredIfAny(Operation observer, List<Operation> core, List<Operation> operations) {
        return core.stream().anyMatch(operation -> operation.outcome() == Outcome.FAIL)
                ? ignored(observer, operations)
                : Optional.empty();
    }

    private Optional<Remedy> unknown(Operation operation, Operation observer, List<Operation> operations) {
        List<Operation> changed = Orders.withUnknown(operations, operation);
        return verified(Kind.UNKNOWN_OUTCOME, operation, observer, changed, orders);
    }

    private Optional<Remedy> without(Operation observer, List<Operation> operations) {
        return observer.action() instanceof Action.Read
                ? verified(Kind.LEFT_OUT, observer, observer, Orders.without(operations, observer), orders)
                : unknown(observer, observer, operations);
    }

    private Optional<Remedy> initial(Operation observer, List<Operation> operations) {
        Orders other = new Orders(options.withInitial(Seen.value(observer)));
        return verified(Kind.INITIAL_VALUE, observer, observer, operations, other);
    }

    private Optional<Remedy> ignored(Operation observer, List<Operation> operations) {
        Orders other = new Orders(options.withFailedCas(FailedCas.IGNORED));
        return verified(Kind.FAILURES_IGNORED, observer, observer, operations, other);
    }

    /** Returns a change after which all operations have an order, or at least those up to the wrong result. */
    private static Optional<Remedy> verified(
            Kind kind, Operation operation, Operation observer, List<Operation> changed, Orders orders) {
        if (!orders.surelyExists(Orders.until(observer, changed))) {
            return Optional.empty();
        }
        return Optional.of(new Remedy(kind, operation, orders.surelyExists(changed)));
    }
}
