package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTerms.Rollout;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Selects the relevant workloads among objects exported from a cluster: objects created by a controller are ignored if
 * their owner is present. Pods whose owner is not in the files are combined into one workload.
 */
final class Ownership {
    /** Labels that controllers add to pods. */
    private static final Set<String> OF_CONTROLLERS = Set.of(
            "pod-template-hash",
            "controller-revision-hash",
            "pod-template-generation",
            "statefulset.kubernetes.io/pod-name",
            "apps.kubernetes.io/pod-index");

    private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

    private final Map<String, Read> all = new LinkedHashMap<>();

    /**
     * A workload that was read.
     *
     * @param deployment of the owner, by the owner's name
     * @param ended true if the pod has finished
     */
    private record Read(
            Manifest manifest,
            WorkloadSpec workload,
            Optional<Owner> owner,
            Optional<Owner> deployment,
            boolean ended) {
        /** True if it represents its missing owner, together with others of the same owner. */
        boolean isPart() {
            return manifest.is("Pod")
                    || owner.filter(each -> each.kind().equals("Deployment")).isPresent();
        }

        /** Number of pods. */
        int pods() {
            return manifest.is("Pod") ? 1 : workload.replicas();
        }
    }

    /** Adds a workload; it replaces an earlier one with the same name. */
    void add(Manifest manifest, Manifest kept, WorkloadSpec workload) {
        Optional<Owner> owner = Owner.of(manifest);
        Optional<Owner> deployment = owner.flatMap(
                each -> each.deployment(manifest.root().at("metadata").at("labels")));
        String phase = manifest.root().at("status").at("phase").text("");
        Read before = all.put(
                manifest.key(),
                new Read(kept, workload, owner, deployment, manifest.is("Pod") && ENDED.contains(phase)));
        if (before != null) {
            before.manifest().root().objectFindings().leaveOut();
        }
    }

    /** Removes everything from a file. */
    void leaveOut(String file) {
        all.values()
                .removeIf(each -> each.manifest().root().objectFindings().file().equals(file));
    }

    /**
     * Passes on the relevant workloads.
     *
     * @param jobs keys of the Jobs and CronJobs in the files
     */
    void settle(Set<String> jobs, Workloads to) {
        Map<String, Integer> pods = new LinkedHashMap<>();
        all.values().stream()
                .filter(each -> each.isPart() && counts(each))
                .forEach(each -> pods.merge(together(each), each.pods(), Integer::sum));
        for (Read each : all.values()) {
            String together = together(each);
            if (counts(each) && !each.isPart()) {
                to.add(each.manifest(), each.workload());
            } else if (counts(each) && pods.containsKey(together)) {
                count(each, pods.remove(together), to);
            } else {
                each.manifest().root().objectFindings().leaveOut();
                explain(each, jobs);
            }
        }
    }

    private boolean counts(Read read) {
        String namespace = read.manifest().namespace();
        boolean owned = read.owner()
                        .filter(each -> each.isJob() || all.containsKey(each.key(namespace)))
                        .isPresent()
                || read.deployment()
                        .filter(each -> all.containsKey(each.key(namespace)))
                        .isPresent();
        boolean old = read.owner().isPresent()
                && !read.manifest().is("Pod")
                && read.workload().replicas() == 0;
        return !owned && !old && !read.ended();
    }

    /** The common key of objects that are combined into one workload. */
    private static String together(Read read) {
        return read.deployment()
                .or(read::owner)
                .map(owner -> owner.key(read.manifest().namespace()))
                .orElse(read.manifest().key());
    }

    private static void explain(Read read, Set<String> jobs) {
        Part root = read.manifest().root();
        Optional<Owner> job = read.owner().filter(Owner::isJob);
        if (job.isPresent() && !jobs.contains(job.get().key(read.manifest().namespace()))) {
            root.ignored("pods of Jobs are not simulated", UnusedObjects.ofJob("the " + job.get()));
        } else if (read.ended() && read.owner().isEmpty()) {
            root.harmless("the pod has already finished");
        }
    }

    private static void count(Read read, int pods, Workloads to) {
        Optional<Owner> owner = read.deployment().or(read::owner);
        if (owner.isEmpty()) {
            to.add(read.manifest(), read.workload());
            return;
        }
        Manifest manifest = read.manifest();
        manifest.root()
                .warn(
                        owner.get() + " is not in these files: it is reconstructed from "
                                + (pods == 1 ? "its pod" : "its " + pods + " pods"),
                        Concern.UPDATE);
        to.add(
                new Manifest(
                        Kinds.named(owner.get().kind()).orElse(manifest.kind()),
                        manifest.apiVersion(),
                        manifest.namespace(),
                        owner.get().name(),
                        manifest.root()),
                as(owner.get(), read.workload(), pods));
    }

    /** Reconstructs the workload of an owner from one of its pods. */
    private static WorkloadSpec as(Owner owner, WorkloadSpec pod, int replicas) {
        Kind kind = switch (owner.kind()) {
            case "StatefulSet" -> Kind.STATEFUL;
            case "DaemonSet" -> Kind.GLOBAL;
            default -> Kind.REPLICATED;
        };
        SortedMap<String, String> labels = new TreeMap<>(pod.labels());
        labels.keySet().removeAll(OF_CONTROLLERS);
        KubeTerms terms = pod.kube().orElse(KubeTerms.DEFAULT);
        return new WorkloadSpec(
                owner.name(),
                kind,
                kind == Kind.GLOBAL ? 1 : replicas,
                pod.containers(),
                pod.init(),
                labels,
                pod.dependsOn(),
                pod.swarm(),
                Optional.of(KubeTermsBuilder.builder(terms)
                        .rollout(rollout(owner))
                        .progressDeadlineNanos(
                                owner.kind().equals("Deployment")
                                        ? KubeTerms.DEFAULT.progressDeadlineNanos()
                                        : WorkloadReader.NO_DEADLINE_NANOS)
                        .affinity(anywhere(terms.affinity()))
                        .build()));
    }

    private static Rollout rollout(Owner owner) {
        return switch (owner.kind()) {
            case "Deployment" -> Rollout.DEFAULT;
            case "StatefulSet", "DaemonSet" ->
                new Rollout(Strategy.ROLLING_UPDATE, IntOrPercent.of(0), IntOrPercent.of(1), 0);
            default -> new Rollout(Strategy.ON_DELETE, IntOrPercent.of(0), IntOrPercent.of(1), 0);
        };
    }

    /** Removes the node that the controller of a DaemonSet assigned to a pod. */
    private static Affinity anywhere(Affinity affinity) {
        List<NodeTerm> terms = affinity.requiredNodes().stream()
                .map(term -> new NodeTerm(
                        term.requirements().stream()
                                .filter(each -> !each.key().equals("metadata.name"))
                                .toList(),
                        term.weight()))
                .filter(term -> !term.requirements().isEmpty())
                .toList();
        return new Affinity(
                terms,
                affinity.preferredNodes(),
                affinity.requiredPods(),
                affinity.preferredPods(),
                affinity.requiredApart(),
                affinity.preferredApart());
    }
}
