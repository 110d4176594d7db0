package dev.drydock.cli.run;

import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.watch.WatchOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Runs a scenario. */
@Command(
        name = "run",
        header = "Run a scenario in the simulator and report the results.",
        description = {
            "",
            "Runs each trial with a different seed and checks the history of client operations. The"
                    + " results and an HTML report are saved to a folder."
        },
        exitCodeList = {
            "0:success; all expectations were met, or --find located a threshold for every" + " condition",
            "1:an expectation, an invariant or a check failed, or --find could not locate a" + " threshold",
            Exit.STOPPED
        },
        footer = {
            "  # run a ready-made scenario by name",
            "  drydock run leader-crash-five-regions",
            "  # run your own scenario with more trials and a different seed",
            "  drydock run my.yaml --trials 100 --seed 7",
            "  # rerun whenever the file changes",
            "  drydock run my.yaml --watch",
            "  # override some settings",
            "  drydock run my.yaml --set nodes.raft.preVote=false --set faults=[]",
            "  # find the highest load that meets a target, with a confidence interval",
            "  drydock run my.yaml --find 'p99(write) < 1s' --over workload.arrivals.poisson",
            "  # use the result in a script",
            "  drydock run my.yaml --quiet && echo as expected",
            "  drydock run my.yaml --json | jq '.variants[0].measures.\"write.p99\".mean'"
        })
public final class RunCommand implements Callable<Integer> {
    @Mixin
    private RunOptions options;

    @Mixin
    private SearchOptions search;

    @Mixin
    private CureOptions cure;

    @Mixin
    private WatchOption watch;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        cure.check(spec);
        return new SimulatedRun(spec, options, search, cure)
                .run(
                        watch,
                        (given, run) -> given.run()
                                .map(stored -> run.rankedAs(stored.record()))
                                .orElse(run));
    }
}
