package dev.drydock.scenario.load;

import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Preset;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Shards;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.sim.cluster.ShardsSpec;
import dev.drydock.sim.workload.KeySpec;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Prints a scenario without the defaults that would win over its sweep when the text is read back. */
final class SweepPrinter {
    private SweepPrinter() {}

    static String print(RecordForm<Scenario> form, Loaded loaded) {
        Object tree = form.print(loaded.scenario());
        Set<String> seen = new HashSet<>();
        for (Variant variant : loaded.variants()) {
            for (String key : variant.settings().keySet()) {
                if (seen.add(key + "=" + variant.settings().get(key))
                        && variant.settings().keySet().stream().noneMatch(above -> key.startsWith(above + "."))) {
                    removeAlternative(
                            tree,
                            form.print(variant.scenario()),
                            "",
                            key,
                            variant.settings().keySet());
                }
            }
            if (Stream.of(loaded.scenario(), variant.scenario())
                            .flatMap(each -> usualKeys(each).stream())
                            .distinct()
                            .count()
                    > 1) {
                under(tree, "workload").remove("keys");
            }
            if (!like(variant.scenario()).equals(like(loaded.scenario()))) {
                if (variant.scenario().network().connections()
                        != loaded.scenario().network().connections()) {
                    under(tree, "network").remove("connections");
                    if (!loaded.scenario().network().ordered()) {
                        under(tree, "network").remove("ordered");
                    }
                }
                Object other = form.print(variant.scenario());
                for (Preset preset : Preset.values()) {
                    preset.defaults().forEach((part, defaults) -> {
                        Map<?, ?> own = under(under(tree, "nodes"), part);
                        Map<?, ?> swept = under(under(other, "nodes"), part);
                        own.keySet()
                                .removeIf(key -> defaults.containsKey(key)
                                        && !own.get(key).equals(swept.get(key)));
                    });
                }
            }
        }
        return YamlPrinter.print(tree);
    }

    /**
     * Removes the defaults that a swept key displaces, such as {@code topology} for {@code latency}. A block that has none of the keys that
     * it has in the variant goes entirely, such as that of {@code poisson} for {@code closed}.
     *
     * @param above the path of the two trees, with its final dot
     * @param set the paths that the variant sets
     */
    private static void removeAlternative(Object base, Object variant, String above, String key, Set<String> set) {
        int dot = key.indexOf('.');
        if (dot > 0 && base instanceof Map<?, ?> parent) {
            String name = key.substring(0, dot);
            Map<?, ?> own = under(base, name);
            Map<?, ?> swept = under(variant, name);
            String path = above + name + ".";
            String rest = key.substring(dot + 1);
            String next = rest.split("\\.", 2)[0];
            if (!own.isEmpty() && swept.containsKey(next) && Collections.disjoint(own.keySet(), swept.keySet())) {
                parent.remove(name);
            } else {
                if (swept.containsKey(next)) {
                    own.keySet().removeIf(other -> !swept.containsKey(other) && !set.contains(path + other));
                }
                removeAlternative(own, swept, path, rest, set);
            }
        }
    }

    /** Returns the keys of the workload if they are the default for the scenario's shards. */
    private static Optional<KeySpec> usualKeys(Scenario scenario) {
        return scenario.workload()
                .map(WorkloadSpec::keys)
                .filter(ShardsSpec.usualKeys(
                        Shards.of(scenario).map(Shards::count).orElse(1))::equals);
    }

    private static Optional<Preset> like(Scenario scenario) {
        return scenario.nodes().flatMap(Nodes::like);
    }

    private static Map<?, ?> under(Object tree, String key) {
        return ((Map<?, ?>) tree).get(key) instanceof Map<?, ?> map ? map : new LinkedHashMap<>();
    }
}
