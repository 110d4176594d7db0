package dev.drydock.cli.check;

import dev.drydock.check.HistoryVerdict;
import dev.drydock.check.OperationText;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.edn.OperationLines;
import dev.drydock.report.text.PrettyJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** JSON output of {@link CheckCommand}. */
record CheckJson(Decision decision) {
    /** Returns the result as JSON, which ends with a line break. */
    String text(Optional<Explained> why) {
        Map<String, Object> node = new LinkedHashMap<>();
        node.put("history", decision.file().name());
        node.put("model", decision.history().model());
        node.put("operations", decision.history().operations().size());
        switch (decision.verdict()) {
            case HistoryVerdict.Linearizable yes -> {
                node.put("verdict", "linearizable");
                node.put("objects", yes.keys());
                why.ifPresent(found -> {
                    Map<String, Object> observed = new LinkedHashMap<>();
                    explain(found, observed);
                    node.put("ifFailedCasObserved", observed);
                });
            }
            case HistoryVerdict.NotLinearizable no -> {
                node.put("verdict", "not-linearizable");
                why.ifPresent(found -> explain(found, node));
            }
            case HistoryVerdict.Undecided open -> {
                node.put("verdict", "undecided");
                node.put("key", open.key());
                node.put("reason", open.reason());
            }
        }
        if (!decision.notes().isEmpty()) {
            node.put("notes", decision.notes());
        }
        return PrettyJson.of(node) + "\n";
    }

    private void explain(Explained why, Map<String, Object> node) {
        node.put("key", why.key());
        Map<String, Object> cause = new LinkedHashMap<>();
        node.put("cause", cause);
        cause.put("kind", why.kind());
        cause.put("title", why.title());
        cause.put("sentence", why.sentence());
        why.remedy().ifPresent(remedy -> cause.put("remedy", remedy));
        cause.put("operations", operations(why.named()));
        node.put("explanationFinished", why.finished());
        node.put("culprit", operation(why.culprit()));
        node.put("core", operations(why.core()));
        node.put("order", operations(why.order()));
    }

    private List<Map<String, Object>> operations(List<ClientOperation> operations) {
        return operations.stream().map(this::operation).toList();
    }

    private Map<String, Object> operation(ClientOperation operation) {
        Map<String, Object> node = new LinkedHashMap<>();
        node.put("process", operation.process());
        decision.history().source().processName(operation).ifPresent(name -> node.put("processName", name));
        node.put("operation", OperationText.of(operation));
        node.put("outcome", operation.outcome().name().toLowerCase(Locale.ROOT));
        node.put("invoked", operation.invokedNanos());
        if (operation.completedNanos() != Long.MAX_VALUE) {
            node.put("completed", operation.completedNanos());
        }
        OperationLines origin = decision.history().source().origin(operation);
        node.put("invokedLine", origin.invokedLine());
        origin.completedLine().ifPresent(line -> node.put("completedLine", line));
        origin.index().ifPresent(index -> node.put("index", index));
        origin.error().ifPresent(error -> node.put("error", error));
        return node;
    }
}
