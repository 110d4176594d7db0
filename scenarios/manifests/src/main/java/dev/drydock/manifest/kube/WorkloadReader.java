package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.RestartPolicy;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads objects that run pods: Deployment, StatefulSet, DaemonSet, ReplicaSet, ReplicationController, and single Pods.
 */
final class WorkloadReader {
    /** Only Deployments have a deadline; the API represents none by this value. */
    static final long NO_DEADLINE_NANOS = Integer.MAX_VALUE * 1_000_000_000L;

    static final int MOST_REPLICAS = 1_000_000;
    private static final Map<String, Kind> KINDS = Map.of(
            "Deployment", Kind.REPLICATED,
            "ReplicaSet", Kind.REPLICATED,
            "ReplicationController", Kind.REPLICATED,
            "StatefulSet", Kind.STATEFUL,
            "DaemonSet", Kind.GLOBAL,
            "Pod", Kind.SINGLE);
    private static final Map<String, Boolean> PARALLEL = new TreeMap<>(Map.of("Parallel", true, "OrderedReady", false));

    private final PodReader pods;

    WorkloadReader(PriorityClasses priorities, NamespaceRules rules) {
        this.pods = new PodReader(priorities, rules);
    }

    /** Reads a workload and gives it this name. */
    Optional<WorkloadSpec> read(Manifest manifest, String name) {
        Kind kind = KINDS.get(manifest.kind().name());
        Part template = kind == Kind.SINGLE ? manifest.root() : manifest.spec().at("template");
        return pods.read(template, manifest.namespace()).map(pod -> {
            select(manifest, template, pod.labels());
            boolean onFailure = restart(template.at("spec").at("restartPolicy"), kind);
            return new WorkloadSpec(
                    name,
                    kind,
                    replicas(manifest, kind),
                    onFailure ? onFailure(pod.containers()) : pod.containers(),
                    pod.init(),
                    pod.labels(),
                    List.of(),
                    Optional.empty(),
                    Optional.of(terms(manifest, pod.terms())));
        });
    }

    private static int replicas(Manifest manifest, Kind kind) {
        if (kind == Kind.SINGLE || kind == Kind.GLOBAL) {
            return 1;
        }
        Part part = manifest.spec().at("replicas");
        int replicas = part.whole(1, 0);
        if (replicas > MOST_REPLICAS) {
            part.error("must be at most " + MOST_REPLICAS + ", not " + replicas);
            return 1;
        }
        return replicas;
    }

    private static void select(Manifest manifest, Part template, SortedMap<String, String> labels) {
        Part part =
                manifest.is("Pod") ? template.at("metadata") : manifest.spec().at("selector");
        if (manifest.is("Pod") || !part.isPresent()) {
            return;
        }
        Selector selector = manifest.is("ReplicationController") ? Selector.ofLabels(part) : Selector.of(part);
        if (!selector.matches(labels)) {
            part.error("the selector (" + selector.described()
                    + ") must match the pods of the template, whose labels are " + labels);
        }
    }

    private static List<ContainerSpec> onFailure(List<ContainerSpec> containers) {
        RestartPolicy policy = new RestartPolicy(RestartPolicy.Mode.ON_FAILURE, 0);
        return containers.stream().map(each -> each.restarting(policy)).toList();
    }

    /** True if containers are restarted only after a failure. */
    private static boolean restart(Part part, Kind kind) {
        String policy = part.text("Always");
        if (policy.equals("Always") || policy.isEmpty()) {
            return false;
        }
        if (kind == Kind.SINGLE && policy.equals("OnFailure")) {
            return true;
        }
        if (kind == Kind.SINGLE) {
            part.ignored(
                    "'" + policy + "' is not simulated: containers that exit are restarted",
                    new Omission("'restartPolicy'", "let pods end", Concern.ROOM));
        } else {
            part.error("restartPolicy must be Always for pods of this kind, not '" + policy + "'");
        }
        return false;
    }

    private static KubeTerms terms(Manifest manifest, KubeTerms pod) {
        Part spec = manifest.spec();
        KubeTermsBuilder terms = KubeTermsBuilder.builder(pod).rollout(RolloutReader.read(manifest));
        if (!manifest.is("Pod")
                && !manifest.is("DaemonSet")
                && spec.at("replicas").isPresent()) {
            terms.statedReplicas(replicas(manifest, KINDS.get(manifest.kind().name())));
        }
        if (!manifest.is("Pod")) {
            terms.minReadyNanos(spec.at("minReadySeconds").seconds(0));
        }
        if (manifest.is("Deployment")) {
            terms.progressDeadlineNanos(spec.at("progressDeadlineSeconds").seconds(600));
        } else {
            terms.progressDeadlineNanos(NO_DEADLINE_NANOS);
        }
        if (manifest.is("StatefulSet")) {
            terms.parallel(spec.at("podManagementPolicy").choice(PARALLEL, false));
        }
        return terms.build();
    }
}
