package dev.drydock.report.history;

import dev.drydock.record.ClientOperation;
import dev.drydock.record.Verdict;
import dev.drydock.record.edn.NemesisEvent;
import dev.drydock.record.edn.OperationLines;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * History with the result of its check.
 *
 * @param name of its file
 * @param status colour of the verdict
 * @param verdict such as {@code Not linearizable}
 * @param sentences the reason, or notes on how the file was read; one paragraph each
 * @param facts names and values, such as the model
 * @param keys the objects to show, the most interesting first
 * @param nemesis events of the nemesis
 * @param timed whether the history has times; if not, operations have the numbers of their events instead
 * @param origin position of an operation in the file
 */
public record CheckedHistory(
        String name,
        Verdict.Status status,
        String verdict,
        List<String> sentences,
        List<Fact> facts,
        List<Key> keys,
        List<NemesisEvent> nemesis,
        boolean timed,
        Function<ClientOperation, OperationLines> origin,
        String version) {

    /** Name and value shown below the headline. */
    public record Fact(String name, String value) {}

    /**
     * The operations on one object.
     *
     * @param name of the key; empty if there is only one object
     * @param operations all, in order of invocation, including failed ones
     * @param conflict operations that conflict or explain the conflict; empty for a linearizable object
     * @param culprit the operation that observed a wrong value
     * @param order an order that explains the observations, as far as one exists
     */
    public record Key(
            String name,
            List<ClientOperation> operations,
            List<ClientOperation> conflict,
            Optional<ClientOperation> culprit,
            List<ClientOperation> order) {
        public Key {
            operations = List.copyOf(operations);
            conflict = List.copyOf(conflict);
            order = List.copyOf(order);
        }
    }

    public CheckedHistory {
        sentences = List.copyOf(sentences);
        facts = List.copyOf(facts);
        keys = List.copyOf(keys);
        nemesis = List.copyOf(nemesis);
    }
}
