package dev.drydock.manifest.scenario;

import dev.drydock.manifest.Imported;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.machine.NodeLabels;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Machines for imported workloads: of default size, or larger if the requests need it, with the names and labels that
 * the files refer to.
 */
final class ImportedMachines {
    private static final long GIB = 1L << 30;
    /** Pods per machine; a kubelet accepts 110, and the difference is left for updates. */
    private static final int EACH = 80;

    private static final int MOST = 1_000;
    private static final Pattern SAME =
            Pattern.compile("\\s*node\\.(?:labels\\.(\\S+?)|(hostname))\\s*==\\s*(\\S+)\\s*");

    private static final Map<String, String> USUAL = NodeLabels.of(MachineSpec.of("m1", Resources.NONE));

    private final Imported imported;
    private final Set<String> names = new TreeSet<>();
    private final Map<String, Set<String>> labels = new TreeMap<>();

    private ImportedMachines(Imported imported) {
        this.imported = imported;
        for (WorkloadSpec workload : imported.workloads()) {
            workload.swarm().map(SwarmTerms::constraints).orElse(List.of()).forEach(this::constraint);
            workload.kube().map(KubeTerms::nodeSelector).orElse(new TreeMap<>()).forEach(this::label);
        }
    }

    /** Value of the key {@code machines} of a scenario. */
    static Map<String, Object> of(Imported imported, int count) {
        return new ImportedMachines(imported).machines(count);
    }

    private void constraint(String text) {
        Matcher matcher = SAME.matcher(text);
        if (matcher.matches() && matcher.group(2) != null) {
            names.add(matcher.group(3));
        } else if (matcher.matches()) {
            label(matcher.group(1), matcher.group(3));
        }
    }

    /** Records a label that a file asks for, unless machines have it by default or get it from their zone or region. */
    private void label(String key, String value) {
        if (key.equals(NodeLabels.HOSTNAME)) {
            names.add(value);
        } else if (!NodeLabels.isZone(key)
                && !NodeLabels.isRegion(key)
                && !value.equals(USUAL.get(key.replaceFirst("^beta\\.", "")))) {
            labels.computeIfAbsent(key, any -> new TreeSet<>()).add(value);
        }
    }

    private Map<String, Object> machines(int usual) {
        int count = Math.max(usual, names.size());
        if (usual > 1) {
            long replicas = imported.workloads().stream()
                    .mapToLong(WorkloadSpec::replicas)
                    .sum();
            count = (int) Math.max(count, Math.min(MOST, (replicas + EACH - 1) / EACH));
        }
        for (Set<String> values : labels.values()) {
            count = Math.max(count, values.size());
        }
        boolean differ = !names.isEmpty() || labels.values().stream().anyMatch(values -> values.size() > 1);
        Map<String, Object> machines = new LinkedHashMap<>();
        if (!differ) {
            machines.put("count", count);
            machines.putAll(size(count));
            if (!labels.isEmpty()) {
                machines.put("labels", labels(0));
            }
            return machines;
        }
        List<Object> groups = new ArrayList<>();
        List<String> named = List.copyOf(names);
        for (int i = 0; i < count; i++) {
            Map<String, Object> group = new LinkedHashMap<>();
            if (i < named.size()) {
                group.put("name", named.get(i));
            }
            group.putAll(size(count));
            if (!labels.isEmpty()) {
                group.put("labels", labels(i));
            }
            groups.add(group);
        }
        machines.put("groups", groups);
        return machines;
    }

    /** Labels of a machine; machines get the values of each label in turn. */
    private Map<String, Object> labels(int machine) {
        Map<String, Object> own = new LinkedHashMap<>();
        labels.forEach((key, values) -> own.put(key, List.copyOf(values).get(machine % values.size())));
        return own;
    }

    private Map<String, Object> size(int count) {
        long cpu = 0;
        long memory = 0;
        Resources largest = Resources.NONE;
        for (WorkloadSpec workload : imported.workloads()) {
            Resources each = workload.requests();
            int replicas = workload.kind() == Kind.GLOBAL ? count : workload.replicas();
            cpu += each.cpuMillis() * replicas;
            memory += each.memoryBytes() * replicas;
            largest = largest.max(each);
        }
        Map<String, Object> size = new LinkedHashMap<>();
        size.put("cpu", enough(4, 1000, Math.max(largest.cpuMillis(), cpu * 2 / count)));
        size.put("memory", enough(8, GIB, Math.max(largest.memoryBytes(), memory * 2 / count)) + "GiB");
        size.put("disk", "100GiB");
        size.put("bandwidth", "1Gb/s");
        return size;
    }

    /** Doubles the default number of units until it covers the requested amount. */
    private static long enough(long usual, long unit, long wanted) {
        long units = usual;
        while (units * unit < wanted) {
            units *= 2;
        }
        return units;
    }
}
