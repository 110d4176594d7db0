package dev.drydock.cli.junit;

import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.output.OutputKind;
import dev.drydock.cli.terminal.Console;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The option {@code --junit}. A command writes the file once it has its results. If the command ends with a problem
 * instead, {@link #problem} writes the file with that problem, so that a CI system shows it and never an older result.
 */
public final class JunitOption {
    private static final String NAME = "--junit";

    private final Instant started = Instant.now();

    @Option(names = NAME, paramLabel = "FILE", description = "Also write the results as JUnit XML for CI systems.")
    private Path file;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    public boolean isGiven() {
        return file != null;
    }

    /**
     * Creates the file's folder and checks that the file can be written, so that a long run does not end with an error.
     *
     * @throws InputException if it contains something else, such as a scenario that was named by mistake
     * @throws EnvironmentException if it cannot be written
     */
    public void check() {
        if (file != null) {
            OutputFile.of(OutputKind.JUNIT, file, spec.commandLine()).prepared();
        }
    }

    /**
     * Writes the results, if the option was given.
     *
     * @throws EnvironmentException if the file cannot be written
     */
    public void write(Supplier<TestSuite> results) {
        if (file != null) {
            write(OutputFile.of(OutputKind.JUNIT, file, spec.commandLine()), results.get(), started);
        }
    }

    private static void write(OutputFile file, TestSuite suite, Instant started) {
        file.write(out -> JunitXml.write(suite, started, Duration.between(started, Instant.now()), out));
    }

    /** Writes the problem that ended a running command, if it has this option. */
    public static void problem(CommandLine command, String text) {
        problem(command, command.getParseResult().originalArgs(), text);
    }

    /**
     * Writes the problem that ended a command, if the command line has this option, which may be invalid otherwise.
     *
     * @param arguments as typed
     * @param text the message for the user
     */
    public static void problem(CommandLine command, List<String> arguments, String text) {
        if (command.getCommandSpec().findOption(NAME) == null) {
            return;
        }
        named(arguments).ifPresent(file -> {
            String name =
                    "drydock " + arguments.stream().map(CommandLineText::quoted).collect(Collectors.joining(" "));
            String message = text.lines().findFirst().orElse("");
            try {
                write(
                        OutputFile.of(OutputKind.JUNIT, file, command).prepared(),
                        new TestSuite(
                                name,
                                "drydock." + command.getCommandName(),
                                List.of(TestCase.error(name, message, text.strip()))),
                        Instant.now());
            } catch (InputException | EnvironmentException e) {
                if (!text.contains(e.getMessage())) {
                    Console.warn(command, e.getMessage());
                }
            }
        });
    }

    /** Returns the words of a command line without this option. */
    public static List<String> without(List<String> arguments) {
        List<String> others = new ArrayList<>(arguments);
        int separate = others.indexOf(NAME);
        if (separate >= 0) {
            others.subList(separate, Math.min(separate + 2, others.size())).clear();
        }
        others.removeIf(word -> word.startsWith(NAME + "="));
        return others;
    }

    private static Optional<Path> named(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            boolean separate = word.equals(NAME)
                    && i + 1 < arguments.size()
                    && !arguments.get(i + 1).startsWith("-");
            if (separate || word.startsWith(NAME + "=")) {
                try {
                    return Optional.of(Path.of(separate ? arguments.get(i + 1) : word.substring(NAME.length() + 1)));
                } catch (InvalidPathException e) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }
}
