package dev.drydock.cli.run;

import dev.drydock.cli.terminal.Console;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.run.RunPrograms;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.TrialEngine;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** Options that say where trials are simulated. They do not affect the results. */
final class EngineOptions {
    enum Engine {
        LOCAL,
        SPARK;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description = "Simulation engine: 'local' or 'spark'. The 'spark' engine uses the Apache Spark"
                    + " installation in SPARK_HOME. Both engines give the same results. Default: local.")
    private Engine engine;

    @Option(
            names = "--master",
            paramLabel = "URL",
            description = "Spark master URL, such as spark://HOST:7077 or local[*]. Default: the URL in your"
                    + " Spark configuration.")
    private String master;

    /**
     * Rejects options that would have no effect.
     *
     * @param localOnly an option that was given and only applies to this machine, such as {@code --trial}
     */
    void check(Optional<String> localOnly) {
        if (master != null && !isSpark()) {
            throw new InputException("--master only applies to Spark: add --engine spark, or remove --master");
        }
        if (isSpark() && localOnly.isPresent()) {
            throw new InputException(localOnly.get() + " does not apply to Spark: remove it, or use --engine local");
        }
    }

    boolean isSpark() {
        return engine == null ? SparkLoader.isSubmitted() : engine == Engine.SPARK;
    }

    /**
     * Returns the engine for a run, which the caller must close; empty to simulate on this machine's threads.
     *
     * @param notes takes sentences for the user, from any thread
     * @throws dev.drydock.protocol.EnvironmentException if Spark is missing
     */
    Optional<TrialEngine> open(ScenarioRun run, Consumer<String> notes) {
        if (!isSpark()) {
            return Optional.empty();
        }
        if (!RunPrograms.of(run.loaded().variants()).isEmpty()) {
            throw new InputException("programs run only on this machine, not on Spark: use --engine local, or split"
                    + " the run with --shard");
        }
        // A progress bar may be on the line.
        String clear = Console.showsProgress() ? "\r\u001b[K" : "";
        return Optional.of(new SparkLoader(System.getenv())
                .open(run, Optional.ofNullable(master), note -> notes.accept(clear + note)));
    }
}
