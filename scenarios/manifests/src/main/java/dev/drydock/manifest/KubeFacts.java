package dev.drydock.manifest;

import java.util.List;
import java.util.Map;

/**
 * What is known about Kubernetes manifests apart from what is simulated.
 *
 * @param objects of all kinds, in the order of the files
 * @param refusals the findings about what the API server rejects although it can be simulated
 */
public record KubeFacts(
        List<Listed> objects, List<Finding> refusals, List<BrokenReference> broken, List<ServiceAddress> services) {
    /** Those of Compose files. */
    public static final KubeFacts NONE = new KubeFacts(List.of(), List.of(), List.of(), List.of());

    public KubeFacts {
        objects = List.copyOf(objects);
        refusals = List.copyOf(refusals);
        broken = List.copyOf(broken);
        services = List.copyOf(services);
    }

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
