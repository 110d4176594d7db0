package dev.drydock.scenario.load;

import dev.drydock.scenario.form.KeyLabels;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.keys.KeyPlaces;
import dev.drydock.scenario.keys.ShardKeys;
import dev.drydock.scenario.text.KeyPath;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Completes settings that give only the end of a key, as causes do: {@code servers.count} for {@code services.api.servers.count}. */
final class ShortKeys {
    private static final String SWEEP = "sweep.";
    private static final String WORKLOADS = "nodes.containers";
    private static final String NODES = "nodes.";
    private static final String PREFETCH = "prefetch";

    private ShortKeys() {}

    /**
     * Returns the settings with whole keys. One that fits nowhere stays as it is, for the reader to refuse.
     *
     * @throws Mistakes if a key fits into several maps of the scenario
     */
    static List<Setting> completed(
            RecordForm<?> form, Collection<String> protocols, ScenarioText text, List<Setting> settings) {
        List<Setting> all = new ArrayList<>();
        for (Setting setting : settings) {
            String sweep = setting.path().startsWith(SWEEP) ? SWEEP : "";
            String key = setting.path().substring(sweep.length());
            String first = key.split("[.\\[]", -1)[0];
            List<String> whole = form.names().contains(first) || (sweep + first).equals(SWEEP + "points")
                    ? List.of()
                    : places(form, protocols, text.document(all).root(), key).stream()
                            .map(place -> sweep + place + "." + key)
                            .toList();
            if (whole.size() > 1) {
                throw Mistakes.ofFile(
                        "--set " + setting.text(),
                        "a short key must fit one place in the scenario, but this fits " + whole.size() + "; write "
                                + Nearest.oneOf(whole));
            }
            all.add(whole.isEmpty() ? setting : new Setting(whole.getFirst(), setting.value(), setting.yaml()));
        }
        return all;
    }

    /**
     * Returns the paths of the maps that know the most of a key, and at least its first name. Maps that the file has come
     * before those that it leaves at their defaults.
     */
    private static List<String> places(RecordForm<?> form, Collection<String> protocols, YamlValue root, String key) {
        List<String> below = KeyPath.steps(KeyPath.QUEUES + "." + key, root);
        boolean ofQueue = root.under(KeyPath.QUEUES)
                .filter(YamlValue::isMap)
                .flatMap(queues -> queues.under(below.get(1)))
                .isPresent();
        List<String> names = KeyPath.keys(ofQueue ? below.subList(1, below.size()) : KeyPath.steps(key));
        if (names.size() > 1
                && runsSomething(root, names.getFirst())
                && knows(form, root, WORKLOADS, names)
                && maps(root).noneMatch(map -> takes(form, root, map, names))) {
            return List.of(WORKLOADS);
        }
        List<String> used = protocolsInUse(root);
        List<String> unused = protocols.stream()
                .map(name -> NODES + name)
                .filter(path -> !used.contains(path))
                .toList();
        for (int known = names.size(); known > 0; known--) {
            List<String> beginning = names.subList(0, known);
            List<YamlValue> written =
                    maps(root).filter(map -> takes(form, root, map, beginning)).toList();
            List<String> places = written.stream()
                    .filter(map -> written.size() == 1 || !unused.contains(map.path()))
                    .filter(map -> !key.equals(PREFETCH) || written.stream().noneMatch(other -> yields(map, other)))
                    .map(YamlValue::path)
                    .toList();
            if (places.isEmpty()) {
                places = Stream.of(
                                used.stream(),
                                services(root).map(KeyPlaces::ofService).flatMap(List::stream),
                                ShardKeys.written(root).map(YamlValue::path).stream())
                        .flatMap(paths -> paths)
                        .filter(path -> knows(form, root, path, beginning))
                        .toList();
            }
            if (!places.isEmpty()) {
                return places;
            }
        }
        return services(root)
                .flatMap(
                        service -> KeyPlaces.ofOptions(
                                service,
                                service.below("balancer.policy")
                                        .flatMap(YamlValue::text)
                                        .orElse("?"))
                                .stream())
                .filter(path -> knows(form, root, path, names))
                .toList();
    }

    /** A workload from a manifest needs no entry of its own, but what runs in it names it. */
    private static boolean runsSomething(YamlValue root, String workload) {
        return maps(root)
                .flatMap(map -> map.under("containers").filter(YamlValue::isScalar).flatMap(YamlValue::text).stream())
                .anyMatch(workload::equals);
    }

    /** Returns the paths of the group, and of the options of its protocols. */
    private static List<String> protocolsInUse(YamlValue root) {
        Optional<YamlValue> protocol =
                root.under("nodes").flatMap(nodes -> nodes.under("group")).flatMap(group -> group.under("protocol"));
        return protocol.stream()
                .flatMap(value -> value.isList() ? value.elements().stream() : Stream.of(value))
                .flatMap(value -> value.text().stream())
                .flatMap(name -> KeyPlaces.ofGroup(name).stream())
                .toList();
    }

    private static Stream<YamlValue> services(YamlValue root) {
        return root.under("services").stream().flatMap(services -> services.entries().values().stream());
    }

    /** A queue's prefetch is one setting with two places: that of the broker counts, unless the consumers have it. */
    private static boolean yields(YamlValue map, YamlValue other) {
        String queue = map.path().substring(0, map.path().lastIndexOf('.') + 1);
        return map.path().equals(queue + "consumers")
                ? other.path().equals(queue + "rabbitmq") && map.under(PREFETCH).isEmpty()
                : other.path().equals(queue + "consumers")
                        && other.under(PREFETCH).isPresent();
    }

    /** Returns the maps below one, apart from those in lists. */
    private static Stream<YamlValue> maps(YamlValue map) {
        return map.entries().values().stream()
                .filter(YamlValue::isMap)
                .flatMap(inner -> Stream.concat(Stream.of(inner), maps(inner)));
    }

    /** A map whose keys are names, such as {@code services}, takes only those that it has. */
    private static boolean takes(RecordForm<?> form, YamlValue root, YamlValue map, List<String> names) {
        boolean ofNames = knows(form, root, map.path(), List.of("?"));
        return (!ofNames || map.under(names.getFirst()).isPresent()) && knows(form, root, map.path(), names);
    }

    private static boolean knows(RecordForm<?> form, YamlValue root, String path, List<String> names) {
        List<String> steps = new ArrayList<>(KeyPath.steps(path, root));
        steps.addAll(names);
        return KeyLabels.about(form, steps).isPresent();
    }
}
