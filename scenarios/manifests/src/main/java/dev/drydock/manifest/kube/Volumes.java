package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.manifest.VolumeUse;
import dev.drydock.manifest.kube.VolumePools.Request;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.Quota;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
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

    private final Map<String, Storage> volumesByName = new HashMap<>();
    private final Map<String, Storage> volumesByClass = new HashMap<>();
    private final Map<String, Storage> classes = new HashMap<>();

    private final VolumePools pools = new VolumePools();

    /** By the key of their StatefulSet. */
    private final Map<String, List<Request>> templates = new HashMap<>();

    /** How machines reach a volume. */
    private enum Storage {
        ATTACHED,
        LOCAL,
        SHARED
    }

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

    /** Remembers the claims that a workload creates for its pods. */
    void addTemplates(Manifest workload) {
        workload.spec()
                .written()
                .ifPresent(spec -> templates.put(
                        workload.key(),
                        Refusals.elements(spec, "volumeClaimTemplates").stream()
                                .map(each -> Request.of(
                                        Refusals.text(each, "metadata", "name") + "-" + workload.name(), true, each))
                                .toList()));
    }

    void add(Manifest manifest) {
        Part spec = manifest.spec();
        if (manifest.is("StorageClass")) {
            pools.addClass(manifest);
            classes.put(
                    manifest.name(),
                    storage(manifest.root().used().at("provisioner").text("")));
        } else if (manifest.is("PersistentVolume")) {
            Storage storage = storage(spec.used());
            volumesByName.put(manifest.name(), storage);
            pools.addVolume(manifest);
            volumesByClass.putIfAbsent(spec.at("storageClassName").text(""), storage);
        } else {
            // Reading them reports wrong types, and marks them as used.
            spec.at("accessModes").texts();
            spec.at("storageClassName").text("");
            spec.at("volumeName").text("");
            Request request =
                    Request.of(manifest.name(), false, manifest.root().written().orElseThrow());
            claims.put(manifest.namespace() + "/" + manifest.name(), request);
            pools.addClaim(manifest.namespace(), request);
        }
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
        VolumeUse use = new VolumeUse(workloads.all());
        workloads.claim(running -> {
            List<Claim> all = new ArrayList<>();
            for (Claim claim : running.workload().kube().orElseThrow().claims()) {
                resolved(claim, running, use, hasNodes).ifPresent(all::add);
            }
            for (Request each : templates.getOrDefault(running.manifest().key(), List.of())) {
                pools.of(each, running.manifest(), hasNodes)
                        .ifPresent(pool -> all.add(new Claim(each.name(), false, false, Optional.of(pool))));
            }
            return all;
        });
    }

    /** Counts claims against quotas; those that an exported StatefulSet created count with its pods. */
    void count(Workloads workloads, NamespaceRules rules) {
        Map<String, Request> others = new HashMap<>(claims);
        workloads.each((manifest, workload) -> {
            for (Request template : templates.getOrDefault(manifest.key(), List.of())) {
                for (int i = 0; i < workload.replicas() && !others.isEmpty(); i++) {
                    others.remove(manifest.namespace() + "/" + template.name() + "-" + i);
                }
            }
        });
        Function<String, SortedMap<String, Long>> inNamespace = namespace -> usage(others.keySet().stream()
                .filter(key -> key.startsWith(namespace + "/"))
                .map(others::get)
                .toList());
        rules.reportRefusedClaims(inNamespace);
        workloads.change((running, terms) -> {
            List<Request> own = templates.getOrDefault(running.manifest().key(), List.of());
            List<Quota> quotas = new ArrayList<>();
            for (Quota each : running.workload().kube().orElseThrow().quotas()) {
                if (!own.isEmpty()) {
                    quotas.add(new Quota(
                            each.name(),
                            each.scoped(),
                            each.hard(),
                            usage(own),
                            inNamespace.apply(running.manifest().namespace())));
                } else if (!ResourceQuota.OF_CLAIMS.containsAll(each.hard().keySet())) {
                    quotas.add(each);
                }
            }
            terms.quotas(quotas);
        });
    }

    private static SortedMap<String, Long> usage(List<Request> requests) {
        return new TreeMap<>(Map.of(
                ResourceQuota.CLAIMS,
                (long) requests.size(),
                ResourceQuota.STORAGE,
                requests.stream().mapToLong(Request::bytes).sum()));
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
        Optional<Claim.Pool> pool = pools.of(request, running.manifest(), hasNodes);
        boolean onePod = request.modes().contains("ReadWriteOncePod");
        Storage storage = storage(request);
        if (storage == Storage.LOCAL && !onePod && pool.isEmpty()) {
            boolean several = VolumeUse.hasSeveralPods(running.workload())
                    || use.others(running.workload(), claim).findAny().isPresent();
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
        return attaches || pool.isPresent()
                ? Optional.of(new Claim(claim.name(), onePod, attaches, pool))
                : Optional.empty();
    }
}
