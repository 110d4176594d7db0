package dev.drydock.bench.kube;

import static dev.drydock.bench.kube.RandomCluster.map;

import dev.drydock.live.kube.ControlPlane;
import dev.drydock.live.kube.KubeApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Lets a real Kubernetes scheduler and the model place the same pods in random clusters, and prints the differences and
 * the number of equal decisions. Arguments: a folder for the manifests and decisions, the number of clusters, the
 * first seed.
 */
public final class AgainstKubeScheduler {
    private AgainstKubeScheduler() {}

    /** Runs the comparison on a private control plane. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        int clusters = Integer.parseInt(arguments[1]);
        long first = Long.parseLong(arguments[2]);
        try (ControlPlane plane = ControlPlane.withoutControllers()) {
            System.out.println("Kubernetes " + plane.version());
            compare(plane, folder, clusters, first);
        }
    }

    private static void compare(ControlPlane plane, Path folder, int clusters, long first)
            throws IOException, InterruptedException {
        SortedMap<String, Integer> sums = new TreeMap<>();
        for (long seed = first; seed < first + clusters; seed++) {
            RandomCluster cluster = new RandomCluster(seed);
            Path manifests = folder.resolve(seed + ".yaml");
            Files.writeString(manifests, manifests(cluster));
            List<String> decisions = new RealDecisions(plane.api(), cluster).decisions(seed);
            plane.empty();
            Files.write(folder.resolve(seed + ".txt"), decisions);
            Replay replay = new Replay(manifests).of(decisions);
            for (String difference : replay.differences()) {
                System.out.println("cluster " + seed + ": " + difference);
            }
            sums.merge("different", replay.differences().size(), Integer::sum);
            replay.agreed().forEach((what, count) -> sums.merge(what, count, Integer::sum));
        }
        System.out.println(clusters + " clusters");
        sums.forEach((what, count) -> System.out.println(count + " " + what));
    }

    private static String manifests(RandomCluster cluster) {
        List<Object> objects = new ArrayList<>(RealDecisions.priorities());
        objects.addAll(cluster.nodes);
        for (RandomCluster.Workload each : cluster.workloads) {
            Map<String, Object> template = map("metadata", map("labels", each.labels()), "spec", each.spec());
            Map<String, Object> object =
                    map("apiVersion", "apps/v1", "kind", each.kind(), "metadata", map("name", each.name()));
            if (each.kind().equals("Pod")) {
                object.putAll(map(
                        "apiVersion",
                        "v1",
                        "metadata",
                        map("name", each.name(), "labels", each.labels()),
                        "spec",
                        each.spec()));
            } else {
                Map<String, Object> selector = map("matchLabels", map("app", each.name()));
                object.put("spec", map("replicas", each.replicas(), "selector", selector, "template", template));
            }
            objects.add(object);
        }
        return objects.stream().map(KubeApi.JSON::writeValueAsString).collect(Collectors.joining("\n---\n", "", "\n"));
    }
}
