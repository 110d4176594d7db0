package dev.drydock.check.schedule;

import dev.drydock.protocol.Command;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.RequestId;

/** Something that a node of a {@link Group} does in a step, other than sending a message or setting a timer. */
public sealed interface Deed {
    /** Returns what follows the name of the node in a transcript. */
    String text();

    /** It adds to its journal, or replaces it. */
    record Persists(String text) implements Deed {}

    /** It takes or restores a snapshot, or halts. */
    record Other(String text) implements Deed {}

    /** It applies the entry at an index. */
    record Applies(long index, Command command) implements Deed {
        @Override
        public String text() {
            return "applies " + index + " " + Transcript.of(command);
        }
    }

    /** It answers a client. */
    record Answers(RequestId request, String answer) implements Deed {
        String line() {
            return Transcript.of(request) + ": " + answer;
        }

        @Override
        public String text() {
            return "answers " + line();
        }
    }

    /** Its protocol reports something. */
    record Notes(Note note) implements Deed {
        @Override
        public String text() {
            return Transcript.of(note);
        }
    }
}
