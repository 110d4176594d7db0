package dev.drydock.manifest.change;

import dev.drydock.manifest.Definition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * {@code docker compose up -d}: containers are recreated if the hash of their service differs, which excludes how the
 * image is built and pulled, replicas, dependencies and profiles, or if a network or volume has another name. For other
 * changes of a network they are stopped while it is recreated; a volume is kept unless the user agrees to lose its data
 * (docker/compose, pkg/compose/hash.go, convergence.go and create.go).
 */
final class ComposeUp implements DeployRules {
    private static final Set<String> NOT_HASHED = Set.of("build", "pull_policy", "depends_on", "profiles");

    /** Keys by which a container refers to another one. */
    private static final Set<String> SHARED = Set.of("network_mode", "ipc", "pid");

    @Override
    public DeployEffect of(Definition workload, String key) {
        if (key.startsWith(Definition.TOP) && !key.endsWith(".name")) {
            return key.startsWith(Definition.TOP + "networks.") ? DeployEffect.RESTARTED : DeployEffect.UPDATED;
        }
        if (key.equals("scale") || key.equals("deploy.replicas")) {
            return DeployEffect.SCALED;
        }
        return NOT_HASHED.contains(key.split("\\.", 2)[0]) ? DeployEffect.UPDATED : DeployEffect.REPLACED;
    }

    @Override
    public Optional<Map.Entry<String, DeployEffect>> whenReplaced(Definition workload, String other) {
        Map<String, String> values = workload.values();
        for (String key : SHARED) {
            if (("service:" + other).equals(values.get(key))) {
                return Optional.of(Map.entry(key, DeployEffect.REPLACED));
            }
        }
        if (names(values.get("volumes_from"), other)) {
            return Optional.of(Map.entry("volumes_from", DeployEffect.REPLACED));
        }
        if (names(values.get("links"), other)) {
            return Optional.of(Map.entry("links", DeployEffect.RESTARTED));
        }
        String restart = "depends_on." + other + ".restart";
        return "true".equals(values.get(restart))
                ? Optional.of(Map.entry(restart, DeployEffect.RESTARTED))
                : Optional.empty();
    }

    /** True if one of several lines names the service, optionally followed by a colon and more. */
    private static boolean names(String lines, String service) {
        return lines != null && lines.lines().anyMatch(line -> line.split(":", -1)[0].equals(service));
    }

    @Override
    public String note(Definition workload, DeployEffect effect) {
        return effect == DeployEffect.LEFT ? "docker compose up --remove-orphans removes it" : "";
    }
}
