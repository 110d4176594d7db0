package dev.drydock.check.running;

import dev.drydock.check.OperationText;
import dev.drydock.check.cause.HistoryResult;
import dev.drydock.record.Action;
import dev.drydock.record.Checks;
import dev.drydock.record.Conflict;
import dev.drydock.record.Evidence;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.RunningCheck;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.record.course.Staleness;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a history whose reads may be stale, and measures them. Writes and compare-and-sets must be linearizable, and each
 * read must return nothing or a value that was written.
 */
public final class StaleReadsCheck implements RunningCheck {
    private static final String NAME = Checks.LINEARIZABLE_WRITES;

    private final Staleness staleness;
    private final RunningLinearizability pieces = new RunningLinearizability();

    /** Null before the first piece. */
    private HistoryResult writes;

    private long succeeded;
    private boolean wrote;

    /** @param warmupNanos earlier reads are checked, but not measured */
    public StaleReadsCheck(long warmupNanos) {
        staleness = new Staleness(warmupNanos);
    }

    /** Returns the finished check of a whole history. */
    public static StaleReadsCheck of(History history, long warmupNanos) {
        StaleReadsCheck check = new StaleReadsCheck(warmupNanos);
        history.operations().forEach(check::note);
        check.writes = HistoryResult.of(new History(withFailedReads(history.operations())));
        return check;
    }

    @Override
    public void add(List<Operation> next, List<Operation> later) {
        next.forEach(this::note);
        pieces.add(withFailedReads(next), withFailedReads(later));
        writes = new HistoryResult(pieces.verdict(), pieces.conflict());
    }

    private void note(Operation operation) {
        staleness.add(operation);
        if (operation.outcome() == Outcome.OK) {
            succeeded++;
            wrote |= !(operation.action() instanceof Action.Read);
        }
    }

    /** A failed read fits every order, and still marks where a piece ends. */
    private static List<Operation> withFailedReads(List<Operation> operations) {
        return operations.stream()
                .map(each -> each.action() instanceof Action.Read
                        ? new Operation(
                                each.process(),
                                each.action(),
                                each.intendedNanos(),
                                each.invokedNanos(),
                                each.completedNanos(),
                                Outcome.FAIL)
                        : each)
                .toList();
    }

    @Override
    public Verdict verdict() {
        Verdict ofWrites = writes.verdict();
        Operation read = staleness.unwritten().orElse(null);
        if (read != null) {
            return Verdict.broken(
                    NAME,
                    "unwritten value on key " + read.action().key() + ": client " + read.process() + "'s "
                            + OperationText.of(read) + " found a value that no write can have stored by then",
                    Violation.of("unwritten value", read.completedNanos()));
        } else if (ofWrites.status() == Verdict.Status.BROKEN) {
            return Verdict.broken(NAME, ofWrites.detail(), ofWrites.violation());
        }
        return wrote && ofWrites.status() == Verdict.Status.UNDECIDED
                ? Verdict.notChecked(NAME, ofWrites.detail())
                : Verdict.held(
                        NAME,
                        new Evidence(succeeded, "operation"),
                        "of %s, the writes are linearizable, and the reads returned written values");
    }

    @Override
    public Optional<Conflict> conflict() {
        return staleness
                .unwritten()
                .map(read -> new Conflict(read.action().key(), List.of(read), 0, List.of()))
                .or(writes::conflict);
    }

    /** Returns the verdict together with the conflict. */
    public HistoryResult result() {
        return new HistoryResult(verdict(), conflict());
    }

    @Override
    public void measure(Map<String, Double> measures) {
        staleness.measure(measures);
    }
}
