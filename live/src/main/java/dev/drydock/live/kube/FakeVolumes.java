package dev.drydock.live.kube;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Stands in for every provisioner: a claim that waits for one gets a volume that all nodes reach. */
final class FakeVolumes implements AutoCloseable {
    private static final String CLAIMS = "/api/v1/persistentvolumeclaims";
    private static final String VOLUMES = "/api/v1/persistentvolumes";
    private static final String DEFAULT = "storageclass.kubernetes.io/is-default-class";
    private static final String OLD_CLASS = "volume.beta.kubernetes.io/storage-class";

    private final KubeApi api;
    private final Watch watch;

    FakeVolumes(KubeApi api) {
        this.api = api;
        this.watch = api.watch(CLAIMS, (change, claim) -> {
            if (change != Watch.Change.DELETED && isDue(claim)) {
                api.post(VOLUMES, volume(claim));
            }
        });
    }

    /** Creates the storage classes that the objects expect a cluster to have. */
    void prepare(List<KubeObject> objects) {
        for (String name : missingClasses(objects)) {
            // An invalid name is reported with the claim that has it.
            api.send(
                    "POST",
                    "/apis/storage.k8s.io/v1/storageclasses",
                    Map.of(
                            "metadata",
                                    Map.of(
                                            "name",
                                            name.isEmpty() ? "drydock-default" : name,
                                            "annotations",
                                            Map.of(DEFAULT, String.valueOf(name.isEmpty()))),
                            "provisioner", "drydock.dev/fake",
                            "volumeBindingMode", "WaitForFirstConsumer"));
        }
    }

    /** Returns the classes for which the objects bring neither a definition nor volumes; the empty name is the default. */
    static SortedSet<String> missingClasses(List<KubeObject> objects) {
        SortedSet<String> names = new TreeSet<>(List.of(""));
        objects.forEach(
                each -> each.json().findValues("storageClassName").forEach(name -> names.add(name.asString(""))));
        objects.forEach(each -> names.addAll(each.json().findValuesAsString(OLD_CLASS)));
        for (KubeObject each : objects) {
            if (each.kind().equals("PersistentVolume")) {
                names.remove(storageClass(each.json()));
            } else if (each.kind().equals("StorageClass")) {
                names.remove(each.name());
                if (each.json().at("/metadata/annotations").path(DEFAULT).asBoolean(false)) {
                    names.remove("");
                }
            }
        }
        return names;
    }

    private static String storageClass(JsonNode object) {
        return object.at("/metadata/annotations")
                .path(OLD_CLASS)
                .asString(object.at("/spec/storageClassName").asString(""));
    }

    private static boolean isDue(JsonNode claim) {
        return claim.at("/spec/volumeName").asString("").isEmpty()
                && claim.at("/metadata/annotations").has("volume.kubernetes.io/storage-provisioner");
    }

    private static JsonNode volume(JsonNode claim) {
        ObjectNode spec = ((ObjectNode) claim.path("spec")).deepCopy().retain("accessModes", "volumeMode");
        spec.put("storageClassName", storageClass(claim));
        spec.putObject("capacity").set("storage", claim.at("/spec/resources/requests/storage"));
        spec.set("claimRef", ((ObjectNode) claim.path("metadata")).deepCopy().retain("namespace", "name", "uid"));
        spec.putObject("csi").put("driver", "fake.drydock.dev").put("volumeHandle", Pods.uid(claim));
        ObjectNode volume = spec.objectNode();
        volume.putObject("metadata").put("name", "pvc-" + Pods.uid(claim));
        return volume.set("spec", spec);
    }

    /** True if a claim that does not wait for a pod to be scheduled has no volume yet. */
    boolean anyUnbound() {
        List<String> waiting = api.list("/apis/storage.k8s.io/v1/storageclasses").stream()
                .filter(each -> each.path("volumeBindingMode").asString("").equals("WaitForFirstConsumer"))
                .map(each -> each.at("/metadata/name").asString(""))
                .toList();
        return api.list(CLAIMS).stream()
                .filter(claim -> claim.at("/status/phase").asString("").equals("Pending"))
                .anyMatch(claim -> claim.path("spec").has("volumeName") || !waiting.contains(storageClass(claim)));
    }

    @Override
    public void close() {
        watch.close();
    }
}
