package dev.drydock.record.edn;

import java.util.Locale;

/** The fields of an operation. */
enum Field {
    PROCESS(1),
    TYPE(2),
    FUNCTION(4),
    KEY(8),
    VALUE(16),
    ERROR(32),
    TIME(64),
    INDEX(128),
    /** The message of a log in JSON, which may contain an operation. */
    MESSAGE(256),
    /** This and the others belong to records of whole operations, such as Porcupine's. */
    START(512),
    END(1024),
    INPUT(2048),
    OUTPUT(4096),
    STATUS(8192),
    /** Whether a compare-and-set swapped; not used for other operations. */
    SWAPPED(16384),
    /** The number of an error; used only for operations that failed. */
    CODE(32768);

    private static final String SWAP_NAMES =
            "(cas|was|did|is)?(ok|success|successful|succeeded|result|swap|swapped|applied|updated|changed|modified)\\??";

    /** The bit that represents it in a set of fields. */
    final int bit;

    Field(int bit) {
        this.bit = bit;
    }

    /** Returns the field with this name in Jepsen's format; null if it is not used. */
    static Field named(String name) {
        return switch (name) {
            case "process" -> PROCESS;
            case "type" -> TYPE;
            case "f" -> FUNCTION;
            case "key" -> KEY;
            case "value" -> VALUE;
            case "error" -> ERROR;
            case "time" -> TIME;
            case "index" -> INDEX;
            default -> null;
        };
    }

    /** Returns the field with this name in other tools' JSON; null if there is none. */
    static Field alias(String name) {
        return switch (letters(name)) {
            case "process", "processid", "p", "pid", "client", "clientid", "worker", "workerid" -> PROCESS;
            case "type", "kind" -> TYPE;
            case "f", "func", "function", "op", "operation" -> FUNCTION;
            case "key", "k" -> KEY;
            case "value", "v", "val" -> VALUE;
            case "error", "err" -> ERROR;
            case "t" -> TIME;
            case "index" -> INDEX;
            case "message" -> MESSAGE;
            default -> beyondJepsen(name);
        };
    }

    /** Returns a name in lower case without its separators, so that ClientId and client_id are the same. */
    static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "").replace("@", "");
    }

    /** Returns the field for a name that means the same in EDN as in JSON; null if there is none. */
    static Field beyondJepsen(String name) {
        String letters = letters(name);
        if (letters.matches("(time|ts|timestamp|datetime)(ns|us|ms|nanos|micros|millis)?")) {
            return TIME;
        }
        return switch (letters.replaceFirst("(time|timestamp|ts|at)?(ns|us|ms|nanos|micros|millis)?$", "")) {
            case "call", "start", "started", "begin", "invoke", "invoked" -> START;
            case "return", "returned", "end", "ended", "complete", "completed", "finish", "finished" -> END;
            default -> beyondTimes(letters);
        };
    }

    private static Field beyondTimes(String letters) {
        return switch (letters) {
            case "input" -> INPUT;
            case "output", "result" -> OUTPUT;
            case "status", "outcome", "ok", "success" -> STATUS;
            case "code", "errorcode" -> CODE;
            default -> letters.matches(SWAP_NAMES) ? SWAPPED : null;
        };
    }
}
