package dev.drydock.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares the explanations of small histories with violations with the definition of linearizability. */
class CorePropertyTest {

    @Property(tries = 3_000, seed = "16")
    void everyOperationOfACoreProvesSomething(@ForAll long seed, @ForAll FailedCas reading) {
        Random random = new Random(seed);
        int size = 4 + random.nextInt(12);
        List<Operation> operations = nearlyRight(size, random);
        if (!BruteForce.linearizable(operations, reading)) {
            examine(operations, reading);
        }
    }

    @Property(tries = 500, seed = "16")
    void coresOfLongerHistoriesAreSmallToo(@ForAll long seed, @ForAll FailedCas reading) {
        List<Operation> operations = nearlyRight(150, new Random(seed));
        if (checker(reading).verdict(new History(operations)) instanceof HistoryVerdict.NotLinearizable) {
            examine(operations, reading);
        }
    }

    private static List<Operation> nearlyRight(int size, Random random) {
        return AtomicRegister.withOneLie(new AtomicRegister(random).operations(size, 1 + random.nextInt(5)), random);
    }

    private static void examine(List<Operation> operations, FailedCas reading) {
        Explanation explanation = explain(operations, reading);
        List<Operation> core = explanation.wrong().core();
        assertThat(explanation.finished()).isTrue();
        assertThat(operations).containsAll(core);
        assertThat(core.size()).as("%s", text(core)).isLessThan(20);
        assertThat(BruteForce.linearizable(core, reading)).as("%s", text(core)).isFalse();
        List<Operation> then = whenReturned(explanation.wrong().culprit(), core);
        for (int i = 0; i < core.size(); i++) {
            assertThat(isNeeded(then, i, reading))
                    .as("%s of %s", text(core.get(i)), text(core))
                    .isTrue();
        }
        assertThat(text(explain(core, reading).wrong().core())).isEqualTo(text(core));
    }

    /** Returns the operations as they were known when one of them had just returned. */
    private static List<Operation> whenReturned(Operation culprit, List<Operation> core) {
        return core.stream()
                .map(operation -> operation.completedNanos() > culprit.completedNanos()
                        ? Histories.unknown(operation)
                        : operation)
                .toList();
    }

    /**
     * Returns true if an operation is needed, which means that there is an order without it. A write or swap is also
     * needed if it makes a value that is seen, or if another operation would not be needed without it.
     */
    private static boolean isNeeded(List<Operation> core, int place, FailedCas reading) {
        Operation operation = core.get(place);
        if (saysSomething(core, place, reading)) {
            return true;
        }
        if (isObservation(operation)) {
            return false;
        }
        List<Operation> others = new ArrayList<>(core);
        others.remove(place);
        return core.stream().anyMatch(other -> sees(other, value(operation)))
                || IntStream.range(0, others.size()).anyMatch(i -> !saysSomething(others, i, reading));
    }

    private static boolean saysSomething(List<Operation> wrong, int place, FailedCas reading) {
        List<Operation> weaker = new ArrayList<>(wrong);
        Operation operation = weaker.remove(place);
        if (!isObservation(operation)) {
            weaker.add(place, Histories.unknown(operation));
        }
        return BruteForce.linearizable(weaker, reading);
    }

    private static boolean isObservation(Operation operation) {
        return operation.action() instanceof Action.Read || operation.outcome() == Outcome.FAIL;
    }

    private static String text(Operation operation) {
        return OperationText.of(operation) + " " + operation.process() + " " + operation.invokedNanos() + "-"
                + operation.completedNanos();
    }

    private static String value(Operation maker) {
        return maker.action() instanceof Action.Write write ? write.value() : ((Action.Cas) maker.action()).value();
    }

    private static boolean sees(Operation operation, String value) {
        return switch (operation.action()) {
            case Action.Read read -> read.value().equals(Optional.of(value));
            case Action.Write write -> false;
            case Action.Cas cas -> cas.expected().equals(value);
        };
    }

    private static List<String> text(List<Operation> operations) {
        return operations.stream().map(CorePropertyTest::text).toList();
    }

    private static Explanation explain(List<Operation> operations, FailedCas reading) {
        return checker(reading).explain(new History(operations), "x", () -> false);
    }

    private static LinearizabilityChecker checker(FailedCas reading) {
        return new LinearizabilityChecker(CheckOptions.of(Model.CAS_REGISTER).withFailedCas(reading));
    }
}
