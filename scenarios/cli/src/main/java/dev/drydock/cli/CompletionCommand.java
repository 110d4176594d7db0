package dev.drydock.cli;

import dev.drydock.cli.completion.Shell;
import dev.drydock.cli.terminal.Exit;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a completion script. */
@Command(
        name = "completion",
        header = "Print a completion script for bash, zsh or fish.",
        description = {
            "",
            "The script completes commands, options and file names. It also completes the names of"
                    + " ready-made scenarios, policies and measures."
        },
        exitCodeList = {Exit.SUCCESS},
        footer = {
            "  # enable completion in the current shell",
            "  source <(drydock completion bash)",
            "  source <(drydock completion zsh)",
            "  drydock completion fish | source",
            "  # enable completion in every new shell",
            "  drydock completion bash > ~/.local/share/bash-completion/completions/drydock",
            "  drydock completion fish > ~/.config/fish/completions/drydock.fish",
            "  echo 'source <(drydock completion zsh)' >> ~/.zshrc"
        })
final class CompletionCommand implements Callable<Integer> {
    @Parameters(paramLabel = "SHELL", description = "Shell to generate the script for: bash, zsh or fish.")
    private Shell shell;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        // A start creates only the command that is typed.
        out.print(shell.script(Drydock.commandLine().getCommandSpec()));
        out.flush();
        return Exit.OK;
    }
}
