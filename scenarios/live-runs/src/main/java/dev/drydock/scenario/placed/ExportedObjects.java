package dev.drydock.scenario.placed;

import dev.drydock.live.kube.KubeObject;
import dev.drydock.live.kube.Pods;
import dev.drydock.live.kube.WorkloadId;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Visible;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes objects fit for an empty cluster, including those that {@code kubectl get -o yaml} exported from another. */
final class ExportedObjects {
    private static final WorkloadId API_SERVER = new WorkloadId("Service", "default", "kubernetes");

    private ExportedObjects() {}

    /** Leaves out what controllers create or have finished, and CronJobs, whose pods would depend on the clock. */
    static List<KubeObject> fresh(List<KubeObject> objects) {
        Set<WorkloadId> all =
                objects.stream().map(each -> WorkloadId.own(each.json())).collect(Collectors.toSet());
        List<KubeObject> fresh = new ArrayList<>();
        for (KubeObject each : objects) {
            WorkloadId own = WorkloadId.own(each.json());
            WorkloadId owner = WorkloadId.of(each.json());
            boolean runsPods = own.is("Pod") || own.is("ReplicaSet") || own.is("Job");
            if (owner.is("CronJob") || own.equals(API_SERVER) || (runsPods && Pods.hasFinished(each.json()))) {
                continue;
            }
            if (owner.equals(own)) {
                fresh.add(new KubeObject(each.file(), each.line(), unassigned(each, all)));
            } else if (runsPods && !owner.is("Job") && !all.contains(owner)) {
                throw new InputException(
                        Visible.of(
                                "--live needs the " + owner.kind() + " '" + owner.name() + "' that " + each.title()
                                        + " belongs to, but the files lack it; export it too, as `kubectl get all -o yaml` does"));
            }
        }
        return fresh;
    }

    /** Removes what the old cluster assigned to an object. */
    private static JsonNode unassigned(KubeObject object, Set<WorkloadId> all) {
        JsonNode json = object.json().deepCopy();
        boolean exported = json.path("metadata").has("uid");
        // An object whose owner has another uid would be deleted.
        remove(json, "/metadata", "uid", "resourceVersion", "managedFields", "ownerReferences");
        switch (exported ? object.kind() : "") {
            case "Pod" -> {
                if (!all.contains(new WorkloadId(
                        "Node", "default", json.at("/spec/nodeName").asString("")))) {
                    remove(json, "/spec", "nodeName");
                }
            }
            case "PersistentVolume" -> remove(json, "/spec/claimRef", "uid", "resourceVersion");
            case "PersistentVolumeClaim" -> {
                remove(json, "/metadata", "annotations");
                if (!all.contains(new WorkloadId(
                        "PersistentVolume",
                        "default",
                        json.at("/spec/volumeName").asString("")))) {
                    remove(json, "/spec", "volumeName");
                }
            }
            case "Service" -> {
                if (!json.at("/spec/clusterIP").asString("").equals("None")) {
                    remove(json, "/spec", "clusterIP", "clusterIPs");
                }
            }
            case "Job" -> {
                remove(json, "/spec", "selector", "manualSelector");
                remove(json, "/spec/template/metadata/labels", "controller-uid", "batch.kubernetes.io/controller-uid");
            }
            default -> {}
        }
        return json;
    }

    private static void remove(JsonNode json, String pointer, String... keys) {
        if (json.at(pointer) instanceof ObjectNode part) {
            part.remove(List.of(keys));
        }
    }
}
