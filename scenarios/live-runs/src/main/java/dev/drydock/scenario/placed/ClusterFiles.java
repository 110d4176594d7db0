package dev.drydock.scenario.placed;

import dev.drydock.live.kube.ControlPlane;
import dev.drydock.live.kube.FakeCluster;
import dev.drydock.live.kube.KubeApi;
import dev.drydock.live.kube.KubeObject;
import dev.drydock.live.kube.WorkloadId;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.protocol.text.CountText;
import dev.drydock.sim.machine.NodeLabels;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Manifests as a real control plane gets them, beside the model that was read from them.
 *
 * @param objects to apply, without Nodes
 * @param nodes one for each machine of the model
 * @param originalNames the names in the manifests of workloads that the model renamed
 */
public record ClusterFiles(
        List<KubeObject> objects, List<JsonNode> nodes, DeploymentSpec model, Map<String, String> originalNames) {
    private static final int MOST_NODES = 100;
    private static final int MOST_PODS = 1_000;

    /**
     * Prepares the objects of files.
     *
     * @param ownNodes false if the model's machines replace the Nodes among the objects
     * @throws InputException if the cluster is too large, or an object cannot be deployed without its controller
     */
    public static ClusterFiles of(
            List<KubeObject> objects, DeploymentSpec model, boolean ownNodes, Map<String, String> originalNames) {
        List<MachineSpec> machines = model.machines().machines();
        long pods = model.workloads().stream()
                .mapToLong(each -> each.kind() == Kind.GLOBAL ? machines.size() : each.replicas())
                .sum();
        if (machines.size() > MOST_NODES || pods > MOST_PODS) {
            throw new InputException("--live takes at most " + CountText.grouped(MOST_PODS, "pod") + " on " + MOST_NODES
                    + " nodes, not " + CountText.grouped(pods) + " on " + CountText.grouped(machines.size())
                    + "; use fewer, or remove --live");
        }
        Map<Boolean, List<KubeObject>> byNode = ExportedObjects.fresh(objects).stream()
                .collect(Collectors.partitioningBy(
                        each -> each.kind().equals("Node") && each.apiVersion().equals("v1")));
        Map<String, JsonNode> written = new HashMap<>();
        byNode.get(true).stream().filter(each -> ownNodes).forEach(each -> written.put(each.name(), each.json()));
        List<JsonNode> nodes = machines.stream()
                .map(each -> registered(written.getOrDefault(each.name(), node(each)), each))
                .toList();
        return new ClusterFiles(byNode.get(false), nodes, model, originalNames);
    }

    private static JsonNode node(MachineSpec machine) {
        ObjectNode node = KubeApi.JSON.createObjectNode();
        node.putObject("metadata").put("name", machine.name());
        for (Taint taint : machine.taints()) {
            String effect = switch (taint.effect()) {
                case NO_SCHEDULE -> "NoSchedule";
                case PREFER_NO_SCHEDULE -> "PreferNoSchedule";
                case NO_EXECUTE -> "NoExecute";
            };
            node.withArray("/spec/taints")
                    .addObject()
                    .put("key", taint.key())
                    .put("value", taint.value())
                    .put("effect", effect);
        }
        return node;
    }

    /** Adds what a kubelet reports, where a Node does not state it. */
    private static JsonNode registered(JsonNode written, MachineSpec machine) {
        ObjectNode node = (ObjectNode) written.deepCopy();
        ObjectNode labels = node.withObject("/metadata/labels");
        NodeLabels.of(machine).forEach((key, value) -> labels.putIfAbsent(key, labels.stringNode(value)));
        ObjectNode status = node.withObject("/status");
        // The API server would call a kubelet there.
        status.remove("addresses");
        ObjectNode room = status.withObjectProperty(status.hasNonNull("allocatable") ? "allocatable" : "capacity");
        if (room.isEmpty()) {
            room.put("cpu", machine.capacity().cpuMillis() + "m")
                    .put("memory", machine.capacity().memoryBytes())
                    .put("ephemeral-storage", machine.capacity().diskBytes());
            machine.capacity().others().forEach(room::put);
        }
        room.putIfAbsent("pods", room.numberNode(110));
        return node;
    }

    /** Registers the Nodes. No volume is real, so the model says which ones attach to one node at a time. */
    public FakeCluster start(ControlPlane plane) {
        Set<String> exclusive = model.workloads().stream()
                .flatMap(each -> each.kube().stream())
                .flatMap(terms -> terms.claims().stream()
                        .filter(Claim::attaches)
                        .map(claim -> terms.namespace() + "/" + claim.name()))
                .collect(Collectors.toSet());
        return FakeCluster.start(plane, nodes, exclusive);
    }

    /** Returns the model's name for a workload, or one such as {@code job/migrate} if the model lacks it. */
    public String name(WorkloadId id) {
        return model.workloads().stream()
                .filter(each -> originalNames
                                .getOrDefault(each.name(), each.name())
                                .equals(id.name())
                        && each.kube().orElse(KubeTerms.DEFAULT).namespace().equals(id.namespace())
                        && isOfKind(id, each.kind()))
                .map(WorkloadSpec::name)
                .findFirst()
                .orElse(id.kind().toLowerCase(Locale.ROOT) + "/"
                        + (id.namespace().equals("default") ? "" : id.namespace() + "/") + id.name());
    }

    private static boolean isOfKind(WorkloadId id, Kind kind) {
        return switch (kind) {
            case REPLICATED -> id.is("Deployment") || id.is("ReplicaSet") || id.is("ReplicationController");
            case STATEFUL -> id.is("StatefulSet");
            case GLOBAL -> id.is("DaemonSet");
            case SINGLE -> id.is("Pod");
        };
    }
}
