package dev.drydock.check.model;

import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import dev.drydock.record.edn.RecordedCalls;
import java.util.ArrayList;
import java.util.List;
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
        List<Call> calls = new ArrayList<>(recorded.calls());
        List<Call> answered = new ArrayList<>();
        List<Call> ignored = new ArrayList<>();
        for (RecordedCalls.NoKey missing : recorded.foundNoKey()) {
            Call call = calls.get(missing.position());
            Optional<Object> output =
                    spec instanceof BuiltIn<?> known ? known.outputWithoutKey(call) : Optional.empty();
            if (startsEmpty && (output.isPresent() || missing.meansNil())) {
                calls.set(missing.position(), answered(call, output.orElse(null)));
                answered.add(call);
            } else {
                ignored.add(call);
            }
        }
        List<String> notes = new ArrayList<>();
        if (!answered.isEmpty()) {
            notes.add("A read whose key did not exist, as in " + where(recorded, answered.getFirst())
                    + ", counts as one of an empty object.");
        }
        if (!ignored.isEmpty()) {
            notes.add("This ignores that a key did not exist, as in " + where(recorded, ignored.getFirst())
                    + recorded.source().inNotation("; to have that checked, record :ok and the answer that it means."));
        }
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
