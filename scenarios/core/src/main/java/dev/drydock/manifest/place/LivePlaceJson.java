package dev.drydock.manifest.place;

import dev.drydock.record.Json;
import java.util.List;

/** Placements by a real control plane, and how they compare with the model's. */
@Json(name = "livePlacement", value = "Placements by a real Kubernetes control plane with fake nodes.")
public record LivePlaceJson(
        @Json("Of Kubernetes.") String version,

        @Json("The model's verdict; luck if the pods fit in only some of its trials.")
        Verdict model,

        @Json("The real verdict; undecided if pods still changed when the time was up.")
        Verdict real,

        @Json("Whether the model allows for the real verdict.")
        boolean agrees,

        @Json("Whether a real run and a simulated one placed as many pods of each workload.")
        boolean sameCounts,

        @Json("Whether they also used the same machines, apart from the names of equal machines and zones.")
        boolean sameLayout,

        List<Run> runs) {

    /** Whether all pods are placed. */
    public enum Verdict {
        FITS,
        FAILS,
        LUCK,
        UNDECIDED
    }

    /** One deployment on an empty cluster. */
    @Json("One deployment on an empty cluster.")
    public record Run(
            @Json("Whether all pods were placed.") boolean fits,
            @Json("False if the time was up first.") boolean settled,
            List<Workload> workloads) {}

    /** The pods of a workload. */
    @Json("The pods of a workload.")
    public record Workload(
            String name,
            @Json("Pods that started on a node.") int placed,
            @Json("Pods that exist, but did not.") int pending,
            @Json("Wanted pods that do not exist.") int neverCreated,
            @Json("The node of each placed pod.") List<String> machines,

            @Json("Why pods are missing; empty if none are.")
            String reason) {
        public int missing() {
            return pending + neverCreated;
        }
    }
}
