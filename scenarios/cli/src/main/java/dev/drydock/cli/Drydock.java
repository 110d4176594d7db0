package dev.drydock.cli;

import dev.drydock.cli.junit.JunitOption;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.FullOption;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.cli.terminal.OwnStatuses;
import dev.drydock.cli.terminal.StandardOutput;
import dev.drydock.cli.terminal.StopsImmediately;
import dev.drydock.cli.terminal.Version;
import dev.drydock.scenario.run.TooLittleMemory;
import dev.drydock.scenario.text.Mistakes;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** Entry point of the command line. */
@Command(
        name = "drydock",
        header = "Simulate and benchmark consensus protocols and load balancing.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        synopsisSubcommandLabel = "COMMAND",
        sortOptions = false,
        parameterListHeading = "%nArguments:%n",
        optionListHeading = "%nOptions:%n",
        commandListHeading = "%nCommands:%n",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:success; all expectations were met",
            "1:an expectation, an invariant or a check failed",
            Exit.STOPPED
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  # list the ready-made scenarios",
            "  drydock list scenarios",
            "  # run one of them, or your own file",
            "  drydock run leader-crash-five-regions",
            "  drydock run my.yaml --trials 100 --set nodes.raft.preVote=false",
            "  # which balancing policy is best, and is the difference significant?",
            "  drydock compare power-of-two-choices",
            "  # help for a command",
            "  drydock help run"
        })
public final class Drydock implements Runnable {
    private static final String ABOUT =
            "You describe a cluster, its load and its faults in one scenario file. Drydock runs it"
                    + " many times in a deterministic simulator and reports what happened, with confidence intervals.";

    @Mixin
    FullOption full;

    @Spec
    private CommandSpec spec;

    /** Runs a command line and ends the process with its exit status. */
    public static void main(String[] arguments) {
        int status = Exit.FAULT;
        try {
            QuickStart.configure(arguments);
            StandardOutput output = StandardOutput.install();
            int result = execute(arguments);
            System.out.flush();
            status = output.exitStatus(result, System.err);
        } catch (OutOfMemoryError e) {
            status = Exit.ENVIRONMENT;
            System.err.println("drydock: " + new TooLittleMemory("this", e).getMessage());
        } catch (NoClassDefFoundError | ClassFormatError | VerifyError | IncompatibleClassChangeError e) {
            status = Exit.ENVIRONMENT;
            System.err.println("drydock: a jar is missing, damaged or of another version (" + e
                    + "): install Drydock again, or rebuild the plug-in if you use one");
        } catch (RuntimeException | Error e) {
            System.err.println("drydock: internal error in Drydock or a plug-in; please report this output");
            e.printStackTrace(System.err);
        } finally {
            // Even if the message could not be printed: Java's own status would be that of a failed check.
            // Without System.exit, threads that still work can finish.
            if (status != Exit.OK) {
                System.exit(status);
            }
        }
    }

    private static int execute(String... arguments) {
        QuickStart start = QuickStart.preloadFor(arguments);
        CommandLine commandLine = commandLineFor(arguments);
        start.awaitKeys();
        // An argument such as @options names a file with arguments, except after bench, where the benchmark JVMs
        // read it.
        commandLine.setExpandAtFiles(arguments.length == 0 || !arguments[0].equals("bench"));
        return commandLine.execute(arguments);
    }

    /** Returns the whole command line, with all commands; tests redirect its streams. */
    public static CommandLine commandLine() {
        return commandLine(Commands.NAMES);
    }

    /** Returns the command line with only the commands that these arguments need, which is much quicker to create. */
    public static CommandLine commandLineFor(String... arguments) {
        return commandLine(Commands.neededFor(arguments));
    }

    /** Returns the command line with only these commands. */
    static CommandLine commandLine(List<String> commands) {
        CommandLine commandLine = new CommandLine(new Drydock());
        for (String name : commands) {
            commandLine.addSubcommand(name, Commands.create(name));
        }
        if (commands.size() > 1) {
            addHelp(commandLine);
        }
        // Not in the annotation: each command would read the version while it is created.
        provideVersion(commandLine, new Version());
        // Not in the annotation: commands without a description would inherit it.
        commandLine.getCommandSpec().usageMessage().description("", ABOUT);
        HelpPage.install(commandLine, Console.helpWidth());
        commandLine
                .setColorScheme(CommandLine.Help.defaultColorScheme(Console.ansi()))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setAbbreviatedOptionsAllowed(false)
                .setParameterExceptionHandler((problem, arguments) -> statusOf(
                        problem.getCommandLine(), new WrongArguments().handleParseException(problem, arguments)))
                .setExecutionExceptionHandler(Drydock::handle)
                .setExecutionStrategy(Drydock::run);
        return commandLine;
    }

    private static void addHelp(CommandLine commandLine) {
        CommandLine help = new CommandLine(new CommandLine.HelpCommand());
        commandLine.addSubcommand(help);
        help.getCommandSpec()
                .usageMessage()
                .header("Show help for a command.")
                .description(new String[0])
                .exitCodeListHeading("")
                .exitCodeList(Map.of())
                .footer("  drydock help run");
    }

    private static void provideVersion(CommandLine command, Version version) {
        command.getCommandSpec().versionProvider(version);
        for (CommandLine each : command.getSubcommands().values()) {
            provideVersion(each, version);
        }
    }

    private static int run(CommandLine.ParseResult parsed) {
        Console.countRows(parsed.commandSpec().commandLine());
        CommandLine command = parsed.asCommandLineList().getLast();
        if (!(command.getCommand() instanceof StopsImmediately ends)) {
            return new CommandLine.RunLast().execute(parsed);
        }
        try (Interruption interruption = new Interruption(command.getErr(), ends.stopMessage())) {
            return interruption.exitStatus(new CommandLine.RunLast().execute(parsed));
        }
    }

    /** Prints the help page, because no command was given. */
    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    private static int handle(Exception thrown, CommandLine commandLine, CommandLine.ParseResult parsed) {
        PrintWriter err = commandLine.getErr();
        if (System.getenv("DRYDOCK_DEBUG") != null) {
            thrown.printStackTrace(err);
        }
        Problem problem = Problem.of(thrown);
        if (problem.isWhole()) {
            err.print(thrown instanceof Mistakes ? Console.located(problem.text()) : problem.text());
        } else {
            err.println(commandLine.getColorScheme().errorText(Console.error(problem.text())));
        }
        err.flush();
        JunitOption.problem(commandLine, problem.text());
        return statusOf(commandLine, problem.exitStatus());
    }

    private static int statusOf(CommandLine failed, int usual) {
        return failed.getCommand() instanceof OwnStatuses own ? own.ofError(usual) : usual;
    }
}
