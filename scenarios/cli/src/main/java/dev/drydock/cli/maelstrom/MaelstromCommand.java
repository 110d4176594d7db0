package dev.drydock.cli.maelstrom;

import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.OwnStatuses;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Has Maelstrom's commands. */
@Command(
        name = "maelstrom",
        header = "Test a program that was written for Maelstrom.",
        description = {"", "Put 'drydock' in front of a Maelstrom command to run the same test in virtual time."},
        subcommands = {TestCommand.class, ServeCommand.class},
        exitCodeList = {Exit.SUCCESS, Statuses.INVALID_HELP},
        footer = {"  drydock maelstrom test -w echo --bin ./echo --node-count 1 --time-limit 10"})
public final class MaelstromCommand implements Callable<Integer>, OwnStatuses {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        throw new ParameterException(
                spec.commandLine(), "maelstrom needs a command, as in: drydock maelstrom test -w echo --bin ./echo");
    }

    @Override
    public int ofError(int usual) {
        return Statuses.ofError(usual);
    }
}
