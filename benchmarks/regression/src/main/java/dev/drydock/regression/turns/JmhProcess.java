package dev.drydock.regression.turns;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.memory.ChildOptions;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.turns.Connection;
import dev.drydock.turns.JmhHost;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** JMH process of one side. It runs until the comparison ends, and starts a fork for each round. */
final class JmhProcess implements AutoCloseable {
    private static final int KILLS = 100;
    private static final long KILL_NANOS = 100_000_000;

    private final Side side;

    /** Folder for generated classes whose fixtures are marked. */
    private final Path marked;

    /** For each generated class that has been marked: its fixtures of an iteration. */
    private final Map<String, IterationFixtures> iterationFixtures = new HashMap<>();

    private final ChildProcess child;
    private final CompletableFuture<Connection> connection;
    private final CompletableFuture<Integer> end;

    private JmhProcess(Side side, Path marked, ChildProcess child, CompletableFuture<Connection> connection) {
        this.side = side;
        this.marked = marked;
        this.child = child;
        this.connection = connection;
        this.end = child.end().whenComplete((status, broken) -> disconnect(status));
    }

    private void disconnect(int status) {
        if (!connection.completeExceptionally(new IOException("JMH ended with status " + status))
                && !connection.isCompletedExceptionally()) {
            closeQuietly(connection.join());
        }
    }

    /**
     * Starts the process.
     *
     * @param classes folder with the classes that let it take turns
     * @param temporary folder for its files, including JMH's lock, which would otherwise block other builds
     */
    static JmhProcess start(
            Side side,
            BenchmarkJava java,
            int index,
            TurnTaking conductor,
            Path classes,
            Path temporary,
            ProcessOutput transcript) {
        Path marked = temporary.resolve("marked").toAbsolutePath();
        List<String> command = List.of(
                java.program(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dfile.encoding=UTF-8",
                "-Dstdout.encoding=UTF-8",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                marked + File.pathSeparator + TurnsClasses.classPath(classes, side.build()),
                JmhHost.class.getName());
        try {
            Files.createDirectories(marked);
            ChildProcess child = ChildProcess.start(
                    side.name(),
                    ChildOptions.fitted(command, System.getenv()),
                    conductor.environment(index),
                    transcript);
            return new JmhProcess(side, marked, child, conductor.host(index));
        } catch (IOException e) {
            throw new BrokenBenchmark("cannot start Java for " + side.name() + ": " + e.getMessage());
        }
    }

    Side side() {
        return side;
    }

    /**
     * Sends a request and waits for the end of the answer.
     *
     * @return the messages before the end
     * @throws Refusal if JMH reports that it cannot do it
     * @throws InputException if the request contains a command line that JMH does not understand
     * @throws IOException if the process has ended
     */
    List<List<String>> ask(List<String> request) throws Refusal, IOException {
        Connection host = connected();
        synchronized (host) {
            host.send(request);
            List<List<String>> answer = new ArrayList<>();
            while (true) {
                List<String> message = host.receive();
                if (message.equals(List.of("ok"))) {
                    return answer;
                }
                if (message.get(0).equals("failed")) {
                    throw new Refusal(message.get(1));
                }
                if (message.get(0).equals("wrong")) {
                    throw new InputException("JMH does not understand its options: " + message.get(1));
                }
                answer.add(message);
            }
        }
    }

    private Connection connected() throws IOException {
        try {
            return connection.get(HangLimits.USUAL.start().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        } catch (CancellationException e) {
            throw new IOException("JMH was stopped", e);
        } catch (TimeoutException e) {
            throw new IOException("JMH did not start", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** JMH's reason for rejecting a request. */
    static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        Refusal(String message) {
            super(message);
        }
    }

    /** Marks the fixtures in the class that JMH generated for a benchmark, before its first fork is started. */
    IterationFixtures markFixtures(String generated) {
        return iterationFixtures.computeIfAbsent(generated, this::writeMarked);
    }

    private IterationFixtures writeMarked(String generated) {
        try {
            return FixtureMarks.write(side.build(), generated, marked);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new BrokenBenchmark(side.name() + ": cannot separate the fixtures from the benchmark: " + e);
        }
    }

    /** Creates a fork, which takes part in one round. */
    Participant fork(List<String> request) {
        return new Fork(request);
    }

    private final class Fork implements Participant {
        private final List<String> request;
        private final CompletableFuture<Optional<String>> end = new CompletableFuture<>();

        Fork(List<String> request) {
            this.request = request;
        }

        @Override
        public String name() {
            return side.name();
        }

        @Override
        public CompletableFuture<Optional<String>> start() {
            child.forgetLines();
            Thread.ofVirtual().start(() -> end.complete(run()));
            return end;
        }

        private Optional<String> run() {
            try {
                ask(request);
                return Optional.empty();
            } catch (Refusal | InputException e) {
                return Optional.of(e.getMessage());
            } catch (IOException e) {
                return Optional.of("JMH has ended");
            }
        }

        /** Ends the fork. JMH reports it as failed and continues to run for the next one. */
        @Override
        public void kill() {
            Thread.ofVirtual().start(() -> {
                // JMH may be about to start the fork, so this is repeated.
                for (int i = 0; !end.isDone() && i < KILLS; i++) {
                    child.endChildren();
                    LockSupport.parkNanos(KILL_NANOS);
                }
                if (!end.isDone()) {
                    child.kill();
                }
            });
        }

        @Override
        public List<String> lastLines() {
            return Excerpt.of(child.lastLines());
        }
    }

    List<String> lastLines() {
        return Excerpt.of(child.lastLines());
    }

    private static void closeQuietly(Connection connection) {
        try {
            connection.close();
        } catch (IOException e) {
            // The connection is useless at this point.
        }
    }

    @Override
    public void close() {
        connection.cancel(false);
        child.kill();
        end.join();
    }
}
