package dev.drydock.cli.terminal;

import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The option of every command that turns off the short form of its result. */
public final class FullOption {
    private static final String NAME = "--full";

    @Option(
            names = NAME,
            scope = ScopeType.INHERIT,
            description = "Show the full output, even if it does not fit on one screen.")
    boolean full;

    public static boolean isGiven(CommandLine command) {
        OptionSpec option = command.getCommandSpec().findOption(NAME);
        return option != null && Boolean.TRUE.equals(option.getValue());
    }
}
