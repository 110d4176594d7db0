package dev.drydock.engine.node;

import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Watchers;
import java.util.List;
import java.util.Optional;

/**
 * What invariants need to know about the effects of one boot or step.
 *
 * @param input empty for a boot
 * @param effects its messages and timers, if an invariant looks at them
 * @param early the messages that did not wait for a record that they rely on
 * @param counted the unfinished records that the node treats as durable
 */
public record SeenEffects(
        Optional<Input<?>> input, List<Effect<?>> effects, List<EarlyMessage> early, List<JournalRecord> counted) {
    /** A message that can leave before a record is durable. */
    public record EarlyMessage(Message message, JournalRecord record) {}

    /** Lets the invariants of a run check it, given the node's state afterwards. */
    public <S> void showTo(Watchers<S> watchers, NodeId node, S state) {
        early.forEach(each -> watchers.sentEarly(node, each.message(), each.record()));
        counted.forEach(record -> watchers.countedEarly(node, state, record));
        watchers.acted(node, input, state, effects);
    }
}
