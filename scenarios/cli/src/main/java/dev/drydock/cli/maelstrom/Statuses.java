package dev.drydock.cli.maelstrom;

import dev.drydock.cli.terminal.Exit;
import dev.drydock.record.Verdict;

/** Maelstrom's exit statuses. */
final class Statuses {
    static final String INVALID_HELP = "254:the command line is invalid, or the program cannot run on this machine";
    static final String ERROR_HELP = "255:any other error";

    private static final int UNDECIDED = 2;
    private static final int INVALID = 254;
    private static final int ERROR = 255;

    private Statuses() {}

    static int of(Verdict.Status verdict) {
        return switch (verdict) {
            case HELD -> Exit.OK;
            case BROKEN -> Exit.FAILED;
            case UNDECIDED -> UNDECIDED;
        };
    }

    /** A node that crashes or breaks the protocol has failed the test. */
    static int ofError(int usual) {
        return switch (usual) {
            case Exit.FAILED -> Exit.FAILED;
            case Exit.WRONG_INPUT -> INVALID;
            default -> ERROR;
        };
    }
}
