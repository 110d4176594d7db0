package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.ImageSpec;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.PodRequests;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Scheduling properties shared by the pods of one template.
 *
 * @param workload their workload; may be empty
 * @param isReplica true if created by a ReplicaSet or StatefulSet, whose pods are spread by default
 * @param labels that selectors refer to
 * @param requests resources reserved for each pod
 * @param scored requests used for scores: a container without a request counts 100 thousandths of a core and 200 MiB
 *     (pkg/scheduler/util/pod_resources.go)
 * @param images of all containers
 */
public record PodClass(
        String workload,
        boolean isReplica,
        SortedMap<String, String> labels,
        Resources requests,
        Resources scored,
        List<ImageSpec> images,
        KubeTerms terms) {
    private static final Resources USUAL = Resources.of(100, 200L << 20);

    public PodClass {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        terms = new OwnLabels(labels).in(terms);
        images = List.copyOf(images);
    }

    /** Creates the class of a workload's replicas; an empty name means no workload. */
    public PodClass(
            String workload,
            SortedMap<String, String> labels,
            Resources requests,
            Resources scored,
            List<ImageSpec> images,
            KubeTerms terms) {
        this(workload, !workload.isEmpty(), labels, requests, scored, images, terms);
    }

    /** Returns the same for a pod without a controller. */
    public PodClass single() {
        return new PodClass(workload, false, labels, requests, scored, images, terms);
    }

    /** Returns the class of pods with these containers and init containers. */
    public static PodClass of(
            String workload,
            SortedMap<String, String> labels,
            Resources requests,
            List<ContainerSpec> containers,
            List<ContainerSpec> init,
            KubeTerms terms) {
        Resources scored = PodRequests.of(containers, init, terms, USUAL);
        List<ImageSpec> images = Stream.concat(init.stream(), containers.stream())
                .map(ContainerSpec::image)
                .toList();
        return new PodClass(workload, labels, requests, scored, images, terms);
    }

    /** Returns the class of a pod with one container and this request. */
    public static PodClass requesting(String workload, Resources requests) {
        return of(
                workload,
                new TreeMap<>(),
                requests,
                List.of(ContainerSpec.of(workload).requesting(requests)),
                List.of(),
                KubeTerms.DEFAULT);
    }
}
