package dev.drydock.report.history;

import dev.drydock.record.ClientOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Assigns each process a row of the chart, in the order of processes. */
final class ClientRows {
    private final Map<Integer, Integer> rows = new LinkedHashMap<>();
    private final int count;

    private ClientRows(int count) {
        this.count = count;
    }

    /**
     * Lets processes that follow each other share a row. In Jepsen a process ends with an operation of unknown outcome,
     * and its client continues as a new process. So a long history has about as many rows as clients.
     *
     * @param operations in order of invocation
     */
    static ClientRows shared(List<? extends ClientOperation> operations) {
        Map<Integer, Long> lastEnds = new HashMap<>();
        operations.forEach(operation -> lastEnds.merge(operation.process(), end(operation), Math::max));
        List<Long> busyUntil = new ArrayList<>();
        Map<Integer, Integer> found = new LinkedHashMap<>();
        for (ClientOperation operation : operations) {
            if (!found.containsKey(operation.process())) {
                int row = firstFree(busyUntil, operation.invokedNanos());
                busyUntil.set(row, lastEnds.get(operation.process()));
                found.put(operation.process(), row);
            }
        }
        return sorted(found, busyUntil.size());
    }

    /** Gives each process its own row, for a few operations. */
    static ClientRows separate(List<? extends ClientOperation> operations) {
        Map<Integer, Integer> found = new LinkedHashMap<>();
        operations.forEach(operation -> found.putIfAbsent(operation.process(), found.size()));
        return sorted(found, found.size());
    }

    private static ClientRows sorted(Map<Integer, Integer> found, int count) {
        ClientRows rows = new ClientRows(count);
        rows.rows.putAll(found);
        rows.sortByFirstProcess();
        return rows;
    }

    private static long end(ClientOperation operation) {
        return operation.completedNanos() == Long.MAX_VALUE ? operation.invokedNanos() : operation.completedNanos();
    }

    private static int firstFree(List<Long> busyUntil, long from) {
        for (int row = 0; row < busyUntil.size(); row++) {
            if (busyUntil.get(row) < from) {
                return row;
            }
        }
        busyUntil.add(Long.MIN_VALUE);
        return busyUntil.size() - 1;
    }

    private void sortByFirstProcess() {
        int[] lowest = new int[count];
        Arrays.fill(lowest, Integer.MAX_VALUE);
        rows.forEach((process, row) -> lowest[row] = Math.min(lowest[row], process));
        List<Integer> order = new ArrayList<>();
        for (int row = 0; row < count; row++) {
            order.add(row);
        }
        order.sort(Comparator.comparingInt(row -> lowest[row]));
        int[] place = new int[count];
        for (int i = 0; i < count; i++) {
            place[order.get(i)] = i;
        }
        rows.replaceAll((process, row) -> place[row]);
    }

    /** Row of a process, starting at 0. */
    int of(int process) {
        return rows.get(process);
    }

    int count() {
        return count;
    }
}
