package dev.drydock.cli.manifest;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.manifest.scenario.ImportedScenario;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.NewFiles;
import dev.drydock.report.json.JsonTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows how Compose files and Kubernetes manifests are interpreted. */
@Command(
        name = "import",
        header = "Show how Drydock reads Compose files, Swarm stacks or Kubernetes manifests.",
        description = {
            "",
            "Lists what the simulator uses from the files, what it interprets differently, what it ignores,"
                    + " and all errors. Several Compose files are merged, as with 'docker compose -f a -f b'."
        },
        exitCodeList = {Exit.SUCCESS},
        footer = {
            "  drydock import docker-compose.yml",
            "  # merged files, a profile and a variable",
            "  drydock import compose.yaml prod.yaml --profile metrics --env TAG=1.2",
            "  # write a scenario that runs the files",
            "  drydock import k8s/*.yaml --scenario shop.yaml"
        })
public final class ImportCommand implements Callable<Integer> {
    @Parameters(arity = "1..*", paramLabel = "FILE", description = "Files that belong together.")
    private List<Path> files = new ArrayList<>();

    @Mixin
    private ManifestOptions compose;

    @Option(names = "--scenario", paramLabel = "OUT.yaml", description = "Write a scenario that refers to the files.")
    private Path scenario;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        ImportOptions options = compose.chosen();
        Imported imported = Manifests.read(files, options);
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        if (json) {
            out.print(JsonTree.text(ImportJson.of(imported)) + "\n");
        } else {
            if (imported.isAccepted() || !imported.workloads().isEmpty()) {
                out.print(ImportText.of(imported, files, Console.style(spec.commandLine())));
            }
            imported.errors()
                    .forEach(each ->
                            err.println(spec.commandLine().getColorScheme().errorText(each.headline())));
        }
        out.flush();
        err.flush();
        if (!imported.isAccepted()) {
            return Exit.WRONG_INPUT;
        }
        if (scenario != null) {
            if (imported.workloads().isEmpty()) {
                throw new InputException("cannot write a scenario: the files must contain a workload to run");
            }
            write(ImportedScenario.text(imported, files, scenario, options));
            err.println("wrote " + scenario);
            err.flush();
        }
        return Exit.OK;
    }

    private void write(String text) {
        try {
            NewFiles.file(scenario, text);
        } catch (FileAlreadyExistsException e) {
            throw new InputException(scenario + " already exists; choose another name with --scenario");
        } catch (IOException e) {
            throw new InputException(scenario + " cannot be written: " + e.getMessage());
        }
    }
}
