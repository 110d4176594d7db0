package dev.drydock.cli;

import dev.drydock.cli.given.Library;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.InputException;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.sim.network.NamedTopology;
import dev.drydock.sim.network.Topology;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists everything that scenario files and commands refer to by name. */
@Command(
        name = "list",
        header = "List ready-made scenarios, protocols, policies, topologies and measures.",
        exitCodeList = {Exit.SUCCESS},
        footer = {
            "  # everything except the measures",
            "  drydock list",
            "  # the ready-made scenarios",
            "  drydock list scenarios",
            "  # the measures that expectations can use",
            "  drydock list measures",
            "  # policies, with the paper or program that each comes from",
            "  drydock list policies --sources",
            "  # one policy, with its options and their defaults",
            "  drydock list policy power-of-d",
            "  drydock list placements best-fit"
        })
final class ListCommand implements Callable<Integer> {
    /** Kinds of things to list. */
    enum What {
        SCENARIOS,
        PROTOCOLS,
        POLICIES,
        POLICY,
        PLACEMENTS,
        ORCHESTRATORS,
        TOPOLOGIES,
        MEASURES,
        ALL
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "WHAT",
            defaultValue = "all",
            description =
                    "scenarios, protocols, policies, policy, placements, orchestrators, topologies, measures or all."
                            + " Default: all.")
    private What what;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            completionCandidates = Names.Described.class,
            description = "Show details of this policy only; for policy and placements.")
    private String name;

    @Option(names = "--sources", description = "Show the paper or program that each policy comes from.")
    private boolean sources;

    @Mixin
    private ScenarioOptions scenario;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        boolean all = what == What.ALL;
        if (name == null ? what == What.POLICY : what != What.POLICY && what != What.PLACEMENTS) {
            throw new InputException(
                    name == null
                            ? "`drydock list policy` needs the name of a policy; `drydock list policies` lists"
                                    + " them"
                            : "only `drydock list policy` and `drydock list placements` accept a name, not"
                                    + " `drydock list "
                                    + what.name().toLowerCase(Locale.ROOT) + "`");
        }
        if (what == What.POLICY) {
            PolicyText.print(out, name, scenario.protocols());
        }
        if (all || what == What.SCENARIOS) {
            List<Library.Entry> entries = Library.entries();
            section(
                    out,
                    "Scenarios (drydock run NAME)",
                    entries.stream().map(each -> new Item(each.name(), each.title())));
            out.println(entries.isEmpty() ? "  none: the folder scenarios/library is missing\n" : "");
        }
        if (all || what == What.PROTOCOLS) {
            section(
                    out,
                    "Protocols (nodes.group.protocol)",
                    scenario.protocols().byName().values().stream().map(each -> new Item(each.name(), each.summary())));
            out.println();
        }
        if (all || what == What.POLICIES) {
            section(
                    out,
                    "Balancing policies (services.NAME.balancer.policy)",
                    scenario.protocols().policiesAndBrokers().values().stream()
                            .map(each -> new Item(each.name(), each.summary(), each.source())));
            out.println();
        }
        if (what == What.PLACEMENTS && name != null) {
            PolicyText.printPlacement(out, name, scenario.protocols());
        } else if (all || what == What.PLACEMENTS) {
            section(
                    out,
                    "Placement policies (nodes.orchestrator.placement, drydock place --policy)",
                    scenario.protocols().placements().values().stream()
                            .map(each -> new Item(each.name(), each.summary(), each.source())));
            out.println();
        }
        if (all || what == What.ORCHESTRATORS) {
            section(
                    out,
                    "Orchestrators (nodes.orchestrator)",
                    Stream.concat(
                            scenario.protocols().orchestrators().values().stream()
                                    .map(each -> new Item(each.name(), each.summary(), each.source())),
                            Stream.of(new Item(
                                    "placement", "Only a placement policy, such as { placement: best-fit }"))));
            out.println();
        }
        if (all || what == What.TOPOLOGIES) {
            section(
                    out,
                    "Topologies (network.topology)",
                    NamedTopology.names().stream().map(each -> new Item(each, places(NamedTopology.of(each)))));
            out.println();
        }
        if (what == What.MEASURES) {
            section(
                    out,
                    "Measures (expect: unavailability < 5s, p99(write) < 400ms)",
                    Stream.concat(
                            scenario.protocols().measures().all().stream()
                                    .map(each -> new Item(each.name(), each.about())),
                            Stream.of(new Item(
                                    PlaceMeasures.name("PLACE", "NAME"),
                                    "If clients are at several places, a measure of those at one: "
                                            + String.join(", ", PlaceMeasures.plainNames()) + "."))));
        }
        if (all) {
            out.println("Measures: `drydock list measures`");
        }
        out.flush();
        return Exit.OK;
    }

    /**
     * @param source the paper or program it comes from; empty if unknown
     */
    private record Item(String name, String about, String source) {
        Item(String name, String about) {
            this(name, about, "");
        }
    }

    private void section(PrintWriter out, String heading, Stream<Item> items) {
        out.println(spec.commandLine().getColorScheme().ansi().string("@|bold " + heading + "|@"));
        List<Item> all = items.toList();
        int width = all.stream().mapToInt(item -> item.name().length()).max().orElse(0);
        for (Item item : all) {
            line(out, item.name(), width, item.about());
            if (sources && !item.source().isEmpty()) {
                line(out, "", width, "  " + item.source());
            }
        }
    }

    private static String places(Topology topology) {
        return topology instanceof Topology.Regions regions
                ? "regions " + String.join(", ", regions.regions())
                : "the same latency between any two locations, whatever their names";
    }

    private static void line(PrintWriter out, String name, int width, String text) {
        int left = width + 4;
        if (left + text.length() <= Console.width() || !Console.wraps()) {
            out.println(String.format(Locale.ROOT, "  %-" + width + "s  %s", name, text)
                    .stripTrailing());
            return;
        }
        TextTable lines = TextTable.forColumns(
                Help.defaultColorScheme(Ansi.OFF),
                new Column(left, 2, Column.Overflow.TRUNCATE),
                new Column(Console.width() - left, 0, Column.Overflow.WRAP));
        lines.indentWrappedLines = 0;
        lines.addRowValues(name, text);
        out.print(lines);
    }
}
