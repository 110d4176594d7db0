package dev.drydock.bench.kube;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.orchestrator.kube.api.KubeNode;
import dev.drydock.orchestrator.kube.scheduling.FitStrategy;
import dev.drydock.orchestrator.kube.scheduling.KubeScheduler;
import dev.drydock.orchestrator.kube.scheduling.Labels;
import dev.drydock.orchestrator.kube.scheduling.NodeTable;
import dev.drydock.orchestrator.kube.scheduling.PlacedPod;
import dev.drydock.orchestrator.kube.scheduling.PodClass;
import dev.drydock.orchestrator.kube.scheduling.Preemption;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.orchestration.Decision.Look;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import dev.drydock.sim.random.RandomStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the model of the scheduler with the recorded decisions of a real one, pod by pod. Each pod is then placed
 * where the real scheduler placed it, so that both always decide in the same situation. Each line of the recording is
 * one of:
 *
 * <ul>
 *   <li>{@code placed POD WORKLOAD NODE}
 *   <li>{@code pending POD WORKLOAD MESSAGE}, followed by {@code preempts POD WORKLOAD NODE VICTIM...} if other pods
 *     were preempted
 *   <li>{@code deleted POD} for a victim; {@code withdrawn POD} for a pod that was pending
 *   <li>{@code budget WORKLOAD PODS}: the number of the workload's pods that may be disrupted
 * </ul>
 */
final class Replay {
    /** Preemption starts with a random node. This number of attempts finds all nodes that it may choose. */
    private static final int DRAWS = 40;

    private final List<MachineSpec> machines;
    private final NodeTable nodes;
    private final KubeScheduler scheduler;
    private final SortedMap<String, PodClass> kinds = new TreeMap<>();
    private final SortedMap<String, Integer> budgets = new TreeMap<>();
    private final SortedMap<String, Placed> placed = new TreeMap<>();
    private final List<String> differences = new ArrayList<>();
    private final SortedMap<String, Integer> agreed = new TreeMap<>();

    /** Start time of the latest pod; every pod gets a later one, so that start times identify pods. */
    private long started;

    private record Placed(int node, PlacedPod pod) {}

    /**
     * @param manifests nodes and workloads; a Pod has the workload's name, the pods of other workloads may have any
     *     name
     */
    Replay(Path manifests) {
        Imported imported = Manifests.read(List.of(manifests), ImportOptions.DEFAULT);
        machines = imported.machines();
        nodes = new NodeTable(machines);
        for (int i = 0; i < machines.size(); i++) {
            List<Taint> taints = new ArrayList<>(machines.get(i).taints());
            boolean unschedulable = taints.removeIf(taint -> taint.key().equals(KubeNode.UNSCHEDULABLE));
            nodes.state(i, taints, unschedulable);
        }
        scheduler = new KubeScheduler(nodes, FitStrategy.LEAST_ALLOCATED, new RandomStream(1));
        imported.workloads().forEach(each -> kinds.put(each.name(), kind(each)));
    }

    private static PodClass kind(WorkloadSpec spec) {
        SortedMap<String, String> labels = new TreeMap<>(spec.labels());
        labels.put(PodTerm.NAMESPACE, spec.kube().orElseThrow().namespace());
        if (spec.kind() == Kind.REPLICATED) {
            labels.put(Labels.POD_TEMPLATE_HASH, spec.name() + "-1");
        }
        PodClass kind = PodClass.of(
                spec.name(),
                labels,
                spec.requests(),
                spec.containers(),
                spec.init(),
                spec.kube().orElseThrow());
        return spec.kind() == Kind.SINGLE ? kind.single() : kind;
    }

    /** Returns the decisions that the model would not have made, with its own. */
    List<String> differences() {
        return differences;
    }

    /** Returns the number of equal decisions of each kind. */
    SortedMap<String, Integer> agreed() {
        return agreed;
    }

    Replay of(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            String[] words = lines.get(i).split(" ", 4);
            String pod = words[1];
            switch (words[0]) {
                case "budget" -> budgets.put(pod, Integer.parseInt(words[2]));
                case "placed" -> placed(pod, kinds.get(words[2]), words[3]);
                case "pending" -> {
                    pending(pod, kinds.get(words[2]), words[3]);
                    String next = i + 1 < lines.size() ? lines.get(i + 1) : "";
                    String victims = next.startsWith("preempts ") ? next.split(" ", 4)[3] : "";
                    preempts(pod, kinds.get(words[2]), victims);
                }
                case "preempts" -> scheduler.nominations().add(id(pod), kinds.get(words[2]), number(words[3]));
                case "deleted" ->
                    nodes.remove(placed.get(pod).node(), placed.remove(pod).pod());
                case "withdrawn" -> scheduler.nominations().remove(id(pod));
                default -> throw new IllegalArgumentException("not a decision: " + lines.get(i));
            }
        }
        return this;
    }

    private static long id(String pod) {
        return Integer.toUnsignedLong(pod.hashCode());
    }

    private int number(String words) {
        String node = words.split(" ", 2)[0];
        return machines.stream().map(MachineSpec::name).toList().indexOf(node);
    }

    private void compare(boolean same, String kind, String real, String model) {
        if (same) {
            agreed.merge(kind, 1, Integer::sum);
        } else {
            differences.add(real + "\n  the model: " + model);
        }
    }

    private void placed(String pod, PodClass kind, String node) {
        int number = number(node);
        boolean kept = scheduler.nominations().of(id(pod)).isPresent();
        int chosen = scheduler.schedule(id(pod), kind, true);
        List<Look> fitting = scheduler.looks().stream()
                .filter(look -> look.refusedBy().isEmpty())
                .toList();
        double best = fitting.stream().mapToDouble(Look::total).max().orElse(0);
        boolean same = kept
                ? chosen == number
                : fitting.stream().anyMatch(look -> look.machine() == number && look.total() == best);
        compare(same, "placed on one of the best nodes", pod + " went to " + node, looks());
        scheduler.nominations().remove(id(pod));
        Placed there = new Placed(number, new PlacedPod(id(pod), kind, started++));
        placed.put(pod, there);
        nodes.add(number, there.pod());
    }

    private String looks() {
        StringBuilder text = new StringBuilder();
        for (Look look : scheduler.looks()) {
            text.append("\n    ").append(machines.get(look.machine()).name()).append(' ');
            text.append(look.refusedBy().isEmpty() ? look.total() + " " + look.scores() : look.refusedBy());
        }
        return text.toString();
    }

    private void pending(String pod, PodClass kind, String message) {
        int chosen = scheduler.schedule(id(pod), kind, true);
        String model = chosen == KubeScheduler.NOWHERE
                ? scheduler.failure()
                : machines.get(chosen).name();
        compare(message.startsWith(model), "pending for the same reasons", pod + " is pending: " + message, model);
    }

    /**
     * @param real the node and the preempted pods; empty if none were preempted
     */
    private void preempts(String pod, PodClass kind, String real) {
        SortedSet<String> options = new TreeSet<>();
        for (int i = 0; i < DRAWS; i++) {
            new Preemption(
                            scheduler,
                            each -> List.of(new Preemption.Allowance(
                                    each.kind().workload(),
                                    () -> budgets.getOrDefault(each.kind().workload(), Integer.MAX_VALUE))),
                            new RandomStream(i))
                    .find(id(pod), kind)
                    .ifPresent(found -> options.add(machines.get(found.node()).name() + victims(found.victims())));
        }
        String sorted = real.isEmpty() ? "" : sorted(real);
        boolean same = real.isEmpty() ? options.isEmpty() : options.contains(sorted);
        String what = real.isEmpty() ? "no pods to preempt" : "preempted the same pods";
        compare(same, what, pod + " preempts [" + sorted + "]", options.toString());
    }

    private String victims(List<PlacedPod> victims) {
        StringBuilder names = new StringBuilder();
        placed.forEach((name, each) -> names.append(victims.contains(each.pod()) ? " " + name : ""));
        return names.toString();
    }

    private static String sorted(String nodeAndPods) {
        List<String> words = List.of(nodeAndPods.split(" ", -1));
        return words.getFirst()
                + words.stream().skip(1).sorted().map(name -> " " + name).reduce("", String::concat);
    }
}
