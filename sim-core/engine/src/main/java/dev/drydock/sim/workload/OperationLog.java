package dev.drydock.sim.workload;

import dev.drydock.record.Operation;
import dev.drydock.record.course.Recording;
import dev.drydock.sim.measure.HistoryLimit;
import java.util.ArrayList;
import java.util.List;

/** The operations of a trial in order of invocation. Beyond a {@link HistoryLimit}, they are checked piece by piece. */
final class OperationLog {
    private final List<ClientProcess> processes;

    /** The operations that were not passed to the check for good; null for one in progress. */
    private List<Operation> recent = new ArrayList<>();

    /** The operations before those; empty once the history is too long to be kept whole. */
    private final List<Operation> earlier = new ArrayList<>();

    /** The history at the time of the first check. */
    private List<Operation> beginning = List.of();

    private long passed;
    private int checkAt = -1;
    private HistoryLimit limit;

    /** Null unless a wrong answer is to name its node. Then short histories are checked here too. */
    Answerers answerers;

    /** @param processes all that exist at any time */
    OperationLog(List<ClientProcess> processes) {
        this.processes = processes;
    }

    /** Sets a limit, before the first operation. */
    void limit(HistoryLimit to) {
        limit = to;
        checkAt = to.operations();
    }

    /** Adds an operation that is about to begin, and returns its position. */
    long begin() {
        if (recent.size() == checkAt) {
            checkPiece();
        }
        recent.add(null);
        return size() - 1;
    }

    void end(long position, Operation operation) {
        recent.set((int) (position - passed), operation);
    }

    long size() {
        return passed + recent.size();
    }

    private void checkPiece() {
        List<Operation> all = recentSoFar();
        int inProgress = recent.indexOf(null);
        int ended = inProgress < 0 ? all.size() - 1 : inProgress;
        while (ended > 0 && all.get(ended - 1).invokedNanos() == all.get(ended).invokedNanos()) {
            ended--;
        }
        limit.check().add(all.subList(0, ended), all.subList(ended, all.size()));
        if (isWhole()) {
            earlier.addAll(all.subList(0, ended));
        } else {
            earlier.clear();
        }
        if (!isLong()) {
            beginning = all;
        }
        recent = new ArrayList<>(recent.subList(ended, recent.size()));
        passed += ended;
        checkAt = recent.size() + Math.max(limit.piece(), recent.size());
    }

    private List<Operation> recentSoFar() {
        List<Operation> all = new ArrayList<>(recent);
        for (ClientProcess process : processes) {
            if (process.action != null) {
                all.set((int) (process.position - passed), process.unfinished());
            }
        }
        return all;
    }

    /** Returns the operations that are kept; those in progress have an unknown outcome. */
    List<Operation> operations() {
        if (!isLong()) {
            return recentSoFar();
        }
        if (!isWhole()) {
            return beginning;
        }
        List<Operation> all = new ArrayList<>(earlier);
        all.addAll(recentSoFar());
        return all;
    }

    private boolean isLong() {
        return !beginning.isEmpty();
    }

    private boolean isWhole() {
        return size() <= limit.whole();
    }

    /** Checks what is left to check of a trial that has ended, and records the result. */
    void record(Recording recording) {
        if (isLong()) {
            if (checkAt >= 0) {
                limit.check().add(recentSoFar(), List.of());
                checkAt = -1;
            }
            recording.checked(
                    answerers == null ? limit.check() : answerers.naming(limit.check()),
                    isWhole() ? 0 : size() - beginning.size());
        } else if (answerers != null && limit != null && size() > 0) {
            limit.check().addWhole(recentSoFar());
            recording.checked(answerers.naming(limit.check()), 0);
        }
    }
}
