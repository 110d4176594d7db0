package dev.drydock.manifest.place;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Omission;
import dev.drydock.manifest.Target;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.manifest.lint.QuorumGroups;
import dev.drydock.manifest.lint.Swarms;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.swarm.SwarmPlacement;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.Deployed.Chosen;
import dev.drydock.scenario.DeployedFiles;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Shards;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.keys.MachineText;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.RememberingFiles;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Containers to place, and the policies that place them.
 *
 * @param name for tables
 * @param arguments its files as a command line names them
 * @param cases one for each policy or orchestrator
 * @param lacking workloads without stated CPU and memory needs
 * @param needs keys with which the input would state them
 * @param isForOneMachine whether these are Compose files that {@code docker compose} runs on one machine
 * @param omissions what is not simulated in its Compose files or manifests
 * @param imported the content of its files; empty for a scenario
 */
public record PlaceInput(
        String name,
        String arguments,
        List<Case> cases,
        List<String> lacking,
        String needs,
        boolean isForOneMachine,
        List<Omission> omissions,
        Optional<Imported> imported) {
    private static final String REQUESTS = "resources.requests";
    private static final String SCENARIO_NEEDS = "cpu and memory under nodes.containers";

    private static final Pattern SCENARIO = Pattern.compile("(?m)^['\"]?(scenario|nodes)['\"]?\\s*:");

    /** Creates the input of a scenario. */
    public PlaceInput(
            String name,
            String arguments,
            List<Case> cases,
            List<String> lacking,
            String needs,
            boolean isForOneMachine,
            List<Omission> omissions) {
        this(name, arguments, cases, lacking, needs, isForOneMachine, omissions, Optional.empty());
    }

    /**
     * A deployment under one orchestrator or policy.
     *
     * @param limitsAsRequests workloads whose limits count as requests
     */
    public record Case(
            Chosen chosen, DeploymentSpec deployment, List<String> limitsAsRequests, Optional<DeployedFiles> files) {
        /** Returns the groups that lint recognises, and then the named ones. */
        List<List<String>> groups(List<String> named) {
            DeployedFiles read = files.orElse(DeployedFiles.unread(List.of()));
            List<ScenarioText> texts = read.files().stream()
                    .map(file -> file.source().manifest(Path.of(file.name()), Manifests.LARGEST_BYTES))
                    .toList();
            return Stream.concat(
                            QuorumGroups.in(deployment.workloads(), read.origin(), texts),
                            named.stream().map(List::of))
                    .toList();
        }
    }

    /** Reads Compose files and manifests, which form one input, and scenarios, each of which is another. */
    public static List<PlaceInput> read(List<Path> files, PlaceChoices choices, Protocols protocols) {
        Optional<String> orchestrators = choices.policies().isEmpty()
                ? Optional.empty()
                : Optional.of(orchestrators(choices.policies(), protocols));
        List<PlaceInput> inputs = new ArrayList<>();
        List<Path> manifests = new ArrayList<>();
        for (Path file : files) {
            ScenarioText text = ScenarioText.read(file, Manifests.LARGEST_BYTES);
            if (SCENARIO.matcher(text.text()).find()) {
                if (!choices.reading().equals(ImportOptions.DEFAULT)) {
                    throw new InputException("--env and --profile need Compose files, but " + file
                            + " is a scenario: set its nodes.env and nodes.profiles instead");
                }
                inputs.add(ofScenario(text, choices.machines(), orchestrators, protocols));
            } else {
                manifests.add(file);
            }
        }
        if (!manifests.isEmpty()) {
            inputs.add(
                    0,
                    ofFiles(
                            manifests,
                            choices.reading(),
                            choices.machines(),
                            orchestrators.orElseGet(() -> orchestrators(all(protocols), protocols)),
                            protocols));
        }
        choices.groups().forEach(name -> requireWorkload(name, inputs));
        return inputs;
    }

    private static void requireWorkload(String name, List<PlaceInput> inputs) {
        List<String> known = inputs.stream()
                .flatMap(input -> input.cases().stream())
                .flatMap(each -> each.deployment().workloads().stream())
                .map(each -> each.name())
                .distinct()
                .toList();
        if (!known.contains(name)) {
            throw new InputException(
                    "--groups must name workloads, but got '" + name + "'; choose from " + String.join(", ", known));
        }
    }

    /** Every orchestrator that chooses machines, and every policy. */
    private static List<String> all(Protocols protocols) {
        Set<String> names = new LinkedHashSet<>(List.of("swarm", "kubernetes"));
        names.retainAll(protocols.orchestrators().keySet());
        names.addAll(protocols.placements().keySet());
        return List.copyOf(names);
    }

    /** Returns the value of {@code nodes.orchestrator} for orchestrators and policies. */
    private static String orchestrators(List<String> policies, Protocols protocols) {
        List<String> values = policies.stream()
                .map(each -> protocols.orchestrators().containsKey(each.replaceFirst("^\\{([\\w-]+):.*", "$1"))
                        ? each
                        : "{placement: " + each + "}")
                .toList();
        return values.size() == 1 ? values.getFirst() : "[" + String.join(", ", values) + "]";
    }

    /** Returns true for a scenario, which names its own orchestrators. */
    public boolean isScenario() {
        return needs.equals(SCENARIO_NEEDS);
    }

    /** Selects the result for the orchestrator that the input was written for. */
    PlaceResult usual(List<PlaceResult> results) {
        String orchestrator = needs.equals(REQUESTS) ? "kubernetes" : "swarm";
        return results.stream()
                .filter(each -> each.policy().equals(orchestrator))
                .findFirst()
                .orElse(results.getFirst());
    }

    /** Returns the same input, with at least these amounts for each container. */
    PlaceInput assuming(AssumedNeeds amounts) {
        List<Case> assumed = cases.stream()
                .map(each ->
                        new Case(each.chosen(), amounts.in(each.deployment()), each.limitsAsRequests(), each.files()))
                .toList();
        return with(assumed);
    }

    PlaceInput with(List<Case> others) {
        return new PlaceInput(name, arguments, others, lacking, needs, isForOneMachine, omissions, imported);
    }

    /**
     * Reads a scenario.
     *
     * @param machines replace those of the file, as YAML without the outer braces
     * @param orchestrators replace those of the file, as a YAML list
     */
    static PlaceInput ofScenario(
            ScenarioText text, Optional<String> machines, Optional<String> orchestrators, Protocols protocols) {
        List<Setting> settings = new ArrayList<>();
        if (machines.isPresent()) {
            settings.add(Setting.parse("machines={ " + machines.get() + " }"));
        }
        if (orchestrators.isPresent()) {
            settings.add(Setting.parse("nodes.orchestrator=" + orchestrators.get()));
        }
        List<Case> cases = new ArrayList<>();
        Set<Omission> omissions = new LinkedHashSet<>();
        for (Variant variant :
                new ScenarioLoader(protocols).load(text, settings).variants()) {
            if (Shards.of(variant.scenario()).isPresent()) {
                throw new InputException(
                        "drydock place places containers, not shards; remove nodes.group.shards, or compare their placements with drydock run --set 'sweep.nodes.group.shards.placement=[random, spread]'");
            }
            DeploymentSpec deployment = variant.scenario()
                    .trial(protocols)
                    .deployment()
                    .orElseThrow(() -> new InputException(
                            text.name() + " must deploy containers with nodes.containers, compose or" + " kubernetes"));
            Deployed deployed = variant.scenario()
                    .nodes()
                    .flatMap(nodes -> nodes.deployed())
                    .orElseThrow();
            cases.add(new Case(
                    deployed.orchestrators().getFirst(), deployment, deployed.limitsAsRequests(), deployed.files()));
            deployed.files()
                    .ifPresent(files -> omissions.addAll(
                            files.imported().omissionsOn(deployment.machines().machines())));
        }
        // Only some of the cases count limits as requests.
        List<String> lacking = cases.stream()
                .flatMap(each -> AssumedNeeds.lacking(each.deployment()).stream())
                .distinct()
                .toList();
        return new PlaceInput(
                text.name(),
                CommandLineText.quoted(text.name()),
                cases,
                lacking,
                SCENARIO_NEEDS,
                false,
                List.copyOf(omissions));
    }

    /** Reads Compose files or manifests that belong together. */
    private static PlaceInput ofFiles(
            List<Path> files,
            ImportOptions reading,
            Optional<String> machines,
            String orchestrators,
            Protocols protocols) {
        String name = String.join(" ", files.stream().map(Path::toString).toList());
        List<Path> absolute = files.stream().map(Path::toAbsolutePath).toList();
        ScenarioFiles source = new RememberingFiles(ScenarioFiles.beside(name));
        Imported imported = Manifests.read(absolute, reading, source);
        if (!imported.isAccepted() || imported.workloads().isEmpty()) {
            // Messages name the files as the user did.
            throw refusal(Manifests.read(files, reading));
        }
        boolean kubernetes = imported.origin() == Imported.Origin.KUBERNETES;

        if (orchestrators.contains("swarm") && !SwarmPlacement.accepts(imported.workloads())) {
            throw new InputException(swarmError(files, reading).orElseThrow());
        }
        StringBuilder text = new StringBuilder("scenario: placement\nabout: Where does it go?\nduration: 10m\n");
        if (machines.isEmpty()) {
            MachineText.unlessIn(imported, false).ifPresent(keys -> text.append("machines: { " + keys + " }\n"));
        }
        text.append("nodes:\n  ")
                .append(kubernetes ? "kubernetes: " : "compose: ")
                .append(YamlPrinter.flow(absolute.stream().map(Path::toString).toList()))
                .append("\n  orchestrator: ")
                .append(kubernetes && protocols.orchestrators().containsKey("kubernetes") ? "kubernetes" : "swarm");
        reading.inScenario().forEach((key, value) -> text.append("\n  " + key + ": " + YamlPrinter.flow(value)));
        ScenarioText scenario = new ScenarioText(name, text.append('\n').toString(), source);
        PlaceInput input = kubernetes
                ? PlaceManifests.read(scenario, machines, orchestrators, protocols)
                : ofScenario(scenario, machines, Optional.of(orchestrators), protocols);
        List<Omission> omissions = new ArrayList<>(input.omissions());
        if (!kubernetes
                && input.cases().stream().allMatch(each -> each.chosen().name().equals("swarm"))) {
            swarmError(files, reading)
                    .map(error -> new Omission("an error (" + error + ")", "make Swarm refuse the stack", Concern.ROOM))
                    .ifPresent(omissions::add);
        }
        return new PlaceInput(
                input.name(),
                Stream.concat(files.stream().map(Path::toString), reading.arguments().stream())
                        .map(CommandLineText::quoted)
                        .collect(Collectors.joining(" ")),
                input.cases(),
                input.lacking(),
                kubernetes ? REQUESTS : "deploy.resources.reservations",
                !kubernetes && !Swarms.isFor(imported, files, 0),
                omissions,
                Optional.of(imported));
    }

    private static Optional<String> swarmError(List<Path> files, ImportOptions reading) {
        Imported stack = Manifests.read(files, reading.of(Target.SWARM));
        return stack.errors().stream().findFirst().map(error -> error.headline());
    }

    /** Explains why files with errors, or without workloads, cannot be placed. */
    private static InputException refusal(Imported imported) {
        if (imported.isAccepted()) {
            return new InputException(imported.explaining("the files must contain a workload to place"));
        }
        int more = imported.errors().size() - 1;
        return new InputException(imported.errors().getFirst().headline()
                + (more > 0 ? " (and " + more + " more: `drydock import` lists them)" : ""));
    }
}
