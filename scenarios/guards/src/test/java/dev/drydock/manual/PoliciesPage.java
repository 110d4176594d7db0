package dev.drydock.manual;

import static dev.drydock.manual.Markdown.code;
import static dev.drydock.manual.Markdown.sentence;

import dev.drydock.cli.Done;
import dev.drydock.cli.Drydock;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.library.GrpcProvider;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The reference of what scenarios choose by name: protocols, balancing and placement policies, and orchestrators. */
final class PoliciesPage {
    static final String FILE = "reference-policies.md";

    /** Something that has providers; the definition is that of its form in the schema. */
    private record Kind(String heading, String singular, String definition) {
        String headingOf(String name) {
            return singular + " " + code(name);
        }
    }

    private static final Kind PROTOCOLS = new Kind("Protocols", "Protocol", "");
    private static final Kind POLICIES = new Kind("Balancing policies", "Policy", "policy");
    private static final Kind PLACEMENTS = new Kind("Placement policies", "Placement", "placement policy");
    private static final Kind LEADERS = new Kind("Leader policies", "Leader policy", "leader policy");
    private static final Kind ORCHESTRATORS = new Kind("Orchestrators", "Orchestrator", "orchestrator");

    /** Where the papers of a protocol are cited, unless it has a page with its name. */
    private static final Map<String, String> PAPERS = Map.of(
            "abd", "first-protocol.md#abd",
            "chain-replication", "first-protocol.md#chain-replication",
            "multi-paxos", "paxos.md#multi-paxos-and-flexible-paxos",
            "epaxos", "paxos.md#epaxos",
            "synod", "paxos.md#synod",
            "fast-paxos", "paxos.md#fast-paxos");

    private final Protocols protocols;
    private final Schema root;
    private final Markdown page = new Markdown("Protocols and policies");
    private final KeyTable options;

    PoliciesPage(Protocols protocols) {
        this.protocols = protocols;
        root = new Schema(ScenarioKeys.schema(protocols));
        options = new KeyTable(new ValueTypes(KeysPage.FILE), (path, value) -> link(protocols, path, value));
    }

    /** Returns a link to this page if it describes the value at this path of a scenario. */
    static Optional<String> link(Protocols protocols, String path, Schema value) {
        for (String name : protocols.inScenarios().keySet()) {
            if (path.equals("nodes." + name)) {
                return Optional.of(Markdown.link("map", FILE, PROTOCOLS.headingOf(name)));
            }
        }
        return Stream.of(POLICIES, PLACEMENTS, LEADERS, ORCHESTRATORS)
                .filter(kind -> value.reference().equals(Optional.of(kind.definition())))
                .map(kind -> Markdown.link(kind.definition(), FILE, kind.heading()))
                .findFirst();
    }

    String page() {
        page.paragraph("""
                This page lists the protocols, the balancing, placement and leader policies, and the orchestrators that a scenario can
                choose, with their options and sources. `drydock list` prints their names and, with `--plugin`, your own. All
                other keys are in [Keys of scenario files](reference-keys.md).""");
        protocols();
        policies();
        begin(PLACEMENTS, protocols.placements().keySet(), """
                Write `nodes.orchestrator: { placement: best-fit }`, or with options `{ placement: { best-fit: { by: cpu } } }`.
                [Containers](placement.md#placement-policies) shows how to compare them.""");
        protocols.placements().forEach((name, each) -> entry(PLACEMENTS, name, each.summary(), each.source(), ""));
        begin(LEADERS, protocols.leaderPolicies().keySet(), """
                Write `nodes.group.shards.leaders.policy: by-load`, or with options `{ by-load: { tolerance: 20% } }`.
                [Whole systems](systems.md#balancing-leaders) shows how to compare them.""");
        protocols.leaderPolicies().forEach((name, each) -> entry(LEADERS, name, each.summary(), each.source(), ""));
        begin(ORCHESTRATORS, protocols.orchestrators().keySet(), """
                Write `nodes.orchestrator: swarm`, or with options `{ swarm: { managers: group } }`. To use only a placement
                policy instead of an orchestrator, write the key `placement`. [Docker, Swarm and
                Kubernetes](orchestrators.md) describes the models.""");
        protocols
                .orchestrators()
                .forEach((name, each) -> entry(ORCHESTRATORS, name, each.summary(), each.source(), ""));
        return page.page();
    }

    private void protocols() {
        begin(PROTOCOLS, protocols.inScenarios().keySet(), """
                Write `nodes.group.protocol: raft`, and its options beside the group: `nodes.raft: { preVote: false }`.""");
        protocols.inScenarios().forEach((name, protocol) -> {
            page.heading(3, PROTOCOLS.headingOf(name));
            String more = name.equals("program")
                    ? " [How to run one](programs.md)."
                    : " [Its sources, and where each rule is in the code](" + PAPERS.getOrDefault(name, name + ".md")
                            + ").";
            page.paragraph(sentence(protocol.summary()) + more);
            options.write(page, root.keys().get("nodes").keys().get(name));
        });
    }

    private void policies() {
        SortedMap<String, PolicyProvider<?>> all = new TreeMap<>(protocols.policies());
        all.put(GrpcProvider.NAME, protocols.policiesAndBrokers().get(GrpcProvider.NAME));
        begin(POLICIES, all.keySet(), """
                Write `services.NAME.balancer.policy: two-choices`, or with options `{ power-of-d: { d: 3 } }`.
                [Load balancing](balancing.md#choosing-a-policy) helps you choose one.""");
        CommandLine drydock = Drydock.commandLine();
        all.forEach((name, policy) -> {
            String weights = Done.of(drydock, "list", "policy", name)
                    .out()
                    .lines()
                    .filter(line -> line.matches("It \\w+ server weights.*"))
                    .findFirst()
                    .orElseThrow();
            entry(POLICIES, name, policy.summary(), policy.source(), sentence(weights));
        });
    }

    private void begin(Kind kind, Collection<String> names, String about) {
        page.heading(2, kind.heading());
        page.paragraph(about);
        page.paragraph(names.stream()
                .map(name -> Markdown.link(name, "", kind.headingOf(name)))
                .collect(Collectors.joining(" · ")));
    }

    private void entry(Kind kind, String name, String summary, String source, String more) {
        page.heading(3, kind.headingOf(name));
        page.paragraph(sentence(Character.toUpperCase(summary.charAt(0)) + summary.substring(1)) + " " + more);
        page.paragraph("Source: " + sentence(source));
        root.named("definitions").get(kind.definition()).maps().stream()
                .filter(form -> form.keys().containsKey(name))
                .forEach(form -> options.write(page, form.keys().get(name)));
    }
}
