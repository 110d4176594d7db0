package dev.drydock.check;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Histories of one key in which each write has its own value, as in a trial.
 *
 * @param concurrent about this number of operations overlap
 * @param unknown share of operations without an answer; half of them take effect, some much later
 * @param lies share of operations that find a recent value instead of the current one
 */
public record UniqueStore(int operations, int concurrent, double unknown, double lies) {
    private static final int GAP = 4;

    /** Returns a history in order of invocation. */
    public List<Operation> history(Random random) {
        List<String> values = new ArrayList<>(List.of("nil"));
        List<Operation> history = new ArrayList<>();
        for (int i = 0; i < operations; i++) {
            boolean answered = random.nextDouble() >= unknown;
            long moment = (long) i * GAP;
            long from = moment - random.nextInt(GAP * concurrent * (answered ? 1 : 5));
            long to = answered ? moment + 1 + random.nextInt(GAP * concurrent) : Histories.NEVER;
            String found = random.nextDouble() < lies ? recent(values, 8, random) : values.getLast();
            double kind = random.nextDouble();
            Action action = kind < 0.4
                    ? new Action.Read("x", Optional.of(found).filter(value -> answered && !value.equals("nil")))
                    : kind < 0.75
                            ? new Action.Write("x", "v" + i)
                            : new Action.Cas("x", recent(values, 3, random), "v" + i);
            boolean fails = action instanceof Action.Cas cas && !cas.expected().equals(found);
            if (!(action instanceof Action.Read) && !fails && (answered || random.nextBoolean())) {
                values.add("v" + i);
            }
            Outcome outcome = !answered ? Outcome.INFO : fails ? Outcome.FAIL : Outcome.OK;
            history.add(Histories.operation(process(history, from, i), action, from, to, outcome));
        }
        history.sort(Comparator.comparingLong(Operation::invokedNanos));
        return history;
    }

    /** Continues the last process if it has just completed. */
    private static int process(List<Operation> history, long invoked, int otherwise) {
        return !history.isEmpty() && history.getLast().completedNanos() == invoked
                ? history.getLast().process()
                : otherwise;
    }

    private static String recent(List<String> values, int most, Random random) {
        return values.get(values.size() - 1 - random.nextInt(Math.min(most, values.size())));
    }
}
