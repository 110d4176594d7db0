package dev.drydock.scenario.keys;

import static dev.drydock.scenario.form.Forms.count;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.raft.RaftOptions;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.NodeGroup;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Preset;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.form.DeferredForm;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.OneOrMoreForm;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.cluster.ContainerNodes;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.node.ClockSpec;
import dev.drydock.sim.node.CpuSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The keys under {@code nodes}. A group's keys depend on each other and on the protocols, so its form is written out.
 */
final class NodeKeys {
    private static final int DEFAULT_COUNT = 3;

    private NodeKeys() {}

    /** Returns the form of {@code nodes}, with a key for the options of each protocol. */
    static RecordForm<Nodes> form(Protocols protocols) {
        RecordForm.Builder<Nodes> form = RecordForm.<Nodes>of("a map with group, compose, kubernetes or containers,"
                        + " such as { group: { protocol: raft, count: 3 } }")
                .optional(
                        "group",
                        group(protocols),
                        "The group of nodes and its protocol. Default: none.",
                        "{ protocol: raft, count: 5 }",
                        Nodes::group)
                .optional(
                        "like",
                        Forms.constant("a system", Preset.class),
                        "A real system that the group behaves like. It sets options of Raft and of the disk, and that"
                                + " system's defaults; keys that you write win. Unless you set any cost under cpu or disk,"
                                + " it also sets those. Default: none.",
                        "etcd",
                        Nodes::like);
        DeployedKeys.addTo(form, protocols);
        for (ProtocolProvider<?, ?, ?> provider : protocols.inScenarios().values()) {
            String name = provider.name();
            String about = "Options of the protocol " + name + ": " + provider.summary();
            if (protocols.byName().containsKey(name)) {
                form.key(
                        name,
                        optionsOf(provider),
                        provider.defaults(),
                        about,
                        nodes -> nodes.options().get(name));
            } else {
                // An unused example stays out of resolved scenarios, which must also load with a plug-in of its name.
                form.optional(
                        name,
                        optionsOf(provider),
                        about,
                        "{}",
                        nodes -> Optional.ofNullable(nodes.options().get(name)));
            }
        }
        return form.key(
                        "disk",
                        OptionKeys.of(DiskSpec.class),
                        DiskSpec.INSTANT,
                        "Each node's disk. Default: every write is durable at once.",
                        Nodes::disk)
                .key(
                        "cpu",
                        OptionKeys.of(CpuSpec.class),
                        CpuSpec.INSTANT,
                        "Each node's CPU. Default: everything takes no time.",
                        Nodes::cpu)
                .key("clock", CLOCK, ClockSpec.TRUE, "Each node's clock.", Nodes::clock)
                .build(map -> nodes(map, protocols));
    }

    /** Returns the defaults that a scenario's {@code nodes.like} gives to the keys under {@code nodes}. */
    static Optional<Map<String, ?>> preset(YamlValue scenario) {
        Optional<String> like = text(scenario.under("nodes"), "like");
        Optional<YamlValue> clients = scenario.under("workload").flatMap(workload -> workload.under("clients"));
        boolean askFollowers = text(clients, "reads")
                        .or(() -> text(clients, "contact"))
                        .equals(Optional.of("nearest"))
                || text(clients, "stay").filter("true"::equalsIgnoreCase).isPresent();
        return Stream.of(Preset.values())
                .filter(preset -> like.equals(Optional.of(preset.word())))
                .findFirst()
                .map(preset -> preset.defaults(askFollowers));
    }

    private static Optional<String> text(Optional<YamlValue> map, String key) {
        return map.flatMap(each -> each.under(key)).flatMap(YamlValue::text);
    }

    private static Nodes nodes(MapOf map, Protocols protocols) {
        Optional<NodeGroup> group = map.maybe("group");
        Optional<Deployed> deployed = DeployedKeys.deployed(map);
        if (group.isEmpty() && deployed.isEmpty()) {
            throw new IllegalArgumentException(
                    "has no nodes: add a group, such as group: { protocol: raft, count: 5 }, or containers, such as"
                            + " compose: docker-compose.yml");
        }
        return new Nodes(
                group,
                map.the("disk"),
                map.the("cpu"),
                map.the("clock"),
                options(map, group, protocols),
                deployed,
                map.maybe("like"));
    }

    private static SortedMap<String, Record> options(MapOf map, Optional<NodeGroup> group, Protocols protocols) {
        SortedMap<String, Record> options = new TreeMap<>();
        List<String> used = group.map(NodeGroup::protocols).orElse(List.of());
        protocols.inScenarios().forEach((name, provider) -> {
            if (protocols.byName().containsKey(name)) {
                options.put(name, map.the(name));
            } else if (map.maybe(name).isPresent() || used.contains(name)) {
                options.put(name, map.<Record>maybe(name).orElse(provider.defaults()));
            }
        });
        return options;
    }

    private static RecordForm<NodeGroup> group(Protocols protocols) {
        return RecordForm.<NodeGroup>of("a group such as { protocol: raft, count: 5 }")
                .required(
                        "protocol",
                        new OneOrMoreForm<>(Forms.pluggable(
                                "a protocol",
                                List.copyOf(protocols.inScenarios().keySet()))),
                        "A name from `drydock list protocols`. A list runs one variant for each.",
                        "raft",
                        NodeGroup::protocols)
                .optional(
                        "count",
                        count(1),
                        "Number of nodes in the group. Default: the number of places, or 3.",
                        "5",
                        group -> Optional.of(group.count()))
                .key(
                        "place",
                        new ListForm<>(NameForms.PLACE, true),
                        List.of(),
                        "The place of each node, n1 first: region, region/zone or region/zone/rack.",
                        NodeGroup::places)
                .optional(
                        "leader",
                        NameForms.END,
                        "The node, or the place of a node, that wins the first election. Later elections are open to all."
                                + " Default: any node.",
                        "n1",
                        NodeGroup::leader)
                .key(
                        "initialLog",
                        new ListForm<>(count(0), false),
                        List.of(),
                        "Number of entries in each node's log at the start. Default: none.",
                        NodeGroup::initialLog)
                .key(
                        "down",
                        new ListForm<>(NameForms.NODE, true),
                        List.of(),
                        "Nodes that are not started.",
                        NodeGroup::down)
                .key(
                        "spares",
                        new ListForm<>(NameForms.NODE, true),
                        List.of(),
                        "Nodes that run but are not members at first, for an operator to add.",
                        NodeGroup::spares)
                .key(
                        "learners",
                        new ListForm<>(NameForms.NODE, true),
                        List.of(),
                        "Nodes that receive the log and can serve reads, but neither vote nor lead until an operator adds them.",
                        NodeGroup::learners)
                .optional(
                        "containers",
                        Forms.TEXT,
                        "The nodes run in the replicas of this workload, and go up and down with them. Default: they run"
                                + " from the start, without containers.",
                        "etcd",
                        group -> group.containers().map(ContainerNodes::workload))
                .key(
                        "volume",
                        Forms.constant("a location of a volume", ContainerNodes.Volume.class),
                        ContainerNodes.Volume.LOCAL,
                        "Where the disk of a node in a container is: local, on the machine, where it stays; or network,"
                                + " where it moves with the container.",
                        group -> group.containers().map(ContainerNodes::volume).orElse(ContainerNodes.Volume.LOCAL))
                .optional(
                        "shards",
                        DeferredForm.deferred(() -> ShardKeys.form(protocols)),
                        "Divides the keys among this many groups of count replicas each, which share the machines. Faults, links and leader then name machines. Default: one group.",
                        "100",
                        NodeGroup::shards)
                .build(NodeKeys::group)
                .recognising(NodeKeys::otherMembers);
    }

    private static Optional<String> otherMembers(String key) {
        return switch (key) {
            case "witnesses", "witness", "arbiters" ->
                Optional.of(
                        "witnesses, which vote but store no data, are not supported; remove the key to make them full voters");
            case "observers", "nonVoters" ->
                Optional.of("unknown key; nodes without a vote are called 'learners' here");
            default -> Optional.empty();
        };
    }

    /** Returns the form of a protocol's options. A scenario names Raft's learners with its other nodes. */
    private static RecordForm<Record> optionsOf(ProtocolProvider<?, ?, ?> provider) {
        RecordForm<Record> all = OptionKeys.of(provider);
        return provider.defaults() instanceof RaftOptions
                ? all.without("learners")
                        .recognising(key -> Optional.of("unknown key; it belongs under 'nodes.group'")
                                .filter(any -> key.equals("learners")))
                : all;
    }

    private static NodeGroup group(MapOf map) {
        List<Place> places = map.the("place");
        Optional<Integer> given = map.maybe("count");
        int count = given.orElse(places.isEmpty() ? DEFAULT_COUNT : places.size());
        if (!places.isEmpty() && places.size() != count) {
            throw new IllegalArgumentException("count is " + count + ", but place lists " + places.size()
                    + "; remove count or list as many places");
        }
        if (count > 101) {
            throw new IllegalArgumentException("a group must have 1 to 101 nodes, not " + count);
        }
        List<Integer> logs = map.the("initialLog");
        if (!logs.isEmpty() && logs.size() != count) {
            throw new IllegalArgumentException(
                    "initialLog must have one number for each of the " + count + " nodes, not " + logs.size());
        }
        List<NodeId> spares = map.the("spares");
        List<NodeId> learners = map.the("learners");
        GroupSpec.requireVoter(count, spares, learners);
        Optional<String> workload = map.maybe("containers");
        ContainerNodes.Volume volume = map.the("volume");
        if (workload.isEmpty() && volume != ContainerNodes.Volume.LOCAL) {
            throw new IllegalArgumentException("volume is for nodes in containers; add the key 'containers'");
        }
        return new NodeGroup(
                map.the("protocol"),
                count,
                places,
                logs,
                map.the("down"),
                spares,
                learners,
                workload.map(name -> new ContainerNodes(name, volume)),
                map.maybe("leader"),
                map.maybe("shards"));
    }

    private static final RecordForm<ClockSpec> CLOCK = RecordForm.<ClockSpec>of("a clock such as { offset: -5ms..5ms }")
            .key(
                    "offset",
                    SignedForms.OFFSETS,
                    new SignedForms.Span(0, 0),
                    "How far clocks are ahead at the start; each node draws its own offset from the range.",
                    clock -> new SignedForms.Span(clock.offsetMinNanos(), clock.offsetMaxNanos()))
            .key(
                    "drift",
                    SignedForms.DRIFTS,
                    new SignedForms.Drift(0, 0),
                    "How much too fast clocks run; each node draws its own drift from the range.",
                    clock -> new SignedForms.Drift(clock.driftMinPpm(), clock.driftMaxPpm()))
            .build(NodeKeys::clock);

    private static ClockSpec clock(MapOf map) {
        SignedForms.Span offset = map.the("offset");
        SignedForms.Drift drift = map.the("drift");
        return new ClockSpec(offset.minNanos(), offset.maxNanos(), drift.minPpm(), drift.maxPpm());
    }
}
