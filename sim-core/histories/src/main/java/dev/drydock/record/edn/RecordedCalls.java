package dev.drydock.record.edn;

import dev.drydock.record.Call;
import java.util.List;

/**
 * A history of an object of any type, as read from a file.
 *
 * @param calls in order of invocation, including those that failed
 * @param foundNoKey those of the calls that failed because their key did not exist
 * @param keyed true if the calls name keys, so that each key is a separate object
 */
public record RecordedCalls(List<Call> calls, List<NoKey> foundNoKey, boolean keyed, HistorySource source) {
    /** A position in {@code calls}. If a read has the error in place of its answer, it means nil unless the model knows better. */
    public record NoKey(int position, boolean meansNil) {}

    public RecordedCalls {
        calls = List.copyOf(calls);
        foundNoKey = List.copyOf(foundNoKey);
    }
}
