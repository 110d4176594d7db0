package dev.drydock.bench.live;

import dev.drydock.live.fleet.local.ReservedPorts;
import dev.drydock.live.plan.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Three processes on loopback that replicate a store. They stop when the group is closed, or when the benchmark's
 * process ends.
 */
abstract class Group implements AutoCloseable {
    /** Number of processes. */
    static final int SIZE = 3;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<Process> processes = new ArrayList<>();
    private final Thread guard = new Thread(this::kill);
    private final ReservedPorts reserved = new ReservedPorts();
    private final Path folder;

    /** Creates a group whose processes use this folder. */
    Group(Path folder) {
        this.folder = folder;
        Runtime.getRuntime().addShutdownHook(guard);
    }

    /** Returns the address at which the current leader serves clients. */
    abstract Address leader() throws IOException, InterruptedException;

    /** Starts a process of the group, whose output is written to a file. */
    final void start(List<String> command, Path output) throws IOException {
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start());
    }

    /** Returns the folder of its files. */
    final Path folder() {
        return folder;
    }

    /** Returns the output of its processes. */
    final String output() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file :
                    files.filter(name -> name.toString().endsWith(".txt")).toList()) {
                all.append(file.getFileName()).append(":\n").append(Files.readString(file));
            }
        }
        return all.toString();
    }

    /** Returns the processor time of all processes so far. */
    final long processorNanos() {
        return processes.stream()
                .mapToLong(process -> process.toHandle()
                        .info()
                        .totalCpuDuration()
                        .orElse(Duration.ZERO)
                        .toNanos())
                .sum();
    }

    /** Reserves ports on loopback until the group is closed. */
    final List<Address> reservePorts(int count) throws IOException {
        List<Address> ports = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ports.add(reserved.next());
        }
        return ports;
    }

    /**
     * Returns the body of a process's response; empty unless its status is 200. If {@code body} is given, the request
     * is a POST.
     */
    static Optional<String> ask(Address at, String path, String token, String body) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + at + path).toURL().openConnection();
            connection.setConnectTimeout(1_000);
            connection.setReadTimeout(5_000);
            connection.setRequestProperty("Authorization", "Bearer " + token);
            if (body != null) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            }
            try (InputStream in = connection.getInputStream()) {
                return Optional.of(new String(in.readNBytes(1 << 20), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Looks for an address that may not be available yet. */
    interface Search {
        /** Tries once. */
        Optional<Address> look();
    }

    /** Repeats a search until it succeeds. */
    static Address await(String what, Search search) throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < end) {
            Optional<Address> found = search.look();
            if (found.isPresent()) {
                return found.get();
            }
            Thread.sleep(50);
        }
        throw new IOException(what + " within " + PATIENCE.toSeconds() + " s");
    }

    private void kill() {
        processes.forEach(Process::destroy);
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(guard);
        kill();
        processes.forEach(Group::awaitEnd);
        reserved.close();
    }

    private static void awaitEnd(Process process) {
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
