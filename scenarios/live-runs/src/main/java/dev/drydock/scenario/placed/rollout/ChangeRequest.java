package dev.drydock.scenario.placed.rollout;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.kube.Applied;
import dev.drydock.live.kube.ControlPlane;
import dev.drydock.live.kube.FakeCluster;
import dev.drydock.live.kube.KubeApi;
import dev.drydock.live.kube.KubeObject;
import dev.drydock.live.kube.Kubectl;
import dev.drydock.live.kube.WorkloadId;
import dev.drydock.live.kube.WorkloadState;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.placed.ClusterFiles;
import dev.drydock.scenario.placed.KubeObjects;
import dev.drydock.scenario.text.Visible;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What an operator does to a real cluster: deploys the files, and then drains a node, applies new files or restarts a workload. */
final class ChangeRequest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final ClusterChange change;
    private final ClusterFiles old;
    private final Optional<List<KubeObject>> next;
    private final List<WorkloadId> changed;
    private volatile List<String> notes = List.of();

    /** @param next the objects of the new files, if there are any */
    ChangeRequest(ClusterChange change, ClusterFiles old, Optional<List<KubeObject>> next) {
        this.change = change;
        this.old = old;
        this.next = next;
        for (KubeObject each : old.objects()) {
            if (each.kind().equals("Deployment")
                    && each.json().at("/spec/paused").asBoolean(false)) {
                throw new InputException("--live deploys the files first, and " + each.title()
                        + " gets no pods if it is created paused: remove 'paused' from " + each.file());
            }
        }
        changed = change.changed().map(this::controller).toList();
    }

    private WorkloadId controller(String workload) {
        return old.objects().stream()
                .map(each -> WorkloadId.own(each.json()))
                .filter(id ->
                        Controller.KINDS.contains(id.kind()) && old.name(id).equals(workload))
                .findFirst()
                .orElseThrow(() -> new InputException("--live updates a Deployment, a StatefulSet or a DaemonSet, and '"
                        + workload + "' is none of these"));
    }

    /** Deploys the old files and waits for their pods. Returns warnings. */
    List<String> deploy(FakeCluster cluster) {
        List<Applied> applied = cluster.deploy(old.objects());
        refusal(applied).ifPresent(reason -> {
            throw new InputException("the files must be deployed before the change, but Kubernetes refuses " + reason);
        });
        if (!cluster.settle(PATIENCE).stream().allMatch(WorkloadState::isSettled)) {
            throw new FleetException("the pods had not settled " + PATIENCE.toMinutes()
                    + " minutes after they were deployed; drydock place --live shows their state");
        }
        return KubeObjects.notes(applied);
    }

    /** Makes the change. Returns what Kubernetes answered if it refused. A drain returns only when it is over. */
    Optional<String> make(ControlPlane plane, FakeCluster cluster, Duration limit) {
        if (change.drainedNode().isPresent()) {
            Kubectl.Result drain = plane.kubectl(
                    limit.plus(PATIENCE),
                    "drain",
                    change.drainedNode().get(),
                    "--ignore-daemonsets",
                    "--delete-emptydir-data",
                    "--force");
            return drain.status() == 0
                    ? Optional.empty()
                    : Optional.of(drain.err()
                            .strip()
                            .lines()
                            .reduce((first, last) -> last)
                            .orElse("kubectl drain failed"));
        }
        if (next.isPresent()) {
            Set<JsonNode> same = old.objects().stream().map(KubeObject::json).collect(Collectors.toSet());
            List<Applied> applied = cluster.deploy(next.get().stream()
                    .filter(each -> !same.contains(each.json()))
                    .toList());
            notes = KubeObjects.notes(applied.stream()
                    .filter(each -> each.outcome() != Applied.Outcome.REFUSED)
                    .toList());
            return refusal(applied);
        }
        ObjectNode patch = KubeApi.JSON.createObjectNode();
        patch.withObject("/spec/template/metadata/annotations").put("drydock.dev/version", "new");
        changed.forEach(id -> plane.api().patch(Controller.path(id), patch));
        return Optional.empty();
    }

    /** Returns warnings about the new files, once they are applied. */
    List<String> notes() {
        return notes;
    }

    private static Optional<String> refusal(List<Applied> applied) {
        return applied.stream()
                .filter(each -> each.outcome() == Applied.Outcome.REFUSED)
                .map(each -> Visible.of(each.object().title() + ": " + each.reason()))
                .findFirst();
    }
}
