package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.given.Warnings;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.text.CountText;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Reports errors and warnings in scenario files. */
@Command(
        name = "validate",
        header = "Check scenario files without running them.",
        description = {
            "",
            "Reports every error at once, with its line and column, and warns of settings that can have no effect."
        },
        exitCodeList = {"0:every file is valid"},
        footer = {
            "  drydock validate my.yaml",
            "  drydock validate scenarios/library/raft/*.yaml",
            "  # the scenario with every default filled in",
            "  drydock validate --print my.yaml"
        })
public final class ValidateCommand implements Callable<Integer> {
    @Parameters(
            arity = "1..*",
            paramLabel = "SCENARIO",
            completionCandidates = Names.Scenarios.class,
            description = "Scenario files, or names of ready-made scenarios.")
    private List<String> files = new ArrayList<>();

    @Option(names = "--print", description = "Print each scenario with every default filled in.")
    private boolean print;

    @Mixin
    private ScenarioOptions scenario;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Protocols protocols = scenario.protocols();
        PrintWriter out = spec.commandLine().getOut();
        int status = Exit.OK;
        for (String file : files) {
            try {
                GivenScenario given = GivenScenario.named(file);
                ScenarioText text = given.text();
                ScenarioLoader.Loaded loaded =
                        given.toRun(scenario.parsed(List.of()), protocols).loaded();
                Warnings.print(spec.commandLine().getErr(), files.size() > 1 ? text.name() : "", loaded);
                if (print) {
                    out.print(new ScenarioLoader(protocols).print(loaded));
                } else {
                    out.println(text.name() + ": valid" + described(loaded));
                }
            } catch (Mistakes e) {
                status = Exit.WRONG_INPUT;
                spec.commandLine().getErr().print(e.text());
            }
        }
        out.flush();
        spec.commandLine().getErr().flush();
        return status;
    }

    private static String described(ScenarioLoader.Loaded loaded) {
        Scenario scenario = loaded.scenario();
        int variants = loaded.variants().size();
        int trials = scenario.measure().trials();
        int warnings = loaded.remarks().size();
        String warned = warnings == 0 ? "" : ", with " + CountText.of(warnings, "warning");
        return warned + " (" + parts(scenario) + ", " + (variants > 1 ? variants + " variants of " : "")
                + CountText.of(trials, "trial") + ")";
    }

    private static String parts(Scenario scenario) {
        List<String> parts = new ArrayList<>();
        scenario.nodes().flatMap(Nodes::group).ifPresent(group -> parts.add(group.count() + " nodes"));
        scenario.machines().ifPresent(machines -> parts.add(machines.machines().size() + " machines"));
        scenario.nodes()
                .flatMap(Nodes::deployed)
                .ifPresent(deployed -> parts.add(deployed.workloads().size() + " workloads"));
        long queues = scenario.services().stream()
                .filter(each -> each.queue().isPresent())
                .count();
        long services = scenario.services().size() - queues;
        if (services > 0) {
            parts.add(CountText.of(services, "service"));
        }
        if (queues > 0) {
            parts.add(CountText.of(queues, "queue"));
        }
        return String.join(", ", parts);
    }
}
