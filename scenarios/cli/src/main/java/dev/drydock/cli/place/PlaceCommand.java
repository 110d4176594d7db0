package dev.drydock.cli.place;

import dev.drydock.cli.given.Library;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.manifest.ManifestOptions;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.StopsImmediately;
import dev.drydock.manifest.place.AssumedNeeds;
import dev.drydock.manifest.place.PlaceChoices;
import dev.drydock.manifest.place.PlaceInput;
import dev.drydock.manifest.place.PlaceJson;
import dev.drydock.manifest.place.Placements;
import dev.drydock.protocol.InputException;
import dev.drydock.report.block.Screen;
import dev.drydock.report.json.JsonTree;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.keys.MachineText;
import dev.drydock.scenario.placed.PlaceComparison;
import dev.drydock.scenario.placed.RealPlacements;
import dev.drydock.scenario.run.PolicyList;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows where containers are placed and why, how well they are packed, and what each failure takes down. */
@Command(
        name = "place",
        header = "Show where each container would be placed, and why.",
        description = {
            "",
            "Reads Compose files, Kubernetes manifests or scenarios and assigns their containers to"
                    + " machines that start out empty. The 'swarm' and 'kubernetes' policies follow the rules"
                    + " of those orchestrators. The other policies come from research papers and consider only"
                    + " resource requirements.",
            "",
            "With a single policy, the output lists where each container goes. With several"
                    + " policies, the output is a table with one row per policy. Each row shows how many"
                    + " machines the policy used and how many it would need to place every container. The"
                    + " theoretical minimum is given for comparison. The table also shows the percentage of"
                    + " resources requested, the capacity lost to fragmentation, and the load imbalance."
        },
        exitCodeList = {
            "0:everything fits",
            "1:one of the selected policies failed to place a container. By default, the exit"
                    + " status reflects only the policy of the orchestrator that your files target. With"
                    + " --blast, the command also fails if losing one machine breaks a quorum or leaves"
                    + " replicas with nowhere to run. With --live, the command also fails if Kubernetes cannot"
                    + " schedule a pod or does not behave as predicted.",
            "3:the Kubernetes binaries needed for --live are missing; the message says how to install them"
        },
        footer = {
            "  # compare all policies",
            "  drydock place docker-compose.yml",
            "  # compare two policies on ten machines",
            "  drydock place shop.yaml --machines 10,cpu=4 --policy best-fit,swarm",
            "  # supply resource requests for a file that has none",
            "  drydock place docker-compose.yml --each 0.25,256MiB",
            "  # explain each placement decision",
            "  drydock place shop.yaml --policy best-fit --explain",
            "  # show the impact of losing each machine, rack, zone or region",
            "  drydock place shop.yaml --policy swarm --blast",
            "  # compare with the real Kubernetes scheduler and controllers",
            "  drydock place k8s.yaml --live",
            "  # list all placement policies",
            "  drydock list placements"
        })
public final class PlaceCommand implements Callable<Integer>, StopsImmediately {
    @Parameters(
            paramLabel = "FILE",
            completionCandidates = Names.Scenarios.class,
            arity = "1..*",
            description = "Compose files, Kubernetes manifests or scenarios. Containers from multiple Compose files"
                    + " or manifests are placed together.")
    private List<String> files;

    @Option(
            names = "--machines",
            paramLabel = "KEYS",
            description = "Number of machines and their properties, such as 10,cpu=4,memory=8GiB. By default, the"
                    + " machines are read from the input files. If the files define no machines, Drydock"
                    + " assumes three machines with 4 cores and 16 GiB each.")
    private String machines;

    @Option(
            names = "--policy",
            completionCandidates = Names.Placements.class,
            paramLabel = "LIST",
            description = "Placement policies to use, such as 'best-fit,first-fit{decreasing: true},swarm'. By"
                    + " default, all policies are used unless the scenario specifies a policy.")
    private String policies;

    @Option(
            names = "--each",
            paramLabel = "CPU,MEMORY",
            description = "CPU and memory to assume for containers that have no resource requests. Example:"
                    + " '0.25,256MiB'.")
    private String each;

    @Option(
            names = "--explain",
            description = "Explain each placement decision in a table. The table gives each machine's score, or"
                    + " the reason it was rejected.")
    private boolean explain;

    @Option(
            names = "--blast",
            description = "Show what goes down, and for how long, when each machine, rack, zone or region fails.")
    private boolean blast;

    @Option(
            names = "--groups",
            paramLabel = "LIST",
            split = ",",
            description = "Workloads that need a quorum of replicas. Stateful workloads with an odd number of"
                    + " replicas (three or more) are always included. Well-known consensus systems, such as"
                    + " etcd, are also included automatically.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--trials",
            paramLabel = "N",
            description = "Number of crashes that --blast simulates for each machine, rack, zone and region"
                    + " (default: 10). Use 0 to skip the simulation. With --live, this option sets the number"
                    + " of real runs (default: 3).")
    private Integer givenTrials;

    @Option(
            names = "--live",
            description = "Also apply the manifests to a private Kubernetes control plane with fake nodes. The"
                    + " actual placement is then compared with the prediction.")
    private boolean live;

    @Option(names = "--seed", paramLabel = "N", defaultValue = "1", description = "Random seed. Default: 1.")
    private long seed;

    @Option(names = "--plugin", paramLabel = "JAR", description = "Load policies from this jar; may be repeated.")
    private List<Path> plugins = new ArrayList<>();

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Mixin
    private ManifestOptions compose;

    @Spec
    private CommandSpec spec;

    @Override
    public String stopMessage() {
        return "Stopped; remaining results are lost. Fewer policies or --trials take less time.";
    }

    @Override
    public Integer call() throws Exception {
        int trials = givenTrials != null ? givenTrials : live ? 3 : 10;
        if (!live && (trials < 0 || trials > 10_000)) {
            throw new InputException("--trials must be between 0 and 10000, not " + trials);
        }
        Protocols protocols = Protocols.with(plugins, sentence -> Console.warn(spec.commandLine(), sentence));
        PlaceChoices choices = new PlaceChoices(
                Optional.ofNullable(machines).map(MachineText::keys),
                policies(protocols),
                Optional.ofNullable(each).map(words -> AssumedNeeds.parse("--each", words)),
                explain,
                blast,
                groups,
                trials,
                seed,
                compose.chosen());
        List<Path> paths = files.stream().map(Library::find).toList();
        if (live) {
            PlaceComparison both =
                    RealPlacements.compare(paths, choices, protocols, text -> Console.note(spec.commandLine(), text));
            Screen screen = new Screen(Console.style(spec.commandLine()));
            both.describe(screen);
            return print(List.of(both.json()), screen, both.holds());
        }
        List<PlaceJson.Input> all = new ArrayList<>();
        boolean fits = true;
        List<PlaceInput> inputs = PlaceInput.read(paths, choices, protocols);
        Screen screen = new Screen(Console.style(spec.commandLine()));
        for (PlaceInput input : inputs) {
            Placements placements = Placements.of(input, choices, protocols);
            fits &= placements.fits();
            if (json) {
                all.add(placements.json());
            } else {
                placements.describe(screen, Console.wraps(), inputs.size() > 1);
            }
        }
        return print(all, screen, fits);
    }

    private int print(List<PlaceJson.Input> all, Screen screen, boolean fits) {
        PrintWriter out = spec.commandLine().getOut();
        out.print(json ? JsonTree.text(new PlaceJson(all)) + "\n" : screen.render());
        out.flush();
        return fits ? Exit.OK : Exit.FAILED;
    }

    private List<String> policies(Protocols protocols) {
        Set<String> known = new LinkedHashSet<>(protocols.placements().keySet());
        known.addAll(protocols.orchestrators().keySet());
        List<String> usual = live ? List.of("kubernetes") : List.of();
        return policies == null ? usual : PolicyList.of(policies, known);
    }
}
