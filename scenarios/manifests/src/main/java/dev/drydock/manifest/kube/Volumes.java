package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.manifest.VolumeUse;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects PersistentVolumeClaims, PersistentVolumes and StorageClasses, and after all files have been read, determines which
 * claims of the workloads attach to one machine at a time, and which nodes reach their volumes.
 */
final class Volumes {
    /** Names of classes, provisioners and drivers whose volumes are on the disk of one machine. */
    private static final Pattern LOCAL = Pattern.compile("(?i)local|host-?path|no-provisioner|topolvm");

    /** The same for network file systems, which any number of machines can mount whatever the access mode says. */
    private static final Pattern SHARED =
            Pattern.compile("(?i)nfs|\\befs\\b|azure-?file|file\\.csi|filestore|cephfs|glusterfs|smb");

    /** By namespace and name. */
    private final Map<String, Request> claims = new HashMap<>();

    private final Map<String, Volume> volumesByName = new LinkedHashMap<>();
    private final Map<String, Storage> volumesByClass = new HashMap<>();
    private final Map<String, Storage> classes = new HashMap<>();

    /** StatefulSets that create claims. */
    private final List<Part> templates = new ArrayList<>();

    /** How machines reach a volume. */
    private enum Storage {
        ATTACHED,
        LOCAL,
        SHARED
    }

    private record Request(List<String> modes, String storageClass, String volume) {}

    /**
     * A PersistentVolume.
     *
     * @param claim namespace and name of the claim that it is reserved for; empty if there is none
     */
    private record Volume(
            Storage storage, String storageClass, List<String> modes, String claim, List<NodeTerm> nodes) {}

    /** Returns all claims among the volumes of a pod, before their access modes are known. */
    static List<Claim> claims(Part volumes) {
        Set<Claim> claims = new LinkedHashSet<>();
        for (Part volume : volumes.each()) {
            volume.at("name");
            volume.at("persistentVolumeClaim")
                    .used()
                    .at("claimName")
                    .text()
                    .ifPresent(name -> claims.add(new Claim(name, false)));
        }
        return List.copyOf(claims);
    }

    /** Remembers a workload if it creates claims. */
    void addTemplates(Manifest workload) {
        if (workload.spec()
                .written()
                .filter(spec -> spec.entries().containsKey("volumeClaimTemplates"))
                .isPresent()) {
            templates.add(workload.emptied().root());
        }
    }

    void add(Manifest manifest) {
        Part spec = manifest.spec();
        if (manifest.is("StorageClass")) {
            classes.put(
                    manifest.name(),
                    storage(manifest.root().used().at("provisioner").text("")));
        } else if (manifest.is("PersistentVolume")) {
            Storage storage = storage(spec.used());
            volumesByName.put(manifest.name(), volume(spec, storage));
            volumesByClass.putIfAbsent(spec.at("storageClassName").text(""), storage);
        } else {
            claims.put(
                    manifest.namespace() + "/" + manifest.name(),
                    new Request(
                            spec.at("accessModes").texts(),
                            spec.at("storageClassName").text(""),
                            spec.at("volumeName").text("")));
        }
    }

    private static Volume volume(Part spec, Storage storage) {
        Part claim = spec.at("claimRef");
        return new Volume(
                storage,
                spec.at("storageClassName").text(""),
                spec.at("accessModes").texts(),
                claim.isPresent()
                        ? claim.at("namespace").text("") + "/"
                                + claim.at("name").text("")
                        : "",
                spec.at("nodeAffinity").at("required").at("nodeSelectorTerms").each().stream()
                        .map(term -> SchedulingReader.nodeTerm(term, 0))
                        .toList());
    }

    /** Finds the volume that a claim names, or that is reserved for it. */
    private Optional<Volume> bound(String key, Request request) {
        return Optional.ofNullable(volumesByName.get(request.volume()))
                .or(() -> volumesByName.values().stream()
                        .filter(each -> each.claim().equals(key))
                        .findFirst());
    }

    /** Returns the unreserved volumes of a claim's class and access modes. */
    private List<Volume> suitable(Request request) {
        return volumesByName.values().stream()
                .filter(each -> request.volume().isEmpty()
                        && each.claim().isEmpty()
                        && each.storageClass().equals(request.storageClass())
                        && each.modes().containsAll(request.modes()))
                .toList();
    }

    private static Storage storage(Part volume) {
        if (volume.at("local").isPresent()) {
            return Storage.LOCAL;
        }
        if (volume.at("hostPath").isPresent()) {
            return volume.at("nodeAffinity").isPresent() ? Storage.LOCAL : Storage.SHARED;
        }
        boolean shared = Stream.of("nfs", "cephfs", "glusterfs", "azureFile")
                .anyMatch(key -> volume.at(key).isPresent());
        return shared ? Storage.SHARED : storage(volume.at("csi").at("driver").text(""));
    }

    private static Storage storage(String name) {
        return SHARED.matcher(name).find()
                ? Storage.SHARED
                : LOCAL.matcher(name).find() ? Storage.LOCAL : Storage.ATTACHED;
    }

    private Storage storage(Request request) {
        return Optional.ofNullable(volumesByName.get(request.volume()))
                .map(Volume::storage)
                .or(() -> Optional.ofNullable(volumesByClass.get(request.storageClass())))
                .or(() -> Optional.ofNullable(classes.get(request.storageClass())))
                .orElseGet(() -> storage(request.storageClass()));
    }

    /** True if the files have claims, or a StatefulSet, which may create them. */
    boolean anyClaims(Workloads workloads) {
        return !claims.isEmpty()
                || workloads.all().stream().anyMatch(each -> each.kind() == WorkloadSpec.Kind.STATEFUL);
    }

    /**
     * Leaves each workload with the claims that restrict its machines, and reports those that cannot be simulated.
     *
     * @param hasNodes false if the files lack the Nodes that the node affinity of a volume refers to
     */
    void attach(Workloads workloads, boolean hasNodes) {
        if (volumesByName.values().stream().anyMatch(each -> !each.nodes().isEmpty())) {
            templates.forEach(each -> each.ignored(
                    "which volumes the claims of its templates get is not simulated",
                    new Omission(
                            "the node affinity of volumes for the claim templates",
                            "keep pods from starting",
                            Concern.PODS)));
        }
        VolumeUse use = new VolumeUse(workloads.all());
        workloads.claim(running -> running.workload().kube().orElseThrow().claims().stream()
                .flatMap(claim -> resolved(claim, running, use, hasNodes).stream())
                .toList());
    }

    private Optional<Claim> resolved(Claim claim, Workloads.Running running, VolumeUse use, boolean hasNodes) {
        String key = running.manifest().namespace() + "/" + claim.name();
        Request request = claims.get(key);
        Part root = running.manifest().root();
        if (request == null || request.modes().isEmpty()) {
            String what = "the unknown access mode of the volume '" + claim.name() + "'";
            root.ignored(
                    "these files have no PersistentVolumeClaim '" + claim.name()
                            + "' with accessModes: any machine is assumed to reach it",
                    use.omission(what, running.workload(), claim));
            return Optional.empty();
        }
        Optional<Volume> bound = bound(key, request);
        List<Volume> possible = bound.map(List::of).orElseGet(() -> suitable(request));
        List<NodeTerm> nodes =
                hasNodes && possible.stream().noneMatch(each -> each.nodes().isEmpty())
                        ? possible.stream()
                                .flatMap(each -> each.nodes().stream())
                                .distinct()
                                .toList()
                        : List.of();
        boolean onePod = request.modes().contains("ReadWriteOncePod");
        Storage storage = bound.map(Volume::storage).orElseGet(() -> storage(request));
        if (!nodes.isEmpty()) {
            if (bound.isEmpty()) {
                root.warn(
                        "the claim '" + claim.name()
                                + "' has no volumeName: any PersistentVolume of its class in the files is assumed to be free and large enough",
                        Concern.PODS);
            }
        } else if (possible.stream().anyMatch(each -> !each.nodes().isEmpty())) {
            root.ignored(
                    "the node affinity of the volume '" + claim.name()
                            + "' is simulated only with a volumeName, and with Nodes in the files",
                    VolumeUse.affinity(claim));
        } else if (storage == Storage.LOCAL && !onePod) {
            boolean several = VolumeUse.hasSeveralPods(running.workload())
                    || use.other(running.workload(), claim).isPresent();
            root.ignored(
                    "the volume '" + claim.name() + "' is local: that it ties pods to its machine is not simulated",
                    new Omission(
                            "the local volume '" + claim.name() + "'",
                            "tie pods to one machine",
                            several ? Concern.PODS : Concern.MACHINES));
        }
        boolean many =
                request.modes().contains("ReadWriteMany") || request.modes().contains("ReadOnlyMany");
        boolean attaches = onePod || (storage == Storage.ATTACHED && !many);
        return attaches || !nodes.isEmpty()
                ? Optional.of(new Claim(claim.name(), onePod, attaches, nodes))
                : Optional.empty();
    }
}
