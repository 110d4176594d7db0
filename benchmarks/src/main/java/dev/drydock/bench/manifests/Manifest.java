package dev.drydock.bench.manifests;

import java.util.ArrayList;
import java.util.List;

/** A file of Kubernetes objects, in the order in which they are added. */
final class Manifest {
    static final String HOST = "kubernetes.io/hostname";
    static final String ZONE = "topology.kubernetes.io/zone";

    private final List<String> documents = new ArrayList<>();
    private final String namespace;

    Manifest(String namespace) {
        this.namespace = namespace;
    }

    /** Adds an object that has no namespace; {@code metadata} are the entries of a YAML map. */
    void global(String version, String kind, String metadata, String body) {
        documents.add(
                "apiVersion: %s\nkind: %s\nmetadata: {%s}\n%s\n".formatted(version, kind, metadata, body.strip()));
    }

    void add(String version, String kind, String name, String body) {
        global(version, kind, "name: " + name + ", namespace: " + namespace, body);
    }

    void add(Workload workload) {
        add("apps/v1", workload.kind, workload.name, workload.body());
    }

    /** Adds the Node {@code node-NUMBER}, with 4 GiB for each core. */
    void node(int number, int zones, int millicores, int pods, String disk, String spec) {
        String name = "node-" + number;
        String has = "{cpu: %sm, memory: %sMi, pods: '%s'}".formatted(millicores, millicores * 4096 / 1000, pods);
        global(
                "v1",
                "Node",
                "name: %s, labels: {%s: %s, %s: zone-%s, kubernetes.io/os: linux, disk: %s}"
                        .formatted(name, HOST, name, ZONE, (number - 1) % zones + 1, disk),
                "spec: {%s}\nstatus:\n  capacity: %s\n  allocatable: %s".formatted(spec, has, has));
    }

    void quota(String hard) {
        add("v1", "ResourceQuota", "team", "spec: {hard: {" + hard + "}}");
    }

    void budget(String name, String label, String rule) {
        add(
                "policy/v1",
                "PodDisruptionBudget",
                name,
                "spec: {%s, selector: {matchLabels: {%s}}}".formatted(rule, label));
    }

    String text() {
        return String.join("---\n", documents);
    }
}
