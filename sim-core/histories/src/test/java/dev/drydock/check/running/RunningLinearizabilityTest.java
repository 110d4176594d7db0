package dev.drydock.check.running;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.CheckOptions;
import dev.drydock.check.Model;
import dev.drydock.check.OrderFinder;
import dev.drydock.check.UniqueStore;
import dev.drydock.check.cause.HistoryResult;
import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RunningLinearizabilityTest {
    private static final int ROUNDS = 400;

    /** Passes a history on as a trial does. */
    private static RunningLinearizability checked(List<Operation> history, int piece) {
        RunningLinearizability check = new RunningLinearizability();
        int passed = 0;
        for (int begun = piece; begun < history.size(); begun += piece) {
            long now = history.get(begun).invokedNanos();
            List<Operation> known = new ArrayList<>();
            int ended = begun - passed - 1;
            for (Operation each : history.subList(passed, begun)) {
                boolean open = each.completedNanos() > now && each.outcome() != Outcome.INFO;
                ended = open ? Math.min(ended, known.size()) : ended;
                known.add(open ? unknown(each) : each);
            }
            while (ended > 0
                    && known.get(ended - 1).invokedNanos() == known.get(ended).invokedNanos()) {
                ended--;
            }
            check.add(known.subList(0, ended), known.subList(ended, known.size()));
            passed += ended;
        }
        check.add(history.subList(passed, history.size()), List.of());
        return check;
    }

    private static Operation unknown(Operation operation) {
        long invoked = operation.invokedNanos();
        return new Operation(operation.process(), operation.action(), invoked, invoked, Long.MAX_VALUE, Outcome.INFO);
    }

    private static Operation at(int step, Action action, Outcome outcome) {
        return new Operation(step % 3, action, step * 1_000_000L, step * 1_000_000L, step * 1_000_000L + 500, outcome);
    }

    private static List<Operation> steps(int count, IntFunction<Action> action, Outcome outcome) {
        return new ArrayList<>(IntStream.range(0, count)
                .mapToObj(i -> at(i, action.apply(i), outcome))
                .toList());
    }

    /** Pieces are tiny here, so that much is forgotten which a trial would still have. */
    @Test
    void neverContradictsTheCheckOfTheWholeAndNearlyAlwaysDecides() {
        Random random = new Random(1);
        int broken = 0;
        int undecided = 0;
        for (int round = 0; round < ROUNDS; round++) {
            List<Operation> history = new UniqueStore(80, 1 + round % 4, round % 3 * 0.1, 0.02).history(random);
            boolean ordered =
                    new OrderFinder(CheckOptions.of(Model.KV)).find(history).isPresent();
            Status found = checked(history, 1 + random.nextInt(12)).verdict().status();
            assertThat(found).as("%s", history).isNotEqualTo(ordered ? Status.BROKEN : Status.HELD);
            broken += ordered ? 0 : 1;
            undecided += found == Status.UNDECIDED ? 1 : 0;
        }
        assertThat(broken).isBetween(ROUNDS / 10, ROUNDS / 2);
        assertThat(undecided).isLessThan(ROUNDS / 100);
    }

    @Test
    void givesTheVerdictOfTheWholeAndKeepsFewOperations() {
        List<Operation> history = new UniqueStore(20_000, 5, 0, 0).history(new Random(2));
        RunningLinearizability check = checked(history, 200);
        assertThat(check.verdict())
                .isEqualTo(HistoryResult.of(new History(history)).verdict());
        assertThat(check.verdict().status()).isEqualTo(Status.HELD);
        assertThat(check.kept()).isLessThan(300);
    }

    @Test
    void keepsFewOperationsIfNothingChangesAndDoesNotHoldIfNothingSucceeds() {
        assertThat(checked(steps(1_000, i -> new Action.Read("x", Optional.empty()), Outcome.OK), 10)
                        .kept())
                .isLessThan(20);
        for (Action action : List.of(new Action.Cas("x", "-", "a"), new Action.Write("x", "a"))) {
            RunningLinearizability check = checked(steps(1_000, i -> action, Outcome.FAIL), 10);
            assertThat(check.kept()).isLessThan(20);
            assertThat(check.verdict().status()).isEqualTo(Status.UNDECIDED);
        }
    }

    @Test
    void aWriteOfUnknownOutcomeMayTakeEffectMuchLaterButOnlyOnce() {
        List<Operation> history = steps(1_000, i -> new Action.Write("x", "v" + i), Outcome.OK);
        history.set(3, unknown(history.get(3)));
        history.set(500, at(500, new Action.Read("x", Optional.of("v3")), Outcome.OK));
        assertThat(checked(history, 10).verdict().status()).isEqualTo(Status.HELD);
        history.set(900, at(900, new Action.Read("x", Optional.of("v3")), Outcome.OK));
        assertThat(checked(history, 10).verdict().status()).isEqualTo(Status.BROKEN);
    }

    @Test
    void explainsARecentConflictAsTheCheckOfTheWholeDoes() {
        List<Operation> history = steps(1_000, i -> new Action.Write("x", "v" + i), Outcome.OK);
        history.set(900, at(900, new Action.Read("x", Optional.of("v895")), Outcome.OK));
        RunningLinearizability check = checked(history, 50);
        assertThat(new HistoryResult(check.verdict(), check.conflict()))
                .isEqualTo(HistoryResult.of(new History(history)));
    }

    @Test
    void doesNotClaimThatAForgottenValueWasNeverWritten() {
        List<Operation> history = steps(1_000, i -> new Action.Write("x", "v" + i), Outcome.OK);
        history.set(900, at(900, new Action.Read("x", Optional.of("v7")), Outcome.OK));
        RunningLinearizability check = checked(history, 50);
        assertThat(check.verdict().detail())
                .isEqualTo("stale or unwritten value on key x: client 0's read -> v7 (0.900 s) found a value that had"
                        + " been overwritten by 0.847 s, or was never written");
        assertThat(check.conflict().orElseThrow().operations()).contains(history.get(900));
    }
}
