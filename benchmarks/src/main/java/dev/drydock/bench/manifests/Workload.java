package dev.drydock.bench.manifests;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A workload that is being generated. Its lists hold further entries of YAML maps, one line each. */
final class Workload {
    static final String DEPLOYMENT = "Deployment";
    static final String STATEFUL_SET = "StatefulSet";
    static final String DAEMON_SET = "DaemonSet";
    static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    final String kind;
    final String name;
    /** For a DaemonSet, the number of nodes. */
    final int replicas;

    final List<String> spec = new ArrayList<>();
    final List<String> pod = new ArrayList<>();
    final List<String> affinity = new ArrayList<>();
    final List<String> container = new ArrayList<>();
    String resources = "";
    int version = 1;

    Workload(String kind, String name, int replicas) {
        this.kind = kind;
        this.name = name;
        this.replicas = replicas;
        if (!is(DAEMON_SET)) {
            spec.add("replicas: " + replicas);
        }
        if (is(STATEFUL_SET)) {
            spec.add("serviceName: " + name);
        }
    }

    boolean is(String other) {
        return kind.equals(other);
    }

    static String amounts(int millicores, int mebibytes) {
        return "{cpu: %sm, memory: %sMi}".formatted(millicores, mebibytes);
    }

    void request(int millicores, int mebibytes) {
        resources = "requests: " + amounts(millicores, mebibytes);
    }

    /** Returns the entries that select its pods in each domain of a topology. */
    String term(String topology) {
        return "topologyKey: %s, labelSelector: {matchLabels: {app: %s}}".formatted(topology, name);
    }

    void avoid(Workload other, String topology) {
        affinity.add("podAntiAffinity: {%s: [{%s}]}".formatted(REQUIRED, other.term(topology)));
    }

    void spread(String topology, String otherwise) {
        pod.add("topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: %s, %s}]"
                .formatted(otherwise, term(topology)));
    }

    void hostPort(int port) {
        container.add("ports: [{containerPort: 8080, hostPort: " + port + "}]");
    }

    String body() {
        return "spec:\n"
                + lines(2, spec)
                + "  selector: {matchLabels: {app: " + name + "}}\n"
                + "  template:\n"
                + "    metadata: {labels: {app: " + name + ", tier: " + (is(DAEMON_SET) ? "system" : "shop") + "}}\n"
                + "    spec:\n"
                + lines(6, pod)
                + (affinity.isEmpty() ? "" : "      affinity:\n" + lines(8, affinity))
                + "      containers:\n"
                + "      - name: main\n"
                + lines(8, List.of("image: example.org/" + name + ":" + version, "resources: {" + resources + "}"))
                + lines(8, container);
    }

    private static String lines(int indent, List<String> entries) {
        return entries.stream().map(each -> each.indent(indent)).collect(Collectors.joining());
    }
}
