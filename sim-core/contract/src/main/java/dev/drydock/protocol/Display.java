package dev.drydock.protocol;

import java.util.List;

/**
 * How people see the values of a protocol, in the player and in transcripts. A protocol without one of its own is shown
 * by the text forms of its values.
 *
 * @param <S> the state of one node
 * @param <M> the messages between nodes
 */
public interface Display<S, M extends Message> {

    /** Returns the kind of a message and its important fields, on one line. */
    default String message(M message) {
        return message.toString();
    }

    /** Returns a journal record on one line. */
    default String record(JournalRecord record) {
        return record.toString();
    }

    /** Returns the protocol's word for the {@linkplain StateView.Entry#epoch epoch} of an entry, such as {@code ballot}. */
    default String epochName() {
        return "term";
    }

    /**
     * Returns true if a fact says what a running node does, and not what it has stored, although its value after a start
     * depends on the journal. Such facts are left out where the disk of a node that is down is shown.
     */
    default boolean isVolatile(String fact) {
        return fact.equals("role");
    }

    /** Returns what people see of a state, with this part of its log. */
    default StateView view(S state, StateView.Window window) {
        return StateView.of(List.of(new StateView.Fact("state", state.toString())));
    }

    /**
     * Returns the journal of a node whose log holds these entries before its first start, for stories that begin in the
     * middle.
     *
     * @param entries the words that describe them; their meaning depends on the protocol
     * @throws InputException if nodes of this protocol cannot start with entries, or a word is invalid
     */
    default List<JournalRecord> journal(List<String> entries) {
        throw new InputException("nodes of this protocol can only start with an empty log");
    }

    /**
     * Returns the records to add to a journal that earlier commands of a story have filled.
     *
     * @param entries as for {@link #journal(List)}
     * @param before the records so far
     * @throws InputException also if no node could have both
     */
    default List<JournalRecord> journal(List<String> entries, List<JournalRecord> before) {
        return journal(entries);
    }
}
