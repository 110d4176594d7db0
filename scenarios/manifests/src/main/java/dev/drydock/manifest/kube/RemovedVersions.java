package dev.drydock.manifest.kube;

import java.util.List;
import java.util.Optional;

/** API versions that clusters no longer serve (Kubernetes documentation, Deprecated API Migration Guide). */
final class RemovedVersions {
    /** The version, the release that removed it, its successor or {@code -}, and its kinds unless all were removed. */
    private static final List<List<String>> ROWS =
            """
        admissionregistration.k8s.io/v1beta1 1.22 admissionregistration.k8s.io/v1 MutatingWebhookConfiguration
        admissionregistration.k8s.io/v1beta1 1.22 admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration
        apiextensions.k8s.io/v1beta1 1.22 apiextensions.k8s.io/v1
        apiregistration.k8s.io/v1beta1 1.22 apiregistration.k8s.io/v1
        apps/v1beta1 1.16 apps/v1
        apps/v1beta2 1.16 apps/v1
        authentication.k8s.io/v1beta1 1.22 authentication.k8s.io/v1 TokenReview
        authorization.k8s.io/v1beta1 1.22 authorization.k8s.io/v1
        autoscaling/v2beta1 1.25 autoscaling/v2
        autoscaling/v2beta2 1.26 autoscaling/v2
        batch/v1beta1 1.25 batch/v1
        certificates.k8s.io/v1beta1 1.22 certificates.k8s.io/v1 CertificateSigningRequest
        coordination.k8s.io/v1beta1 1.22 coordination.k8s.io/v1 Lease
        discovery.k8s.io/v1beta1 1.25 discovery.k8s.io/v1
        events.k8s.io/v1beta1 1.25 events.k8s.io/v1
        extensions/v1beta1 1.16 apps/v1 DaemonSet Deployment ReplicaSet
        extensions/v1beta1 1.16 networking.k8s.io/v1 NetworkPolicy
        extensions/v1beta1 1.16 - PodSecurityPolicy
        extensions/v1beta1 1.22 networking.k8s.io/v1 Ingress
        flowcontrol.apiserver.k8s.io/v1beta1 1.26 flowcontrol.apiserver.k8s.io/v1
        flowcontrol.apiserver.k8s.io/v1beta2 1.29 flowcontrol.apiserver.k8s.io/v1
        flowcontrol.apiserver.k8s.io/v1beta3 1.32 flowcontrol.apiserver.k8s.io/v1
        networking.k8s.io/v1beta1 1.22 networking.k8s.io/v1 Ingress IngressClass
        node.k8s.io/v1beta1 1.25 node.k8s.io/v1
        policy/v1beta1 1.25 policy/v1 PodDisruptionBudget
        policy/v1beta1 1.25 - PodSecurityPolicy
        rbac.authorization.k8s.io/v1beta1 1.22 rbac.authorization.k8s.io/v1
        scheduling.k8s.io/v1beta1 1.22 scheduling.k8s.io/v1 PriorityClass
        storage.k8s.io/v1beta1 1.22 storage.k8s.io/v1 CSIDriver CSINode StorageClass VolumeAttachment
        storage.k8s.io/v1beta1 1.27 storage.k8s.io/v1 CSIStorageCapacity
        """.lines().map(line -> List.of(line.split(" ", -1))).toList();

    private RemovedVersions() {}

    /** Says since when a kind is not served in this version, and what to write; empty if it is not in the table. */
    static Optional<String> objection(String kind, String version) {
        return ROWS.stream()
                .filter(row -> row.getFirst().equals(version) && (row.size() == 3 || row.contains(kind)))
                .findFirst()
                .map(row -> "Kubernetes " + row.get(1) + " removed " + kind + " from " + version + ": "
                        + (row.get(2).equals("-") ? "remove the object" : "write " + row.get(2)));
    }
}
