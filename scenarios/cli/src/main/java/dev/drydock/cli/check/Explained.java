package dev.drydock.cli.check;

import dev.drydock.check.model.JointOrder;
import dev.drydock.record.Call;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why the operations on a key cannot be ordered.
 *
 * @param kind for programs, such as {@code stale-read}
 * @param remedy a change that would make the history linearizable, if one was found
 * @param named the operations of the sentence
 * @param core the operations that conflict
 * @param finished false if the search for them ran out of time
 * @param order a valid order up to the culprit
 * @param orderWords introduce that order; empty if the sentence does not need it
 */
record Explained(
        String key,
        String kind,
        String title,
        String sentence,
        Optional<String> remedy,
        List<ClientOperation> named,
        ClientOperation culprit,
        List<ClientOperation> core,
        boolean finished,
        List<ClientOperation> order,
        String orderWords) {
    /** Explains a conflict between keys or elements. */
    static Explained of(JointOrder joint, FilePlaces places) {
        ClientOperation culprit = joint.conflict().getFirst();
        String key = culprit instanceof Call call
                ? call.key()
                : ((Operation) culprit).action().key();
        String sentence = "each key or element has a valid order alone, but no order of them all gets past "
                + places.where(culprit).orElseThrow() + ", because each process keeps its own order at equal times.";
        return new Explained(
                key,
                "no-common-order",
                "No common order",
                sentence,
                Optional.empty(),
                List.of(culprit),
                culprit,
                joint.conflict(),
                true,
                List.of(),
                "");
    }

    /** Operations to show, in order of invocation: those that conflict and those named by the cause. */
    List<ClientOperation> shown() {
        return Stream.concat(core.stream(), named.stream())
                .distinct()
                .sorted(Comparator.comparingLong(ClientOperation::invokedNanos))
                .toList();
    }
}
