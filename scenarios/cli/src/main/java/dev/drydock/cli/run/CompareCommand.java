package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenOptions;
import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.stored.PairedRuns;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Margin;
import dev.drydock.cli.watch.WatchOption;
import dev.drydock.protocol.InputException;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.scenario.run.ComparisonChoices;
import dev.drydock.verdict.pair.RunPair;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a scenario with several policies or protocols and ranks them, or compares two stored runs. */
@Command(
        name = "compare",
        header = "Compare policies, protocols, configurations or two stored runs.",
        description = {
            "",
            "Every variant gets the same requests in each trial. The ranking shows which"
                    + " differences are statistically significant. Where a result is inconclusive, the output"
                    + " estimates how many more trials are needed. When you compare load-balancing policies,"
                    + " the 'random' and 'clairvoyant' policies are included for reference. The gap between"
                    + " these two policies shows how much improvement is possible. When you compare policies"
                    + " for placing shard leaders, the policy named 'none' is included instead. If a service"
                    + " was imported from a proxy configuration, its current policy is compared with the other"
                    + " policies that the proxy supports.",
            "",
            "If you specify two run folders, nothing is simulated. Instead, trials with the same"
                    + " seed are compared across the two runs. The output shows which checks and measures got"
                    + " better or worse in the second run."
        },
        exitCodeList = {
            "0:all expectations were met; when comparing two runs, no regression was found",
            "1:an expectation or a check failed; when comparing two runs, the second run was worse"
                    + " or nothing could be compared",
            Exit.STOPPED
        },
        footer = {
            "  # which policy is best, and is the difference significant?",
            "  drydock compare power-of-two-choices",
            "  # compare specific policies",
            "  drydock compare my.yaml --policies 'random,two-choices,power-of-d{d: 3}'",
            "  # rank by mean latency, with round-robin as the baseline",
            "  drydock compare my.yaml --measure latency.mean --baseline round-robin",
            "  # compare runs from before and after a change to a plug-in",
            "  drydock compare runs/before runs/after --measure latency.p99",
            "  # use the result in a script",
            "  drydock compare my.yaml --json | jq '.comparisons[0].ranking[].name'"
        })
public final class CompareCommand implements Callable<Integer> {
    private static final List<String> OF_TWO_RUNS =
            List.of("--measure", "--margin", "--out", "--json", "--junit", "--quiet");

    @Mixin
    private RunOptions options;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RUN",
            description = "Folder of a second run to compare with the first run.")
    private Path second;

    @Option(
            names = "--margin",
            paramLabel = "SHARE",
            converter = Margin.class,
            description = "When comparing two runs, ignore differences within this percentage of the first run's mean."
                    + " Default: 5%%.")
    private Double margin;

    @Option(
            names = "--policies",
            completionCandidates = Names.Policies.class,
            paramLabel = "LIST",
            description =
                    "Compare these policies instead of those in the scenario. Example: 'random,power-of-d{d: 3}'.")
    private String policies;

    @Option(
            names = "--measure",
            completionCandidates = Names.Ranked.class,
            paramLabel = "NAME",
            description = "Measure to rank by. The default is 'latency.p99' for a service and 'all.p99' for a"
                    + " consensus group that has clients. When comparing two runs, you can list several"
                    + " measures, separated by commas. If you omit the list, the two runs are compared on"
                    + " every measure.")
    private String measure;

    @Option(
            names = "--baseline",
            completionCandidates = Names.Policies.class,
            paramLabel = "NAME",
            description = "Compare every policy with this baseline as well as with the best policy.")
    private String baseline;

    @Option(
            names = "--by",
            paramLabel = "KEY",
            description = "Scenario setting that distinguishes the variants being compared, such as"
                    + " 'nodes.group.protocol'. To rank the policies of a service, specify the service name."
                    + " By default, Drydock ranks policies if the scenario has more than one, and ranks"
                    + " protocols otherwise.")
    private String key;

    @Option(
            names = "--no-references",
            description =
                    "Do not add the reference policies ('random', 'clairvoyant' or 'none') to the" + " comparison.")
    private boolean withoutReferences;

    @Mixin
    private WatchOption watch;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        if (second != null) {
            return compareRuns();
        }
        if (margin != null) {
            throw new InputException("--margin only applies to two stored runs: remove it, or name both folders");
        }
        int trials = options.trials == null ? ComparisonChoices.USUAL.trials() : options.trials;
        ComparisonChoices choices = new ComparisonChoices(key, policies, measure, baseline, !withoutReferences, trials);
        return new SimulatedRun(spec, options).withPolicies(policies).run(watch, (given, run) -> run.compared(choices));
    }

    private int compareRuns() {
        for (String name : new GivenOptions(spec).names()) {
            if (!OF_TWO_RUNS.contains(name)) {
                throw new InputException(
                        name + " does not apply to two stored runs, for which nothing is simulated: remove it");
            }
        }
        options.results.junit().check();
        PairedRuns runs = new PairedRuns(
                stored(Path.of(options.file)),
                stored(second),
                measure == null ? List.of() : List.of(measure.strip().split("\\s*,\\s*", -1)),
                margin == null ? RunPair.USUAL_MARGIN : margin);
        Optional<Path> page = Optional.ofNullable(options.out)
                .map(folder -> runs.writePage(folder, warning -> Console.warn(spec.commandLine(), warning)));
        PrintWriter out = spec.commandLine().getOut();
        if (options.results.json()) {
            out.println(runs.json());
        } else if (!options.results.quiet()) {
            Screen screen = new Screen(Console.style(spec.commandLine()));
            runs.describe(screen);
            page.ifPresent(file -> screen.add(Need.ESSENTIAL, "Page: " + file).last(2));
            out.print(screen.render());
        }
        out.flush();
        options.results.junit().write(runs::tests);
        return runs.exitStatus();
    }

    private static GivenRun stored(Path path) {
        return GivenRun.named(path.toString())
                .orElseThrow(() -> new InputException("two arguments must be the folders of two runs, but " + path
                        + (Files.exists(path) ? " is a file; run it first" : " does not exist")));
    }
}
