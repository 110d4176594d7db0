package dev.drydock.regression;

import dev.drydock.protocol.EnvironmentException;
import java.time.Duration;

/** Thrown if a benchmark cannot be measured. The message is for the user and quotes the last output of the process. */
public class BrokenBenchmark extends EnvironmentException {
    /** Delay before one is reported: Ctrl-C also reaches the measured processes, and one may end just before the command stops. */
    public static final Duration STOP_DELAY = Duration.ofMillis(300);

    private static final long serialVersionUID = 1;

    public BrokenBenchmark(String message) {
        super(message);
    }
}
