package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.orchestration.HostPort;
import dev.drydock.sim.orchestration.HostPorts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A node as the scheduler sees it (pkg/scheduler/framework/types.go, NodeInfo). */
public final class NodeInfo {
    /** Default limit on pods of a kubelet (--max-pods). */
    static final long MOST_PODS = 110;

    final int number;
    final MachineSpec machine;
    final SortedMap<String, String> labels;
    final long capacityCpu;
    final long capacityMemory;
    long capacityPods;
    List<Taint> taints;
    boolean unschedulable;
    long cpu;
    long memory;
    long disk;
    long scoredCpu;
    long scoredMemory;
    final SortedMap<String, Long> others = new TreeMap<>();
    final List<PlacedPod> pods = new ArrayList<>();
    private final SortedSet<HostPort> ports = new TreeSet<>();
    /** Only looked up, never iterated. */
    final Set<String> images = new HashSet<>();

    NodeInfo(int number, MachineSpec machine, long mostPods) {
        this.number = number;
        this.machine = machine;
        this.labels = Labels.of(machine);
        this.taints = machine.taints();
        this.capacityCpu = machine.capacity().cpuMillis();
        this.capacityMemory = machine.capacity().memoryBytes();
        this.capacityPods = mostPods(machine, mostPods);
    }

    /** Returns the limit given by its resource {@code pods}, or else the default. */
    static long mostPods(MachineSpec machine, long usual) {
        return machine.capacity().others().getOrDefault("pods", usual);
    }

    void add(int index, PlacedPod pod) {
        pods.add(index, pod);
        count(pod.kind(), 1);
        ports.addAll(pod.kind().terms().ports().all());
    }

    PlacedPod remove(int index) {
        PlacedPod pod = pods.remove(index);
        count(pod.kind(), -1);
        collectPorts();
        return pod;
    }

    /** Finds the ports that are still in use after pods were removed. */
    private void collectPorts() {
        if (!ports.isEmpty()) {
            ports.clear();
            pods.forEach(each -> ports.addAll(each.kind().terms().ports().all()));
        }
    }

    /** True if no pod here has a port that clashes with these. */
    boolean takes(HostPorts wanted) {
        return wanted.all().stream().noneMatch(port -> ports.stream().anyMatch(port::clashesWith));
    }

    private void count(PodClass kind, int sign) {
        Resources wanted = kind.requests();
        cpu += sign * wanted.cpuMillis();
        memory += sign * wanted.memoryBytes();
        disk += sign * wanted.diskBytes();
        scoredCpu += sign * kind.scored().cpuMillis();
        scoredMemory += sign * kind.scored().memoryBytes();
        if (!wanted.others().isEmpty()) {
            for (var each : wanted.others().entrySet()) {
                others.merge(each.getKey(), sign * each.getValue(), Long::sum);
            }
        }
    }
}
