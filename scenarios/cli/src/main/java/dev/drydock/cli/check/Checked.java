package dev.drydock.cli.check;

import dev.drydock.check.HistoryVerdict;
import dev.drydock.check.model.JointOrder;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.edn.HistorySource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A history together with the model that it is checked against. */
non-sealed interface Checked extends HistoryContent {
    /** Returns the name of the model. */
    String model();

    /** Returns true if each key is an object of its own. */
    boolean isKeyed();

    HistorySource source();

    /** Returns the operations that the verdict is about. */
    List<? extends ClientOperation> operations();

    /** Returns true if the file records an operation as a success. */
    boolean hasSuccess();

    /** Returns all operations by key, including those that do not affect the verdict. */
    Map<String, List<ClientOperation>> byKey();

    /** Returns sentences about what the model assumes or ignores. */
    List<String> notes();

    HistoryVerdict verdict(Deadline deadline);

    /** Returns whether the keys have an order together, after {@link #verdict} has found one for each. */
    JointOrder together(Deadline deadline);

    /** Returns the verdict if an end and a start at the same time are concurrent, whatever the order of their lines. */
    HistoryVerdict verdictWithTies(Deadline deadline);

    /** Explains a history that is not linearizable, or would not be if failed compare-and-sets were observations. */
    Optional<Explained> explain(HistoryVerdict verdict, Deadline deadline);

    /** Returns a valid order of a key's operations for the page, up to a culprit if there is one; may be empty. */
    default List<ClientOperation> order(List<ClientOperation> operations, Optional<ClientOperation> culprit) {
        return List.of();
    }
}
