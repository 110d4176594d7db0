package dev.drydock.live.system;

import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.process.LiveEvent.What;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.live.process.ProcessorTime;
import dev.drydock.protocol.Role;
import dev.drydock.record.LiveCounters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One life of a real system's program, from its start to its end. Reports the roles that it takes. */
final class ProgramLife {
    /**
     * A node is asked for its role soon after each line of its log, because every system logs its elections. While it
     * is quiet the pauses grow, which keeps the questions from loading the machine.
     */
    private static final long SHORTEST_PAUSE_MILLIS = 25;

    private static final long LONGEST_PAUSE_MILLIS = 1_000;

    private final ProcessContext context;
    private final SystemPart part;
    private final RealSystem system;
    private final Program program;

    private ProgramLife(ProcessContext context, SystemPart part, RealSystem system, Program program) {
        this.context = context;
        this.part = part;
        this.system = system;
        this.program = program;
    }

    /** Starts the program. */
    static ProgramLife start(ProcessContext context, SystemPart part, RealSystem system, List<String> command)
            throws IOException {
        return new ProgramLife(
                context, part, system, Program.start(context, system.name(), command, Path.of(part.folder())));
    }

    /**
     * Waits until the program accepts clients.
     *
     * @throws IOException if it ends or takes too long
     */
    void awaitReady() throws IOException {
        program.await(() -> system.isReady(part));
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
                program.fail(e.getMessage());
            }
        });
    }

    private void watchRole() {
        Optional<RealSystem.Standing> known = Optional.empty();
        long pause = 0;
        try {
            while (!program.isKilled()) {
                Optional<RealSystem.Standing> now = standing();
                if (now.isPresent() && differs(now.get(), known)) {
                    emit(What.ROLE, now.get().role().name(), now.get().term());
                    known = now;
                }
                Thread.sleep(SHORTEST_PAUSE_MILLIS);
                boolean news = program.logsWithin(pause);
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

    /** Returns the program's own counters, its processor time, and that of this process. */
    Map<String, Long> counters() {
        Map<String, Long> counters = new TreeMap<>();
        try {
            counters.putAll(system.counters(part.at().client()));
        } catch (IOException e) {
            // The operating system still knows its processor time.
        }
        ProcessorTime.of(program.handle()).ifPresent(nanos -> counters.putIfAbsent(LiveCounters.PROCESSOR, nanos));
        ProcessorTime.of(ProcessHandle.current()).ifPresent(nanos -> counters.put(LiveCounters.RELAY, nanos));
        return counters;
    }

    /** No event follows the kill. */
    private synchronized void emit(What what, String detail, long term) {
        if (!program.isKilled()) {
            context.events().emit(what, detail, term);
        }
    }

    /** Kills the program and waits for its end. Returns when it was killed, by {@link System#nanoTime}. */
    synchronized long kill() {
        return program.kill();
    }
}
