package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.given.Warnings;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.text.CountText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.keys.PresetComments;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.Assumptions;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.machine.MachinesSpec;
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
            "Reports all errors with their line and column numbers. Also warns about settings that" + " have no effect."
        },
        exitCodeList = {"0:every file is valid"},
        footer = {
            "  drydock validate my.yaml",
            "  drydock validate scenarios/library/raft/*.yaml",
            "  # print the scenario with all defaults filled in",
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
        Protocols protocols =
                Protocols.with(scenario.plugins(), sentence -> Console.warn(spec.commandLine(), sentence));
        PrintWriter out = spec.commandLine().getOut();
        int status = Exit.OK;
        boolean isShort = !print && Console.style(spec.commandLine()).isShort();
        List<String> valid = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (String file : files) {
            try {
                GivenScenario given = GivenScenario.named(file);
                ScenarioText text = given.text();
                ScenarioRun run = given.toRun(scenario.parsed(List.of()), protocols);
                ScenarioLoader.Loaded loaded = run.loaded();
                String of = files.size() > 1 ? text.name() + ": " : "";
                Assumptions.of(run).forEach(sentence -> Console.note(spec.commandLine(), of + sentence));
                if (isShort) {
                    loaded.remarks().forEach(remark -> warnings.add("warning: " + of + remark));
                    valid.add(text.name() + ": valid" + described(loaded));
                    continue;
                }
                Warnings.print(spec.commandLine().getErr(), files.size() > 1 ? text.name() : "", loaded);
                if (print) {
                    out.print(new ScenarioLoader(protocols).print(loaded));
                    out.print(PresetComments.of(loaded.variants()));
                } else {
                    out.print(Console.wrapped(text.name() + ": valid" + described(loaded), "  "));
                }
            } catch (Mistakes e) {
                status = Exit.WRONG_INPUT;
                spec.commandLine().getErr().print(e.text());
            }
        }
        spec.commandLine().getErr().flush();
        if (isShort) {
            out.print(shortly(valid, warnings));
        }
        out.flush();
        return status;
    }

    /** Errors were printed in full; valid files are listed only if they push no error off the screen. */
    private String shortly(List<String> valid, List<String> warnings) {
        Screen screen = new Screen(Console.style(spec.commandLine()));
        int invalid = files.size() - valid.size();
        Listing.ofSentences(screen, invalid == 0 ? Need.ESSENTIAL : Need.NEVER, warnings);
        if (files.size() == 1) {
            valid.forEach(line -> screen.say(Need.ESSENTIAL, line).last());
        } else {
            Listing.ofSentences(screen, invalid == 0 ? Need.USEFUL : Need.NEVER, valid);
            String outcome = invalid > 0
                    ? invalid + " of " + files.size() + " files " + CountText.form(invalid, "is", "are") + " invalid"
                    : (files.size() == 2 ? "Both" : "All " + files.size()) + " files are valid";
            screen.say(
                            Need.ESSENTIAL,
                            outcome
                                    + (warnings.isEmpty()
                                            ? "."
                                            : "; " + CountText.of(warnings.size(), "warning") + "."))
                    .last();
        }
        return screen.render();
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
        scenario.nodes()
                .flatMap(Nodes::group)
                .ifPresent(group -> parts.add(group.shards()
                        .map(shards -> CountText.grouped(shards.count(), "shard") + " of "
                                + CountText.of(group.count(), "replica"))
                        .orElse(group.count() + " nodes")));
        scenario.machines()
                .filter(MachinesSpec::isDescribed)
                .ifPresent(machines -> parts.add(machines.machines().size() + " machines"));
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
