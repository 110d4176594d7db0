package dev.drydock.cli.rollout;

import dev.drydock.cli.given.GivenOptions;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.manifest.ManifestOptions;
import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.output.OutputKind;
import dev.drydock.cli.run.CureOptions;
import dev.drydock.cli.run.RunResults;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Target;
import dev.drydock.manifest.rollout.ChangeForecast;
import dev.drydock.manifest.rollout.ChangeJson;
import dev.drydock.manifest.rollout.ChangedFiles;
import dev.drydock.manifest.rollout.RolloutOptions;
import dev.drydock.manifest.rollout.RolloutScenario;
import dev.drydock.manifest.rollout.UpdateForecast;
import dev.drydock.manifest.rollout.UpdateWatch;
import dev.drydock.manifest.rollout.UpdatedFiles;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.RunRecord;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.cure.CureText;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.cure.CureBudget;
import dev.drydock.scenario.cure.CureSearch;
import dev.drydock.scenario.placed.rollout.ClusterChange;
import dev.drydock.scenario.run.EditedScenario;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Predicts the course of an update. */
@Command(
        name = "rollout",
        header = "Predict the duration of a rolling update and its effect on capacity.",
        description = {
            "",
            "Deploys Compose files or Kubernetes manifests in the simulator and updates one"
                    + " workload. For each orchestrator, the output shows a timeline of the update, its"
                    + " duration, and the lowest percentage of replicas available at any point. Defaults are"
                    + " used for anything the files do not specify, such as container startup time. To"
                    + " override these defaults, use --now for the running version and --with for the new"
                    + " version.",
            "",
            "You can also compare an old and a new version of the files. The output then shows"
                    + " which settings changed for each workload and how the workload would be updated."
        },
        customSynopsis = {
            "drydock rollout [OPTIONS] --update=WORKLOAD FILE...",
            "       drydock rollout [OPTIONS] OLD NEW",
            "       drydock rollout [OPTIONS] --drain=NODE FILE..."
        },
        exitCodeList = {
            "0:the update succeeds under every orchestrator",
            "1:the update is rejected, gets stuck or is rolled back. This status is also returned"
                    + " if the new version keeps crashing, or if the simulation ends before the outcome is"
                    + " known. With --live, the command also fails if the real system does not behave as"
                    + " predicted.",
            Exit.STOPPED
        },
        footer = {
            "  drydock rollout docker-compose.yml --update web",
            "  # what does this change restart?",
            "  drydock rollout docker-compose.yml docker-compose.new.yml",
            "  # simulate only one orchestrator",
            "  drydock rollout k8s.yaml --update web --orchestrator kubernetes",
            "  # simulate a new version that crashes",
            "  drydock rollout shop.yaml --update web --with 'exits: { after: 1s }'",
            "  # save the scenario for editing",
            "  drydock rollout shop.yaml --update web --scenario rollout.yaml",
            "  # also perform the update on this machine's Docker engine",
            "  drydock rollout stack.yaml --update web --live",
            "  # simulate draining a node, and verify the result on real Kubernetes",
            "  drydock rollout k8s.yaml --drain m1 --live"
        })
public final class RolloutCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Compose files or Kubernetes manifests.")
    private List<Path> files;

    @Option(
            names = "--update",
            paramLabel = "WORKLOAD",
            description = "Workload to update. If you omit this option, Drydock compares the old and new files to"
                    + " find out what to update.")
    private String workload;

    @Option(
            names = "--drain",
            paramLabel = "NODE",
            description = "Drain this Kubernetes node instead of updating a workload.")
    private String node;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "File that describes the current deployment; may be repeated. When you use this option,"
                    + " pass the new files as positional arguments.")
    private List<Path> from = new ArrayList<>();

    @Option(
            names = "--with",
            paramLabel = "KEY: VALUE",
            description = "Set a property of the new version; may be repeated. You can use any key that is valid"
                    + " in a scenario's 'nodes.containers' section.")
    private List<String> with = new ArrayList<>();

    @Option(
            names = "--now",
            paramLabel = "KEY: VALUE",
            description = "Set a property of the running version; may be repeated. You can use any key that is"
                    + " valid in a scenario's 'nodes.containers' section.")
    private List<String> now = new ArrayList<>();

    @Option(
            names = "--orchestrator",
            completionCandidates = Names.Orchestrators.class,
            paramLabel = "LIST",
            description = "Orchestrators to compare. For Kubernetes manifests, the default is 'kubernetes'. For"
                    + " Compose files, the default is 'kubernetes,swarm,compose'. If you use --live with"
                    + " Compose files, the default is 'swarm'. When you compare old and new files, Drydock"
                    + " uses every orchestrator that accepts those files.")
    private String orchestrators;

    @Option(
            names = "--live",
            description = "Also apply the change to a real system and compare the outcome with the prediction."
                    + " Kubernetes manifests are applied to a private control plane with simulated pods. For"
                    + " Compose files, Drydock uses the local Docker engine and starts only the workload being"
                    + " updated. The containers run a Drydock test program instead of your application.")
    private boolean live;

    @Option(
            names = "--machines",
            paramLabel = "KEYS",
            description = "Number of machines, optionally followed by their properties. Example:"
                    + " '5,cpu=8,labels={disktype=ssd}'. By default, the machines are taken from the Node"
                    + " objects in the manifests. If there are no Node objects, Drydock assumes three machines"
                    + " with 4 cores and 16 GiB each. When you use --live with Compose files, the Docker host"
                    + " is the only machine.")
    private String machines;

    @Option(names = "--trials", paramLabel = "N", defaultValue = "20", description = "Number of trials. Default: 20.")
    private int trials;

    @Option(names = "--seed", paramLabel = "N", defaultValue = "1", description = "Random seed. Default: 1.")
    private long seed;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "Length of the simulation. The update starts 2 minutes into the simulation. By default,"
                    + " the simulation covers 30 minutes and is extended if the outcome is not yet known. With"
                    + " --live, this option also limits how long Drydock waits for Kubernetes.")
    private String duration;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Override a scenario setting, for example to apply a suggested fix; may be repeated.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--scenario", paramLabel = "OUT", description = "Write the scenario to OUT instead of running it.")
    private Path scenario;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Mixin
    private CureOptions cure;

    @Mixin
    private ManifestOptions compose;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        return Interruption.during(spec, "Stopped before the first trial began.", this::call);
    }

    private int call(Interruption interruption) {
        cure.check(spec);
        if (node != null) {
            return drain(interruption);
        }
        if (workload == null) {
            return compare(interruption);
        }
        if (!from.isEmpty()) {
            throw new InputException(
                    "--from and --update cannot be combined: --from takes the changes from" + " the files");
        }
        UpdatedFiles updated = new UpdatedFiles(files, workload, "swarm".equals(orchestrators), compose.chosen());
        Imported imported = updated.read();
        workload = updated.workloadIn(imported);
        if (live && (imported.origin() == Imported.Origin.KUBERNETES || "kubernetes".equals(orchestrators))) {
            KubeRollout.requireKubernetes("--live under Kubernetes", imported, orchestrators, "remove --orchestrator");
            return follow(options().scenario(imported, files, "kubernetes").update(workload, with), interruption);
        }
        if (live && machines != null) {
            throw new InputException("--live uses the machine of the Docker engine: remove --machines");
        }
        if (live) {
            machines = "1";
        }
        if (orchestrators == null) {
            orchestrators = live ? "swarm" : RolloutScenario.accepting(imported.origin());
        }
        ScenarioText text = options().scenario(imported, files, orchestrators).update(workload, with);
        ScenarioRun run = options().load(text);
        if (scenario != null) {
            return write(run);
        }
        if (live) {
            interruption.exiting(PlacedLive.STOPPING);
            return new PlacedLive(seed, trials, json, spec.commandLine())
                    .update(run.loaded(), workload, run.protocols());
        }
        Optional<UpdateForecast> finished = watch(interruption, new GivenOptions(spec).repeatingCommand(files, ""))
                .of(text, List.of(workload));
        if (finished.isEmpty()) {
            Console.note(spec.commandLine(), "No trial finished; shorten them with --for.");
            return Exit.FAILED;
        }
        UpdateForecast forecast = finished.get();
        print(json ? "" : forecast.text(aboveCures(finished.stream()), cure.isDefault()));
        UpdateForecast searched = searched(forecast, interruption);
        print(json ? JsonTree.text(searched.json()) + "\n" : "");
        return forecast.succeeds() ? Exit.OK : Exit.FAILED;
    }

    private RolloutOptions options() {
        String change = workload != null ? "--update " + workload : node != null ? "--drain " + node : "the files";
        return new RolloutOptions(
                Optional.ofNullable(scenario),
                compose.chosen(),
                change,
                Optional.ofNullable(orchestrators),
                Optional.ofNullable(machines),
                now,
                with,
                trials,
                seed,
                Optional.ofNullable(duration),
                settings);
    }

    private int write(ScenarioRun run) {
        OutputFile.of(OutputKind.ROLLOUT, scenario, spec.commandLine()).write(EditedScenario.of(run));
        spec.commandLine().getOut().println("Scenario: " + scenario);
        return Exit.OK;
    }

    private int drain(Interruption interruption) {
        if (workload != null || !from.isEmpty() || !with.isEmpty()) {
            throw new InputException("--drain deploys no new version: remove --update, --from and --with");
        }
        Imported imported = ChangedFiles.read(files, compose.chosen());
        KubeRollout.requireKubernetes(
                "--drain", imported, orchestrators, "for Swarm, write a drain under nodes.changes in a scenario");
        return follow(options().scenario(imported, files, "kubernetes").drain(node), interruption);
    }

    private int follow(ScenarioText text, Interruption interruption) {
        return scenario != null
                ? write(options().load(text))
                : kube().run(new ClusterChange(text, options()), files, interruption);
    }

    private KubeRollout kube() {
        return new KubeRollout(live, json, spec.commandLine());
    }

    private UpdateWatch watch(Interruption interruption, String command) {
        return new UpdateWatch(
                command,
                settings,
                options().mayLengthen(),
                stop -> interruption.stopping("Stopping: these are the results of the finished trials.", stop));
    }

    /** Searches for a cure if there is something to cure, and prints it. */
    private UpdateForecast searched(UpdateForecast forecast, Interruption interruption) {
        RunRecord record = search(forecast)
                .map(search -> cure.search(forecast.record(), search, new RunResults(spec, json, false), interruption))
                .orElse(forecast.record());
        print(json ? "" : CureText.of(record, Console.style(spec.commandLine())));
        return forecast.with(record);
    }

    private Optional<Function<CureBudget, CureSearch>> search(UpdateForecast forecast) {
        return cure.allows(forecast.record()) ? forecast.search(!cure.isDefault()) : Optional.empty();
    }

    /** Returns the style of an answer that leaves room for the cures that follow it. */
    private TextStyle aboveCures(Stream<UpdateForecast> forecasts) {
        TextStyle style = Console.style(spec.commandLine());
        return style.less(forecasts
                .filter(each -> search(each).isPresent())
                .mapToInt(each -> CureText.room(each.record(), style))
                .sum());
    }

    private void print(String text) {
        spec.commandLine().getOut().append(text).flush();
    }

    /** Predicts the effect of a change of files. */
    private int compare(Interruption interruption) {
        List<Path> before = deployedNow();
        List<Path> after = newFiles();
        String command = new GivenOptions(spec).repeatingCommand(files, "--orchestrator") + " --orchestrator ";
        ChangedFiles changed = new ChangedFiles(options(), under -> watch(interruption, command + under));
        List<ChangedFiles.Plan> plans = changed.between(before, after);
        if (live) {
            ChangedFiles.Plan plan = plans.getFirst();
            KubeRollout.requireKubernetes(
                    "--live with two files", plan.wanted(), null, "for Compose files, use --update WORKLOAD");
            return kube().run(ClusterChange.to(after, plan, options()), before, interruption);
        }
        List<ChangeForecast> all = plans.stream().map(changed::simulate).toList();
        Screen screen = new Screen(aboveCures(all.stream().flatMap(each -> each.run().stream())));
        all.forEach(each -> each.describe(screen, all.size() > 1, cure.isDefault()));
        if (orchestrators == null && all.size() == 1 && all.getFirst().target() == Target.COMPOSE) {
            String lint = "docker stack deploy does not accept these files: drydock lint "
                    + CommandLineText.quoted(after.getFirst().toString()) + " --target swarm explains why.";
            screen.add(Need.MAIN, Console.wrapped(lint, "")).joined();
        }
        print(json ? "" : screen.render());
        List<ChangeForecast> searched = all.stream()
                .map(each -> each.searched(run -> searched(run, interruption)))
                .toList();
        print(json ? JsonTree.text(ChangeJson.of(searched)) + "\n" : "");
        return all.stream().allMatch(ChangeForecast::succeeds) ? Exit.OK : Exit.FAILED;
    }

    /** Files before the change: those of {@code --from}, or the first of two. */
    private List<Path> deployedNow() {
        if (scenario != null || !with.isEmpty()) {
            throw new InputException("--scenario and --with need --update WORKLOAD");
        }
        if (from.isEmpty() && files.size() != 2) {
            throw new InputException(
                    "missing change: use --update WORKLOAD for a new version of it, or name two files, before"
                            + " and after the change (--from for more)");
        }
        return from.isEmpty() ? files.subList(0, 1) : from;
    }

    private List<Path> newFiles() {
        return from.isEmpty() ? files.subList(1, 2) : files;
    }
}
