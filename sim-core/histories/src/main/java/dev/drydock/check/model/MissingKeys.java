package dev.drydock.check.model;

import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import dev.drydock.record.edn.RecordedCalls;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The calls of a history, in which a read that failed because its key did not exist has seen an empty object.
 *
 * @param notes sentences about what was assumed or ignored
 */
public record MissingKeys(List<Call> calls, List<String> notes) {
    /**
     * Gives those reads their answer, if the model knows it.
     *
     * @param startsEmpty false if the object has another initial state than that of its model; a missing key may then mean
     *     either
     */
    public static MissingKeys read(RecordedCalls recorded, Spec<?> spec, boolean startsEmpty) {
        Map<Call, Call> answered = new LinkedHashMap<>();
        List<Call> ignored = new ArrayList<>();
        for (Call call : recorded.foundNoKey()) {
            Optional<Object> output =
                    startsEmpty && spec instanceof BuiltIn<?> known ? known.outputWithoutKey(call) : Optional.empty();
            output.ifPresentOrElse(seen -> answered.put(call, answered(call, seen)), () -> ignored.add(call));
        }
        List<String> notes = new ArrayList<>();
        if (!answered.isEmpty()) {
            notes.add("A read whose key did not exist, as in "
                    + where(recorded, answered.keySet().iterator().next()) + ", counts as one of an empty object.");
        }
        if (!ignored.isEmpty()) {
            notes.add("This ignores that a key did not exist, as in " + where(recorded, ignored.getFirst())
                    + recorded.source().inNotation("; to have that checked, record :ok and the answer that it means."));
        }
        List<Call> calls = answered.isEmpty()
                ? recorded.calls()
                : recorded.calls().stream()
                        .map(call -> answered.getOrDefault(call, call))
                        .toList();
        return new MissingKeys(calls, List.copyOf(notes));
    }

    private static Call answered(Call call, Object output) {
        return new Call(
                call.process(),
                call.key(),
                call.function(),
                call.input(),
                output,
                call.invokedNanos(),
                call.completedNanos(),
                Outcome.OK);
    }

    private static String where(RecordedCalls recorded, Call call) {
        return recorded.source().origin(call).where();
    }
}
