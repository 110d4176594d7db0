package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.HostPort;
import dev.drydock.sim.orchestration.HostPort.Protocol;
import dev.drydock.sim.orchestration.HostPorts;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.PodContainer;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.PodRequests;
import dev.drydock.sim.orchestration.PodResources;
import dev.drydock.sim.orchestration.Quota;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a pod, or a template of pods. */
final class PodReader {
    private static final long SECOND = 1_000_000_000L;
    private static final int GRACE_SECONDS = 30;
    private static final int MOST_PORT = 65_535;
    /** The wildcard for all addresses of a node. */
    private static final String ANY = "0.0.0.0";

    private static final Map<String, Protocol> PROTOCOLS =
            new TreeMap<>(Map.of("TCP", Protocol.TCP, "UDP", Protocol.UDP, "SCTP", Protocol.SCTP));

    private final PriorityClasses priorities;
    private final NamespaceRules rules;

    PodReader(PriorityClasses priorities, NamespaceRules rules) {
        this.rules = rules;
        this.priorities = priorities;
    }

    /**
     * A pod.
     *
     * @param terms its own settings, without the rollout, autoscaler and budget of its workload
     */
    record Pod(
            List<ContainerSpec> containers,
            List<ContainerSpec> init,
            SortedMap<String, String> labels,
            KubeTerms terms) {}

    /**
     * @param part a map with {@code metadata} and {@code spec}
     */
    Optional<Pod> read(Part part, String namespace) {
        Part spec = part.at("spec");
        long grace = grace(spec.at("terminationGracePeriodSeconds"));
        ContainerReader reader = new ContainerReader(grace, rules.ranges(namespace));
        List<ContainerSpec> containers = new ArrayList<>();
        SortedMap<String, PodContainer> known = new TreeMap<>();
        for (Part each : spec.at("containers").each()) {
            ContainerSpec container = reader.main(each);
            containers.add(container);
            known.put(container.name(), reader.terms(each));
        }
        List<ContainerSpec> init = new ArrayList<>();
        for (Part each : spec.at("initContainers").each()) {
            if (isSidecar(each)) {
                ContainerSpec sidecar = reader.main(each);
                containers.add(sidecar);
                known.put(sidecar.name(), reader.terms(each).after(init.size()));
            } else {
                init.add(reader.init(each));
            }
        }
        if (containers.isEmpty()) {
            if (spec.at("containers").isList()) {
                spec.at("containers").error("a pod must have at least one container");
            }
            return Optional.empty();
        }
        Resources sum = PodRequests.of(
                containers,
                init,
                KubeTermsBuilder.builder(KubeTerms.DEFAULT).containers(known).build(),
                Resources.NONE);
        PodResources shared = shared(spec.at("resources"), sum);
        known.replaceAll((name, container) -> container.sharing(shared));
        known.values().removeIf(PodContainer.USUAL::equals);
        KubeTerms terms =
                terms(spec, grace).namespace(namespace).containers(known).build();
        Part metadata = part.at("metadata");
        metadata.written()
                .flatMap(UnusedObjects::injection)
                .ifPresent(omission -> metadata.ignored("injected containers are not simulated", omission));
        Needs whole = Needs.ofPod(Quota.usage(containers, init, terms));
        return Optional.of(
                new Pod(containers, init, metadata.at("labels").map(), admitted(terms, spec, reader.needs(), whole)));
    }

    /**
     * Reads the resources of the whole pod. A limit is also its request, unless the pod or a container has one (API,
     * defaultPodRequests).
     *
     * @param sum what its containers request
     */
    private static PodResources shared(Part part, Resources sum) {
        Resources requests = Needs.resources(Needs.amounts(part.at("requests")));
        Resources limits = Needs.resources(Needs.amounts(part.at("limits")));
        if (!limits.equals(Resources.NONE)) {
            part.at("limits")
                    .ignored(
                            "limits of a whole pod do not slow or kill its containers here",
                            new Omission("the pod-level limits", "slow or kill containers", Concern.REQUESTS));
            requests = PodResources.orElse(
                    requests, PodResources.orElse(Resources.of(sum.cpuMillis(), sum.memoryBytes()), limits));
        }
        Resources reserved = PodResources.orElse(requests, sum);
        if (!reserved.max(sum).equals(reserved)) {
            part.objectFindings()
                    .refuse(
                            part.place(),
                            part.path(),
                            "a pod must request at least as much as its containers together");
        }
        return new PodResources(requests, limits);
    }

    /** Adds the quotas of a pod, and the reason why the API server rejects it whatever else runs. */
    private KubeTerms admitted(KubeTerms terms, Part spec, List<Needs> containers, Needs whole) {
        // A quota asks nothing of single containers if the pod has resources of its own.
        boolean shares = terms.containers().values().stream()
                .anyMatch(each -> !each.shared().equals(PodResources.NONE));
        List<ResourceQuota> quotas = rules.quotas(
                terms.namespace(),
                shares ? List.of(whole) : containers,
                spec.at("priorityClassName").text(""));
        Optional<String> rejection = Stream.concat(
                        rules.ranges(terms.namespace()).stream()
                                .flatMap(range -> range.violation(containers, whole).stream()),
                        quotas.stream().flatMap(quota -> quota.violation(shares ? List.of() : containers).stream()))
                .findFirst();
        return KubeTermsBuilder.builder(terms)
                .quotas(quotas.stream().map(ResourceQuota::quota).toList())
                .rejection(spec.written()
                        .flatMap(pod -> rules.insecurity(terms.namespace(), pod))
                        .or(() -> rejection))
                .build();
    }

    /** The termination grace period of a pod; one second if it is negative (API, SetDefaults_PodSpec). */
    private static long grace(Part part) {
        return part.whole().orElse(GRACE_SECONDS) < 0 ? SECOND : part.seconds(GRACE_SECONDS);
    }

    private KubeTermsBuilder terms(Part spec, long grace) {
        PriorityClasses.Priority priority = priorities.of(spec);
        return KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .nodeSelector(spec.at("nodeSelector").map())
                .affinity(SchedulingReader.affinity(spec.at("affinity")))
                .tolerations(SchedulingReader.tolerations(spec.at("tolerations")))
                .spreads(SchedulingReader.spreads(spec.at("topologySpreadConstraints")))
                .ports(hostPorts(spec))
                .claims(Volumes.claims(spec.at("volumes")))
                .priority(priority.value())
                .preempts(priority.preempts())
                .graceNanos(grace);
    }

    /** Ports of the node that the pod occupies: all of its ports if it uses the host network. */
    private static HostPorts hostPorts(Part spec) {
        boolean onHost = spec.at("hostNetwork").truth();
        List<Part> containers = new ArrayList<>(spec.at("containers").each());
        spec.at("initContainers").each().stream().filter(PodReader::isSidecar).forEach(containers::add);
        List<HostPort> ports = new ArrayList<>();
        for (Part container : containers) {
            for (Part port : container.at("ports").each()) {
                int inside = port(port.at("containerPort").used());
                int host = port(port.at("hostPort"));
                Protocol protocol = port.at("protocol").choice(PROTOCOLS, Protocol.TCP);
                String address = port.at("hostIP").text("");
                port.at("name");
                if (host > 0 || (onHost && inside > 0)) {
                    ports.add(new HostPort(address.equals(ANY) ? "" : address, protocol, host > 0 ? host : inside));
                }
            }
        }
        return new HostPorts(ports);
    }

    private static int port(Part part) {
        int number = part.whole(0, 0);
        if (number > MOST_PORT) {
            part.error("a port must be at most " + MOST_PORT + ", not " + number);
            return 0;
        }
        return number;
    }

    private static boolean isSidecar(Part container) {
        return container.at("restartPolicy").text("").equals("Always");
    }
}
