package dev.drydock.scenario.load;

import dev.drydock.record.VariantNames;
import dev.drydock.scenario.keys.SweepForm;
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
 * One value of a swept key, or one point.
 *
 * @param labels what tables show, by key: the name given in the file, or the value itself
 */
record SweptValue(Map<String, String> labels, List<Setting> settings) {
    private static final int MOST_VARIANTS = 1_000;
    private static final String PROTOCOL = "nodes.group.protocol";

    /** Every combination of swept values; a single empty one when nothing is swept. Protocols vary slowest. */
    static List<List<SweptValue>> combinations(Document document) throws Mistakes {
        List<List<SweptValue>> combinations = List.of(List.of());
        Map<String, YamlValue> dimensions = swept(document);
        List<String> together = SweepForm.keysOfPoints(document);
        checkSweptOnce(dimensions, together);
        for (Map.Entry<String, YamlValue> swept : dimensions.entrySet()) {
            List<SweptValue> choices = swept.getKey().equals(SweepForm.POINTS)
                    ? points(swept.getValue(), together)
                    : choices(swept.getKey(), swept.getValue());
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
        combination.forEach(choice -> described.putAll(choice.labels()));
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
                .under("nodes")
                .flatMap(nodes -> nodes.under("group"))
                .flatMap(group -> group.under("shards"))
                .flatMap(shards -> shards.under("leaders"))
                .flatMap(leaders -> leaders.under("policy"))
                .filter(policy -> policy.elements().size() > 1)
                .ifPresent(several -> swept.put(several.path(), several));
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

    /** Notes an error if a key of the points is also swept by itself, or would replace or be replaced by a swept key. */
    private static void checkSweptOnce(Map<String, YamlValue> dimensions, List<String> together) {
        List<String> earlier = new ArrayList<>();
        dimensions.forEach((dimension, values) -> {
            for (String key : dimension.equals(SweepForm.POINTS) ? together : List.of(dimension)) {
                for (String replaced : earlier) {
                    if (Setting.isAtOrBelow(replaced, key) && (together.contains(key) || together.contains(replaced))) {
                        values.mistake(
                                key.equals(replaced)
                                        ? "a key must be swept only once, but " + key
                                                + " is set by the points and has a list of its own; remove one of the two"
                                        : "the values of " + key + " would replace those of " + replaced + "; write "
                                                + key + " first, or remove one of the two");
                    }
                }
                earlier.add(key);
            }
        });
    }

    private static List<SweptValue> points(YamlValue all, List<String> keys) {
        List<SweptValue> points = new ArrayList<>();
        all.elements().forEach(point -> points.add(point(point, keys, Map.of())));
        all.entries().forEach((name, point) -> points.add(point(point, keys, Map.of(VariantNames.POINT, name))));
        return points;
    }

    private static SweptValue point(YamlValue point, List<String> keys, Map<String, String> name) {
        Map<String, String> labels = new TreeMap<>(name);
        List<Setting> settings = new ArrayList<>();
        for (String key : keys) {
            Setting setting = point.under(key).orElseThrow().settingOf(key);
            labels.put(key, setting.yaml());
            settings.add(setting);
        }
        return new SweptValue(labels, settings);
    }

    private static SweptValue of(String path, String label, YamlValue value) {
        return new SweptValue(Map.of(path, label), List.of(value.settingOf(path)));
    }

    private static List<SweptValue> choices(String path, YamlValue values) {
        Optional<List<YamlValue>> range = SweptRange.of(values);
        if (range.isPresent()) {
            return range.get().stream()
                    .map(value -> of(path, value.inline(), value))
                    .toList();
        }
        List<SweptValue> choices = new ArrayList<>();
        values.elements().forEach(value -> choices.add(of(path, GrpcLabels.of(value, values.elements()), value)));
        values.entries().forEach((name, value) -> choices.add(of(path, name, value)));
        return choices;
    }
}
