package dev.drydock.record.edn;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Pairs the events of transactions that name no process, by their steps. Each pair becomes a process of its own. */
final class UnnamedClients {
    private record Open(int process, RecordPlace place) {}

    /** The invocations without a completion so far, by their steps. */
    private final Map<String, List<Open>> open = new HashMap<>();

    private int begun;

    /** Returns the process of an event. */
    int process(RawOperation draft, EventType type, PlaceUnit unit) throws HistoryFormatException {
        String steps = steps(draft.value);
        if (type == EventType.INVOKE) {
            open.computeIfAbsent(steps, none -> new ArrayList<>()).add(new Open(begun, draft.recordPlace()));
            return begun++;
        }
        List<Open> fitting = steps.isEmpty()
                ? open.values().stream().flatMap(List::stream).toList()
                : open.getOrDefault(steps, List.of());
        if (fitting.size() != 1) {
            throw new HistoryFormatException(
                    draft.place(),
                    draft.syntax.words(
                                    "without :process, a completion must fit exactly one open invocation, but this fits ")
                            + (fitting.isEmpty()
                                    ? "none"
                                    : fitting.stream()
                                            .sorted(Comparator.comparingInt(Open::process))
                                            .limit(2)
                                            .map(each -> each.place().in(unit))
                                            .collect(Collectors.joining(" and ", "those of ", "")))
                            + "; record the client of each event");
        }
        if (steps.isEmpty()) {
            open.clear();
        } else {
            open.remove(steps);
        }
        return fitting.getFirst().process();
    }

    /** Returns what a completion repeats of its invocation; empty if it has no steps. */
    private static String steps(EdnValue value) {
        if (value == null || !(value.bare() instanceof EdnValue.Sequence list)) {
            return "";
        }
        return list.elements().stream().map(UnnamedClients::withoutResult).collect(Collectors.joining(" "));
    }

    private static String withoutResult(EdnValue step) {
        return step instanceof EdnValue.Sequence(List<EdnValue> parts)
                        && parts.size() > 1
                        && TransactionSteps.Kind.named(parts.getFirst()) == TransactionSteps.Kind.READ
                ? "r" + parts.get(1).edn()
                : step.edn();
    }
}
