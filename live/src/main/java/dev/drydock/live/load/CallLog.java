package dev.drydock.live.load;

import dev.drydock.live.outcome.FailedAttempts;
import dev.drydock.live.outcome.MadeCall;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.StoreScript;
import dev.drydock.record.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads what one server has reported about its calls, in all its lives. */
public final class CallLog {
    private final List<CallLine> requests = new ArrayList<>();

    /** The last report of each operation, by its process and number. */
    private final Map<List<Integer>, CallLine> operations = new LinkedHashMap<>();

    private boolean heldBack;

    /** @param lines in the order in which they were written */
    public CallLog(List<String> lines) {
        for (String text : lines) {
            CallLine line = Plans.json().readValue(text, CallLine.class);
            heldBack |= line.heldBack();
            if (line.operation() == null) {
                requests.add(line);
            } else {
                operations.put(
                        List.of(line.operation().process(), line.operation().number()), line);
            }
        }
    }

    /** Returns true if calls waited in the server for a free connection. */
    public boolean heldBack() {
        return heldBack;
    }

    /** Returns the numbers of the keys that it tried to write. */
    public Stream<Integer> writtenKeys() {
        return operations.values().stream()
                .map(CallLine::operation)
                .filter(ran -> ran.kind() != StoreScript.Kind.READ)
                .map(ResultLine.Ran::key);
    }

    /** Returns its requests that have ended, were given up, or were open when the run ended. */
    public List<MadeCall.ToService> requests(int server) {
        return requests.stream()
                .map(line -> new MadeCall.ToService(
                        line.of(),
                        server,
                        line.callee(),
                        LoadResults.answered(line.request()).request()))
                .toList();
    }

    /**
     * Returns its operations. One whose end it has not reported has an unknown outcome.
     *
     * @param stopped when the server crashed or was frozen, since the start of the run, ascending
     * @param end of the load
     */
    public List<MadeCall.ToGroup> operations(int server, int valueBytes, List<Long> stopped, long end) {
        return operations.values().stream()
                .map(line -> {
                    Attempted known = LoadResults.attempted(line.operation(), valueBytes);
                    return new MadeCall.ToGroup(
                            line.of(), server, line.open() ? lost(known.operation(), stopped, end) : known);
                })
                .toList();
    }

    private static Attempted lost(Operation operation, List<Long> stopped, long end) {
        return stopped.stream()
                .filter(at -> at >= operation.invokedNanos())
                .findFirst()
                .map(at ->
                        new Attempted(operation, at, 1, List.of(new FailedAttempts(FailedAttempts.How.GONE, 0, at, 0))))
                .orElseGet(() -> new Attempted(operation, Math.max(end, operation.invokedNanos()), 1));
    }
}
