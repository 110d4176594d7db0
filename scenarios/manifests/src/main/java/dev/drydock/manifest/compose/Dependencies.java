package dev.drydock.manifest.compose;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Target;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.Dependency.Condition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The order in which Compose starts services; Swarm starts all at once. It follows from {@code depends_on}, and from
 * keys that imply a dependency (compose-go, loader/normalize.go): links, volumes of another service, and its network,
 * processes or memory.
 */
final class Dependencies {
    private static final Map<String, Condition> CONDITIONS = conditions();

    private final Set<String> all;
    private final Map<String, Part> chosen;
    private final Map<String, Map<String, Part>> edges = new LinkedHashMap<>();

    /**
     * @param all every service, whatever its profile
     * @param chosen the services of the chosen profiles, by name
     */
    Dependencies(Set<String> all, Map<String, Part> chosen) {
        this.all = all;
        this.chosen = chosen;
    }

    private static Map<String, Condition> conditions() {
        Map<String, Condition> conditions = new LinkedHashMap<>();
        conditions.put("service_started", Condition.STARTED);
        conditions.put("service_healthy", Condition.HEALTHY);
        conditions.put("service_completed_successfully", Condition.COMPLETED);
        return conditions;
    }

    List<Dependency> of(String name, Part service) {
        edges.put(name, Map.of());
        if (service.findings().target().filter(Target.SWARM::equals).isPresent()) {
            return List.of();
        }
        Map<String, Dependency> found = new LinkedHashMap<>();
        Map<String, Part> places = new LinkedHashMap<>();
        service.at("depends_on").names().forEach((on, part) -> {
            boolean required = part.at("required").truth(true);
            if (exists(on, part, required)) {
                found.put(
                        on,
                        new Dependency(
                                on,
                                condition(on, part),
                                required,
                                part.at("restart").truth(false)));
                places.put(on, part);
            }
        });
        implied(service).forEach((on, part) -> {
            if (!found.containsKey(on) && exists(on, part, true)) {
                boolean restart = !part.path().contains(".volumes_from");
                found.put(on, new Dependency(on, Condition.STARTED, true, restart));
                places.put(on, part);
            }
        });
        edges.put(name, places);
        return List.copyOf(found.values());
    }

    private static Map<String, Part> implied(Part service) {
        Map<String, Part> implied = new LinkedHashMap<>();
        for (Part link : service.at("links").elements()) {
            link.word().ifPresent(text -> implied.put(text.split(":", -1)[0], link));
        }
        for (Part from : service.at("volumes_from").elements()) {
            from.word()
                    .filter(text -> !text.startsWith("container:"))
                    .ifPresent(text -> implied.put(text.split(":", -1)[0], from));
        }
        for (String key : List.of("network_mode", "ipc", "pid")) {
            Part mode = service.at(key);
            mode.word()
                    .filter(text -> text.startsWith("service:"))
                    .ifPresent(text -> implied.put(text.substring(8), mode));
        }
        return implied;
    }

    private boolean exists(String on, Part part, boolean required) {
        if (chosen.containsKey(on) || part.isUnset()) {
            return chosen.containsKey(on);
        }
        if (all.contains(on) && required) {
            part.error("the profile of service '" + on + "' is not active: activate it with --profile,"
                    + " or write 'required: false'");
        } else if (!all.contains(on) && required) {
            part.error("unknown service '" + on + "'"
                    + Nearest.to(on, all)
                            .map(near -> "; did you mean '" + near + "'?")
                            .orElse(""));
        }
        return false;
    }

    private Condition condition(String on, Part part) {
        Condition condition = part.at("condition").choice(CONDITIONS, Condition.STARTED);
        if (condition == Condition.HEALTHY
                && HealthReader.read(chosen.get(on).at("healthcheck")).isEmpty()) {
            part.warn(
                    "'" + on + "' has no health check in this file, though its image may have one;"
                            + " the condition is treated as service_started",
                    Concern.TIMING);
            return Condition.STARTED;
        }
        return condition;
    }

    /** Reports services that wait for each other. */
    void reportCycles() {
        Set<String> done = new LinkedHashSet<>();
        for (String name : edges.keySet()) {
            Optional<List<String>> cycle = cycle(name, done);
            if (cycle.isPresent()) {
                List<String> names = cycle.get();
                edges.get(names.get(0))
                        .get(names.get(1))
                        .error("services wait for each other: " + String.join(", ", names));
                return;
            }
        }
    }

    /** Finds a cycle that can be reached from a service; its first name is repeated at the end. */
    private Optional<List<String>> cycle(String from, Set<String> done) {
        List<String> way = new ArrayList<>(List.of(from));
        List<List<String>> open = new ArrayList<>();
        open.add(new ArrayList<>(edges.get(from).keySet()));
        while (!way.isEmpty()) {
            List<String> next = open.get(open.size() - 1);
            if (next.isEmpty()) {
                done.add(way.remove(way.size() - 1));
                open.remove(open.size() - 1);
                continue;
            }
            String on = next.remove(0);
            int before = way.indexOf(on);
            if (before >= 0) {
                List<String> cycle = new ArrayList<>(way.subList(before, way.size()));
                cycle.add(on);
                return Optional.of(cycle);
            }
            if (!done.contains(on)) {
                way.add(on);
                open.add(new ArrayList<>(edges.getOrDefault(on, Map.of()).keySet()));
            }
        }
        return Optional.empty();
    }
}
