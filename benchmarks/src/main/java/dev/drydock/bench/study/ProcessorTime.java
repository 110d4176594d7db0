package dev.drydock.bench.study;

/** The processor time of this process, with that of its collector and compilers. */
final class ProcessorTime {
    private ProcessorTime() {}

    static double seconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }
}
