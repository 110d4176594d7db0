package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.KubeFacts.BrokenReference;
import dev.drydock.manifest.KubeFacts.Harm;
import dev.drydock.manifest.Omission;
import dev.drydock.manifest.kube.PodReferences.Name;
import dev.drydock.manifest.kube.PodReferences.ToObject;
import dev.drydock.manifest.kube.PodReferences.UnknownPort;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.orchestration.KubeTerms.Defect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Resolves the references of pods, and those to pods, after all files have been read.
 * A missing port or key is certainly wrong, and becomes
 * a defect of the container. A missing object may be in the cluster already, which answers then state as an assumption.
 */
final class References {
    private static final Set<String> IN_EVERY_CLUSTER = Set.of(
            "ServiceAccount/default",
            "ConfigMap/kube-root-ca.crt",
            "PriorityClass/system-cluster-critical",
            "PriorityClass/system-node-critical");

    private final Map<ObjectFindings, PodReferences> byObject = new HashMap<>();
    private final List<BrokenReference> broken = new ArrayList<>();

    /** Remembers the references of an object that runs pods. */
    void add(Manifest manifest) {
        byObject.put(manifest.root().objectFindings(), new PodReferences(manifest));
    }

    /** Adds findings and defects to the workloads, and returns what leads nowhere. */
    List<BrokenReference> resolve(Workloads workloads, List<WorkloadReference> toWorkloads, Inventory inventory) {
        workloads.impair(running -> new Resolver(running, inventory).defects());
        Set<String> namespaces = new TreeSet<>();
        workloads.each((manifest, workload) -> namespaces.add(manifest.namespace()));
        for (WorkloadReference reference : toWorkloads) {
            List<Workloads.Running> found =
                    reference.lookUp().apply(reference.from().namespace());
            if (found.isEmpty()) {
                unmatched(reference, namespaces, inventory);
            } else {
                targetPorts(reference, found, inventory);
            }
        }
        return broken;
    }

    /** The workloads may be in other files, so only a match in another namespace counts as a mistake. */
    private void unmatched(WorkloadReference reference, Set<String> namespaces, Inventory inventory) {
        Manifest from = reference.from();
        Name target = reference.target();
        if (inventory.mayHaveOtherPods(from.namespace())) {
            warn(reference, target, "finds no simulated " + target.text());
            return;
        }
        String text = "finds no " + target.text() + " in the namespace '" + from.namespace() + "'";
        Optional<Manifest> elsewhere = namespaces.stream()
                .flatMap(namespace -> reference.lookUp().apply(namespace).stream())
                .map(Workloads.Running::manifest)
                .findFirst();
        if (elsewhere.isEmpty()) {
            add(from, warn(reference, target, text), Harm.UNKNOWN, "correct it, or add the file with its workload");
            return;
        }
        String other = elsewhere.get().namespace();
        boolean certain = inventory.statesNamespace(from) && inventory.statesNamespace(elsewhere.get());
        add(
                from,
                warn(reference, target, text + ", only in '" + other + "'"),
                certain ? Harm.NO_EFFECT : Harm.UNKNOWN,
                certain ? "namespace: " + other : "the same namespace in both objects");
    }

    private void targetPorts(WorkloadReference reference, List<Workloads.Running> selected, Inventory inventory) {
        Set<String> known = new TreeSet<>();
        selected.forEach(each -> known.addAll(
                byObject.get(each.manifest().root().objectFindings()).portNames()));
        Manifest from = reference.from();
        boolean certain =
                !inventory.injectsContainers(from.namespace()) && !inventory.mayHaveOtherPods(from.namespace());
        for (Name port : reference.ports()) {
            if (!known.contains(port.text())) {
                add(
                        from,
                        warn(
                                reference,
                                port,
                                "sends requests to the port '" + port.text() + "', which none of its pods has"),
                        certain ? Harm.NO_EFFECT : Harm.UNKNOWN,
                        known.isEmpty() ? "the number of the port" : "targetPort: " + Nearest.oneOf(known));
            }
        }
    }

    private static Finding warn(WorkloadReference reference, Name at, String predicate) {
        Manifest from = reference.from();
        String clause = "the " + from.kind().name() + " '" + from.name() + "' " + predicate;
        return from.root().objectFindings().warn(at.place(), at.path(), Omission.warning(clause, reference.concern()));
    }

    private void add(Manifest from, Finding finding, Harm harm, String instead) {
        broken.add(new BrokenReference(from.name(), finding, harm, instead));
    }

    /** Resolves the references of one workload. */
    private final class Resolver {
        private final Inventory inventory;
        private final ObjectFindings findings;
        private final String workload;
        private final String namespace;
        private final Map<String, Defect> defects = new HashMap<>();
        private final Set<String> assumed = new HashSet<>();

        Resolver(Workloads.Running running, Inventory inventory) {
            this.inventory = inventory;
            this.findings = running.manifest().root().objectFindings();
            this.workload = running.workload().name();
            this.namespace = running.manifest().namespace();
        }

        /** Returns the first defect of each container. */
        Map<String, Defect> defects() {
            PodReferences references = byObject.get(findings);
            references.objects().forEach(this::object);
            references.forbiddenUsers().forEach(this::user);
            references.ports().forEach(this::port);
            return defects;
        }

        private void object(ToObject reference) {
            String kind = reference.kind();
            String name = reference.name().text();
            if (IN_EVERY_CLUSTER.contains(kind + "/" + name)) {
                return;
            }
            String what = "the " + kind + " '" + name + "'";
            if (!inventory.has(kind, namespace, name)) {
                assume(reference, what);
            } else if (kind.equals("PersistentVolumeClaim")) {
                String storage = inventory.storageClass(namespace, name);
                if (!storage.isEmpty() && !inventory.has("StorageClass", namespace, storage)) {
                    assume(reference, "the StorageClass '" + storage + "'");
                }
            } else {
                reference.keys().forEach(key -> key(reference, key, what, inventory.keys(kind, namespace, name)));
            }
        }

        private void key(ToObject reference, Name key, String object, Set<String> known) {
            if (known.isEmpty()) {
                assume(reference, "the key '" + key.text() + "' in " + object);
            } else if (!known.contains(key.text())) {
                String reason = object + " has no key '" + key.text() + "'";
                defects.putIfAbsent(reference.container(), new Defect(false, reason));
                report(
                        key,
                        "its pods cannot start: " + reason,
                        true,
                        Nearest.to(key.text(), known)
                                .map(near -> "key: " + near)
                                .orElse("one of its keys, or optional: true"));
            }
        }

        private void user(String container, Name user) {
            String reason = "the container '" + container + "' has runAsUser: 0, which runAsNonRoot forbids";
            defects.putIfAbsent(container, new Defect(false, reason));
            report(user, "its pods cannot start: " + reason, true, "another runAsUser, or runAsNonRoot: false");
        }

        /** The kubelet discards the result of such a probe (kubernetes, pkg/kubelet/prober/worker.go). */
        private void port(UnknownPort port) {
            String reason = "the container '" + port.container() + "' has no port named '"
                    + port.port().text() + "' for its " + port.probe();
            boolean blocks = !port.probe().equals("livenessProbe");
            if (blocks) {
                defects.putIfAbsent(port.container(), new Defect(true, reason));
            }
            report(
                    port.port(),
                    (blocks ? "its pods never become ready: " : "a container that hangs is never restarted: ") + reason,
                    blocks,
                    port.known().isEmpty() ? "the number of the port" : "port: " + String.join(" or ", port.known()));
        }

        private void assume(ToObject reference, String what) {
            if (assumed.add(what)) {
                findings.ignore(
                        reference.name().place(),
                        reference.name().path(),
                        what + " is not in these files: the cluster is assumed to have it",
                        Optional.of(Omission.absent(
                                what, reference.container().isEmpty() ? Concern.PODS : Concern.UPDATE)));
            }
        }

        private void report(Name name, String text, boolean blocks, String instead) {
            Finding finding = findings.warn(name.place(), name.path(), text);
            broken.add(new BrokenReference(workload, finding, blocks ? Harm.BLOCKS_PODS : Harm.NO_EFFECT, instead));
        }
    }
}
