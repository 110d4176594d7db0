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
            "Places the containers of Compose files, Kubernetes manifests or scenarios on empty machines. The"
                    + " policies swarm and kubernetes follow the rules of those orchestrators; all others come from"
                    + " research and look at resources only.",
            "",
            "With one policy it lists where each container goes. With several it prints a row for each: machines used,"
                    + " machines needed to place everything and the lower bound for any policy, the share of resources"
                    + " requested, free space too small for any container, and how unevenly machines are loaded."
        },
        exitCodeList = {
            "0:everything fits",
            "1:a container fits nowhere under a chosen policy, or else under the files' own orchestrator; with --blast also: the loss of one machine leaves replicas without room, or a group without its majority; with --live also: Kubernetes does not place every pod, or the model disagrees",
            "3:--live lacks the programs of Kubernetes; the message says how to install them"
        },
        footer = {
            "  # every policy",
            "  drydock place docker-compose.yml",
            "  # some policies, on ten machines",
            "  drydock place shop.yaml --machines 10,cpu=4 --policy best-fit,swarm",
            "  # a file that does not state the needs of its containers",
            "  drydock place docker-compose.yml --each 0.25,256MiB",
            "  # why each container goes where it goes",
            "  drydock place shop.yaml --policy best-fit --explain",
            "  # what a crash of each machine, rack, zone or region takes down",
            "  drydock place shop.yaml --policy swarm --blast",
            "  # what the real scheduler and controllers of Kubernetes do",
            "  drydock place k8s.yaml --live",
            "  # all placement policies",
            "  drydock list placements"
        })
public final class PlaceCommand implements Callable<Integer>, StopsImmediately {
    @Parameters(
            paramLabel = "FILE",
            completionCandidates = Names.Scenarios.class,
            arity = "1..*",
            description = "Compose files or Kubernetes manifests, which are placed together, or scenarios.")
    private List<String> files;

    @Option(
            names = "--machines",
            paramLabel = "KEYS",
            description =
                    "Number of machines and their keys, such as 10,cpu=4,memory=8GiB. Default: those in the files, or"
                            + " else 3 with 4 cores and 16 GiB.")
    private String machines;

    @Option(
            names = "--policy",
            completionCandidates = Names.Placements.class,
            paramLabel = "LIST",
            description =
                    "Policies, such as 'best-fit,first-fit{decreasing: true},swarm'. Default: all, or the scenario's"
                            + " own.")
    private String policies;

    @Option(
            names = "--each",
            paramLabel = "CPU,MEMORY",
            description = "Assumed needs of containers for which the files state none, such as 0.25,256MiB.")
    private String each;

    @Option(
            names = "--explain",
            description = "Print a table for each decision: why machines were rejected, and the scores of the others.")
    private boolean explain;

    @Option(
            names = "--blast",
            description = "Show what the loss of each machine, rack, zone and region takes down, and for how long.")
    private boolean blast;

    @Option(
            names = "--groups",
            paramLabel = "LIST",
            split = ",",
            description = "Workloads that need a majority of their replicas. Stateful ones with 3, 5, ... replicas"
                    + " are always included, as are those that lint recognises, such as etcd.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--trials",
            paramLabel = "N",
            description =
                    "Simulated crashes of each machine, rack, zone and region for --blast; 0 for none. Default: 10. With --live, the real runs. Default: 3.")
    private Integer givenTrials;

    @Option(
            names = "--live",
            description =
                    "Also apply the manifests to a private Kubernetes control plane with fake nodes, and compare.")
    private boolean live;

    @Option(names = "--seed", paramLabel = "N", defaultValue = "1", description = "Random seed. Default: 1.")
    private long seed;

    @Option(names = "--plugin", paramLabel = "JAR", description = "Add the policies of this jar; may be repeated.")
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
