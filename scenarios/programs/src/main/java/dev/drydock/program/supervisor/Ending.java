package dev.drydock.program.supervisor;

import dev.drydock.program.child.Turn;

/** Ends a turn at once, and the program with it. */
final class Ending extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Turn.Kind kind;

    Ending(Turn.Kind kind, String what) {
        super(what, null, false, false);
        this.kind = kind;
    }

    static Ending refused(String thing) {
        return uncontrolled("used " + thing);
    }

    static Ending uncontrolled(String deed) {
        return new Ending(
                Turn.Kind.REFUSED,
                deed + ", which virtual time does not control. Do without it,"
                        + " or use real time: --real-time for a Maelstrom test, or nodes.program.time in a scenario");
    }

    Turn.End end() {
        return new Turn.End(kind, getMessage());
    }
}
