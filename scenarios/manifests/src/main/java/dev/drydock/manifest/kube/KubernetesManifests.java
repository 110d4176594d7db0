package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Definition;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.KubeFacts;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.scenario.text.ScenarioText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads manifests: Deployments, StatefulSets, DaemonSets, ReplicaSets, ReplicationControllers, Pods, Services,
 * HorizontalPodAutoscalers, PodDisruptionBudgets, Nodes, PriorityClasses, ResourceQuotas, LimitRanges and volumes. All
 * files are read as if they were applied to the same empty cluster, so that selectors work across files. To save memory,
 * only one object at a time is kept with all its keys.
 */
public final class KubernetesManifests {
    /** Maximum size of a file in bytes; the objects of a cluster with thousands of pods fit. */
    public static final int LARGEST_BYTES = 64 << 20;

    private static final Pattern FOR_ALL_PODS =
            Pattern.compile("kind['\"]?\\s*:\\s*['\"]?(PriorityClass|LimitRange|ResourceQuota)");

    private static final List<String> IDENTITY = List.of(
            "name",
            "generateName",
            "namespace",
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "selfLink",
            "managedFields",
            "ownerReferences",
            "annotations");

    /** The annotation of pods that Helm runs before or after an installation, or to test it. */
    private static final String HOOK = "helm.sh/hook";

    private final Findings findings;
    private final boolean defines;
    private final PriorityClasses priorities = new PriorityClasses();
    private final NamespaceRules rules = new NamespaceRules();
    private final Volumes volumes = new Volumes();
    private final WorkloadReader reader = new WorkloadReader(priorities, rules);
    private final References references = new References();
    private final Ownership ownership = new Ownership();
    private final Workloads workloads = new Workloads();
    private final Attachments attachments = new Attachments(workloads);
    private final NamedNodes namedNodes = new NamedNodes();
    private final NodeReader nodes = new NodeReader();
    private final Map<String, MachineSpec> machines = new LinkedHashMap<>();

    /**
     * @param defines true to keep all keys of workloads, in order to compare them
     */
    private KubernetesManifests(boolean strict, boolean defines) {
        this.findings = new Findings(strict);
        this.defines = defines;
    }

    /**
     * Reads files. Errors are among the findings; nothing is thrown.
     *
     * @param strict true to report everything that {@code kubectl apply} rejects as an error; otherwise it is a warning
     *     if the object can still be simulated
     */
    public static Imported read(List<ScenarioText> files, boolean strict) {
        return new KubernetesManifests(strict, false).readAll(files);
    }

    /** Returns all settings of each workload, in the order of the files. */
    public static List<Definition> definitions(List<ScenarioText> files) {
        KubernetesManifests manifests = new KubernetesManifests(false, true);
        manifests.readAll(files);
        return Definitions.of(manifests.workloads);
    }

    private Imported readAll(List<ScenarioText> files) {
        files.forEach(this::readFirst);
        Documents documents = new Documents(findings, this::read);
        for (ScenarioText file : files) {
            if (!documents.read(file)) {
                ownership.leaveOut(file.name());
            }
        }
        ownership.settle(documents.jobs(), workloads);
        attachments.attach();
        volumes.attach(workloads, !machines.isEmpty());
        volumes.count(workloads, rules);
        namedNodes.bind(workloads, machines);
        Inventory inventory = documents.inventory();
        List<KubeFacts.BrokenReference> broken = references.resolve(workloads, attachments.references(), inventory);
        nodes.reportAssumed(workloads.all());
        rules.reportIdle(workloads.all());
        rules.reportLimitsOnClaims(volumes.anyClaims(workloads));
        Map<String, KubeFacts.Meshed> mesh = documents.mesh().attach(workloads, inventory.services());
        return new Imported(
                Imported.Origin.KUBERNETES,
                workloads.all(),
                List.copyOf(machines.values()),
                attachments.routes(),
                findings.sorted(),
                workloads.originalNames(),
                documents.jobTemplates(),
                attachments.budgets(),
                new KubeFacts(
                        inventory.objects(),
                        findings.refusals(),
                        broken,
                        inventory.services(),
                        inventory.data(),
                        mesh));
    }

    /** Reads the objects that apply to pods even if they are defined further below or in another file. */
    private void readFirst(ScenarioText file) {
        if (FOR_ALL_PODS.matcher(file.text()).find() || file.text().contains(PodSecurity.LABEL)) {
            Documents documents = new Documents(new Findings(false), each -> {
                if (each.is("PriorityClass")) {
                    priorities.add(each);
                } else if (each.kind().limitsPods()) {
                    rules.add(each);
                }
            });
            documents.read(file);
            documents.securityLevels().forEach(rules::enforce);
        }
    }

    private void read(Manifest manifest) {
        common(manifest);
        Part hook = manifest.root().at("metadata").at("annotations").at(HOOK);
        if (manifest.is("Pod") && hook.isPresent()) {
            manifest.root()
                    .harmless("Helm runs this pod as a hook (" + hook.text("") + "), not as part of the release");
            return;
        }
        if (manifest.is("PriorityClass")) {
            priorities.add(manifest);
        } else if (manifest.kind().limitsPods()) {
            rules.check(manifest);
        } else if (manifest.kind().isStorage()) {
            volumes.add(manifest);
        } else if (manifest.is("Node")) {
            machines.put(manifest.name(), nodes.read(manifest));
        } else if (Attachments.reads(manifest)) {
            attachments.add(manifest);
        } else {
            references.add(manifest);
            volumes.addTemplates(manifest);
            namedNodes.add(manifest);
            if (manifest.spec()
                    .written()
                    .filter(spec -> Refusals.text(spec, "paused").equals("true"))
                    .isPresent()) {
                manifest.root()
                        .warn(
                                "the pods are assumed to exist, although a Deployment that is created paused gets none",
                                Concern.ROOM);
            }
            Manifest kept = defines ? manifest : manifest.emptied();
            reader.read(manifest, manifest.name()).ifPresent(workload -> ownership.add(manifest, kept, workload));
        }
        manifest.root().reportUnused();
    }

    /**
     * Marks keys as used that identify an object rather than configure it, or that only clusters write, such as the
     * status.
     */
    private static void common(Manifest manifest) {
        Part root = manifest.root();
        root.at("apiVersion");
        root.at("kind");
        if (!manifest.is("Node")) {
            root.at("status").used();
        }
        Part metadata = root.at("metadata");
        IDENTITY.forEach(key -> metadata.at(key).used());
        metadata.at("labels").used();
        if (manifest.spec().at("template").isPresent()) {
            manifest.spec().at("template").at("metadata").at("name");
        }
    }
}
