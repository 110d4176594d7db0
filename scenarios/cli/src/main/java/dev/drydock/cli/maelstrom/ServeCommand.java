package dev.drydock.cli.maelstrom;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.OwnStatuses;
import dev.drydock.scenario.program.ProgramProvider;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** Says what takes the place of Maelstrom's web server. */
@Command(
        name = "serve",
        header = "Show where to find the results (no server is needed).",
        exitCodeList = {Statuses.INVALID_HELP},
        footer = {"  drydock maelstrom serve"})
final class ServeCommand implements Callable<Integer>, OwnStatuses {
    @Unmatched
    List<String> ofTheServer;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Console.note(spec.commandLine(), """
                drydock: there is no server to start. Each test has a folder in runs.
                For the results of the latest, open this file in a browser:
                  runs/latest/report.html
                To step through its messages:
                  drydock play runs/latest\s""" + ProgramProvider.CONSENT);
        return ofError(Exit.WRONG_INPUT);
    }

    @Override
    public int ofError(int usual) {
        return Statuses.ofError(usual);
    }
}
