package dev.drydock.live.fleet.local;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.fleet.OwnSession;
import dev.drydock.live.fleet.ResourceSample;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A child process of this program. It can be restarted in the same folder. */
final class LocalProcess implements FleetProcess {
    private static final long PATIENCE_SECONDS = 30;
    private static final int LAST_WORDS = 20;

    private final String name;
    private final List<String> command;
    private final Path folder;
    private final ProcessUsage usage = new ProcessUsage();
    private final FileLines lines;
    private final boolean isParent;
    private Process process;

    /** The program that it was last seen to run; remembered, because a child outlives its parent. */
    private Optional<ProcessHandle> child = Optional.empty();

    /**
     * Creates a process that is not started.
     *
     * @param folder used only by this process
     * @param isParent true if it runs another program, which is paused and killed with it
     */
    LocalProcess(String name, List<String> command, Path folder, boolean isParent) {
        this.isParent = isParent;
        this.name = name;
        this.command = command;
        this.folder = folder;
        this.lines = new FileLines(folder.resolve("out"));
    }

    /** Returns true if processes can be paused on this machine. */
    static boolean canSignal() {
        try {
            return signal("-0", ProcessHandle.current().pid()) == 0;
        } catch (FleetException e) {
            return false;
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public synchronized void start() {
        if (isRunning()) {
            throw new FleetException(name + " is already running");
        }
        try {
            lines.endLine();
            // After Ctrl-C it must still hand over its measurements.
            process = new ProcessBuilder(OwnSession.of(command))
                    .directory(folder.toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            folder.resolve("out").toFile()))
                    .redirectError(ProcessBuilder.Redirect.appendTo(
                            folder.resolve("err").toFile()))
                    .start();
        } catch (IOException e) {
            throw new FleetException("cannot start " + name + ": " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized void kill() {
        if (isRunning()) {
            sample();
            if (isParent && child.isEmpty() && !Thread.currentThread().isInterrupted()) {
                // Frozen, it cannot start a program that would be missed.
                signal("-STOP", process.pid());
                findChild();
            }
            process.destroyForcibly();
        }
        family().forEach(ProcessHandle::destroyForcibly);
        if (isRunning()) {
            await(TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS));
        }
    }

    /** Returns the program that it runs, and then the workers of that program. */
    private List<ProcessHandle> family() {
        return child.filter(ProcessHandle::isAlive).stream()
                .flatMap(program -> Stream.concat(Stream.of(program), program.descendants()))
                .toList();
    }

    private void findChild() {
        if (isParent && isRunning()) {
            child = child.filter(ProcessHandle::isAlive)
                    .or(() -> process.children().findFirst());
        }
    }

    private void await(long nanos) {
        if (!hasEnded(nanos)) {
            throw new FleetException("cannot kill " + name + ": it is still running after " + PATIENCE_SECONDS + " s");
        }
    }

    private boolean hasEnded(long nanos) {
        try {
            return process.waitFor(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("interrupted while " + name + " ended", e);
        }
    }

    @Override
    public void pause() {
        requireSignal("-STOP", "pause");
    }

    @Override
    public void unpause() {
        requireSignal("-CONT", "resume");
    }

    private synchronized void requireSignal(String signal, String what) {
        if (!isRunning() || signal(signal, process.pid()) != 0) {
            throw new FleetException("cannot " + what + " " + name + ": it is not running or refuses signals");
        }
        findChild();
        family().forEach(program -> signal(signal, program.pid()));
    }

    /** Sends a signal through the shell, whose built-in kill works even where the program is missing. */
    private static int signal(String signal, long process) {
        try {
            return new ProcessBuilder("sh", "-c", "kill " + signal + " " + process)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new FleetException("cannot run the shell 'sh', which is needed to pause processes", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("interrupted while a signal was sent", e);
        }
    }

    @Override
    public void limitProcessors(double processors) {
        throw new FleetException("the CPUs of a local process cannot be limited; use containers");
    }

    @Override
    public synchronized boolean isRunning() {
        return process != null && process.isAlive();
    }

    @Override
    public synchronized OptionalInt exitCode() {
        return process == null || process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
    }

    /** Unknown for local processes; returns false. */
    @Override
    public boolean isKilledForMemory() {
        return false;
    }

    @Override
    public synchronized ResourceSample sample() {
        findChild();
        if (!isRunning() || !isParent) {
            return usage.add(isRunning() ? process.pid() : 0);
        }
        // A program with a worker, such as nginx, does nothing itself.
        List<ProcessHandle> family = family();
        return usage.add(family.isEmpty() ? 0 : family.getLast().pid());
    }

    @Override
    public void follow(Consumer<String> to) {
        lines.follow(to);
    }

    @Override
    public void awaitLines() {
        lines.await();
    }

    @Override
    public List<String> lastErrors() {
        try {
            List<String> words = Files.readAllLines(folder.resolve("err"));
            return List.copyOf(words.subList(Math.max(0, words.size() - LAST_WORDS), words.size()));
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Stops passing on output. */
    void forget() {
        lines.close();
    }
}
