package dev.drydock.live.conduct;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalDouble;

/** Measures how busy the processors of the whole machine are, with all its programs, from Linux's counters. */
final class MachineLoad {
    /** Columns of the first line: user, nice, system, idle, iowait, irq, softirq, steal. */
    private static final int COLUMNS = 8;

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;

    /** Fewer ticks, a second of one processor, say nothing. */
    private static final long MIN_TICKS = 100;

    private final Path counters;
    private Optional<Ticks> first = Optional.empty();
    private Optional<Ticks> last = Optional.empty();

    /** Time of programs with a low priority is not free: they do not give way to those in other control groups. */
    private record Ticks(long all, long free) {}

    MachineLoad() {
        this(Path.of("/proc/stat"));
    }

    MachineLoad(Path counters) {
        this.counters = counters;
    }

    void begin() {
        first = read();
    }

    void end() {
        last = read();
    }

    /** Returns the busy share of the time between {@link #begin} and {@link #end}; empty if it is unknown. */
    OptionalDouble busyShare() {
        if (first.isEmpty() || last.isEmpty()) {
            return OptionalDouble.empty();
        }
        long all = last.get().all() - first.get().all();
        long free = last.get().free() - first.get().free();
        return all < MIN_TICKS ? OptionalDouble.empty() : OptionalDouble.of(1 - (double) free / all);
    }

    private Optional<Ticks> read() {
        try (BufferedReader lines = Files.newBufferedReader(counters)) {
            long[] ticks = Arrays.stream(String.valueOf(lines.readLine()).split(" +"))
                    .skip(1)
                    .limit(COLUMNS)
                    .mapToLong(Long::parseLong)
                    .toArray();
            return ticks.length < COLUMNS
                    ? Optional.empty()
                    : Optional.of(new Ticks(Arrays.stream(ticks).sum(), ticks[IDLE] + ticks[IO_WAIT]));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
