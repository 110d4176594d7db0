package dev.drydock.manifest.kube;

import dev.drydock.scenario.text.YamlValue;
import java.util.Optional;

/** Checks of the API server beyond the types of fields (kubernetes, validation packages of pkg/apis). */
final class ApiRules {
    private final Refusals refusals;
    private final FieldFormats forms;

    ApiRules(ObjectFindings objectFindings) {
        this.refusals = new Refusals(objectFindings);
        this.forms = new FieldFormats(refusals);
    }

    /** Checks a map of this type, but not the maps below it. */
    void check(String type, YamlValue value) {
        forms.check(type, value);
        switch (type) {
            case "DeploymentSpec", "StatefulSetSpec", "DaemonSetSpec", "ReplicaSetSpec", "ReplicationControllerSpec" ->
                new WorkloadRules(refusals).check(type, value);
            case "PersistentVolumeClaim" -> new WorkloadRules(refusals).claim(value);
            case "Pod" -> PodRules.single(refusals, value);
            case "PodSpec" -> new PodRules(refusals).check(value);
            case "Container", "EnvFromSource", "EnvVar", "EnvVarSource", "LifecycleHandler", "ResourceRequirements" ->
                new ContainerRules(refusals).check(type, value);
            case "LabelSelectorRequirement",
                    "NodeSelectorRequirement",
                    "NodeSelectorTerm",
                    "PodAffinityTerm",
                    "TopologySpreadConstraint",
                    "Toleration" -> new SelectorRules(refusals).check(type, value);
            case "Service", "ServiceSpec" -> ServiceRules.check(refusals, type, value);
            case "V2HorizontalPodAutoscalerSpec", "V2MetricSpec", "V2HPAScalingRules", "HorizontalPodAutoscalerSpec" ->
                new AutoscalerRules(refusals).check(type, value);
            case "PriorityClass" -> PodRules.priorityClass(refusals, value);
            case "NodeSpec" ->
                refusals.twice(
                        Refusals.elements(value, "taints"),
                        taint -> Optional.of(Refusals.text(taint, "key") + ":" + Refusals.text(taint, "effect")),
                        "the taint");
            default -> {}
        }
    }
}
