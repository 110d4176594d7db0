package dev.drydock.live.system;

import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.process.LiveEvent.What;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.protocol.Role;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** One life of a real system's program, from its start to its end. Reports the roles that it takes. */
final class ProgramLife {
    private static final int CANNOT_RUN = 3;
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(170);
    private static final long END_SECONDS = 10;

    /**
     * A node is asked for its role soon after each line of its log, because every system logs its elections. While it
     * is quiet the pauses grow, which keeps the questions from loading the machine.
     */
    private static final long SHORTEST_PAUSE_MILLIS = 25;

    private static final long LONGEST_PAUSE_MILLIS = 1_000;

    private final ProcessContext context;
    private final SystemPart part;
    private final RealSystem system;
    private final Process program;
    private final Semaphore logged = new Semaphore(0);
    private final Thread reader = Thread.ofPlatform().daemon().name("log").unstarted(this::read);
    private volatile String lastLine = "";
    private volatile boolean killed;

    private ProgramLife(ProcessContext context, SystemPart part, RealSystem system, Process program) {
        this.context = context;
        this.part = part;
        this.system = system;
        this.program = program;
    }

    /** Starts the program without an environment, whose variables could change its settings or name a proxy. */
    static ProgramLife start(ProcessContext context, SystemPart part, RealSystem system, List<String> command)
            throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(new File(part.folder())).redirectErrorStream(true);
        builder.environment().clear();
        ProgramLife life = new ProgramLife(context, part, system, builder.start());
        life.reader.start();
        return life;
    }

    /** Copies the program's log to standard error, and ends this process if the program ends by itself. */
    private void read() {
        try (BufferedReader lines = program.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                System.err.println(line);
                lastLine = line.isBlank() ? lastLine : line.strip();
                logged.release();
            }
        } catch (IOException e) {
            // Killing the program closes its output.
        }
        if (!killed) {
            fail(whyEnded());
        }
    }

    private String whyEnded() {
        return system.name() + " ended with status " + program.onExit().join().exitValue() + ": " + lastLine;
    }

    private void fail(String why) {
        System.err.println(why);
        context.end().end(CANNOT_RUN, why);
    }

    /**
     * Waits until the program accepts clients.
     *
     * @throws IOException if it ends or takes too long
     */
    void awaitReady() throws IOException {
        long began = System.nanoTime();
        try {
            while (!system.isReady(part)) {
                if (program.waitFor(2 * SHORTEST_PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                    reader.join();
                    throw new IOException(whyEnded());
                } else if (System.nanoTime() - began > START_NANOS) {
                    throw new IOException(system.name() + " did not open its port in time: " + lastLine);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + system.name() + " started", e);
        }
        if (part.isNode()) {
            emit(What.STARTED, system.name(), 0);
            Thread.ofPlatform().daemon().name("role").start(this::watchRole);
        }
    }

    /** Emits an event when the program accepts clients, without waiting for that. */
    void reportReady() {
        Thread.ofPlatform().daemon().name("start").start(() -> {
            try {
                awaitReady();
                emit(What.READY, "", 0);
            } catch (IOException e) {
                if (!killed) {
                    fail(e.getMessage());
                }
            }
        });
    }

    private void watchRole() {
        Optional<RealSystem.Standing> known = Optional.empty();
        long pause = 0;
        try {
            while (!killed) {
                Optional<RealSystem.Standing> now = standing();
                if (now.isPresent() && differs(now.get(), known)) {
                    emit(What.ROLE, now.get().role().name(), now.get().term());
                    known = now;
                }
                Thread.sleep(SHORTEST_PAUSE_MILLIS);
                boolean news = logged.tryAcquire(pause, TimeUnit.MILLISECONDS);
                logged.drainPermits();
                pause = news ? 0 : Math.min(LONGEST_PAUSE_MILLIS, pause + pause / 2 + SHORTEST_PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Only a leader's term is exact in every system. */
    private static boolean differs(RealSystem.Standing now, Optional<RealSystem.Standing> known) {
        return known.isEmpty()
                || now.role() != known.get().role()
                || (now.role() == Role.LEADER && now.term() != known.get().term());
    }

    private Optional<RealSystem.Standing> standing() {
        try {
            return Optional.of(system.standing(part.at().client()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** No event follows the kill. */
    private synchronized void emit(What what, String detail, long term) {
        if (!killed) {
            context.events().emit(what, detail, term);
        }
    }

    /** Kills the program and waits for its end. Returns when it was killed, by {@link System#nanoTime}. */
    synchronized long kill() {
        killed = true;
        program.destroyForcibly();
        long at = System.nanoTime();
        try {
            program.waitFor(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return at;
    }
}
