package dev.drydock.cli.watch;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.scenario.KeptCode;
import dev.drydock.scenario.run.TooLittleMemory;
import dev.drydock.scenario.text.Mistakes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Does the work of a command again after each save. The work has the caller's thread, and another one looks at the files. */
final class WatchLoop {

    private static final String STOPPED = "Stopped watching.";
    private static final long LOOK_NANOS = 25_000_000;

    /** Many files are looked at less often, so that looking takes at most this part of a processor. */
    private static final int IDLE_PER_BUSY = 20;

    private static final long LONGEST_PAUSE_NANOS = 1_000_000_000;

    /** How long a cancelled pass may take to end by itself. */
    private static final long PATIENCE_MILLIS = 1_000;

    private final CommandSpec spec;
    private final CommandLine command;
    private final WatchOption.Work work;
    private final WatchedFiles files = new WatchedFiles();
    private final WatchScreen screen;
    private volatile boolean isStopped;

    WatchLoop(CommandSpec spec, WatchOption.Work work) {
        this.spec = spec;
        this.command = spec.commandLine();
        this.work = work;
        this.screen = new WatchScreen(command);
    }

    int run() {
        return Interruption.during(spec, STOPPED, signals -> {
            signals.stopping(STOPPED, () -> isStopped = true);
            signals.within(Duration.ofSeconds(5), "The last run had not finished.");
            try (KeptCode code = KeptCode.open()) {
                return repeat(code);
            } finally {
                isStopped = true;
                screen.end();
            }
        });
    }

    private int repeat(KeptCode code) {
        List<Path> saved = List.of();
        boolean wasCancelled = false;
        int status = Exit.OK;
        while (!isStopped) {
            Interruption cancelling = Interruption.ofPart(command.getErr());
            Pass pass = new Pass(files, cancelling);
            files.begin();
            screen.begin(saved, wasCancelled, () -> isStopped || pass.isCancelled());
            CompletableFuture<Void> ended = new CompletableFuture<>();
            CompletableFuture<List<Path>> next = CompletableFuture.supplyAsync(
                            this::awaitSave,
                            looking ->
                                    Thread.ofPlatform().daemon().name("watch").start(looking))
                    .whenComplete((any, failure) -> cancel(cancelling, ended, code));
            int outcome;
            try {
                code.dropStale();
                outcome = attempt(pass, code);
            } finally {
                ended.complete(null);
            }
            files.end();
            boolean isCut = pass.isCancelled();
            wasCancelled = isCut && !pass.hasAnswered();
            screen.end();
            if (!isCut && !isStopped) {
                status = outcome;
                screen.waiting(pass.watched());
            }
            isStopped = isStopped || screen.isClosed();
            saved = next.join();
        }
        return status;
    }

    /** A step that never returns cannot see that it is cancelled, so its loop is ended. */
    private static void cancel(Interruption cancelling, CompletableFuture<Void> ended, KeptCode code) {
        cancelling.cancel();
        try {
            ended.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException | InterruptedException stillRunning) {
            code.endLoops();
        }
    }

    /** Returns the files of the next save; none if watching ends. */
    private List<Path> awaitSave() {
        while (!isStopped) {
            long began = System.nanoTime();
            List<Path> saved = files.saved(TimeUnit.NANOSECONDS.toMillis(began));
            if (!saved.isEmpty()) {
                return saved;
            }
            LockSupport.parkNanos(
                    Math.clamp((System.nanoTime() - began) * IDLE_PER_BUSY, LOOK_NANOS, LONGEST_PAUSE_NANOS));
        }
        return List.of();
    }

    private int attempt(Pass pass, KeptCode code) {
        try {
            int status = work.run(pass);
            if (!pass.isCancelled()) {
                files.dropOthers();
            }
            return status;
        } catch (CommandLine.ParameterException noSaveMendsIt) {
            throw noSaveMendsIt;
        } catch (OutOfMemoryError e) {
            code.dropAll();
            Console.warn(command, new TooLittleMemory("this", e).getMessage());
            return Exit.ENVIRONMENT;
        } catch (Error ofPlugIn) {
            code.dropAll();
            return show(new IllegalStateException(ofPlugIn), pass);
        } catch (Mistakes | CancellationException harmless) {
            return show(harmless, pass);
        } catch (Exception problem) {
            // A step may still be running, and a class whose initializer has thrown would not say why a second time.
            code.dropAll();
            return show(problem, pass);
        }
    }

    private int show(Exception problem, Pass pass) {
        if (pass.isCancelled()) {
            return Exit.FAILED;
        }
        try {
            return command.getExecutionExceptionHandler()
                    .handleExecutionException(problem, command, command.getParseResult());
        } catch (Exception unhandled) {
            throw new IllegalStateException(unhandled);
        }
    }
}
