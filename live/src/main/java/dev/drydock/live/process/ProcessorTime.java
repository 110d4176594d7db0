package dev.drydock.live.process;

import java.time.Duration;
import java.util.Optional;

/** The processor time of processes, as the operating system counts it. */
public final class ProcessorTime {

    private ProcessorTime() {}

    /** Returns the nanoseconds that all threads of a process have used; empty if it has ended, or the system does not say. */
    public static Optional<Long> of(ProcessHandle process) {
        return process.info().totalCpuDuration().map(Duration::toNanos);
    }
}
