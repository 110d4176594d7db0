package dev.drydock.cli.run;

import dev.drydock.cli.given.Names;
import dev.drydock.scenario.run.ComparisonChoices;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a scenario with several policies or protocols, and ranks them. */
@Command(
        name = "compare",
        header = "Rank balancing policies on identical requests.",
        description = {
            "",
            "Every policy gets the same requests in each trial. The ranking shows which differences are"
                    + " statistically significant, and how many more trials would separate the rest. The policies"
                    + " random and clairvoyant are added as references: the gap between them is the most that any"
                    + " policy can gain."
        },
        footer = {
            "  # which policy is best, and is the difference significant?",
            "  drydock compare power-of-two-choices",
            "  # chosen policies",
            "  drydock compare my.yaml --policies 'random,two-choices,power-of-d{d: 3}'",
            "  # ranked by another measure, with differences from one policy",
            "  drydock compare my.yaml --measure sojourn.mean --baseline round-robin",
            "  # in a script",
            "  drydock compare my.yaml --json | jq '.comparisons[0].ranking[].name'"
        })
public final class CompareCommand implements Callable<Integer> {
    @Mixin
    private RunOptions options;

    @Option(
            names = "--policies",
            completionCandidates = Names.Policies.class,
            paramLabel = "LIST",
            description = "Policies to compare, such as 'random,power-of-d{d: 3}'; overrides the scenario's.")
    private String policies;

    @Option(
            names = "--measure",
            completionCandidates = Names.Ranked.class,
            paramLabel = "NAME",
            description = "Measure to rank by. Default: sojourn.p99 of the compared service, all.p99 for groups with"
                    + " clients.")
    private String measure;

    @Option(
            names = "--baseline",
            completionCandidates = Names.Policies.class,
            paramLabel = "NAME",
            description = "Also compare every policy with this one, in addition to the best.")
    private String baseline;

    @Option(
            names = "--by",
            paramLabel = "KEY",
            description = "Key whose values are compared. Default: the policy, otherwise the protocol.")
    private String key;

    @Option(names = "--no-references", description = "Leave out the reference policies random and clairvoyant.")
    private boolean withoutReferences;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        int trials = options.trials == null ? ComparisonChoices.USUAL.trials() : options.trials;
        ComparisonChoices choices = new ComparisonChoices(key, policies, measure, baseline, !withoutReferences, trials);
        return new SimulatedRun(spec, options).run((given, run) -> run.compared(choices));
    }
}
