package dev.drydock.cli;

import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.report.text.PrettyJson;
import dev.drydock.scenario.keys.ScenarioKeys;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the JSON Schema of scenario files, or of what a command prints. */
@Command(
        name = "schema",
        header = "Print the JSON Schema of scenario files, or of a command's --json.",
        description = {
            "",
            "VS Code, with Red Hat's YAML extension, and other editors complete and check scenario files that start"
                    + " with this line:",
            "",
            "  # yaml-language-server: $schema=drydock.schema.json",
            "",
            "Editors of JetBrains need this one:",
            "",
            "  # $schema: drydock.schema.json"
        },
        exitCodeList = {Exit.SUCCESS},
        footer = {
            "  # of scenario files",
            "  drydock schema > drydock.schema.json",
            "  # of what drydock run --json prints",
            "  drydock schema run"
        })
final class SchemaCommand implements Callable<Integer> {
    @Parameters(
            arity = "0..1",
            paramLabel = "COMMAND",
            completionCandidates = OutputSchemas.Commands.class,
            description = "Command whose --json to describe, such as run. Default: none; describes scenario files.")
    private String command;

    @Mixin
    private ScenarioOptions scenario;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        out.println(
                PrettyJson.of(command == null ? ScenarioKeys.schema(scenario.protocols()) : OutputSchemas.of(command)));
        out.flush();
        return Exit.OK;
    }
}
