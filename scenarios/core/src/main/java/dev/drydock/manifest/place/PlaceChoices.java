package dev.drydock.manifest.place;

import dev.drydock.manifest.ImportOptions;
import java.util.List;
import java.util.Optional;

/**
 * What to assume for a placement, and what to find out about it.
 *
 * @param machines keys of {@code machines} in a scenario, without the outer braces; empty for those of the files
 * @param policies orchestrators and policies, as in a scenario: {@code swarm} or {@code {best-fit: {decreasing: true}}};
 *     empty for the scenario's own, or for all if there is none
 * @param needs of containers for which the files state none; empty if these count as 0
 * @param explain whether to record why each container goes where it goes
 * @param blast whether to find out what the loss of each machine, rack, zone and region takes down
 * @param groups workloads that need a majority of their replicas, besides stateful ones
 * @param trials simulated crashes for each of these losses
 * @param reading profiles and variables for Compose files
 */
public record PlaceChoices(
        Optional<String> machines,
        List<String> policies,
        Optional<AssumedNeeds> needs,
        boolean explain,
        boolean blast,
        List<String> groups,
        int trials,
        long seed,
        ImportOptions reading) {
    public PlaceChoices {
        policies = List.copyOf(policies);
        groups = List.copyOf(groups);
    }
}
