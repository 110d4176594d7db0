package dev.drydock.regression.turns;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Child process that is ended together with this program, including its descendants. */
final class ChildProcess {
    private static final int LAST_LINES = 40;
    private static final int MAX_LINE = 10_000;

    /** Maximum wait for the rest of the output, which a surviving descendant may keep open. */
    private static final int DRAIN_MILLIS = 5_000;

    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(ChildProcess::endTree), "end processes"));
    }

    private final Process process;
    private final String name;
    private final ProcessOutput transcript;
    private final Thread reader;
    private final Deque<String> last = new ArrayDeque<>();

    private ChildProcess(Process process, String name, ProcessOutput transcript) {
        this.process = process;
        this.name = name;
        this.transcript = transcript;
        this.reader = Thread.ofPlatform().daemon().name("output of " + name).start(this::read);
    }

    /** Starts a process whose output is written to the transcript. */
    static ChildProcess start(
            String name, List<String> command, Map<String, String> environment, ProcessOutput transcript)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        return new ChildProcess(tied(builder), name, transcript);
    }

    /** Starts a process that ends together with this program. */
    static Process tied(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        RUNNING.removeIf(other -> !other.isAlive());
        RUNNING.add(process);
        return process;
    }

    private void read() {
        try (Reader in = new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8)) {
            StringBuilder line = new StringBuilder();
            for (int c = in.read(); c >= 0; c = in.read()) {
                if (c == '\n' || line.length() >= MAX_LINE) {
                    add(line.toString());
                    line.setLength(0);
                }
                if (c != '\n' && c != '\r') {
                    line.append((char) c);
                }
            }
            if (!line.isEmpty()) {
                add(line.toString());
            }
        } catch (IOException e) {
            // The process has ended.
        }
    }

    private void add(String line) {
        synchronized (last) {
            last.add(line);
            if (last.size() > LAST_LINES) {
                last.remove();
            }
        }
        transcript.add(name, line);
    }

    /** Last lines of output since the last call of {@code forget}. */
    List<String> lastLines() {
        synchronized (last) {
            return List.copyOf(last);
        }
    }

    void forgetLines() {
        synchronized (last) {
            last.clear();
        }
    }

    /** Completes with the exit status after the process has ended and all its output has been read. */
    CompletableFuture<Integer> end() {
        return process.onExit().thenApply(ended -> {
            try {
                reader.join(DRAIN_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return ended.exitValue();
        });
    }

    /** Ends the process's children, but not the process itself. */
    void endChildren() {
        endAll(process.descendants());
    }

    /** Ends the process and its descendants. */
    void kill() {
        endTree(process);
    }

    private static void endTree(Process process) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        endAll(children.stream());
    }

    private static void endAll(Stream<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroyForcibly);
    }
}
