package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.sim.orchestration.Quota;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * A ResourceQuota with the scopes that select its pods (kubernetes, pkg/quota/v1/evaluator/core/pods.go).
 *
 * @param scopes that a pod must all be in
 */
record ResourceQuota(Quota quota, List<Scope> scopes) {
    static final String CLAIMS = "persistentvolumeclaims";
    static final String STORAGE = "requests.storage";
    static final List<String> OF_CLAIMS = List.of(CLAIMS, STORAGE);

    /** Resources that every container must state if a quota limits them. */
    private static final List<String> REQUIRED = List.of("cpu", "memory");

    /** Counts of the objects that create pods. */
    private static final Pattern BLOCKING =
            Pattern.compile(".*(deployments|replicasets|statefulsets|daemonsets|replicationcontrollers).*");

    /** A condition on pods; only that of priority classes has an operator and values. */
    record Scope(String name, String operator, List<String> values) {
        boolean has(boolean bestEffort, String priorityClass) {
            return switch (name) {
                case "BestEffort" -> bestEffort;
                case "NotBestEffort" -> !bestEffort;
                case "NotTerminating" -> true;
                case "PriorityClass" ->
                    switch (operator) {
                        case "In" -> values.contains(priorityClass);
                        case "NotIn" -> !values.contains(priorityClass);
                        case "DoesNotExist" -> priorityClass.isEmpty();
                        default -> !priorityClass.isEmpty();
                    };
                default -> false;
            };
        }
    }

    /**
     * @param ofVolumes receives the limits on claims that are not simulated, each with its description
     */
    static ResourceQuota read(Manifest manifest, BiConsumer<Part, String> ofVolumes) {
        Part spec = manifest.spec();
        String of = " of the ResourceQuota '" + manifest.name() + "'";
        List<Scope> scopes = new ArrayList<>();
        spec.at("scopes").each().forEach(each -> scopes.add(new Scope(scope(each, of), "Exists", List.of())));
        for (Part each : spec.at("scopeSelector").at("matchExpressions").each()) {
            scopes.add(new Scope(
                    scope(each.at("scopeName"), of),
                    each.at("operator").text(""),
                    each.at("values").texts()));
        }
        SortedMap<String, Long> hard = new TreeMap<>();
        spec.at("hard").entries((key, part) -> {
            Optional<String> resource = scopes.isEmpty() && OF_CLAIMS.contains(key) ? Optional.of(key) : resource(key);
            if (resource.isPresent()) {
                part.quantity().ifPresent(each -> hard.merge(resource.get(), Needs.amount(key, part, each), Math::min));
            } else if (key.endsWith(CLAIMS) || key.endsWith(STORAGE)) {
                ofVolumes.accept(part, "'" + key + "'" + of);
            } else if (BLOCKING.matcher(key).matches()) {
                part.ignored("'" + key + "' is not simulated", omission("'" + key + "'" + of));
            } else {
                part.harmless("'" + key + "' is not simulated");
            }
        });
        return new ResourceQuota(new Quota(manifest.name(), !scopes.isEmpty(), hard), scopes);
    }

    private static String scope(Part part, String of) {
        String name = part.text("");
        if (!List.of("BestEffort", "NotBestEffort", "Terminating", "NotTerminating", "PriorityClass")
                .contains(name)) {
            part.ignored(
                    "the scope '" + name + "' is not simulated: no pod is in it",
                    omission("the scope '" + name + "'" + of));
        }
        return name;
    }

    static Omission omission(String what) {
        return new Omission(what, "keep pods from starting", Concern.PODS);
    }

    /** Returns the key of {@link Quota#hard} for a key of the manifest; empty if it does not limit pods. */
    private static Optional<String> resource(String key) {
        if (key.equals("pods") || key.equals("count/pods")) {
            return Optional.of("pods");
        }
        if (key.matches("cpu|memory|ephemeral-storage|hugepages-.*")) {
            return Optional.of("requests." + key);
        }
        boolean ofPods = key.matches("limits\\.(cpu|memory|ephemeral-storage)")
                || (key.startsWith("requests.") && !key.equals(STORAGE));
        return ofPods ? Optional.of(key) : Optional.empty();
    }

    /** True if a pod with these containers counts against it. */
    boolean covers(List<Needs> containers, String priorityClass) {
        boolean bestEffort = containers.stream()
                .allMatch(each -> REQUIRED.stream()
                        .allMatch(resource -> each.requests().getOrDefault(resource, 0L) == 0
                                && each.limits().getOrDefault(resource, 0L) == 0));
        return scopes.stream().allMatch(scope -> scope.has(bestEffort, priorityClass));
    }

    /** Names the first container that does not state a request or limit that the quota counts. */
    Optional<String> violation(List<Needs> containers) {
        for (Needs container : containers) {
            List<String> missing = new ArrayList<>();
            for (String resource : REQUIRED) {
                if (!container.requests().containsKey(resource)) {
                    missing.add("requests." + resource);
                }
                if (!container.limits().containsKey(resource)) {
                    missing.add("limits." + resource);
                }
            }
            missing.removeIf(key -> !quota.hard().containsKey(key));
            if (!missing.isEmpty()) {
                return Optional.of("the ResourceQuota '" + quota.name() + "' requires " + container.of() + " to state "
                        + String.join(", ", missing));
            }
        }
        return Optional.empty();
    }
}
