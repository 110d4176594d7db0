package dev.drydock.report.history;

import dev.drydock.check.OperationText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.Action;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.edn.OperationLines;
import dev.drydock.record.edn.PlaceUnit;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Data for the chart. Times are relative to the first event on the page, so that numbers in a browser can represent
 * them.
 *
 * @param client what the history calls a client
 */
record ChartData(boolean timed, String client, double startSeconds, List<KeyData> keys) {
    /** Maximum length of a text; the history file has the full one. */
    private static final int MAX_TEXT_LENGTH = 400;

    private static final int CONFLICTS = 1;
    private static final int IS_CULPRIT = 2;

    /**
     * One object.
     *
     * @param held its values over time, in the order found
     * @param heldUntil when that order ends, or -1 for the end of the history
     */
    record KeyData(String name, int rows, List<Bar> bars, List<Held> held, long heldUntil, List<Fault> faults) {
        private Map<String, Object> json() {
            return JsonMap.of(
                    "name",
                    name,
                    "rows",
                    rows,
                    "bars",
                    bars.stream().map(Bar::json).toList(),
                    "held",
                    held.stream().map(Held::json).toList(),
                    "heldUntil",
                    heldUntil,
                    "faults",
                    faults == null ? null : faults.stream().map(Fault::json).toList());
        }
    }

    /**
     * One operation.
     *
     * @param to -1 if it has no end, or one that does not tell when it took effect
     * @param effect when it took effect in the order found, or -1
     */
    record Bar(
            int row,
            long from,
            long to,
            String action,
            String outcome,
            int mark,
            int process,
            String text,
            int invokedLine,
            int completedLine,
            String error,
            long effect) {
        private List<Object> json() {
            return List.of(
                    row, from, to, action, outcome, mark, process, text, invokedLine, completedLine, error, effect);
        }
    }

    /** Value of the object from a moment on. */
    record Held(long from, String value) {
        private List<Object> json() {
            return List.of(from, value);
        }
    }

    /** A fault; {@code to} is -1 if it lasted until the end. */
    record Fault(String what, long from, long to) {
        private Map<String, Object> json() {
            return JsonMap.of("what", what, "from", from, "to", to);
        }
    }

    static ChartData of(CheckedHistory history) {
        long start = start(history.keys().stream().map(CheckedHistory.Key::operations));
        List<Fault> faults = FaultSpans.of(history.nemesis()).stream()
                .map(span -> new Fault(cut(span.what()), span.from() - start, relative(span.to(), start)))
                .toList();
        // All keys have the same faults, which are written once.
        List<KeyData> keys = IntStream.range(0, history.keys().size())
                .mapToObj(i -> key(
                        history.keys().get(i),
                        ClientRows.shared(history.keys().get(i).operations()),
                        history.origin(),
                        start,
                        i == 0 ? faults : null))
                .toList();
        return new ChartData(history.timed(), "process", start / 1e9, keys);
    }

    /** Data of trials, each with its own faults. */
    static ChartData of(List<TrialHistory> trials) {
        long start = start(trials.stream().map(trial -> trial.key().operations()));
        List<KeyData> keys = trials.stream()
                .map(trial -> key(
                        trial.key(),
                        ClientRows.separate(trial.key().operations()),
                        operation -> new OperationLines(0, OptionalInt.empty(), OptionalLong.empty(), Optional.empty()),
                        start,
                        trial.faults().stream()
                                .map(band -> new Fault(
                                        cut(band.what()), band.fromNanos() - start, band.untilNanos() - start))
                                .toList()))
                .toList();
        return new ChartData(true, "client", start / 1e9, keys);
    }

    /** The operations on one key in a trial, and the faults of the trial. */
    record TrialHistory(CheckedHistory.Key key, List<FaultBand> faults) {}

    private static long start(Stream<List<ClientOperation>> byKey) {
        return byKey.flatMap(operations -> operations.stream().limit(1))
                .mapToLong(ClientOperation::invokedNanos)
                .min()
                .orElse(0);
    }

    /**
     * Returns JSON that is safe inside a script element, because it contains no {@code <}.
     */
    String toJson() {
        return JsonText.inScript(JsonMap.of(
                "timed", timed,
                "client", client,
                "startSeconds", startSeconds,
                "keys", keys.stream().map(KeyData::json).toList()));
    }

    private static KeyData key(
            CheckedHistory.Key key,
            ClientRows rows,
            Function<ClientOperation, OperationLines> origins,
            long start,
            List<Fault> faults) {
        Set<ClientOperation> conflict = new HashSet<>(key.conflict());
        Map<ClientOperation, Long> effects = effects(key);
        List<Held> held = key.order().stream()
                .filter(operation -> made(operation).isPresent())
                .map(operation -> new Held(
                        effects.get(operation) - start, cut(made(operation).orElseThrow())))
                .toList();
        List<Bar> bars = new ArrayList<>(key.operations().size());
        for (ClientOperation operation : key.operations()) {
            boolean culprit = key.culprit().filter(operation::equals).isPresent();
            int mark = culprit ? IS_CULPRIT : conflict.contains(operation) ? CONFLICTS : 0;
            OperationLines origin = origins.apply(operation);
            bars.add(new Bar(
                    rows.of(operation.process()),
                    operation.invokedNanos() - start,
                    relative(operation.completedNanos(), start),
                    action(operation),
                    operation.outcome().name().toLowerCase(Locale.ROOT),
                    mark,
                    operation.process(),
                    cut(OperationText.of(operation)),
                    origin.unit() == PlaceUnit.LINE ? origin.invokedLine() : 0,
                    origin.completedLine().orElse(0),
                    cut(origin.error().orElse("")),
                    effects.containsKey(operation) ? effects.get(operation) - start : -1));
        }
        long heldUntil =
                key.culprit().map(last -> last.completedNanos() - start).orElse(-1L);
        return new KeyData(key.name(), rows.count(), bars, held, heldUntil, faults);
    }

    /**
     * Time at which each operation took effect: the middle between the earliest and latest time that the order allows.
     */
    private static Map<ClientOperation, Long> effects(CheckedHistory.Key key) {
        List<ClientOperation> order = key.order();
        long[] latest = new long[order.size()];
        long next = key.culprit()
                .map(ClientOperation::completedNanos)
                .orElseGet(() -> key.operations().getLast().invokedNanos());
        for (int i = latest.length - 1; i >= 0; i--) {
            boolean open = order.get(i).outcome() == Outcome.INFO;
            next = Math.max(
                    order.get(i).invokedNanos(),
                    open ? next : Math.min(next, order.get(i).completedNanos()));
            latest[i] = next;
        }
        Map<ClientOperation, Long> effects = new HashMap<>();
        long earliest = Long.MIN_VALUE;
        for (int i = 0; i < latest.length; i++) {
            earliest = Math.max(earliest, order.get(i).invokedNanos());
            effects.put(order.get(i), earliest + (latest[i] - earliest) / 2);
        }
        return effects;
    }

    private static long relative(long time, long start) {
        return time == Long.MAX_VALUE ? -1 : time - start;
    }

    private static Optional<String> made(ClientOperation operation) {
        if (!(operation instanceof Operation onRegister)) {
            return Optional.empty();
        }
        return switch (onRegister.action()) {
            case Action.Read read -> Optional.empty();
            case Action.Write write -> Optional.of(write.value());
            case Action.Cas cas -> Optional.of(cas.value());
        };
    }

    /** Returns the name of a colour. Other objects than registers have one for all their calls. */
    private static String action(ClientOperation operation) {
        if (!(operation instanceof Operation onRegister)) {
            return "read";
        }
        return switch (onRegister.action()) {
            case Action.Read read -> "read";
            case Action.Write write -> "write";
            case Action.Cas cas -> "cas";
        };
    }

    private static String cut(String text) {
        return ShortText.of(text, MAX_TEXT_LENGTH);
    }
}
