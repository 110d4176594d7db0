package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.kube.PodReferences.Name;
import dev.drydock.manifest.kube.Workloads.Running;
import java.util.List;
import java.util.function.Function;

/**
 * The reference of a Service, a disruption budget or an autoscaler to its workloads.
 *
 * @param from the object, without its content
 * @param target such as {@code pod with app=web}, and where that is written
 * @param lookUp finds the workloads in a namespace
 * @param ports the names that a Service uses for ports of its pods
 */
record WorkloadReference(Manifest from, Name target, Function<String, List<Running>> lookUp, List<Name> ports) {
    static WorkloadReference of(Manifest from, Part place, String target, Function<String, List<Running>> lookUp) {
        List<Name> ports = Refusals.elements(from.root().written().orElseThrow(), "spec", "ports").stream()
                .flatMap(port -> Name.under(port, "targetPort").stream())
                .filter(port -> YamlScalars.whole(port.text()).isEmpty())
                .toList();
        return new WorkloadReference(from.emptied(), new Name(target, place.place(), place.path()), lookUp, ports);
    }

    /** The answers that change if it leads nowhere. */
    Concern concern() {
        return from.is("PodDisruptionBudget") ? Concern.MACHINES : Concern.REQUESTS;
    }
}
