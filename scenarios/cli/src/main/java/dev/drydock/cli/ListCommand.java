package dev.drydock.cli;

import dev.drydock.cli.given.Library;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.given.ScenarioSearch;
import dev.drydock.cli.given.Symptoms;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.InputException;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.network.NamedTopology;
import dev.drydock.sim.network.Topology;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists everything that scenario files and commands refer to by name, and searches the ready-made scenarios. */
@Command(
        name = "list",
        header = "List scenarios, protocols, policies and measures, or search by symptom.",
        exitCodeList = {Exit.SUCCESS},
        footer = {
            "  # list everything except measures",
            "  drydock list",
            "  # find scenarios that show a symptom",
            "  drydock list consumers keep rebalancing",
            "  # list all symptoms, with links to public incident reports",
            "  drydock list symptoms --sources --full",
            "  # list the ready-made scenarios",
            "  drydock list scenarios",
            "  # list the measures you can use in expectations",
            "  drydock list measures",
            "  # list the policies and their sources",
            "  drydock list policies --sources",
            "  # show a policy's options and their defaults",
            "  drydock list policy power-of-d",
            "  drydock list placements best-fit"
        })
final class ListCommand implements Callable<Integer> {
    /** Kinds of things to list. */
    enum What {
        SYMPTOMS,
        SCENARIOS,
        PROTOCOLS,
        POLICIES,
        POLICY,
        PLACEMENTS,
        LEADER_POLICIES,
        ORCHESTRATORS,
        TOPOLOGIES,
        MEASURES,
        ALL;

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The words for the kinds. */
    static final class Kinds implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return words().iterator();
        }

        static List<String> words() {
            return Stream.of(What.values()).map(What::word).toList();
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "WHAT",
            defaultValue = "all",
            completionCandidates = Kinds.class,
            description = "What to list: symptoms, scenarios, protocols, policies, policy, placements,"
                    + " leader-policies, orchestrators, topologies, measures or all. Any other word is treated"
                    + " as a search term for finding ready-made scenarios. Default: all.")
    private String first;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "NAME",
            completionCandidates = Names.Described.class,
            description = "Name of the policy to describe when WHAT is 'policy', 'placements' or"
                    + " 'leader-policies'. When you search for scenarios, any extra words are used as search"
                    + " terms.")
    private List<String> more = new ArrayList<>();

    @Option(
            names = "--sources",
            description = "Cite the paper, program or report on which each policy or incident is based.")
    private boolean sources;

    @Mixin
    private ScenarioOptions scenario;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Screen screen = new Screen(Console.style(spec.commandLine()));
        Optional<What> what = Stream.of(What.values())
                .filter(each -> each.word().equalsIgnoreCase(first))
                .findFirst();
        if (what.isEmpty()) {
            refuseMisspeltKind();
            search(screen, (first + " " + String.join(" ", more)).strip());
        } else if (!more.isEmpty()
                && List.of(What.SYMPTOMS, What.SCENARIOS, What.ALL).contains(what.get())) {
            search(screen, String.join(" ", more));
        } else {
            list(screen, what.get());
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(screen.render());
        out.flush();
        return Exit.OK;
    }

    private void refuseMisspeltKind() {
        Optional<String> kind = Nearest.to(first, Kinds.words()).filter(near -> !near.equals(What.ALL.word()));
        if (more.isEmpty() && kind.isPresent()) {
            throw new InputException("did you mean `drydock list " + kind.get() + "`? To search for '" + first
                    + "', use `drydock list scenarios " + first + "`");
        }
    }

    private void search(Screen screen, String words) {
        ScenarioSearch.Found found = new ScenarioSearch(Symptoms.ofLibrary(), Library.entries()).find(words);
        if (found.groups().isEmpty() && found.mentions().isEmpty()) {
            throw new InputException("no ready-made scenario matches '" + words
                    + "'; try fewer or other words, or see `drydock list symptoms`");
        }
        SymptomText.found(screen, found, sources);
    }

    private void list(Screen screen, What what) {
        boolean all = what == What.ALL;
        String name = more.isEmpty() ? null : String.join(" ", more);
        if (name == null
                ? what == What.POLICY
                : !List.of(What.POLICY, What.PLACEMENTS, What.LEADER_POLICIES).contains(what)) {
            throw new InputException(
                    name == null
                            ? "`drydock list policy` needs the name of a policy; `drydock list policies` lists"
                                    + " them"
                            : "only `drydock list policy`, `placements` and `leader-policies` accept a name, not"
                                    + " `drydock list " + what.word() + "`");
        }
        if (what == What.POLICY) {
            PolicyText.describe(screen, name, scenario.protocols());
        }
        List<Library.Entry> entries = Library.entries();
        if (all) {
            SymptomText.overview(screen, new ScenarioSearch(Symptoms.ofLibrary(), entries).all());
        } else if (what == What.SYMPTOMS) {
            SymptomText.all(screen, new ScenarioSearch(Symptoms.ofLibrary(), entries).all(), sources);
        }
        if (all || what == What.SCENARIOS) {
            section(
                    screen,
                    what,
                    "Scenarios (drydock run NAME)",
                    entries.stream().map(each -> new Item(each.name(), each.title())));
            screen.add(Need.ESSENTIAL, entries.isEmpty() ? "  none: the folder scenarios/library is missing" : "")
                    .joined();
        }
        if (what == What.SCENARIOS) {
            screen.say(Need.ESSENTIAL, "By symptom: `drydock list symptoms`").shortOnly();
        }
        if (all || what == What.PROTOCOLS) {
            section(
                    screen,
                    what,
                    "Protocols (nodes.group.protocol)",
                    scenario.protocols().inScenarios().values().stream()
                            .map(each -> new Item(each.name(), each.summary())));
        }
        if (all || what == What.POLICIES) {
            section(
                    screen,
                    what,
                    "Balancing policies (services.NAME.balancer.policy)",
                    scenario.protocols().policiesAndBrokers().values().stream()
                            .map(each -> new Item(each.name(), each.summary(), each.source())));
        }
        if (what == What.PLACEMENTS && name != null) {
            PolicyText.describePlacement(screen, name, scenario.protocols());
        } else if (all || what == What.PLACEMENTS) {
            section(
                    screen,
                    what,
                    "Placement policies (nodes.orchestrator.placement, drydock place --policy)",
                    scenario.protocols().placements().values().stream()
                            .map(each -> new Item(each.name(), each.summary(), each.source())));
        }
        if (what == What.LEADER_POLICIES && name != null) {
            PolicyText.describeLeaders(screen, name, scenario.protocols());
        } else if (all || what == What.LEADER_POLICIES) {
            section(
                    screen,
                    what,
                    "Leader policies (nodes.group.shards.leaders.policy)",
                    scenario.protocols().leaderPolicies().values().stream()
                            .map(each -> new Item(each.name(), each.summary(), each.source())));
        }
        if (all || what == What.ORCHESTRATORS) {
            section(
                    screen,
                    what,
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
                    what,
                    "Topologies (network.topology)",
                    NamedTopology.names().stream()
                            .map(each -> new Item(each, places(NamedTopology.of(each)), NamedTopology.source(each))));
        }
        if (what == What.TOPOLOGIES) {
            for (String each : NamedTopology.names()) {
                if (NamedTopology.of(each) instanceof Topology.Regions regions) {
                    screen.add(Need.ESSENTIAL, RoundTrips.table(regions, screen.style()));
                }
            }
        }
        if (what == What.MEASURES) {
            section(
                    screen,
                    what,
                    "Measures (expect: unavailability < 5s, p99(write) < 400ms)",
                    Stream.concat(
                            scenario.protocols().measures().all().stream()
                                    .map(each -> new Item(each.name(), each.about())),
                            Stream.of(
                                    new Item("latency.FIGURE", "The same as sojourn.FIGURE, such as latency.p99."),
                                    new Item(
                                            PlaceMeasures.name("PLACE", "NAME"),
                                            "With clients in several locations, a measure for one location: "
                                                    + String.join(", ", PlaceMeasures.plainNames()) + "."))));
        }
        if (all) {
            screen.say(Need.ESSENTIAL, "Measures: `drydock list measures`").last();
        }
    }

    /**
     * @param source the paper or program it comes from; empty if unknown
     */
    private record Item(String name, String about, String source) {
        Item(String name, String about) {
            this(name, about, "");
        }
    }

    private void section(Screen screen, What what, String heading, Stream<Item> items) {
        List<Item> all = items.toList();
        int width = NameColumn.width(all.stream().map(Item::name));
        StringBuilder text = new StringBuilder(screen.style().bold(heading)).append('\n');
        for (Item item : all) {
            text.append(NameColumn.line(item.name(), width, item.about()));
            if ((sources || what == What.TOPOLOGIES) && !item.source().isEmpty()) {
                text.append(NameColumn.line("", width, "  " + item.source()));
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
            screen.say(Need.ESSENTIAL, all.size() + " " + what.word() + ".")
                    .shortOnly()
                    .last();
        }
    }

    private static String places(Topology topology) {
        return topology instanceof Topology.Regions regions
                ? "regions " + String.join(", ", regions.regions())
                : "the same latency between any two locations, whatever their names";
    }
}
