package dev.drydock.turns;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Time in which the benchmark's threads were ready to run, but waited for a processor because the machine was busy.
 * Available on Linux only.
 */
final class ProcessorQueue {
    private static final Path THREADS = Paths.get("/proc/self/task");
    private static final Path THIS_THREAD = Paths.get("/proc/thread-self");

    /** Name prefixes of threads that do not work for the benchmark: those of the JVM and of this package. */
    private static final List<String> OTHERS = Arrays.asList("C1 ", "C2 ", "GC ", "G1 ", "VM ", "drydock");

    private final Map<String, Boolean> ours = new HashMap<>();
    private Map<String, Long> before = new HashMap<>();

    /** Time in nanoseconds; NaN if the system does not record it. */
    double nanos;

    /** Starts the measurement. */
    void start() {
        before = read();
    }

    /** Stops the measurement. */
    void stop() {
        Map<String, Long> after = read();
        long sum = 0;
        for (Map.Entry<String, Long> thread : after.entrySet()) {
            sum += thread.getValue() - before.getOrDefault(thread.getKey(), 0L);
        }
        nanos = after.isEmpty() ? Double.NaN : sum;
    }

    private Map<String, Long> read() {
        Map<String, Long> all = new HashMap<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
            String caller = Files.readSymbolicLink(THIS_THREAD).getFileName().toString();
            for (Path thread : threads) {
                String id = thread.getFileName().toString();
                if (!id.equals(caller) && !ours.computeIfAbsent(id, any -> isOurs(thread))) {
                    waited(thread).ifPresent(time -> all.put(id, time));
                }
            }
        } catch (IOException | RuntimeException e) {
            return new HashMap<>(); // Another system, or one that does not count it.
        }
        return all;
    }

    /** Returns how long the calling thread has waited since it began; 0 if the system does not record it. */
    static long ofThisThread() {
        return waited(THIS_THREAD).orElse(0);
    }

    private static OptionalLong waited(Path thread) {
        // Time on a processor, time waiting for one, number of time slices.
        String[] times = read(thread.resolve("schedstat")).split(" ", -1);
        return times.length > 1 ? OptionalLong.of(Long.parseLong(times[1])) : OptionalLong.empty();
    }

    private static boolean isOurs(Path thread) {
        String name = read(thread.resolve("comm"));
        return OTHERS.stream().anyMatch(name::startsWith);
    }

    /** Reads a file; empty if the thread has just ended. */
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
