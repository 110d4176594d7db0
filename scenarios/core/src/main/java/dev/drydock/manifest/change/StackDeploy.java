package dev.drydock.manifest.change;

import dev.drydock.manifest.Definition;
import java.util.Set;

/**
 * {@code docker stack deploy}: tasks are replaced if the specification of the task or the ports of the service differ;
 * if only the placement differs, tasks stay on nodes that are still suitable (swarmkit, manager/orchestrator/task.go;
 * docker/cli, cli/compose/convert/service.go). A volume is part of the task; existing networks are not changed.
 */
final class StackDeploy implements DeployRules {
    /** Keys that are not part of the service (docker/cli, cli/compose/types). */
    private static final Set<String> NOT_USED = Set.of(
            "build",
            "cgroup_parent",
            "container_name",
            "depends_on",
            "devices",
            "domainname",
            "expose",
            "external_links",
            "ipc",
            "links",
            "mac_address",
            "network_mode",
            "oom_score_adj",
            "pid",
            "privileged",
            "profiles",
            "pull_policy",
            "security_opt",
            "shm_size",
            "tmpfs",
            "userns_mode");

    @Override
    public DeployEffect of(Definition workload, String key) {
        if (key.startsWith(Definition.TOP)) {
            return key.endsWith(".name") || key.startsWith(Definition.TOP + "volumes.")
                    ? DeployEffect.REPLACED
                    : DeployEffect.UPDATED;
        }
        if (NOT_USED.contains(key.split("\\.", 2)[0]) || isOfService(key)) {
            return DeployEffect.UPDATED;
        }
        if (key.equals("deploy.replicas")) {
            return DeployEffect.SCALED;
        }
        if (key.equals("deploy.mode")) {
            return DeployEffect.REFUSED;
        }
        return key.startsWith("deploy.placement.") ? DeployEffect.MOVED : DeployEffect.REPLACED;
    }

    /** True for settings of the service that are not part of its tasks. */
    private static boolean isOfService(String key) {
        return key.startsWith("deploy.labels")
                || key.startsWith("deploy.update_config")
                || key.startsWith("deploy.rollback_config");
    }

    @Override
    public String note(Definition workload, DeployEffect effect) {
        return switch (effect) {
            case LEFT -> "docker stack deploy --prune removes it";
            case REFUSED -> "service mode change is not allowed: remove the service first";
            case MOVED -> "only tasks on nodes that are no longer suitable";
            default -> "";
        };
    }
}
