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
        header = "Print the JSON Schema for scenario files or for a command's --json output.",
        description = {
            "",
            "To get completion and validation in VS Code (with Red Hat's YAML extension) and other editors, start"
                    + " your scenario file with this line:",
            "",
            "  # yaml-language-server: $schema=drydock.schema.json",
            "",
            "In JetBrains IDEs, use this line instead:",
            "",
            "  # $schema: drydock.schema.json"
        },
        exitCodeList = {Exit.SUCCESS},
        footer = {
            "  # save the schema for scenario files",
            "  drydock schema > drydock.schema.json",
            "  # print the schema for the output of drydock run --json",
            "  drydock schema run"
        })
final class SchemaCommand implements Callable<Integer> {
    @Parameters(
            arity = "0..1",
            paramLabel = "COMMAND",
            completionCandidates = OutputSchemas.Commands.class,
            description = "Print the schema for the JSON output of this command (for example, 'run'). If you omit"
                    + " the command, the schema for scenario files is printed.")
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
