package dev.drydock.check.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.CheckOptions;
import dev.drydock.check.FailedCas;
import dev.drydock.check.Linearizability;
import dev.drydock.check.LinearizabilityChecker;
import dev.drydock.check.Model;
import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Checks that the causes reported for histories of faulty registers are true. */
class CausePropertyTest {

    /**
     * The operations named by a cause conflict by themselves: even without other reads, and without the values that
     * other compare-and-sets expected, there is no order.
     */
    @Property(tries = 200)
    void namedOperationsConflict(@ForAll FaultyRegister.Fault fault, @ForAll boolean unique, @ForAll long seed) {
        List<Operation> operations = operations(fault, unique, seed);
        CheckOptions options = CheckOptions.of(Model.CAS_REGISTER).withFailedCas(FailedCas.IGNORED);
        if (check(operations, options) instanceof Linearizability.NotLinearizable wrong) {
            Cause cause = new CauseFinder(options).find(wrong, operations, List.of());
            assertThat(cause.operations()).startsWith(wrong.culprit()).doesNotHaveDuplicates();
            assertThat(operations).containsAll(cause.operations());
            assertThat(cause).isNotInstanceOf(Cause.Unnamed.class);
            if (cause instanceof Cause.AbortedRead(Operation observer, Operation failed)) {
                assertThat(Seen.makes(failed, Seen.value(observer).orElseThrow()))
                        .isTrue();
            } else if (!(cause instanceof Cause.Impossible || cause instanceof Cause.SwappedTooEarly)) {
                List<Operation> relaxed = operations.stream()
                        .filter(operation -> cause.operations().contains(operation) || makesSomething(operation))
                        .map(operation -> cause.operations().contains(operation) ? operation : asWrite(operation))
                        .toList();
                assertThat(check(relaxed, options)).as("%s", cause).isInstanceOf(Linearizability.NotLinearizable.class);
            }
        }
    }

    @Property(tries = 80)
    void remediesLeaveAnOrder(@ForAll FaultyRegister.Fault fault, @ForAll boolean unique, @ForAll long seed) {
        List<Operation> operations = operations(fault, unique, seed);
        CheckOptions options = CheckOptions.of(Model.CAS_REGISTER).withFailedCas(FailedCas.IGNORED);
        if (check(operations, options) instanceof Linearizability.NotLinearizable wrong) {
            Cause cause = new CauseFinder(options).find(wrong, operations, List.of());
            Optional<Remedy> found = new RemedyFinder(options).find(cause, wrong.core(), operations);
            if (found.isPresent() && found.get().complete()) {
                Operation changed = found.get().operation();
                boolean initial = found.get().kind() == Remedy.Kind.INITIAL_VALUE;
                List<Operation> without = operations.stream()
                        .filter(operation -> initial || !operation.equals(changed))
                        .toList();
                List<Operation> remedied = found.get().kind() == Remedy.Kind.UNKNOWN_OUTCOME
                        ? Orders.withUnknown(without, changed)
                        : without;
                CheckOptions same = initial ? options.withInitial(Seen.value(changed)) : options;
                assertThat(check(remedied, same)).isInstanceOf(Linearizability.Linearizable.class);
            }
        }
    }

    /** Each failed compare-and-set without a place in the order expected the only possible value. */
    @Property(tries = 50)
    void failedSwapsAreExplained(@ForAll @IntRange(max = 100_000) int seed) {
        List<Operation> operations = operations(FaultyRegister.Fault.SPLIT_BRAIN, false, seed);
        CheckOptions options = CheckOptions.of(Model.CAS_REGISTER).withFailedCas(FailedCas.OBSERVED);
        if (check(operations, options) instanceof Linearizability.NotLinearizable wrong
                && new CauseFinder(options).find(wrong, operations, List.of())
                        instanceof Cause.FailedThoughEqual(Operation failed, Optional<Operation> source)) {
            List<Operation> before = Orders.until(failed, operations);
            Action.Cas cas = (Action.Cas) failed.action();
            assertThat(check(Orders.with(before, failed, Orders.read(failed, cas.expected())), options))
                    .isInstanceOf(Linearizability.Linearizable.class);
            source.ifPresent(
                    write -> assertThat(Seen.makes(write, cas.expected())).isTrue());
        }
    }

    private static List<Operation> operations(FaultyRegister.Fault fault, boolean unique, long seed) {
        int concurrent = 1 + (int) (seed & 7);
        return new FaultyRegister(new Random(seed), fault, unique ? 0 : 4).operations(50, concurrent);
    }

    private static Linearizability check(List<Operation> operations, CheckOptions options) {
        return new LinearizabilityChecker(options).check(new History(operations));
    }

    private static boolean makesSomething(Operation operation) {
        return operation.outcome() != Outcome.FAIL && Seen.made(operation).isPresent();
    }

    private static Operation asWrite(Operation operation) {
        Action write =
                new Action.Write(operation.action().key(), Seen.made(operation).orElseThrow());
        return new Operation(
                operation.process(),
                write,
                operation.intendedNanos(),
                operation.invokedNanos(),
                operation.completedNanos(),
                operation.outcome());
    }
}
