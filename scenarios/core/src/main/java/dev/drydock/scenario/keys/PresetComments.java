package dev.drydock.scenario.keys;

import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.PresetCosts;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.node.CpuSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Shows the costs of presets as YAML comments. As keys they would count as the scenario's own, in every variant. */
public final class PresetComments {
    private PresetComments() {}

    /** Returns the lines for each preset that gives a variant its costs; empty if none does. */
    public static String of(List<Variant> variants) {
        return variants.stream()
                .map(Variant::scenario)
                .filter(PresetCosts::applyTo)
                .map(scenario -> added(
                        scenario.nodes().orElseThrow(),
                        PresetCosts.nodesOf(scenario).orElseThrow()))
                .distinct()
                .flatMap(String::lines)
                .map(line -> "# " + line + "\n")
                .collect(Collectors.joining());
    }

    private static String added(Nodes written, Nodes used) {
        Map<String, Object> parts = new LinkedHashMap<>();
        parts.put("cpu", difference(CpuSpec.class, written.cpu(), used.cpu()));
        parts.put("disk", difference(DiskSpec.class, written.disk(), used.disk()));
        return "nodes.like: " + used.like().orElseThrow().word()
                + " adds these costs, unless you set one of your own.\n"
                + "They were fitted on " + PresetCosts.MACHINE + ".\n"
                + YamlPrinter.print(Map.of("nodes", parts));
    }

    private static <R extends Record> Map<?, ?> difference(Class<R> type, R written, R used) {
        Map<?, ?> keys = new LinkedHashMap<>((Map<?, ?>) OptionKeys.of(type).print(used));
        keys.keySet().removeIf(((Map<?, ?>) OptionKeys.of(type).print(written))::containsKey);
        return keys;
    }
}
