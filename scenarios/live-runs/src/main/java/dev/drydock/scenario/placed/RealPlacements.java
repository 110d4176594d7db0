package dev.drydock.scenario.placed;

import dev.drydock.live.kube.Applied;
import dev.drydock.live.kube.ControlPlane;
import dev.drydock.live.kube.FakeCluster;
import dev.drydock.live.kube.WorkloadId;
import dev.drydock.live.kube.WorkloadState;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.place.LivePlaceJson.Run;
import dev.drydock.manifest.place.LivePlaceJson.Workload;
import dev.drydock.manifest.place.PlaceChoices;
import dev.drydock.manifest.place.PlaceInput;
import dev.drydock.manifest.place.Placements;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Places manifests in the model, and several times on a real control plane. */
public final class RealPlacements {
    private static final int MOST_RUNS = 20;

    private RealPlacements() {}

    /**
     * Compares the two.
     *
     * @param choices its trials are the real runs
     * @throws InputException if the files or the choices cannot run live
     */
    public static PlaceComparison compare(
            List<Path> paths, PlaceChoices choices, Protocols protocols, Consumer<String> progress) {
        check(choices);
        List<PlaceInput> inputs = PlaceInput.read(paths, choices, protocols);
        if (inputs.getLast().isScenario()) {
            throw new InputException("--live needs Kubernetes manifests, but "
                    + inputs.getLast().name() + " is a scenario; name the manifests instead");
        }
        PlaceInput input = inputs.getFirst();
        Imported imported = input.imported().orElseThrow();
        if (imported.origin() != Imported.Origin.KUBERNETES) {
            throw new InputException(
                    "--live needs Kubernetes manifests, not Compose files; to try those on Docker, use drydock rollout --live");
        }
        ClusterFiles files = ClusterFiles.of(
                KubeObjects.read(paths),
                input.cases().getFirst().deployment(),
                choices.machines().isEmpty(),
                imported.originalNames());
        Placements model = Placements.of(input, choices, protocols);
        ContainerLayout layout = model.luck().races().getFirst();
        // The pods of a StatefulSet come one by one, and each waits a second for its volumes.
        Duration limit =
                Duration.ofMinutes(2).plusSeconds(2L * layout.replicas().size());
        try (ControlPlane plane = ControlPlane.start()) {
            progress.accept("Deploying on a private control plane ...");
            Set<String> warnings = new LinkedHashSet<>(plane.warnings());
            List<Run> runs = new ArrayList<>();
            while (runs.size() < choices.trials() && runs.stream().allMatch(Run::settled)) {
                if (!runs.isEmpty()) {
                    plane.empty();
                }
                try (FakeCluster cluster = files.start(plane)) {
                    List<Applied> applied = cluster.deploy(files.objects());
                    warnings.addAll(KubeObjects.notes(applied));
                    runs.add(run(files, layout, applied, cluster.settle(limit)));
                }
            }
            return new PlaceComparison(model, plane.version(), runs, List.copyOf(warnings));
        }
    }

    private static void check(PlaceChoices choices) {
        if (!choices.policies().equals(List.of("kubernetes"))) {
            throw new InputException("--live runs only Kubernetes with its default settings: remove --policy");
        }
        if (choices.blast() || choices.explain()) {
            throw new InputException(
                    (choices.blast() ? "--blast" : "--explain") + " works only in the model: remove it, or --live");
        }
        if (choices.needs().isPresent()) {
            throw new InputException(
                    "--live applies the files as they are: remove --each, and state resources.requests or add a LimitRange");
        }
        if (choices.trials() < 1 || choices.trials() > MOST_RUNS) {
            throw new InputException(
                    "with --live, --trials must be between 1 and " + MOST_RUNS + ", not " + choices.trials());
        }
    }

    /** Lists the workloads in the order of the files. One that the server refused lacks all pods that the model wants. */
    static Run run(ClusterFiles files, ContainerLayout layout, List<Applied> applied, List<WorkloadState> states) {
        Map<String, Workload> workloads = new LinkedHashMap<>();
        Map<String, Integer> pods = new HashMap<>();
        layout.replicas().forEach(pod -> pods.merge(pod.demand().group(), 1, Integer::sum));
        for (Applied each : applied) {
            String name = files.name(WorkloadId.own(each.object().json()));
            int wanted = pods.getOrDefault(name, 0);
            if (wanted > 0) {
                workloads.put(name, new Workload(name, 0, 0, wanted, List.of(), each.reason()));
            }
        }
        for (WorkloadState each : states) {
            String name = files.name(each.id());
            if (each.wanted() > 0 || !each.id().is("Job")) {
                workloads.put(
                        name,
                        new Workload(
                                name, each.placed(), each.pending(), each.neverCreated(), each.nodes(), each.reason()));
            }
        }
        return new Run(
                workloads.values().stream().allMatch(each -> each.missing() == 0),
                states.stream().allMatch(WorkloadState::isSettled),
                List.copyOf(workloads.values()));
    }
}
