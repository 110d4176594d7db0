package dev.drydock.player.tape;

import dev.drydock.check.cause.HistoryResult;
import dev.drydock.check.running.StaleReadsCheck;
import dev.drydock.engine.node.ClientReply;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Reply;
import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Verdict;
import dev.drydock.record.workload.WorkloadOperation;
import java.util.Optional;

/** Finds the step in which a node gave the answer that makes a history not linearizable, or fails the check of a workload. */
public final class WrongAnswer {
    /** Links and commands may round a time by this much. */
    private static final long ROUNDING_NANOS = 1_000;

    /** The checks of workloads give times in whole milliseconds. */
    private static final long ROUNDING_OF_WORKLOADS = 500_000;

    private WrongAnswer() {}

    /** Checks the history of a trial as a run does, and returns the result if it has a wrong answer. */
    public static Optional<HistoryResult> in(History history, boolean readsMayBeStale) {
        return Optional.of(history)
                .filter(any -> !history.operations().isEmpty())
                .map(any -> readsMayBeStale ? StaleReadsCheck.of(history, 0).result() : HistoryResult.of(history))
                .filter(result -> result.conflict().isPresent());
    }

    /** Adds the report's sentence to the violations of the tape; does nothing if the tape lacks the wrong answer. */
    public static void mark(Tape tape, HistoryResult result) {
        result.conflict().ifPresent(conflict -> {
            int row = reply(tape.messages(), conflict.operations().get(conflict.culprit()));
            if (row >= 0) {
                tape.brokenBy(
                        row, ROUNDING_NANOS, "Linearizability", result.verdict().detail());
            }
        });
    }

    /** Adds a broken check of a workload at the step that answered an operation; does nothing if the tape lacks it. */
    public static void mark(Tape tape, Verdict broken, WorkloadOperation culprit) {
        Messages messages = tape.messages();
        for (int row = 0; row < messages.count(); row++) {
            if (messages.endedAt(row) == culprit.endedNanos()
                    && messages.fate(row) == Messages.Fate.DELIVERED
                    && messages.content(row) instanceof ClientReply reply
                    && reply.request().session() == culprit.process()) {
                tape.brokenBy(row, ROUNDING_OF_WORKLOADS, broken.name(), broken.detail());
                return;
            }
        }
    }

    /** Returns the row of the answer that completed an operation; -1 if there is none. */
    private static int reply(Messages messages, Operation operation) {
        int found = -1;
        for (int row = 0; row < messages.count(); row++) {
            if (messages.endedAt(row) == operation.completedNanos()
                    && messages.fate(row) == Messages.Fate.DELIVERED
                    && messages.content(row) instanceof ClientReply reply
                    && reply.reply() instanceof Reply.Answered
                    && (found < 0 || isAskedBy(messages, row, operation))) {
                found = row;
            }
        }
        return found;
    }

    /** Decides between answers that arrive at the same time. */
    private static boolean isAskedBy(Messages messages, int reply, Operation operation) {
        int row = messages.requestOf(reply);
        return row >= 0
                && messages.sentAt(row) >= operation.invokedNanos()
                && messages.content(row) instanceof ClientRequest request
                && request.command().touches().equals(operation.action().key())
                && request.command().readOnly() == (operation.action() instanceof Action.Read);
    }
}
