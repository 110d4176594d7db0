package dev.drydock.regression.turns;

import dev.drydock.regression.Build;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Separate program that takes part in one round: a class that calls {@link dev.drydock.turns.Turns#join}. */
public final class JavaProcess implements Participant {
    private final Build build;
    private final List<String> command;
    private final Map<String, String> environment;
    private final ProcessOutput transcript;
    private ChildProcess child;

    /**
     * @param classes folder that {@link TurnsClasses} were copied to
     * @param jvmArguments options of the JVM
     * @param words the main class and its arguments
     * @param environment from {@link TurnTaking} for this side
     */
    public JavaProcess(
            Build build,
            Path classes,
            List<String> jvmArguments,
            List<String> words,
            Map<String, String> environment,
            ProcessOutput transcript) {
        this.build = build;
        this.command = new ArrayList<>(List.of(BenchmarkJava.own().program()));
        command.addAll(jvmArguments);
        command.addAll(List.of("-cp", TurnsClasses.classPath(classes, build)));
        command.addAll(words);
        this.environment = environment;
        this.transcript = transcript;
    }

    @Override
    public String name() {
        return build.name();
    }

    @Override
    public CompletableFuture<Optional<String>> start() {
        try {
            child = ChildProcess.start(name(), command, environment, transcript);
        } catch (IOException e) {
            return CompletableFuture.completedFuture(Optional.of("cannot start Java: " + e.getMessage()));
        }
        return child.end()
                .thenApply(status -> status == 0 ? Optional.empty() : Optional.of("ended with status " + status));
    }

    @Override
    public void kill() {
        if (child != null) {
            child.kill();
        }
    }

    @Override
    public List<String> lastLines() {
        return child == null ? List.of() : child.lastLines();
    }
}
