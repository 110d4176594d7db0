package dev.drydock.cli;

import dev.drydock.cli.given.Library;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.InputException;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.sim.network.NamedTopology;
import dev.drydock.sim.network.Topology;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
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
        Screen screen = new Screen(Console.style(spec.commandLine()));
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
            PolicyText.describe(screen, name, scenario.protocols());
        }
        if (all || what == What.SCENARIOS) {
            List<Library.Entry> entries = Library.entries();
            section(
                    screen,
                    "Scenarios (drydock run NAME)",
                    entries.stream().map(each -> new Item(each.name(), each.title())));
            screen.add(Need.ESSENTIAL, entries.isEmpty() ? "  none: the folder scenarios/library is missing" : "")
                    .joined();
        }
        if (all || what == What.PROTOCOLS) {
            section(
                    screen,
                    "Protocols (nodes.group.protocol)",
                    scenario.protocols().byName().values().stream().map(each -> new Item(each.name(), each.summary())));
        }
        if (all || what == What.POLICIES) {
            section(
                    screen,
                    "Balancing policies (services.NAME.balancer.policy)",
                    scenario.protocols().policiesAndBrokers().values().stream()
                            .map(each -> new Item(each.name(), each.summary(), each.source())));
        }
        if (what == What.PLACEMENTS && name != null) {
            PolicyText.describePlacement(screen, name, scenario.protocols());
        } else if (all || what == What.PLACEMENTS) {
            section(
                    screen,
                    "Placement policies (nodes.orchestrator.placement, drydock place --policy)",
                    scenario.protocols().placements().values().stream()
                            .map(each -> new Item(each.name(), each.summary(), each.source())));
        }
        if (all || what == What.ORCHESTRATORS) {
            section(
                    screen,
                    "Orchestrators (nodes.orchestrator)",
                    Stream.concat(
                            scenario.protocols().orchestrators().values().stream()
                                    .map(each -> new Item(each.name(), each.summary(), each.source())),
                            Stream.of(new Item(
                                    "placement", "Only a placement policy, such as { placement: best-fit }"))));
        }
        if (all || what == What.TOPOLOGIES) {
            section(
                    screen,
                    "Topologies (network.topology)",
                    NamedTopology.names().stream().map(each -> new Item(each, places(NamedTopology.of(each)))));
        }
        if (what == What.MEASURES) {
            section(
                    screen,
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
            screen.say(Need.ESSENTIAL, "Measures: `drydock list measures`").last();
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(screen.render());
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

    private void section(Screen screen, String heading, Stream<Item> items) {
        List<Item> all = items.toList();
        int width = all.stream().mapToInt(item -> item.name().length()).max().orElse(0);
        StringBuilder text = new StringBuilder(screen.style().bold(heading)).append('\n');
        for (Item item : all) {
            text.append(line(item.name(), width, item.about()));
            if (sources && !item.source().isEmpty()) {
                text.append(line("", width, "  " + item.source()));
            }
        }
        Listing.ofNames(
                screen,
                Need.ESSENTIAL,
                text.toString(),
                heading,
                all.stream()
                        .map(item -> item.name().substring(item.name().lastIndexOf('/') + 1))
                        .toList());
        if (what != What.ALL) {
            screen.say(Need.ESSENTIAL, all.size() + " " + what.name().toLowerCase(Locale.ROOT) + ".")
                    .shortOnly()
                    .last();
        }
    }

    private static String places(Topology topology) {
        return topology instanceof Topology.Regions regions
                ? "regions " + String.join(", ", regions.regions())
                : "the same latency between any two locations, whatever their names";
    }

    private static String line(String name, int width, String text) {
        String start = "  " + name + " ".repeat(width - name.length() + 2);
        return (start + Console.wrapped(text, " ".repeat(start.length()))).stripTrailing() + "\n";
    }
}
