package dev.drydock.manifest.kube;

import dev.drydock.scenario.text.YamlValue;
import java.util.Optional;

/** Checks of the API server for the spec of a workload (kubernetes, pkg/apis/apps/validation). */
final class WorkloadRules {
    private static final int PROGRESS_SECONDS = 600;

    private final Refusals refusals;

    WorkloadRules(Refusals refusals) {
        this.refusals = refusals;
    }

    void check(String type, YamlValue spec) {
        Optional<YamlValue> selector = Refusals.under(spec, "selector");
        if (!type.equals("ReplicationControllerSpec")
                && selector.filter(WorkloadRules::isEmpty).isPresent()) {
            refusals.at(
                    selector.get(),
                    "the selector must not be empty: list the labels of the pod template in matchLabels");
        }
        if (Refusals.under(spec, "template").isEmpty()) {
            refusals.atKey(spec, "template", "required key 'template' is missing");
        }
        Refusals.under(spec, "template", "spec")
                .ifPresent(pod -> new PodRules(refusals).mounts(pod, Refusals.elements(spec, "volumeClaimTemplates")));
        switch (type) {
            case "DeploymentSpec" -> deployment(spec);
            case "DaemonSetSpec" -> daemons(spec);
            case "StatefulSetSpec" -> stateful(spec);
            default -> {}
        }
    }

    private static boolean isEmpty(YamlValue selector) {
        return selector.isMap()
                && Refusals.elements(selector, "matchExpressions").isEmpty()
                && selector.under("matchLabels")
                        .map(labels -> labels.entries().isEmpty())
                        .orElse(true);
    }

    private void deployment(YamlValue spec) {
        long ready = Refusals.whole(spec, 0, "minReadySeconds");
        long deadline = Refusals.whole(spec, PROGRESS_SECONDS, "progressDeadlineSeconds");
        if (deadline <= ready && deadline >= 0) {
            refusals.atKey(
                    spec,
                    "progressDeadlineSeconds",
                    "must be longer than minReadySeconds (" + ready + "), not " + deadline);
        }
        if (isZero(spec, "strategy", "maxSurge") && isZero(spec, "strategy", "maxUnavailable")) {
            refuse(
                    spec,
                    "strategy",
                    "maxUnavailable",
                    "maxSurge and maxUnavailable cannot both be 0: set one of them to 1 or more");
        }
    }

    private void daemons(YamlValue spec) {
        boolean surges =
                rolling(spec, "updateStrategy", "maxSurge").isPresent() && !isZero(spec, "updateStrategy", "maxSurge");
        boolean stops = !isZero(spec, "updateStrategy", "maxUnavailable");
        boolean rolls = Refusals.under(spec, "updateStrategy", "rollingUpdate").isPresent()
                && !Refusals.text(spec, "updateStrategy", "type").equals("OnDelete");
        if (rolls && surges && stops) {
            refuse(
                    spec,
                    "updateStrategy",
                    "maxSurge",
                    "a DaemonSet cannot have both maxSurge and maxUnavailable: set maxUnavailable: 0");
        } else if (rolls && !surges && !stops) {
            refuse(spec, "updateStrategy", "maxUnavailable", "must be above 0 unless maxSurge is");
        }
    }

    private void stateful(YamlValue spec) {
        Optional<YamlValue> rolling = Refusals.under(spec, "updateStrategy", "rollingUpdate");
        if (rolling.isPresent() && Refusals.text(spec, "updateStrategy", "type").equals("OnDelete")) {
            refusals.at(rolling.get(), "only allowed for the type RollingUpdate: remove it, or change the type");
        }
    }

    /** Checks a PersistentVolumeClaim, which may be a template in a StatefulSet. */
    void claim(YamlValue claim) {
        if (Refusals.elements(claim, "spec", "accessModes").isEmpty()) {
            refusals.atKey(claim, "spec", "a volume claim must have accessModes, such as [ReadWriteOnce]");
        }
        if (Refusals.text(claim, "spec", "resources", "requests", "storage").isEmpty()) {
            refusals.atKey(claim, "spec", "a volume claim must have a size: resources: { requests: { storage: 1Gi } }");
        }
    }

    private static Optional<YamlValue> rolling(YamlValue spec, String strategy, String key) {
        return Refusals.under(spec, strategy, "rollingUpdate", key);
    }

    private static boolean isZero(YamlValue spec, String strategy, String key) {
        return rolling(spec, strategy, key)
                .flatMap(YamlValue::text)
                .filter(text -> text.matches("0+%?"))
                .isPresent();
    }

    private void refuse(YamlValue spec, String strategy, String key, String text) {
        refusals.atKey(Refusals.under(spec, strategy, "rollingUpdate").orElseThrow(), key, text);
    }
}
