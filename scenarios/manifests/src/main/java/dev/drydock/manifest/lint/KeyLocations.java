package dev.drydock.manifest.lint;

import dev.drydock.manifest.Imported;
import dev.drydock.manifest.kube.JsonStream;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.TextPosition;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the positions of keys of workloads in their files. A path consists of keys, or names of list elements,
 * separated by slashes. Its first part may be {@code pod} for the spec of the pods, {@code autoscaler} for the workload's
 * autoscaler, or {@code budget:NAME} for a disruption budget in its namespace.
 */
final class KeyLocations {
    static final String BUDGET = "budget:";

    private static final String MERGED = "<<";
    private static final int MOST_MERGED = 50;

    private final Imported.Origin origin;
    /** Objects of manifests by kind, in the order of the files. */
    private final Map<String, List<Found>> objects = new HashMap<>();

    /** Objects of manifests by kind and name. */
    private final Map<List<String>, Found> byName = new HashMap<>();

    private final String first;
    /** Services of Compose files by name; the first file that defines a service counts. */
    private final Map<String, Found> services = new HashMap<>();

    private boolean overlay;
    private final Map<String, List<YamlValue>> definitions = new HashMap<>();
    /** Cached results of searches, by workload and kind of object. */
    private final Map<String, Optional<Found>> known = new HashMap<>();

    /** A position; line 0 if only the file is known. */
    record Spot(String file, TextPosition place) {}

    private record Found(String file, YamlValue value, TextPosition place, String kind, String name) {
        static Found of(String file, YamlValue value, TextPosition place) {
            Found plain = new Found(file, value, place, "", "");
            String name = plain.text("metadata", "name");
            return new Found(
                    file,
                    value,
                    place,
                    plain.text("kind"),
                    name.isEmpty() ? plain.text("metadata", "generateName").replaceAll("-+$", "") : name);
        }

        String text(String... path) {
            Optional<YamlValue> at = Optional.of(value);
            for (String word : path) {
                at = at.flatMap(each -> each.under(word));
            }
            return at.flatMap(YamlValue::text).orElse("");
        }
    }

    KeyLocations(Imported.Origin origin, List<ScenarioText> files) {
        this.origin = origin;
        this.first = files.isEmpty() ? "" : files.get(0).name();
        files.forEach(this::collect);
    }

    /** Ignores files that are not valid YAML. */
    private void collect(ScenarioText file) {
        try {
            JsonStream.documented(file).documents().forEach(document -> collect(file.name(), document.root(), 0));
        } catch (Mistakes e) {
            objects.clear();
            byName.clear();
            services.clear();
        }
    }

    private void collect(String file, YamlValue value, int depth) {
        if (origin == Imported.Origin.COMPOSE) {
            overlay |= value.under("networks").map(YamlValue::entries).orElse(Map.of()).values().stream()
                    .anyMatch(each ->
                            each.under("driver").flatMap(YamlValue::text).equals(Optional.of("overlay")));
            // The first format of Compose has its services at the top level.
            YamlValue all = value.under("services").orElse(value);
            Map<String, TextPosition> places = all.places();
            all.entries()
                    .forEach((name, service) -> definitions
                            .computeIfAbsent(name, any -> new ArrayList<>())
                            .addAll(parts(service)));
            all.entries()
                    .forEach((name, service) ->
                            services.putIfAbsent(name, new Found(file, service, places.get(name), "", name)));
            return;
        }
        Found found = Found.of(file, value, value.place());
        objects.computeIfAbsent(found.kind(), kind -> new ArrayList<>()).add(found);
        byName.putIfAbsent(List.of(found.kind(), found.name()), found);
        if (depth < 3 && value.under("kind").flatMap(YamlValue::text).orElse("").endsWith("List")) {
            value.under("items").ifPresent(items -> items.elements().forEach(each -> collect(file, each, depth + 1)));
        }
    }

    /** The name of the first file; empty if there is none. */
    String firstFile() {
        return first;
    }

    /** True if a Compose file has a network that connects machines. */
    boolean hasOverlay() {
        return overlay;
    }

    /** The top-level keys of a service, in all files. */
    Set<String> keys(WorkloadSpec service) {
        Set<String> keys = new TreeSet<>();
        definitions
                .getOrDefault(service.name(), List.of())
                .forEach(part -> keys.addAll(part.entries().keySet()));
        keys.remove(MERGED);
        return keys;
    }

    /** True if any file gives a map for a key of a service. */
    boolean isMap(WorkloadSpec service, String key) {
        return definitions.getOrDefault(service.name(), List.of()).stream()
                .anyMatch(part -> part.under(key).filter(YamlValue::isMap).isPresent());
    }

    /** The position of a path of a workload, or of the nearest enclosing value in the file. */
    Spot of(WorkloadSpec workload, String path) {
        return object(workload, path)
                .map(found -> descend(found, path))
                .orElse(new Spot(first, new TextPosition(0, 0)));
    }

    /** True if the file has a value at a path of a workload. */
    boolean isSet(WorkloadSpec workload, String path) {
        return textOf(workload, path).isPresent();
    }

    /** The value at a path of a workload, on one line; equivalent values give the same text. */
    Optional<String> textOf(WorkloadSpec workload, String path) {
        return value(workload, path).map(YamlValue::inline);
    }

    private Optional<YamlValue> value(WorkloadSpec workload, String path) {
        Optional<Found> found = object(workload, path);
        Optional<YamlValue> at = found.map(Found::value);
        if (found.isPresent()) {
            for (String word : words(found.get(), path)) {
                at = at.flatMap(value -> step(value, word));
            }
        }
        return at.filter(value -> !value.isNothing());
    }

    private Optional<Found> object(WorkloadSpec workload, String path) {
        if (origin == Imported.Origin.COMPOSE) {
            return Optional.ofNullable(services.get(workload.name()));
        }
        String wanted =
                path.startsWith("autoscaler") ? "autoscaler" : path.startsWith(BUDGET) ? path.split("/", 2)[0] : "";
        return known.computeIfAbsent(wanted + "/" + workload.name(), key -> find(workload, wanted));
    }

    private Optional<Found> find(WorkloadSpec workload, String wanted) {
        if (wanted.equals("autoscaler")) {
            return objects.getOrDefault("HorizontalPodAutoscaler", List.of()).stream()
                    .filter(found -> named(workload, found.text("spec", "scaleTargetRef", "name")))
                    .findFirst();
        }
        if (wanted.startsWith(BUDGET)) {
            return objects.getOrDefault("PodDisruptionBudget", List.of()).stream()
                    .filter(found -> wanted.equals(BUDGET + found.name()) && isBeside(found, workload))
                    .findFirst();
        }
        return kinds(workload).stream()
                .flatMap(kind -> Optional.ofNullable(byName.get(List.of(kind, workload.name()))).stream())
                .findFirst()
                .or(() -> kinds(workload).stream()
                        .flatMap(kind -> objects.getOrDefault(kind, List.of()).stream())
                        .filter(found -> named(workload, found.name()))
                        .findFirst());
    }

    private static boolean named(WorkloadSpec workload, String name) {
        return !name.isEmpty()
                && (workload.name().equals(name)
                        || workload.name().toLowerCase(Locale.ROOT).endsWith("-" + name));
    }

    private static boolean isBeside(Found found, WorkloadSpec workload) {
        String namespace = found.text("metadata", "namespace");
        return namespace.isEmpty()
                || namespace.equals(workload.kube().orElseThrow().namespace());
    }

    private static List<String> kinds(WorkloadSpec workload) {
        return switch (workload.kind()) {
            case REPLICATED -> List.of("Deployment", "ReplicaSet", "ReplicationController");
            case GLOBAL -> List.of("DaemonSet");
            case STATEFUL -> List.of("StatefulSet");
            case SINGLE -> List.of("Pod");
        };
    }

    private static List<String> words(Found found, String path) {
        List<String> words = new ArrayList<>(List.of(path.split("/", -1)));
        words.removeIf(String::isEmpty);
        if (!words.isEmpty()) {
            switch (path.startsWith(BUDGET) ? BUDGET : words.get(0)) {
                case "autoscaler", BUDGET -> words.remove(0);
                case "pod" -> {
                    words.set(0, "spec");
                    if (!found.kind().equals("Pod")) {
                        words.addAll(1, List.of("template", "spec"));
                    }
                }
                default -> {}
            }
        }
        return words;
    }

    private static Spot descend(Found found, String path) {
        YamlValue at = found.value();
        TextPosition place = found.place();
        for (String word : words(found, path)) {
            Optional<YamlValue> below = step(at, word);
            if (below.isEmpty()) {
                break;
            }
            place = at.under(word).isPresent() ? at.placeOf(word) : below.get().place();
            at = below.get();
        }
        return new Spot(found.file(), place);
    }

    private static Optional<YamlValue> step(YamlValue at, String word) {
        if (at.isList()) {
            return at.elements().stream()
                    .filter(each -> each.under("name")
                            .flatMap(YamlValue::text)
                            .orElse("")
                            .equals(word))
                    .findFirst();
        }
        return parts(at).stream().flatMap(part -> part.under(word).stream()).findFirst();
    }

    /** Returns a map, followed by the maps that are merged into it. */
    private static List<YamlValue> parts(YamlValue map) {
        List<YamlValue> parts = new ArrayList<>(List.of(map));
        for (int i = 0; i < parts.size() && i < MOST_MERGED; i++) {
            parts.get(i).under(MERGED).ifPresent(merged -> {
                List<YamlValue> several = merged.elements();
                parts.addAll(several.isEmpty() ? List.of(merged) : several);
            });
        }
        return parts;
    }
}
