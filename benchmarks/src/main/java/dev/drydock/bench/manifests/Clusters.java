package dev.drydock.bench.manifests;

import static dev.drydock.bench.manifests.Manifest.HOST;
import static dev.drydock.bench.manifests.Manifest.ZONE;
import static dev.drydock.bench.manifests.Workload.DAEMON_SET;
import static dev.drydock.bench.manifests.Workload.DEPLOYMENT;
import static dev.drydock.bench.manifests.Workload.PREFERRED;
import static dev.drydock.bench.manifests.Workload.REQUIRED;
import static dev.drydock.bench.manifests.Workload.STATEFUL_SET;
import static dev.drydock.bench.manifests.Workload.amounts;

import java.util.ArrayList;
import java.util.List;

/** Generates a small cluster with an application, as people write them. About half have room for all their pods. */
final class Clusters {
    private final Dice dice;
    private final Manifest file;
    private final List<Workload> workloads = new ArrayList<>();
    private final int nodes;
    private int millicores;

    private Clusters(Dice dice) {
        this.dice = dice;
        this.nodes = dice.between(2, 6);
        String namespace = dice.pick("default", "shop");
        this.file = new Manifest(namespace);
        if (!namespace.equals("default")) {
            String level = dice.pick("privileged", "privileged", "baseline");
            file.global(
                    "v1", "Namespace", "name: shop, labels: {pod-security.kubernetes.io/enforce: " + level + "}", "");
        }
    }

    static Case draw(String name) {
        Clusters cluster = new Clusters(new Dice(name));
        cluster.nodes();
        cluster.application();
        return new Case(name, Question.CLUSTER, List.of(cluster.file.text()), List.of("--policy", "kubernetes"));
    }

    private void nodes() {
        int zones = dice.between(1, 3);
        int usual = dice.pick(List.of(1900, 2000, 3920, 4000));
        int pods = dice.chance(12) ? dice.between(4, 8) : 110;
        for (int number = 1; number <= nodes; number++) {
            int size = dice.chance(20) ? 2 * usual : usual;
            boolean isSpecial = number > 2 && dice.chance(25);
            String spec = isSpecial
                    ? dice.pick(
                            taint("NoSchedule"), taint("NoExecute"), taint("PreferNoSchedule"), "unschedulable: true")
                    : "";
            file.node(number, zones, size, pods, number == 1 ? "ssd" : dice.pick("ssd", "hdd"), spec);
            millicores += isSpecial ? 0 : size;
        }
    }

    private static String taint(String effect) {
        return "taints: [{key: dedicated, value: batch, effect: " + effect + "}]";
    }

    private void application() {
        List<String> names = new ArrayList<>(List.of("web", "api", "cache", "db", "search", "worker"));
        int count = dice.between(2, 4);
        int demand = millicores * dice.between(25, 90) / 100;
        for (int i = 0; i < count; i++) {
            String name = names.remove(dice.between(0, names.size() - 1));
            Workload workload = new Workload(dice.chance(30) ? STATEFUL_SET : DEPLOYMENT, name, dice.between(1, 4));
            resources(workload, Math.min(1800, demand / count / workload.replicas * dice.between(60, 140) / 100));
            nodeRules(workload);
            podRules(workload);
            storage(workload);
            workloads.add(workload);
        }
        if (dice.chance(35)) {
            workloads.add(dice.between(0, count), agent());
        }
        if (dice.chance(25)) {
            priorities();
        }
        admission(demand);
        workloads.forEach(file::add);
    }

    private void resources(Workload workload, int share) {
        int cpu = Math.max(50, share / 50 * 50);
        int memory = cpu / 50 * dice.pick(List.of(32, 64, 128, 256));
        switch (dice.between(1, 10)) {
            case 1 -> workload.resources = "";
            case 2 -> workload.resources = "limits: " + amounts(cpu, memory);
            case 3, 4, 5 ->
                workload.resources = "requests: " + amounts(cpu, memory) + ", limits: " + amounts(2 * cpu, memory);
            default -> workload.request(cpu, memory);
        }
        if (dice.chance(25)) {
            String container = "{name: %s, image: 'example.org/tool:1', resources: {requests: %s}%s}";
            String migrate = container.formatted("migrate", amounts(dice.pick(List.of(100, 500, 1000)), 256), "");
            String proxy = container.formatted("proxy", amounts(100, 128), ", restartPolicy: Always");
            workload.pod.add("initContainers: [" + dice.pick(migrate, proxy, proxy + ", " + migrate) + "]");
        }
    }

    private void nodeRules(Workload workload) {
        String nodeTerm = "{matchExpressions: [{%s}]}"
                .formatted(dice.pick(
                        "key: disk, operator: NotIn, values: [hdd]",
                        "key: " + ZONE + ", operator: In, values: [zone-1, zone-2]"));
        if (dice.chance(15)) {
            workload.pod.add("nodeSelector: {" + dice.pick("disk: ssd", "kubernetes.io/os: linux") + "}");
        } else if (dice.chance(10)) {
            workload.affinity.add("nodeAffinity: {%s: {nodeSelectorTerms: [%s]}}".formatted(REQUIRED, nodeTerm));
        } else if (dice.chance(10)) {
            workload.affinity.add("nodeAffinity: {%s: [{weight: 50, preference: %s}]}".formatted(PREFERRED, nodeTerm));
        }
        if (dice.chance(25)) {
            workload.pod.add("tolerations: [{key: dedicated, %s}]"
                    .formatted(dice.pick("operator: Exists", "value: batch, effect: NoSchedule")));
        }
    }

    private void podRules(Workload workload) {
        if (dice.chance(15)) {
            Workload other = workloads.isEmpty() || dice.chance(75) ? workload : dice.pick(workloads);
            workload.avoid(other, dice.pick(HOST, HOST, HOST, ZONE));
        } else if (dice.chance(20)) {
            workload.affinity.add("podAntiAffinity: {%s: [{weight: 100, podAffinityTerm: {%s}}]}"
                    .formatted(PREFERRED, workload.term(HOST)));
        }
        if (!workloads.isEmpty() && dice.chance(12)) {
            workload.affinity.add("podAffinity: {%s: [{%s}]}"
                    .formatted(REQUIRED, dice.pick(workloads).term(dice.pick(HOST, ZONE))));
        }
        if (dice.chance(25)) {
            workload.spread(dice.pick(HOST, ZONE), dice.pick("DoNotSchedule", "DoNotSchedule", "ScheduleAnyway"));
        }
        if (dice.chance(8)) {
            workload.hostPort(dice.between(8080, 8081));
        }
        if (workload.is(STATEFUL_SET) && dice.chance(40)) {
            workload.spec.add("podManagementPolicy: Parallel");
        }
    }

    private void storage(Workload workload) {
        boolean hasTemplate = workload.is(STATEFUL_SET);
        if (!dice.chance(hasTemplate ? 50 : workload.replicas <= 2 ? 20 : 0)) {
            return;
        }
        String name = workload.name + "-data";
        boolean isLocal = dice.chance(40);
        String mode = hasTemplate || isLocal ? "ReadWriteOnce" : dice.pick("ReadWriteMany", "ReadWriteOncePod");
        file.global(
                "storage.k8s.io/v1",
                "StorageClass",
                "name: " + name,
                "provisioner: %s\nvolumeBindingMode: %s"
                        .formatted(
                                isLocal ? "kubernetes.io/no-provisioner" : "disk.example.org",
                                isLocal || dice.chance(60) ? "WaitForFirstConsumer" : "Immediate"));
        if (isLocal) {
            localDisks(name, hasTemplate ? Math.min(nodes, workload.replicas) : 1);
        }
        String claim = "spec: {accessModes: [%s], storageClassName: %s, resources: {requests: {storage: 1Gi}}}"
                .formatted(mode, name);
        if (hasTemplate) {
            workload.spec.add("volumeClaimTemplates: [{metadata: {name: data}, " + claim + "}]");
        } else {
            file.add("v1", "PersistentVolumeClaim", name, claim);
            workload.pod.add("volumes: [{name: data, persistentVolumeClaim: {claimName: " + name + "}}]");
        }
        workload.container.add("volumeMounts: [{name: data, mountPath: /data}]");
    }

    private void localDisks(String storageClass, int count) {
        int first = dice.between(1, nodes - count + 1);
        for (int node = first; node < first + count; node++) {
            file.global("v1", "PersistentVolume", "name: " + storageClass + "-" + node, """
                    spec:
                      capacity: {storage: 10Gi}
                      accessModes: [ReadWriteOnce]
                      storageClassName: %s
                      local: {path: /mnt/%s}
                      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [node-%s]}]}]}}
                    """.formatted(
                            storageClass, storageClass, HOST, node));
        }
    }

    private Workload agent() {
        Workload agent = new Workload(DAEMON_SET, "agent", nodes);
        agent.request(dice.pick(List.of(50, 100, 250)), 128);
        if (dice.chance(50)) {
            agent.pod.add("tolerations: [{operator: Exists}]");
        }
        if (dice.chance(25)) {
            agent.hostPort(9100);
        }
        return agent;
    }

    private void priorities() {
        String version = "scheduling.k8s.io/v1";
        file.global(version, "PriorityClass", "name: usual", "value: 100\nglobalDefault: " + dice.chance(30));
        file.global(
                version,
                "PriorityClass",
                "name: urgent",
                "value: 1000\npreemptionPolicy: " + (dice.chance(25) ? "Never" : "PreemptLowerPriority"));
        for (Workload workload : workloads) {
            if (dice.chance(60)) {
                workload.pod.add("priorityClassName: " + dice.pick("usual", "urgent"));
            }
        }
    }

    private void admission(int demand) {
        if (dice.chance(20)) {
            String limits = dice.pick(
                    "defaultRequest: " + amounts(250, 256),
                    "defaultRequest: " + amounts(100, 128) + ", default: " + amounts(1000, 4096),
                    "max: {cpu: '2'}");
            file.add("v1", "LimitRange", "usual", "spec: {limits: [{type: Container, " + limits + "}]}");
        }
        if (dice.chance(20)) {
            int percent = dice.between(75, 150);
            int pods = workloads.stream().mapToInt(each -> each.replicas).sum();
            file.quota(dice.pick(
                    "pods: '" + pods * percent / 100 + "'",
                    "requests.cpu: " + demand * percent / 100 + "m",
                    "requests.memory: " + 3 * demand * percent / 100 + "Mi"));
        }
    }
}
