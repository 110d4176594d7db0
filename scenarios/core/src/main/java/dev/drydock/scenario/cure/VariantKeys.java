package dev.drydock.scenario.cure;

import dev.drydock.protocol.KeyRole;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Key;
import dev.drydock.scenario.form.KeyLookup;
import dev.drydock.scenario.keys.KeyPlaces;
import dev.drydock.scenario.keys.KeyRoles;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.text.KeyPath;
import dev.drydock.scenario.text.TreeLeaves;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys of one variant by their whole paths, with the values that the file, a manifest or a default gives them. */
final class VariantKeys {
    static final String CONTAINERS = "nodes.containers.";
    private static final String SERVICES = "services.";
    private static final String QUEUES = "queues.";

    /** Longer lists are data. */
    private static final int MOST_ELEMENTS = 20;

    private final Form<Scenario> form;
    private final YamlValue file;
    private final Object resolved;
    private final boolean usesNodes;
    private final List<String> workloads = new ArrayList<>();

    /** What containers have from their manifests or their orchestrator. */
    private final Map<String, Object> deployed = new LinkedHashMap<>();

    VariantKeys(Protocols protocols, Scenario scenario, YamlValue file) {
        this.form = ScenarioKeys.form(protocols);
        this.file = file;
        this.usesNodes = scenario.nodes()
                .flatMap(Nodes::deployed)
                .filter(all -> all.usesNodes(scenario.machines()))
                .isPresent();
        this.resolved = form.print(scenario);
        scenario.machines().filter(all -> !all.isDescribed() && !usesNodes).ifPresent(one -> note("machines.count", 1));
        scenario.nodes()
                .flatMap(Nodes::deployed)
                .map(Deployed::workloads)
                .orElse(List.of())
                .forEach(this::note);
    }

    /** True if the machines are Nodes of manifests, which no key changes. */
    boolean usesNodes() {
        return usesNodes;
    }

    private void note(WorkloadSpec workload) {
        workloads.add(workload.name());
        String at = CONTAINERS + workload.name() + ".";
        ContainerSpec first = workload.containers().getFirst();
        note(at + "replicas", workload.replicas());
        note(at + "cpu", first.requests().cpuMillis());
        note(at + "memory", first.requests().memoryBytes());
        note(at + "cpuLimit", first.limits().cpuMillis());
        note(at + "memoryLimit", first.limits().memoryBytes());
        note(at + "grace", first.stopGraceNanos());
        first.health().ifPresent(check -> note(at + "health", check));
        first.readiness().ifPresent(probe -> deployed.put(at + "probes.readiness", Map.of()));
        first.liveness().ifPresent(probe -> deployed.put(at + "probes.liveness", Map.of()));
        workload.swarm().ifPresent(terms -> note(at + "update", terms.update()));
        workload.kube().ifPresent(terms -> {
            note(at + "grace", terms.graceNanos());
            note(at + "preStop", terms.container(first.name()).preStopNanos());
            note(at + "minReady", terms.minReadyNanos());
            terms.autoscaler().ifPresent(autoscaler -> note(at + "autoscale", autoscaler));
        });
    }

    @SuppressWarnings("unchecked") // The caller knows the type of the key's values.
    private void note(String path, Object value) {
        key(path).ifPresent(key -> deployed.put(path, ((Form<Object>) key.form()).print(value)));
    }

    Optional<Key<?, ?>> key(String path) {
        return KeyLookup.key(form, KeyPath.keys(KeyPath.steps(path, file)));
    }

    /** Anything may depend on an option without a role, so it counts as a fact. */
    KeyRole role(String path) {
        return KeyRoles.of(form, KeyPath.keys(KeyPath.steps(path, file))).orElse(KeyRole.WORLD);
    }

    Optional<YamlValue> written(String path) {
        Optional<YamlValue> at = Optional.of(file);
        for (String step : KeyPath.steps(path, file)) {
            at = at.flatMap(value -> step.startsWith("[")
                    ? value.elements().stream().skip(index(step)).findFirst()
                    : value.under(step));
        }
        return at;
    }

    private static int index(String step) {
        return Integer.parseInt(step.substring(1, step.length() - 1));
    }

    /** Returns the paths of the entries or the elements that are written below a key. */
    List<String> below(String path) {
        return written(path).stream()
                .flatMap(value -> TreeLeaves.parts(value, MOST_ELEMENTS))
                .map(YamlValue::path)
                .toList();
    }

    /** Returns the paths of the single values that the file gives to keys. */
    List<String> allWritten() {
        return TreeLeaves.scalars(file, MOST_ELEMENTS)
                .map(YamlValue::path)
                .filter(path -> !path.endsWith("]"))
                .toList();
    }

    /** Returns the value of a key as a map, a list or a single value; empty if the key or its block is off. */
    Optional<Object> value(String path) {
        Optional<Object> text = written(path).filter(YamlValue::isScalar).map(YamlValue::plain);
        if (text.isPresent()) {
            return text;
        }
        Object at = resolved;
        String reached = "";
        for (String step : KeyPath.steps(path, file)) {
            reached += (reached.isEmpty() || step.startsWith("[") ? "" : ".") + step;
            if (at instanceof List<?> list && step.startsWith("[")) {
                at = index(step) < list.size() ? list.get(index(step)) : null;
            } else if (step.equals(at)) {
                at = Map.of(); // A plug-in without options is printed as its name.
            } else if (at instanceof Map<?, ?> map) {
                at = map.containsKey(step) ? map.get(step) : byDefault(reached);
            } else {
                at = null;
            }
            at = at == null ? deployed.get(reached) : at;
        }
        return Optional.ofNullable(at);
    }

    private Object byDefault(String path) {
        return key(path).flatMap(VariantKeys::printedDefault).orElse(null);
    }

    private static <T> Optional<Object> printedDefault(Key<?, T> key) {
        return key.whenAbsent().map(key.form()::print);
    }

    /** Returns the word that a key has, or the name of the plug-in that it chooses; empty if it is off. */
    String word(String path) {
        return value(path)
                .map(value -> value instanceof Map<?, ?> map && !map.isEmpty()
                        ? map.keySet().iterator().next()
                        : value)
                .map(String::valueOf)
                .orElse("");
    }

    /** Returns the settings that keep the rest of a manifest's block, which setting one of its keys would replace. */
    List<String> keeping(String path) {
        String block = parent(path);
        List<String> kept = new ArrayList<>();
        if (written(block).isEmpty() && deployed.get(block) instanceof Map<?, ?> values) {
            values.forEach((name, value) -> {
                String other = block + "." + name;
                if (!other.equals(path) && !value.equals(byDefault(other))) {
                    kept.add(other + "=" + YamlPrinter.flow(value));
                }
            });
        }
        return kept;
    }

    static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('.')));
    }

    /** Returns the names of all services, queues and workloads, and an empty one for the group. */
    List<String> owners() {
        return Stream.of(
                        below("services").stream().map(path -> path.substring(SERVICES.length())),
                        below("queues").stream().map(path -> path.substring(QUEUES.length())),
                        workloads.stream(),
                        written("nodes.group").stream().map(group -> ""))
                .flatMap(names -> names)
                .distinct()
                .toList();
    }

    /** Completes the end of a key, as a cause gives it, to the path that is nearest to one of the {@link #owners}. */
    Optional<String> path(String owner, String end) {
        List<String> prefixes = new ArrayList<>(prefixes(owner));
        owners().stream()
                .filter(other -> !owner.isEmpty() && workloadOf(other).equals(owner))
                .forEach(other -> prefixes.addAll(prefixes(other)));
        prefixes.add("nodes.orchestrator." + word("nodes.orchestrator") + ".");
        prefixes.add("");
        if (workloads.stream().anyMatch(name -> end.startsWith(name + "."))) {
            prefixes.add(CONTAINERS);
        }
        List<String> known = prefixes.stream()
                .map(prefix -> prefix + end)
                .filter(path -> key(path).isPresent())
                .toList();
        return known.stream()
                .filter(path -> written(path).isPresent())
                .findFirst()
                .or(() -> known.stream().findFirst());
    }

    private List<String> prefixes(String owner) {
        List<String> all = new ArrayList<>();
        if (owner.isEmpty()) {
            all.addAll(KeyPlaces.ofGroup(word("nodes.group.protocol")));
        } else {
            written(SERVICES + owner)
                    .ifPresentOrElse(
                            service -> {
                                all.addAll(KeyPlaces.ofService(service));
                                all.addAll(KeyPlaces.ofOptions(service, word(service.path() + ".balancer.policy")));
                            },
                            () -> written(QUEUES + owner)
                                    .map(KeyPlaces::ofQueue)
                                    .ifPresent(all::addAll));
        }
        Stream.of(workloadOf(owner), owner)
                .filter(workloads::contains)
                .map(KeyPlaces::ofWorkload)
                .forEach(all::addAll);
        return all.stream().map(place -> place + ".").toList();
    }

    /** Returns the workload in which a service, a queue's consumers or the group run; empty if there is none. */
    String workloadOf(String owner) {
        return (owner.isEmpty()
                        ? Stream.of("nodes.group")
                        : Stream.of(SERVICES + owner + ".servers", QUEUES + owner + ".consumers"))
                .flatMap(block -> written(block + ".containers").flatMap(YamlValue::text).stream())
                .findFirst()
                .orElse("");
    }
}
