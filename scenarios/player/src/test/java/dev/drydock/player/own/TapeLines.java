package dev.drydock.player.own;

import dev.drydock.player.tape.Messages;
import dev.drydock.player.tape.Tape;
import java.util.ArrayList;
import java.util.List;

/** Everything on a tape as lines, to compare two of them. */
final class TapeLines {
    private TapeLines() {}

    static List<String> of(Tape tape) {
        List<String> lines = new ArrayList<>(steps(tape, tape.count()));
        Messages messages = tape.messages();
        for (int row = 0; row < messages.count(); row++) {
            lines.add(messages.sentIn(row) + " " + messages.from(row) + " -> " + messages.to(row) + " "
                    + messages.fate(row) + " in " + messages.endedIn(row) + " " + messages.content(row));
        }
        tape.violations().forEach(violation -> lines.add(violation.toString()));
        return lines;
    }

    /** The first steps alone. */
    static List<String> steps(Tape tape, int count) {
        List<String> lines = new ArrayList<>();
        for (int step = 0; step < count; step++) {
            lines.add(tape.time(step) + " n" + tape.node(step) + " " + tape.kind(step) + " " + tape.content(step));
        }
        return lines;
    }
}
