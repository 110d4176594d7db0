package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.VolumeUse;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the PersistentVolumes that a claim may get, if they have a node affinity. */
final class VolumePools {
    private final List<Volume> volumes = new ArrayList<>();
    private final Map<String, StorageClass> classes = new HashMap<>();

    /** For each volume that is reserved: the namespace and name of its claim. */
    private final Map<String, String> reserved = new HashMap<>();

    private record Volume(String name, String storageClass, List<String> modes, long bytes, List<NodeTerm> nodes) {
        boolean suits(Request request) {
            return modes.containsAll(request.modes()) && bytes >= request.bytes();
        }
    }

    private record StorageClass(boolean provisions, boolean waitsForPod, boolean hasTopologies) {}

    /**
     * A claim, or a template for the claims of a StatefulSet.
     *
     * @param selects true if it has a selector or asks for a block device, which are not compared
     */
    record Request(
            String name,
            boolean perPod,
            List<String> modes,
            String storageClass,
            String volume,
            long bytes,
            boolean selects) {
        static Request of(String name, boolean perPod, YamlValue claim) {
            return new Request(
                    name,
                    perPod,
                    Refusals.elements(claim, "spec", "accessModes").stream()
                            .map(Refusals::text)
                            .toList(),
                    Refusals.text(claim, "spec", "storageClassName"),
                    Refusals.text(claim, "spec", "volumeName"),
                    size(Refusals.text(claim, "spec", "resources", "requests", "storage")),
                    Refusals.under(claim, "spec", "selector").isPresent()
                            || Refusals.text(claim, "spec", "volumeMode").equals("Block"));
        }
    }

    private static long size(String text) {
        return ResourceQuantity.parse(text)
                .filter(each -> !each.isNegative())
                .map(ResourceQuantity::whole)
                .orElse(0L);
    }

    void addClass(Manifest manifest) {
        Part root = manifest.root();
        classes.put(
                manifest.name(),
                new StorageClass(
                        !root.at("provisioner").text("").equals("kubernetes.io/no-provisioner"),
                        root.at("volumeBindingMode").text("").equals("WaitForFirstConsumer"),
                        root.at("allowedTopologies").isPresent()));
    }

    void addVolume(Manifest manifest) {
        Part spec = manifest.spec();
        volumes.add(new Volume(
                manifest.name(),
                spec.at("storageClassName").text(""),
                spec.at("accessModes").texts(),
                size(spec.written()
                        .map(all -> Refusals.text(all, "capacity", "storage"))
                        .orElse("")),
                spec.at("nodeAffinity").at("required").at("nodeSelectorTerms").each().stream()
                        .map(term -> SchedulingReader.nodeTerm(term, 0))
                        .toList()));
        Part claim = spec.at("claimRef");
        if (claim.isPresent()) {
            reserved.put(
                    manifest.name(),
                    claim.at("namespace").text("") + "/" + claim.at("name").text(""));
        }
    }

    void addClaim(String namespace, Request request) {
        reserved.putIfAbsent(request.volume(), namespace + "/" + request.name());
    }

    /**
     * Returns the volumes for a claim of a workload; empty if it is assumed that any node reaches them, which is reported if in doubt.
     *
     * @param hasNodes false if the files lack the Nodes that a node affinity refers to
     */
    Optional<Claim.Pool> of(Request request, Manifest workload, boolean hasNodes) {
        String key = workload.namespace() + "/" + request.name();
        List<Volume> own = volumes.stream()
                .filter(each -> !request.perPod() && key.equals(reserved.get(each.name())))
                .toList();
        boolean isBound = !own.isEmpty() || !request.volume().isEmpty();
        List<Volume> possible = isBound
                ? own
                : volumes.stream()
                        .filter(each -> each.storageClass().equals(request.storageClass()))
                        .toList();
        Optional<StorageClass> kind =
                Optional.ofNullable(classes.get(request.storageClass())).filter(any -> !isBound);
        boolean pinned = possible.stream().anyMatch(each -> !each.nodes().isEmpty());
        if (!pinned || !hasNodes || kind.filter(StorageClass::provisions).isPresent()) {
            if (pinned
                    || kind.filter(each -> each.hasTopologies() || (!each.provisions() && possible.isEmpty()))
                            .isPresent()) {
                workload.root()
                        .ignored(
                                "the node affinity of the volume '" + request.name()
                                        + "' is simulated only if the files have its PersistentVolume and the Nodes",
                                VolumeUse.affinity(request.name()));
            }
            return Optional.empty();
        }
        if (!isBound
                && (request.selects() || kind.filter(StorageClass::waitsForPod).isEmpty())) {
            workload.root()
                    .warn(
                            "the claim '" + request.name()
                                    + "' has no volumeName: it is assumed to get a volume of its class that suits its pod",
                            Concern.PODS);
        }
        return Optional.of(new Claim.Pool(
                request.perPod(),
                possible.stream()
                        .filter(each -> isBound || each.suits(request))
                        .sorted(Comparator.comparingLong(Volume::bytes))
                        .map(each ->
                                new Claim.Volume(each.name(), reserved.getOrDefault(each.name(), ""), each.nodes()))
                        .toList()));
    }
}
