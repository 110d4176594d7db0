package dev.drydock.record.workload;

import dev.drydock.protocol.Result;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.Exchange;
import dev.drydock.record.Outcome;

/**
 * An operation that has ended.
 *
 * @param node the name of the one that answered, or else the one that was asked last
 * @param result null if the node gave none. If it is of the wrong type, the outcome is unknown
 * @param endedNanos when it was answered or given up
 * @param last true for a final read
 */
public record WorkloadOperation(
        int process,
        String node,
        WorkloadCommand command,
        Result result,
        long invokedNanos,
        long endedNanos,
        Outcome outcome,
        boolean last) {

    /** Returns it as a history keeps it. */
    public Exchange exchange() {
        return new Exchange(
                process,
                node,
                (last ? "final " : "") + command.verb(),
                command.argument(),
                invokedNanos,
                outcome == Outcome.INFO ? Long.MAX_VALUE : endedNanos,
                outcome,
                result instanceof WorkloadResult known ? known.text() : "");
    }

    WorkloadOperation withoutResult() {
        return new WorkloadOperation(process, node, command, null, invokedNanos, endedNanos, outcome, last);
    }

    /** Returns its client and its end, as in {@code client 3 (4.512 s)}. */
    String client() {
        return "client " + process + " (" + TimeText.seconds(endedNanos, 3) + ")";
    }
}
