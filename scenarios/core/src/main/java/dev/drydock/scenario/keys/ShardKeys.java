package dev.drydock.scenario.keys;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Shards;
import dev.drydock.scenario.form.ChoiceForm;
import dev.drydock.scenario.form.ChoiceForm.Alternative;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.cluster.ShardsSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The keys under {@code nodes.group.shards}. A number is short for a map with that {@code count}. */
public final class ShardKeys {
    private static final Form<Integer> COUNT = Forms.count(1).as(ShardKeys::limited, count -> count);

    private ShardKeys() {}

    static Form<Shards> form(Protocols protocols) {
        return new ChoiceForm<>(
                "shards",
                "100 or { count: 100, by: range }",
                List.of(
                        Alternative.of("count", Shards.class, map(protocols)),
                        Alternative.<Shards>of(Alternative.WORD, Shards.class, COUNT.as(Shards::of, Shards::count))));
    }

    private static RecordForm<Shards> map(Protocols protocols) {
        Shards usual = Shards.of(1);
        return RecordForm.<Shards>of("shards such as { count: 100, by: range }")
                .required(
                        "count",
                        COUNT,
                        "Number of shards, at most " + ShardsSpec.MOST_SHARDS
                                + ". shards: 100 is short for { count: 100 }.",
                        "100",
                        Shards::count)
                .key(
                        "by",
                        Forms.constant("a way to divide keys", ShardsSpec.Division.class),
                        usual.by(),
                        "How keys are divided: hash scatters them; range keeps neighbours together, and so the popular keys of zipf.",
                        Shards::by)
                .optional(
                        "placement",
                        OrchestratorKeys.placements(protocols.placements()),
                        "The placement policy that chooses each replica's machine. Default: a random one of those with the fewest replicas.",
                        "random",
                        Shards::placement)
                .key(
                        "acrossZones",
                        Forms.FLAG,
                        usual.acrossZones(),
                        "Whether the replicas of a shard are in different regions, zones and racks as far as possible. They are always on different machines.",
                        Shards::acrossZones)
                .key(
                        "leaders",
                        LeaderKeys.form(protocols),
                        usual.leaders(),
                        "How the leaders are balanced among the machines.",
                        Shards::leaders)
                .build(map -> new Shards(
                        map.the("count"),
                        map.the("by"),
                        map.maybe("placement"),
                        map.the("acrossZones"),
                        map.the("leaders")))
                .recognising(ShardKeys::misnomer);
    }

    /** Returns the shards of a scenario as they are written. */
    public static Optional<YamlValue> written(YamlValue scenario) {
        return scenario.under("nodes").flatMap(nodes -> nodes.under("group")).flatMap(group -> group.under("shards"));
    }

    /** Returns the defaults of a scenario's workload that follow from its shards: the keys. */
    static Map<String, ?> preset(YamlValue scenario) {
        return written(scenario)
                .filter(any -> scenario.under("workload").isPresent())
                .map(shards -> shards.under("count").orElse(shards))
                .filter(YamlValue::isScalar)
                .flatMap(COUNT::read)
                .map(count -> Map.of("keys", ShardsSpec.usualKeys(count)))
                .orElse(Map.of());
    }

    private static int limited(int count) {
        if (count > ShardsSpec.MOST_SHARDS) {
            throw new IllegalArgumentException("must be at most " + ShardsSpec.MOST_SHARDS + ", not " + count
                    + "; simulate a part of the store, with as many shards on each machine");
        }
        return count;
    }

    private static Optional<String> misnomer(String key) {
        return Optional.ofNullable(
                switch (key) {
                    case "replicas", "replicationFactor" ->
                        "the replicas of each shard must be written as nodes.group.count";
                    case "machines", "zones" ->
                        "belongs at the top of the file, as in machines: { count: 9, zones: [a, b, c] }";
                    case "split", "splits", "merge", "merges" ->
                        "shards never split or merge; remove the key, and sweep count to compare sizes";
                    case "rebalance" -> "replicas never move; remove the key, or balance the leaders with 'leaders'";
                    case "quiesce", "hibernate", "coalesce" ->
                        "every shard sends its own heartbeats, even when idle; remove the key, and lengthen the protocol's heartbeat to send fewer";
                    default -> null;
                });
    }
}
