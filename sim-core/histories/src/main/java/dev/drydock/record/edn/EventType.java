package dev.drydock.record.edn;

import java.util.Locale;

/** Jepsen's types of events. */
enum EventType {
    INVOKE,
    OK,
    FAIL,
    INFO;

    /** Returns the type with this name, in Jepsen's words or in those of other tools; null if there is none. */
    static EventType named(EdnValue value) {
        return named(value.name());
    }

    private static EventType named(String name) {
        return switch (name) {
            case "invoke", "call" -> INVOKE;
            case "ok", "return", "success" -> OK;
            case "fail" -> FAIL;
            case "info", "unknown", "timeout" -> INFO;
            default -> {
                String lower = name.toLowerCase(Locale.ROOT);
                yield lower.equals(name) ? null : named(lower);
            }
        };
    }
}
