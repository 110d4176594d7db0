package dev.drydock.check.schedule;

import dev.drydock.protocol.Command;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.StateMachine;
import dev.drydock.protocol.TimerName;
import java.util.List;
import java.util.Optional;

/**
 * The text forms of a protocol's values in scripts and transcripts.
 *
 * @param <S> the state of one node
 * @param <M> the protocol's messages
 */
public interface Words<S, M extends Message> {

    /**
     * Opens a group for the first command of a script.
     *
     * @param members number of members
     * @param options the words after the number; their meaning depends on the protocol
     * @throws IllegalArgumentException if an option is unknown; the message is for the user
     */
    Group<S, M> open(int members, List<String> options);

    /** All timers of the protocol. Scripts write {@code CHECK_QUORUM} as {@code check-quorum}. */
    List<? extends TimerName> timers();

    /**
     * Returns the name of the protocol's provider, followed by its options, so that {@code drydock play} can open a printed
     * {@link Counterexample}. Without them, it takes Raft.
     */
    default List<String> protocolAndOptions() {
        return List.of();
    }

    /** Returns the kind of a message and its important fields, on one line. */
    default String message(M message) {
        return message.toString();
    }

    /** Returns a journal record on one line. */
    default String record(JournalRecord record) {
        return record.toString();
    }

    /** Returns a state as {@code $ show} prints it, on one line. */
    default String state(S state) {
        return state.toString();
    }

    /**
     * Returns the empty state machine of a node. By default, there is none: nodes then keep all {@link Word}s, and their
     * answers are checked against the laws of clients.
     */
    default Optional<StateMachine> machine() {
        return Optional.empty();
    }

    /** Returns the command that a script writes as {@code write n1 x}. */
    default Command write(String text) {
        return Word.write(text);
    }

    /** Returns the command that a script writes as {@code read n1}, or {@code read n1 k} for one part of the state. */
    default Command read(Optional<String> part) {
        return part.map(Word::read).orElseGet(Word::read);
    }

    /**
     * Returns the text of the answer to a read.
     *
     * @param writes number of writes that the read has seen
     * @param last the last of them
     */
    default String found(int writes, String last) {
        return "read after " + writes + " commands";
    }

    /**
     * Performs a command that only scripts of this protocol have, such as one that adds records to a journal before the
     * first start.
     *
     * @param command the words of the line, without {@code $}
     * @return false if there is no such command
     * @throws IllegalArgumentException if the command is invalid; the message is for the user
     */
    default boolean perform(Group<S, M> group, List<String> command) {
        return false;
    }
}
