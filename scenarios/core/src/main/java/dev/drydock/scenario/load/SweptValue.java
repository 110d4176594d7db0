package dev.drydock.scenario.load;

import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One value of a swept key.
 *
 * @param label its name in tables: the name given in the file, or the value itself
 */
record SweptValue(String label, Setting setting) {
    private static final int MOST_VARIANTS = 1_000;
    private static final String PROTOCOL = "nodes.group.protocol";

    /** Every combination of swept values; a single empty one when nothing is swept. Protocols vary slowest. */
    static List<List<SweptValue>> combinations(Document document) throws Mistakes {
        List<List<SweptValue>> combinations = List.of(List.of());
        for (Map.Entry<String, YamlValue> swept : swept(document).entrySet()) {
            List<SweptValue> choices = choices(swept.getKey(), swept.getValue());
            document.complain();
            if (choices.isEmpty()) {
                swept.getValue().mistake("must have at least one value");
            }
            List<List<SweptValue>> longer = new ArrayList<>();
            for (List<SweptValue> before : combinations) {
                for (SweptValue choice : choices) {
                    List<SweptValue> combination = new ArrayList<>(before);
                    combination.add(choice);
                    longer.add(combination);
                }
            }
            if (longer.size() > MOST_VARIANTS) {
                document.at("sweep").mistake("must have at most " + MOST_VARIANTS + " combinations of values");
            }
            document.complain();
            combinations = longer;
        }
        return combinations;
    }

    /** The labels of a combination by key. */
    static SortedMap<String, String> described(List<SweptValue> combination) {
        SortedMap<String, String> described = new TreeMap<>();
        combination.forEach(choice -> described.put(choice.setting().path(), choice.label()));
        return described;
    }

    private static Map<String, YamlValue> swept(Document document) {
        Map<String, YamlValue> swept = new LinkedHashMap<>();
        Optional<YamlValue> protocols = document.root()
                .under("nodes")
                .flatMap(nodes -> nodes.under("group"))
                .flatMap(group -> group.under("protocol"))
                .filter(protocol -> protocol.elements().size() > 1);
        protocols.ifPresent(several -> swept.put(PROTOCOL, several));
        document.root()
                .under("nodes")
                .flatMap(nodes -> nodes.under("orchestrator"))
                .filter(orchestrator -> orchestrator.elements().size() > 1)
                .ifPresent(several -> swept.put("nodes.orchestrator", several));
        document.root()
                .under("services")
                .ifPresent(services -> services.entries()
                        .values()
                        .forEach(
                                service -> policies(service).ifPresent(several -> swept.put(several.path(), several))));
        document.root()
                .under("queues")
                .ifPresent(queues -> queues.entries()
                        .values()
                        .forEach(queue -> queue.under("consumers")
                                .flatMap(consumers -> consumers.under("prefetch"))
                                .filter(prefetch -> prefetch.elements().size() > 1)
                                .ifPresent(several -> swept.put(several.path(), several))));
        document.root().under("sweep").ifPresent(sweep -> swept.putAll(sweep.entries()));
        return swept;
    }

    /** The policies of a service, if it has several. */
    private static Optional<YamlValue> policies(YamlValue service) {
        return service.under("balancer")
                .flatMap(balancer -> balancer.under("policy"))
                .filter(policy -> policy.elements().size() > 1);
    }

    private static List<SweptValue> choices(String path, YamlValue values) {
        Optional<List<YamlValue>> range = SweptRange.of(values);
        if (range.isPresent()) {
            return range.get().stream()
                    .map(value -> new SweptValue(value.inline(), value.settingOf(path)))
                    .toList();
        }
        List<SweptValue> choices = new ArrayList<>();
        values.elements().forEach(value -> choices.add(new SweptValue(value.inline(), value.settingOf(path))));
        values.entries().forEach((name, value) -> choices.add(new SweptValue(name, value.settingOf(path))));
        return choices;
    }
}
