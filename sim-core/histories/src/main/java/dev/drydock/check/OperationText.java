package dev.drydock.check;

import dev.drydock.record.Action;
import dev.drydock.record.Call;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.List;

/** Formats an operation and its result for users, such as {@code read -> 3} or {@code cas 1 -> 2, failed}. */
public final class OperationText {
    /** Functions whose output is shown even if it is nil. */
    private static final List<String> RETURNING = List.of("read", "get", "dequeue", "poll", "pop", "peek");

    private OperationText() {}

    /** Formats an operation without its key, process and times. */
    public static String of(Operation operation) {
        String done = switch (operation.action()) {
            case Action.Read read ->
                operation.outcome() == Outcome.OK ? "read -> " + read.value().orElse("nil") : "read";
            case Action.Write write -> "write " + write.value();
            case Action.Cas cas -> "cas " + cas.expected() + " -> " + cas.value();
        };
        return withOutcome(done, operation.outcome());
    }

    /** Formats an operation on an object of any type, such as {@code enqueue 3} or {@code dequeue -> 3}. */
    public static String of(ClientOperation operation) {
        return switch (operation) {
            case Operation onRegister -> of(onRegister);
            case Call call -> withOutcome(call.function() + values(call), call.outcome());
        };
    }

    /** Jepsen's completions repeat the input, with the values that were read filled in. */
    private static String values(Call call) {
        if (call.input() instanceof List<?> asked
                && call.output() instanceof List<?> done
                && asked.size() == done.size()) {
            return " " + Call.text(done);
        }
        boolean shown = call.output() == null
                ? call.isAnswered() && RETURNING.contains(call.function())
                : !call.output().equals(call.input());
        boolean repeated = call.output() != null && !shown && RETURNING.contains(call.function());
        return (call.input() == null || repeated ? "" : " " + Call.text(call.input()))
                + (shown || repeated ? " -> " + Call.text(call.output()) : "");
    }

    private static String withOutcome(String done, Outcome outcome) {
        return switch (outcome) {
            case OK -> done;
            case FAIL -> done + ", failed";
            case INFO -> done + ", outcome unknown";
        };
    }
}
