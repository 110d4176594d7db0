package dev.drydock.manifest;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What is known about Kubernetes manifests apart from what is simulated.
 *
 * @param objects of all kinds, in the order of the files
 * @param refusals the findings about what the API server rejects although it can be simulated
 * @param mesh what Istio does with the requests to each workload, by name
 */
public record KubeFacts(
        List<Listed> objects,
        List<Finding> refusals,
        List<BrokenReference> broken,
        List<ServiceAddress> services,
        List<DataObject> data,
        Map<String, Meshed> mesh) {
    /** Those of Compose files. */
    public static final KubeFacts NONE =
            new KubeFacts(List.of(), List.of(), List.of(), List.of(), List.of(), Collections.emptyMap());

    public KubeFacts {
        objects = List.copyOf(objects);
        refusals = List.copyOf(refusals);
        broken = List.copyOf(broken);
        services = List.copyOf(services);
        data = List.copyOf(data);
        mesh = Collections.unmodifiableMap(new LinkedHashMap<>(mesh));
    }

    /**
     * A ConfigMap or a Secret.
     *
     * @param hash of its values, which may be secret
     */
    public record DataObject(String namespace, String title, boolean immutable, long hash) {}

    /**
     * The settings of a mesh for one workload.
     *
     * @param settings YAML by the path of its key in a service
     * @param statesConnections false if all that they say about connections are defaults
     */
    public record Meshed(Map<String, String> settings, boolean statesConnections) {}

    /**
     * An object in a file.
     *
     * @param title such as {@code ConfigMap/settings}
     * @param isChecked false if nothing has validated its fields
     */
    public record Listed(String file, String title, boolean isChecked) {}

    /**
     * A name or selector that leads nowhere.
     *
     * @param workload or other object that has it
     * @param instead what to write
     */
    public record BrokenReference(String workload, Finding finding, Harm harm, String instead) {}

    /** What follows from a broken reference. */
    public enum Harm {
        /** Pods do not become ready. */
        BLOCKS_PODS,
        /** The setting or object has no effect. */
        NO_EFFECT,
        /** Nothing, if the cluster has what the files lack. */
        UNKNOWN
    }

    /** The type, the cluster IP and the selector of a Service; each is empty if it is not stated. */
    public record ServiceAddress(
            String namespace, String name, String type, String clusterIp, Map<String, String> selector) {
        /** False if its endpoints come from elsewhere. */
        public boolean selectsPods() {
            return !selector.isEmpty() && !type.equals("ExternalName");
        }

        public boolean isHeadless() {
            return clusterIp.equals("None");
        }

        /** True if its type rules out being headless. */
        public boolean needsAddress() {
            return type.equals("NodePort") || type.equals("LoadBalancer");
        }
    }
}
