package dev.drydock.cli.manifest;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.imports.ImportChoices;
import dev.drydock.imports.Importer;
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
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows how the files of a user are interpreted, and writes a scenario from them. */
@Command(
        name = "import",
        header = "Create a scenario from proxy configs, traces, Compose files or manifests.",
        description = {
            "",
            "Reads HAProxy, nginx and Envoy configurations, traces (OTLP or Jaeger JSON),"
                    + " histograms and logs. The command can also read Compose files, Swarm stacks or"
                    + " Kubernetes manifests. The output lists which settings were used, guessed or ignored."
                    + " Multiple Compose files are merged in the same way that Docker Compose merges them."
        },
        exitCodeList = {Exit.SUCCESS},
        footer = {
            "  drydock import haproxy.cfg traces.json --sampling 1%% --scenario shop.yaml",
            "  drydock import nginx.conf latency.prom --rate 200/s --set servers.cores=8",
            "  drydock import docker-compose.yml",
            "  # merge two files, enable a profile and set a variable",
            "  drydock import compose.yaml prod.yaml --profile metrics --env TAG=1.2",
            "  # create a scenario from Kubernetes manifests",
            "  drydock import k8s/*.yaml --scenario shop.yaml"
        })
public final class ImportCommand implements Callable<Integer> {
    @Parameters(arity = "1..*", paramLabel = "FILE", description = "Files to import together.")
    private List<Path> files = new ArrayList<>();

    @Mixin
    private ManifestOptions compose;

    @Option(names = "--scenario", paramLabel = "OUT.yaml", description = "Write a ready-to-run scenario to this file.")
    private Path scenario;

    @Option(
            names = "--sampling",
            paramLabel = "SHARE",
            description = "Percentage of requests that were traced, such as 1%%.")
    private String sampling;

    @Option(
            names = "--rate",
            paramLabel = "[SERVICE=]N/s",
            description = "Incoming request rate at the time the latency was measured; may be repeated.")
    private List<String> rates = new ArrayList<>();

    @Option(
            names = "--unit",
            paramLabel = "UNIT",
            completionCandidates = Units.class,
            description = "Latency unit for files that do not specify one: s, ms, us or ns.")
    private String unit;

    @Option(
            names = "--join",
            paramLabel = "SERVICE=NAME",
            description = "Specify which measurements belong to a service; may be repeated. NAME is either a"
                    + " latency file or the name of the service in the traces. By default, services with"
                    + " similar names are matched automatically.")
    private List<String> joins = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Override a value that Drydock guessed, such as api.servers.cores=8; may be repeated.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--only",
            paramLabel = "SERVICE",
            split = ",",
            description =
                    "Import only the specified services and any services connected to them in the call" + " graph.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Spec
    private CommandSpec spec;

    static final class Units implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ImportChoices.UNITS.iterator();
        }
    }

    @Override
    public Integer call() {
        ImportChoices choices = new ImportChoices(
                Optional.ofNullable(sampling),
                rates,
                joins,
                settings,
                compose.environment(),
                only,
                Optional.ofNullable(unit));
        return files.stream().anyMatch(file -> Importer.formatOf(file).isPresent())
                ? setup(choices)
                : manifests(choices);
    }

    private int setup(ImportChoices choices) {
        refuse("Compose files", "--profile");
        SetupJson setup = SetupJson.of(Importer.read(files, choices));
        if (scenario != null) {
            write(setup.scenario());
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(
                json
                        ? JsonTree.text(setup) + "\n"
                        : SetupText.of(setup, Optional.ofNullable(scenario), Console.style(spec.commandLine())));
        out.flush();
        return Exit.OK;
    }

    private void refuse(String appliesTo, String... options) {
        for (String option : options) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new InputException(option + " applies only to " + appliesTo + ": remove it");
            }
        }
    }

    private int manifests(ImportChoices choices) {
        ImportOptions options = compose.chosen();
        Imported imported = Manifests.read(files, options);
        if (imported.isAccepted()) {
            if (((scenario != null && imported.workloads().isEmpty())
                            || !choices.only().isEmpty()
                            || !choices.rates().isEmpty())
                    && files.stream().allMatch(Importer::hasMesh)) {
                return setup(choices);
            }
            refuse("proxies, traces and latency", "--sampling", "--rate", "--unit", "--join", "--set", "--only");
        } else {
            files.stream()
                    .filter(file -> imported.errors().stream()
                            .anyMatch(each -> each.file().equals(file.toString())))
                    .forEach(Importer::refuseUnknown);
        }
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
