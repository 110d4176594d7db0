package dev.drydock.live.kube;

import dev.drydock.live.fleet.FleetException;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Empties a control plane. Namespaces only lose their labels and annotations, since deleting one takes seconds. */
final class Emptying {
    /** What controllers and fake nodes create, owners first; a namespace replaces the star. */
    private static final List<String> COLLECTIONS = List.of(
            "/apis/apps/v1/*deployments",
            "/apis/apps/v1/*statefulsets",
            "/apis/apps/v1/*daemonsets",
            "/apis/apps/v1/*replicasets",
            "/apis/apps/v1/*controllerrevisions",
            "/apis/batch/v1/*jobs",
            "/apis/policy/v1/*poddisruptionbudgets",
            "/api/v1/*pods",
            "/api/v1/*persistentvolumeclaims",
            "/api/v1/persistentvolumes",
            "/apis/storage.k8s.io/v1/storageclasses",
            "/api/v1/nodes",
            "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases");

    private Emptying() {}

    /** @param created paths of applied objects, in the order of their creation */
    static void run(ControlPlane plane, List<String> created) {
        KubeApi api = plane.api();
        created.reversed().forEach(path -> remove(api, path));
        if (!plane.await(ControlPlane.PATIENCE, () -> !sweep(api))) {
            throw new FleetException("the control plane cannot be emptied: its controllers keep creating objects");
        }
        for (JsonNode namespace : api.list("/api/v1/namespaces")) {
            String path = "/api/v1/namespaces/" + namespace.at("/metadata/name").asString();
            api.patch(path, without("labels", "annotations"));
            api.delete(path + "/events");
        }
    }

    /** Returns true if anything was left. */
    private static boolean sweep(KubeApi api) {
        boolean any = false;
        for (String collection : COLLECTIONS) {
            for (JsonNode each : api.list(collection.replace("*", ""))) {
                String space = "namespaces/" + each.at("/metadata/namespace").asString("") + "/";
                remove(
                        api,
                        collection.replace("*", space) + "/"
                                + each.at("/metadata/name").asString());
                any = true;
            }
        }
        return any;
    }

    private static void remove(KubeApi api, String path) {
        api.delete(path);
        if (api.get(path).path("metadata").has("finalizers")) {
            api.patch(path, without("finalizers"));
        }
    }

    private static JsonNode without(String... metadata) {
        ObjectNode patch = KubeApi.JSON.createObjectNode();
        List.of(metadata).forEach(patch.putObject("metadata")::putNull);
        return patch;
    }
}
