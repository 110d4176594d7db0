package dev.drydock.scenario.load;

import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether {@code nodes.like} can be added to a scenario as a default. It looks at the keys as they are written,
 * because the scenario may only be valid with the preset: a heartbeat of 500 ms needs the longer timeouts of etcd.
 */
public final class PresetFit {
    private PresetFit() {}

    /**
     * Returns true if every variant has a group of Raft nodes, and none names a preset.
     *
     * @throws Mistakes if the text is not valid YAML, or a setting cannot be applied
     */
    public static boolean takesPreset(ScenarioText text, List<Setting> settings) throws Mistakes {
        return variants(text, settings).stream().allMatch(PresetFit::takesPreset);
    }

    private static List<Document> variants(ScenarioText text, List<Setting> settings) {
        Document whole = text.document(settings);
        List<Document> variants = new ArrayList<>();
        try {
            for (List<SweptValue> combination : SweptValue.combinations(whole)) {
                List<Setting> all = new ArrayList<>(settings);
                combination.forEach(choice -> all.addAll(choice.settings()));
                variants.add(text.document(all));
            }
            return variants;
        } catch (Mistakes wrongSweep) {
            // The loader reports it, together with all other errors.
            return List.of(whole);
        }
    }

    private static boolean takesPreset(Document variant) {
        return variant.root()
                .under("nodes")
                .filter(nodes -> nodes.under("like").flatMap(YamlValue::text).isEmpty())
                .flatMap(nodes -> nodes.under("group"))
                .flatMap(group -> group.under("protocol"))
                .map(protocol ->
                        protocol.elements().size() == 1 ? protocol.elements().getFirst() : protocol)
                .flatMap(YamlValue::text)
                .equals(Optional.of("raft"));
    }
}
