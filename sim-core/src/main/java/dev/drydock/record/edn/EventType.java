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
        return switch (value.name().toLowerCase(Locale.ROOT)) {
            case "invoke", "call" -> INVOKE;
            case "ok", "return", "success" -> OK;
            case "fail" -> FAIL;
            case "info", "unknown", "timeout" -> INFO;
            default -> null;
        };
    }
}
