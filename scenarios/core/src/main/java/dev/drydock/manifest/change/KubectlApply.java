package dev.drydock.manifest.change;

import dev.drydock.manifest.Definition;
import dev.drydock.record.CommandLineText;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * {@code kubectl apply}: controllers replace pods if the pod template differs. Selectors, and most fields of a
 * StatefulSet or a Pod, are immutable (kubernetes, pkg/apis/apps/validation and pkg/apis/core/validation).
 */
final class KubectlApply implements DeployRules {
    private static final String TEMPLATE = "spec.template.";
    private static final String POD_SPEC = TEMPLATE + "spec.";
    private static final Set<String> STATEFUL_SET = Set.of(
            "replicas",
            "ordinals",
            "updateStrategy",
            "revisionHistoryLimit",
            "persistentVolumeClaimRetentionPolicy",
            "minReadySeconds");
    private static final Set<String> POD = Set.of("activeDeadlineSeconds", "tolerations");

    @Override
    public DeployEffect of(Definition workload, String key) {
        if (key.startsWith("metadata.")) {
            return DeployEffect.UPDATED;
        }
        if (workload.kind().equals("Pod")) {
            return ofPod(workload, key);
        }
        if (key.equals(TEMPLATE + "spec.activeDeadlineSeconds")) {
            return DeployEffect.REFUSED;
        }
        if (key.startsWith(TEMPLATE)) {
            return replaces(workload) ? DeployEffect.REPLACED : DeployEffect.UPDATED;
        }
        String field = field(key);
        if (field.equals("replicas")) {
            return DeployEffect.SCALED;
        }
        if (keepsRollingUpdate(workload, key)) {
            return DeployEffect.REFUSED;
        }
        boolean fixed =
                workload.kind().equals("StatefulSet") ? !STATEFUL_SET.contains(field) : field.equals("selector");
        return fixed ? DeployEffect.REFUSED : DeployEffect.UPDATED;
    }

    /** True if a StatefulSet would keep the defaults of its rollingUpdate, which are not allowed with OnDelete. */
    private static boolean keepsRollingUpdate(Definition workload, String key) {
        return workload.kind().equals("StatefulSet")
                && key.equals("spec.updateStrategy.type")
                && "OnDelete".equals(workload.values().get(key));
    }

    private static DeployEffect ofPod(Definition pod, String key) {
        if (key.matches("spec\\.(initC|c)ontainers\\[[^]]*]\\.image")) {
            return DeployEffect.REPLACED;
        }
        boolean removed = !pod.values().containsKey(key);
        return POD.contains(field(key)) && !removed ? DeployEffect.UPDATED : DeployEffect.REFUSED;
    }

    /** The first key below {@code spec}. */
    private static String field(String key) {
        return key.substring("spec.".length()).split("[.\\[]", 2)[0];
    }

    /**
     * True if a changed template replaces running pods. ReplicaSets and ReplicationControllers use it only for new
     * pods, and with OnDelete the user must delete the old ones.
     */
    private static boolean replaces(Definition workload) {
        return !workload.kind().startsWith("Replica")
                && !"OnDelete".equals(workload.values().get("spec.updateStrategy.type"))
                && !isPaused(workload);
    }

    private static boolean isPaused(Definition workload) {
        return "true".equals(workload.values().get("spec.paused"));
    }

    @Override
    public String shown(String key) {
        // The object has metadata of its own, so that of the template keeps its whole path.
        return key.startsWith(POD_SPEC) ? key.substring(POD_SPEC.length()) : key;
    }

    @Override
    public String caveat(List<String> keys) {
        return keys.stream().anyMatch(key -> key.startsWith("spec.volumeClaimTemplates"))
                ? "; existing claims keep their size and settings, so edit each claim to expand it"
                : "";
    }

    @Override
    public String note(Definition workload, DeployEffect effect) {
        return switch (effect) {
            case LEFT ->
                "kubectl delete "
                        + CommandLineText.quoted(workload.kind().toLowerCase(Locale.ROOT) + "/" + workload.name())
                        + " removes it";
            case REFUSED ->
                "this is immutable: delete the object first"
                        + (workload.kind().equals("StatefulSet") ? ", with --cascade=orphan to keep its pods" : "");
            case UPDATED, SCALED -> {
                if (isPaused(workload)) {
                    yield "it is paused: pods keep the old template until kubectl rollout resume "
                            + CommandLineText.quoted("deployment/" + workload.name());
                }
                yield effect == DeployEffect.SCALED || replaces(workload)
                        ? ""
                        : "pods keep the old template until they are deleted";
            }
            default -> "";
        };
    }
}
