package dev.drydock.orchestrator.kube.kubelet;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.sim.orchestration.Claim;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Attaches each volume to one machine at a time. The scheduler does not know where a ReadWriteOnce volume is attached, so
 * a pod may be placed elsewhere, and then waits until the last pod that uses the volume is gone. A pod on a lost machine
 * keeps its volumes. Attaching and detaching take no time.
 */
final class VolumeAttachments {
    private final ApiServer api;

    /** Pods that use a volume, all on one machine, by the namespace and name of its claim. */
    private final SortedMap<String, SortedMap<Long, Pod>> users = new TreeMap<>();

    /** Pods that wait for a volume, by the same key. */
    private final SortedMap<String, SortedMap<Long, Pod>> waiting = new TreeMap<>();

    VolumeAttachments(ApiServer api) {
        this.api = api;
    }

    /** Attaches the volumes of a pod to its machine; returns false, and attaches none, if one is on another machine. */
    boolean attach(Pod pod) {
        List<Claim> claims = attaching(pod);
        for (Claim claim : claims) {
            SortedMap<Long, Pod> others = users.get(key(pod, claim));
            Pod user = others == null ? pod : others.get(others.firstKey());
            if (user.machine() != pod.machine()) {
                await(pod, claim, user);
                return false;
            }
        }
        for (Claim claim : claims) {
            users.computeIfAbsent(key(pod, claim), key -> new TreeMap<>()).put(pod.uid(), pod);
        }
        pod.refused("");
        return true;
    }

    private void await(Pod pod, Claim claim, Pod user) {
        waiting.computeIfAbsent(key(pod, claim), key -> new TreeMap<>()).put(pod.uid(), pod);
        String why = "Multi-Attach error: " + claim.described() + " is in use by pod " + user.name() + " on "
                + api.node(user.machine()).spec().name();
        if (!why.equals(pod.refusal())) {
            pod.refused(why);
            api.world()
                    .course()
                    .remark(
                            pod.workload(),
                            "pod " + pod.name() + " cannot start on "
                                    + api.node(pod.machine()).spec().name() + ": " + why);
        }
    }

    /** Releases the volumes of a pod that has ended, and passes on the pods that waited for one that is now free. */
    void release(Pod pod, Consumer<Pod> resume) {
        for (Claim claim : attaching(pod)) {
            String key = key(pod, claim);
            SortedMap<Long, Pod> pods = users.get(key);
            if (pods != null && pods.remove(pod.uid()) != null && pods.isEmpty()) {
                users.remove(key);
                Optional.ofNullable(waiting.remove(key))
                        .ifPresent(next -> next.values().forEach(resume));
            }
        }
    }

    private static String key(Pod pod, Claim claim) {
        return pod.template().terms().namespace() + "/" + claim.name();
    }

    private static List<Claim> attaching(Pod pod) {
        List<Claim> all = pod.template().terms().claims();
        return all.isEmpty() ? all : all.stream().filter(Claim::attaches).toList();
    }
}
