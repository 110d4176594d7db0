package dev.drydock.cli.watch;

import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.Library;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.program.ProgramFiles;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.PlugInSources;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.scenario.text.ScenarioFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/** One execution of a watched command. The work names its files before it reads them, and stops when it is cancelled. */
public final class Pass {

    private static final long POLL_NANOS = 2_000_000;

    private final WatchedFiles files;
    private final Interruption interruption;
    private final long beganNanos = System.nanoTime();
    private Predicate<Path> isEdited = any -> false;
    private boolean hasAnswered;

    Pass(WatchedFiles files, Interruption interruption) {
        this.files = files;
        this.interruption = interruption;
    }

    /** Watches a file, which need not exist, or a folder with all that is in it. Any thread may call it. */
    public void reads(Path path) {
        reads(path, any -> true);
    }

    /** Like the other method, with a choice of the files in a folder and of the folders that are entered. */
    public void reads(Path path, Predicate<Path> wanted) {
        files.add(path, wanted);
    }

    /** Says which of the watched files the user most likely edits, so that one of them is named. */
    public void edited(Predicate<Path> selection) {
        isEdited = selection;
    }

    /** Returns the watched files, beginning with those that the user most likely edits. */
    List<Path> watched() {
        return files.files().stream()
                .sorted(Comparator.comparing(file -> !isEdited.test(file)))
                .toList();
    }

    /** Names a file or folder of results, which is no save even within a watched folder. Call it first. */
    public void writes(Path path) {
        files.ignore(path);
    }

    /** Watches plug-ins. A folder that contains the working folder also has results, so only its code counts. */
    public void loads(List<Path> plugins) {
        for (Path plugin : plugins) {
            Path top = plugin.toAbsolutePath();
            Optional<PlugInSources> sources = PlugInSources.of(top);
            if (sources.isPresent()) {
                uses(sources.get().top(), sources.get()::has);
                continue;
            }
            boolean isWhole = !Path.of("").toAbsolutePath().startsWith(top.normalize());
            uses(
                    top,
                    file -> isWhole
                            || Files.isDirectory(file)
                            || file.startsWith(top.resolve("META-INF"))
                            || file.toString().endsWith(".class")
                            || file.toString().endsWith(".java")
                            || (file.toString().endsWith(".jar") && top.equals(file.getParent())));
        }
    }

    /** Watches the files of a program: those that its command names, and those that are listed. */
    public void starts(ProgramOptions program) {
        ProgramFiles.name(program, this::uses);
    }

    /** Code is read for as long as it runs, so even a save with the same content cancels the pass. */
    private void uses(Path code, Predicate<Path> wanted) {
        files.add(code, wanted);
        files.keepsReading(code);
    }

    /** Reads the scenario that an argument names. It is watched, and so is each file that is looked for on its behalf. */
    public GivenScenario scenario(String word) {
        files.add(Path.of(word), any -> false);
        Path found = Library.find(word);
        files.add(found, any -> false);
        if (Files.notExists(found)
                && files.files().contains(found.toAbsolutePath().normalize())) {
            throw new InputException(word + " no longer exists; save it under that name to run it again");
        }
        return GivenScenario.named(word).finding(this::noting);
    }

    private ScenarioFiles noting(ScenarioFiles source) {
        return (name, kind) -> {
            Path path = source.locate(name, kind);
            if (kind != ScenarioFiles.Kind.PROGRAM) {
                files.add(path, any -> false);
            }
            return path;
        };
    }

    /**
     * Says that the files have been read. From now on, a save with the same content does not cancel the pass; before, it
     * does, because the work may have seen half of the file. Plug-ins and programs are read until the pass ends.
     */
    public void hasRead() {
        files.hasRead();
    }

    /** Returns what stops the work, after a save as after Ctrl-C: give it the action with {@link Interruption#stopping}. */
    public Interruption interruption() {
        return interruption;
    }

    /**
     * Runs work that Ctrl-C stops, and under {@code --watch} a save too. Returns its exit status.
     *
     * @param pass empty without {@code --watch}
     * @param answer as for {@link Interruption#during}
     */
    public static int interruptible(
            Optional<Pass> pass, CommandSpec command, String answer, Interruption.Work<RuntimeException> work) {
        return pass.isPresent() ? work.run(pass.get().interruption) : Interruption.during(command, answer, work);
    }

    /** Returns true once its answer is no longer wanted. What the command prints from then on is dropped. */
    public boolean isCancelled() {
        return interruption.isAsked();
    }

    /** Ends the work if it is cancelled. */
    public void check() {
        if (isCancelled()) {
            throw new CancellationException();
        }
    }

    /** Says that the answer is printed next, so a later save does not count as cancelling it. Ends cancelled work. */
    public void answers() {
        check();
        hasAnswered = true;
    }

    boolean hasAnswered() {
        return hasAnswered;
    }

    /**
     * Does a step on another thread, and leaves it behind if the pass is cancelled meanwhile. The step should then end soon,
     * and must not write files.
     */
    public <T> T await(Supplier<T> step) {
        check();
        CompletableFuture<T> result = CompletableFuture.supplyAsync(
                step, work -> Thread.ofPlatform().daemon().name("step").start(work));
        while (!result.isDone() && !isCancelled()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        check();
        try {
            return result.join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw failed.getCause() instanceof RuntimeException problem ? problem : failed;
        }
    }

    /** Returns the time since it began. */
    public long elapsedNanos() {
        return System.nanoTime() - beganNanos;
    }
}
