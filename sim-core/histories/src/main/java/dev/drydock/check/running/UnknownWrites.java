package dev.drydock.check.running;

import dev.drydock.check.cause.Seen;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The writes and compare-and-sets on one key whose outcome is unknown, and which may therefore take effect at any time. */
final class UnknownWrites {
    private final Map<String, Operation> byValue = new LinkedHashMap<>();

    void add(Operation unknown) {
        Seen.made(unknown).ifPresent(value -> byValue.put(value, unknown));
    }

    void remove(Operation unknown) {
        Seen.made(unknown).ifPresent(byValue::remove);
    }

    int size() {
        return byValue.size();
    }

    /** Returns those that must have taken effect, because of what these operations saw. */
    Map<String, Operation> seenBy(List<Operation> operations) {
        Map<String, Operation> seen = new LinkedHashMap<>();
        for (int i = 0; i < operations.size() && !byValue.isEmpty(); i++) {
            String value = Seen.value(operations.get(i)).orElse(null);
            while (byValue.containsKey(value) && seen.put(value, byValue.get(value)) == null) {
                value = byValue.get(value).action() instanceof Action.Cas cas ? cas.expected() : null;
            }
        }
        return seen;
    }

    /** Returns those that were invoked at or after a time, except some. */
    List<Operation> since(long time, Map<String, Operation> except) {
        List<Operation> found = new ArrayList<>();
        byValue.forEach((value, unknown) -> {
            if (unknown.invokedNanos() >= time && !except.containsKey(value)) {
                found.add(unknown);
            }
        });
        return found;
    }
}
