package dev.drydock.record.workload;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.protocol.workload.TransactionStep;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.Evidence;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/** Checks that each result has the steps of its request, and passes the transactions to a {@link TransactionJudge}. */
final class TransactionCheck extends WorkloadCheck {
    /** If this many reads miss a write and none sees one, the level is not checked. A short story stays below it. */
    private static final int MANY_MISSES = 10;

    /** A longer history is not checked a second time, for a stronger level. */
    private static final int MOST_CHECKED_TWICE = 5_000;

    private final IsolationLevel level;
    private final TransactionJudge judge = ServiceLoader.load(
                    TransactionJudge.class, TransactionCheck.class.getClassLoader())
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("transactions need drydock-histories on the class path"));

    /** By their numbers, without results; null while one is in progress. */
    private final List<WorkloadOperation> all = new ArrayList<>();

    /** The number of the transaction that each client is running. */
    private final Map<Integer, Integer> running = new HashMap<>();

    private final Contention contention = new Contention();

    /** True once a transaction has read what another one wrote. */
    private boolean shared;

    /** When a write of each key was first acknowledged. It is updated only until {@link #shared} is true. */
    private final Map<Long, Long> writtenAt = new HashMap<>();

    /** The number of reads that began after the time in {@link #writtenAt}. */
    private long misses;

    TransactionCheck(WorkloadKind kind, IsolationLevel level) {
        super(kind);
        this.level = level;
    }

    @Override
    public void begun(int client, long nanos, WorkloadCommand command) {
        running.put(client, judge.begin(client, nanos));
        all.add(null);
        List<TransactionStep> steps = ((WorkloadCommand.Transaction) command).steps();
        contention.begun(keys(steps, true), keys(steps, false));
    }

    private static List<Long> keys(List<TransactionStep> steps, boolean read) {
        return steps.stream()
                .filter(step -> step.reads() == read)
                .map(TransactionStep::key)
                .toList();
    }

    @Override
    void take(WorkloadOperation operation) {
        int number = running.remove(operation.process());
        all.set(number, operation.withoutResult());
        List<TransactionStep> steps = ((WorkloadCommand.Transaction) operation.command()).steps();
        contention.ended(keys(steps, true), keys(steps, false));
        if (operation.result() instanceof WorkloadResult.Completed result) {
            if (repeats(result.steps(), steps)) {
                steps = result.steps();
                noteReads(operation, steps);
            } else {
                wrong(
                        operation,
                        operation.node() + " answered the transaction ["
                                + operation.command().argument() + "] of " + operation.client() + " with ["
                                + result.text()
                                + "]; the answer must repeat its steps in order, and fill in only the reads",
                        operation);
            }
        }
        judge.end(number, operation.outcome(), operation.endedNanos(), steps);
    }

    private void noteReads(WorkloadOperation operation, List<TransactionStep> steps) {
        shared = shared || steps.stream().anyMatch(step -> readsOthers(step, steps));
        if (!shared) {
            misses += keys(steps, true).stream()
                    .filter(key -> writtenAt.getOrDefault(key, Long.MAX_VALUE) < operation.invokedNanos())
                    .count();
            keys(steps, false).forEach(key -> writtenAt.putIfAbsent(key, operation.endedNanos()));
        }
    }

    private static boolean readsOthers(TransactionStep step, List<TransactionStep> own) {
        return switch (step) {
            case TransactionStep.Read read ->
                read.value().stream().anyMatch(value -> !own.contains(new TransactionStep.Write(read.key(), value)));
            case TransactionStep.ReadList read ->
                read.elements().stream().anyMatch(each -> !own.contains(new TransactionStep.Append(read.key(), each)));
            default -> false;
        };
    }

    private static boolean repeats(List<TransactionStep> result, List<TransactionStep> request) {
        boolean same = result.size() == request.size();
        for (int i = 0; same && i < request.size(); i++) {
            TransactionStep asked = request.get(i);
            TransactionStep done = result.get(i);
            same = asked.reads()
                    ? done.getClass() == asked.getClass() && done.key() == asked.key()
                    : done.equals(asked);
        }
        return same;
    }

    @Override
    boolean counts(WorkloadCommand command) {
        return true;
    }

    @Override
    Verdict conclusion(Evidence evidence) {
        Verdict verdict = judge.verdict(level, this::name);
        if (verdict.anomaly() != null) {
            blame(verdict.anomaly().transactions().stream()
                    .map(each -> all.get(each.number()))
                    .toList());
            long end = culprits().stream()
                    .filter(each -> each.outcome() != Outcome.INFO)
                    .mapToLong(WorkloadOperation::endedNanos)
                    .max()
                    .orElse(Violation.NO_TIME);
            return Verdict.broken(
                            verdict.name(),
                            verdict.detail(),
                            Violation.of(verdict.anomaly().name(), end))
                    .withAnomaly(verdict.anomaly());
        }
        return verdict.status() == Verdict.Status.HELD ? weighed(verdict) : verdict;
    }

    /** Qualifies a pass. The weak levels allow a store that never returns anything, so that is "not checked" and not a failure. */
    private Verdict weighed(Verdict held) {
        if (!shared && misses >= MANY_MISSES) {
            return Verdict.notChecked(
                    held.name(),
                    level.word() + " was not checked: no transaction read what another one wrote, although "
                            + CountText.grouped(misses, "read")
                            + " began after a write of their key was acknowledged. The level allows that, but such"
                            + " reads show nothing. Check that a node stores the writes and fills in the reads");
        }
        boolean stronger = shared
                && level != IsolationLevel.SERIALIZABLE
                && IsolationLevel.SERIALIZABLE.implies(level)
                && all.size() <= MOST_CHECKED_TWICE
                && judge.verdict(IsolationLevel.SERIALIZABLE, this::name).status() == Verdict.Status.HELD;
        Verdict weighed = stronger
                ? held.qualified("The history is even serializable")
                : shared ? held : held.qualified("No transaction read what another one wrote");
        return stronger || contention.isLow() ? weighed.qualified(contention.remark(unit())) : weighed;
    }

    private String name(int number) {
        WorkloadOperation one = all.get(number);
        String began = TimeText.seconds(one.invokedNanos(), 4);
        return "client " + one.process() + " at " + one.node() + " ("
                + (one.outcome() == Outcome.INFO
                        ? "from " + began
                        : began.replace(" s", "") + " to " + TimeText.seconds(one.endedNanos(), 4))
                + ")";
    }

    @Override
    String unit() {
        return "transaction";
    }
}
