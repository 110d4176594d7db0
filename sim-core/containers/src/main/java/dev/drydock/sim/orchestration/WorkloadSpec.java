package dev.drydock.sim.orchestration;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Containers that run as a number of replicas: a service of Compose or Swarm, a Deployment, StatefulSet, DaemonSet,
 * ReplicaSet or Pod of Kubernetes. All orchestrators use the same specification, so that one file can run under each.
 *
 * @param name unique among workloads
 * @param replicas ignored for {@link Kind#GLOBAL}
 * @param containers that make up one replica, at least one; Swarm and Compose run the first
 * @param init containers that run one after the other, to their end, before the others (Kubernetes)
 * @param labels of its replicas
 * @param dependsOn workloads that Compose starts before it
 * @param swarm from a Compose or stack file; empty, and derived when needed, for other files
 * @param kube from a Kubernetes manifest; empty, and derived when needed, for other files
 * @param published ports under which a Compose file publishes it
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record WorkloadSpec(
        String name,
        Kind kind,
        int replicas,
        List<ContainerSpec> containers,
        List<ContainerSpec> init,
        SortedMap<String, String> labels,
        List<Dependency> dependsOn,
        Optional<SwarmTerms> swarm,
        Optional<KubeTerms> kube,
        List<PublishedPort> published) {

    /** How the number of replicas is determined, and in which order they start. */
    public enum Kind {
        /** A number of equal replicas: replicated service, Deployment, ReplicaSet. */
        REPLICATED,
        /** One on each suitable machine: global service, DaemonSet. */
        GLOBAL,
        /** Replicas with their own names, started one after the other: StatefulSet. */
        STATEFUL,
        /** One replica that is never replaced: Pod. */
        SINGLE
    }

    /** @throws IllegalArgumentException with a sentence for the user */
    public WorkloadSpec {
        containers = List.copyOf(containers);
        init = List.copyOf(init);
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        dependsOn = List.copyOf(dependsOn);
        published = List.copyOf(published);
        if (containers.isEmpty()) {
            throw new IllegalArgumentException(name + " needs a container");
        }
        if (replicas < 0 || replicas > 1_000_000) {
            throw new IllegalArgumentException(name + " must have 0 to 1000000 replicas, not " + replicas);
        }
    }

    /** A workload without published ports. */
    public WorkloadSpec(
            String name,
            Kind kind,
            int replicas,
            List<ContainerSpec> containers,
            List<ContainerSpec> init,
            SortedMap<String, String> labels,
            List<Dependency> dependsOn,
            Optional<SwarmTerms> swarm,
            Optional<KubeTerms> kube) {
        this(name, kind, replicas, containers, init, labels, dependsOn, swarm, kube, List.of());
    }

    /** A replicated workload of one container. */
    public static WorkloadSpec of(String name, int replicas, ContainerSpec container) {
        return new WorkloadSpec(
                name,
                Kind.REPLICATED,
                replicas,
                List.of(container),
                List.of(),
                new TreeMap<>(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Returns the resources reserved for a replica: the sum of its containers, or what runs before them if that needs
     * more.
     */
    public Resources requests() {
        return PodRequests.of(containers, init, kube.orElse(KubeTerms.DEFAULT), Resources.NONE);
    }

    /** Returns the same with other containers: a new revision. */
    public WorkloadSpec revised(List<ContainerSpec> others) {
        return WorkloadSpecBuilder.builder(this).containers(others).build();
    }

    /** Returns the same with this number of replicas. */
    public WorkloadSpec scaled(int to) {
        return WorkloadSpecBuilder.builder(this).replicas(to).build();
    }

    public WorkloadSpec under(SwarmTerms terms) {
        return WorkloadSpecBuilder.builder(this).swarm(Optional.of(terms)).build();
    }

    public WorkloadSpec under(KubeTerms terms) {
        return WorkloadSpecBuilder.builder(this).kube(Optional.of(terms)).build();
    }

    public WorkloadSpec depending(List<Dependency> others) {
        return WorkloadSpecBuilder.builder(this).dependsOn(others).build();
    }

    public WorkloadSpec as(Kind other) {
        return WorkloadSpecBuilder.builder(this).kind(other).build();
    }

    /** Returns the same with one more label. */
    public WorkloadSpec labelled(String key, String value) {
        SortedMap<String, String> more = new TreeMap<>(labels);
        more.put(key, value);
        return WorkloadSpecBuilder.builder(this).labels(more).build();
    }

    /** Returns the same with other published ports. */
    public WorkloadSpec publishing(List<PublishedPort> ports) {
        return WorkloadSpecBuilder.builder(this).published(ports).build();
    }
}
