package dev.drydock.cli.terminal;

import dev.drydock.record.RunRecord;
import dev.drydock.verdict.RunVerdict;
import java.util.Map;

/** Exit statuses. */
public final class Exit {
    /** Success: every expectation held. */
    public static final int OK = 0;

    /** An expectation, an invariant or a check failed. */
    public static final int FAILED = 1;

    /** The input or the command line is invalid. */
    public static final int WRONG_INPUT = 2;

    /** The environment lacks something, or a check was undecided when its time was up. */
    public static final int ENVIRONMENT = 3;

    /** Internal error that the user cannot fix; EX_SOFTWARE in {@code sysexits.h}. */
    public static final int FAULT = 70;

    /** Exit status 0 in help pages, for commands whose only outcomes are success and an error. */
    public static final String SUCCESS = "0:success";

    public static final String STOPPED = "130:stopped by Ctrl-C (143 for SIGTERM); finished trials are kept";

    /** Descriptions in help pages, unless a command defines its own. */
    public static final Map<String, String> USUAL = Map.of(
            "2", "invalid input or command line",
            "3", "a requirement is missing, such as Docker; the message says how to fix it",
            "70", "an internal error; the message says how to report it");

    private Exit() {}

    /** Returns 0 if all expectations of a run held, otherwise 1. */
    public static int of(RunRecord run) {
        return RunVerdict.isAsExpected(run) ? OK : FAILED;
    }
}
