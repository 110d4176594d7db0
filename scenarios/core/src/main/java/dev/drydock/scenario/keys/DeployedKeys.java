package dev.drydock.scenario.keys;

import static dev.drydock.scenario.form.DeferredForm.deferred;

import dev.drydock.manifest.Finding;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Imported.Origin;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.scenario.ContainerValues;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.Deployed.Asked;
import dev.drydock.scenario.Deployed.Chosen;
import dev.drydock.scenario.Deployed.What;
import dev.drydock.scenario.DeployedFiles;
import dev.drydock.scenario.DeployedFiles.Named;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.MapForm;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.OneOrMoreForm;
import dev.drydock.scenario.form.RecordForm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The keys under {@code nodes} about containers. They are described here rather than on a record, because orchestrators are
 * plug-ins and the files that they name are read together.
 */
final class DeployedKeys {
    private DeployedKeys() {}

    static void addTo(RecordForm.Builder<Nodes> form, Protocols protocols) {
        form.optional(
                        "compose",
                        new OneOrMoreForm<>(new FileForm("a Compose file")),
                        "Compose files or stacks, merged in this order, whose services run in containers.",
                        "docker-compose.yml",
                        nodes -> files(nodes, Origin.COMPOSE))
                .optional(
                        "kubernetes",
                        new OneOrMoreForm<>(new FileForm("a file of manifests")),
                        "Kubernetes manifests whose workloads run in containers.",
                        "[deployment.yaml, service.yaml]",
                        nodes -> files(nodes, Origin.KUBERNETES))
                .key(
                        "profiles",
                        new ListForm<>(Forms.TEXT, true),
                        List.of(),
                        "Active profiles of the Compose files.",
                        nodes -> options(nodes).profiles())
                .key(
                        "env",
                        new MapForm<>("names of variables", Forms.TEXT),
                        Map.of(),
                        "Variables for the Compose files.",
                        nodes -> options(nodes).variables())
                .key(
                        "containers",
                        new MapForm<>("names of workloads", deferred(() -> ContainerKeys.FORM)),
                        Map.of(),
                        "Properties of workloads, by name, that manifests do not contain; or whole workloads.",
                        nodes -> nodes.deployed().map(Deployed::values).orElse(Map.of()))
                .optional(
                        "orchestrator",
                        deferred(() -> new OneOrMoreForm<>(OrchestratorKeys.form(protocols))),
                        "What decides which container runs where; `drydock list orchestrators` lists all."
                                + " A list runs one variant for each.",
                        "swarm",
                        nodes -> nodes.deployed().map(Deployed::orchestrators))
                .key(
                        "changes",
                        new ListForm<>(deferred(() -> ChangeKeys.FORM), false),
                        List.of(),
                        "Changes that operators request from the orchestrator.",
                        nodes -> nodes.deployed().map(Deployed::changes).orElse(List.of()));
    }

    private static Optional<List<Named>> files(Nodes nodes, Origin origin) {
        return nodes.deployed()
                .flatMap(Deployed::files)
                .filter(files -> files.origin() == origin)
                .map(DeployedFiles::files);
    }

    private static ImportOptions options(Nodes nodes) {
        return nodes.deployed()
                .flatMap(Deployed::files)
                .map(DeployedFiles::options)
                .orElse(ImportOptions.DEFAULT);
    }

    /** @throws IllegalArgumentException with a sentence for the user */
    static Optional<Deployed> deployed(MapOf map) {
        Optional<List<Named>> compose = map.maybe("compose");
        Optional<List<Named>> kubernetes = map.maybe("kubernetes");
        if (compose.isPresent() && kubernetes.isPresent()) {
            throw new IllegalArgumentException("give compose: or kubernetes:, not both");
        }
        ImportOptions options = new ImportOptions(map.the("profiles"), map.the("env"));
        Optional<DeployedFiles> files = compose.map(named -> read(Origin.COMPOSE, named, options))
                .or(() -> kubernetes.map(named -> read(Origin.KUBERNETES, named, options)));
        Map<String, ContainerValues> values = map.the("containers");
        List<Asked> changes = map.<List<Asked>>the("changes").stream()
                .map(asked -> read(asked, files, options))
                .toList();
        Optional<List<Chosen>> orchestrators = map.maybe("orchestrator");
        if (files.isEmpty() && values.isEmpty()) {
            if (orchestrators.isPresent() || !changes.isEmpty()) {
                throw new IllegalArgumentException(
                        "an orchestrator and changes need containers: give compose:, kubernetes: or containers:");
            }
            return Optional.empty();
        }
        return Optional.of(new Deployed(
                files,
                orchestrators.orElseThrow(() -> new IllegalArgumentException(
                        "the key 'orchestrator' is missing: it decides which container runs where, such as"
                                + " swarm")),
                values,
                changes));
    }

    /** Reads the files of a new revision, if there are any, in the same way as those that are deployed. */
    private static Asked read(Asked asked, Optional<DeployedFiles> deployed, ImportOptions options) {
        if (!(asked.what() instanceof What.Update update) || update.to().isEmpty()) {
            return asked;
        }
        if (deployed.isEmpty()) {
            throw new IllegalArgumentException("changes: 'to' needs the deployed files in compose: or kubernetes:;"
                    + " without them, give the difference in 'with'");
        }
        DeployedFiles to = read(deployed.get().origin(), update.to().get().files(), options);
        return new Asked(asked.at(), new What.Update(update.workload(), update.with(), Optional.of(to)));
    }

    private static DeployedFiles read(Origin origin, List<Named> named, ImportOptions options) {
        Imported imported = Manifests.read(
                DeployedFiles.names(named), options, named.getFirst().source());
        for (Finding finding : imported.findings()) {
            if (finding.kind() == Finding.Kind.ERROR) {
                String where = finding.line() > 0 ? ", line " + finding.line() + ", column " + finding.column() : "";
                String path = finding.path().isEmpty() ? "" : finding.path() + ": ";
                throw new IllegalArgumentException(
                        Path.of(finding.file()).getFileName() + where + ": " + path + finding.text());
            }
        }
        if (imported.origin() != origin) {
            throw new IllegalArgumentException(
                    origin == Origin.COMPOSE
                            ? "the files of compose: are Kubernetes manifests: use kubernetes: instead"
                            : "the file of kubernetes: is a Compose file: use compose: instead");
        }
        return new DeployedFiles(origin, named, options, imported);
    }
}
