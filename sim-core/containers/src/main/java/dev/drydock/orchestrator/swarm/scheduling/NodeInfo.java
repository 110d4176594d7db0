package dev.drydock.orchestrator.swarm.scheduling;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.machine.NodeLabels;
import dev.drydock.sim.orchestration.HostPort;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A node as the scheduler sees it: free resources, tasks and recent failures (swarmkit, {@code
 * manager/scheduler/nodeinfo.go}).
 *
 * <p>A task uses its reservations and host ports until it has ended; it counts as active while it is wanted.
 *
 * <p>Labels are those of the machine. {@code zone}, {@code region} and {@code rack}, and their Kubernetes names,
 * default to the machine's location. The platform is {@code linux} and {@code x86_64} unless labels {@code os} and
 * {@code arch}, or {@code kubernetes.io/os} and {@code kubernetes.io/arch}, give another.
 */
public final class NodeInfo {
    /** How long a failure counts. */
    static final long MONITOR_FAILURES_NANOS = 300_000_000_000L;

    private final int number;
    private final MachineSpec spec;
    private final boolean manager;
    private final SortedMap<Long, Footprint> tasks = new TreeMap<>();
    /** Only looked up, never iterated. */
    private final Map<String, Integer> activeByService = new HashMap<>();

    private final SortedMap<String, Deque<Long>> failures = new TreeMap<>();
    private final SortedMap<HostPort, Integer> ports = new TreeMap<>();
    private final SortedMap<String, Long> takenOthers = new TreeMap<>();
    private long freeCpuMillis;
    private long freeMemoryBytes;
    private int active;
    private boolean open = true;

    /** Resources and status of one task. */
    private record Footprint(TaskGroup group, boolean active) {}

    /** Creates an open, empty node. */
    public NodeInfo(int number, MachineSpec spec, boolean manager) {
        this.number = number;
        this.spec = spec;
        this.manager = manager;
        this.freeCpuMillis = spec.capacity().cpuMillis();
        this.freeMemoryBytes = spec.capacity().memoryBytes();
    }

    public int number() {
        return number;
    }

    public String id() {
        return spec.name();
    }

    public String hostname() {
        return spec.name();
    }

    public boolean isManager() {
        return manager;
    }

    public String os() {
        return first("os", "kubernetes.io/os", "linux");
    }

    public String arch() {
        return architecture(first("arch", "kubernetes.io/arch", "x86_64"));
    }

    /** Returns Docker's name of an architecture. */
    public static String architecture(String name) {
        return name.equals("amd64") ? "x86_64" : name.equals("arm64") ? "aarch64" : name;
    }

    private String first(String label, String other, String otherwise) {
        return spec.labels().getOrDefault(label, spec.labels().getOrDefault(other, otherwise));
    }

    /** Returns the value of a label, or an empty text. */
    public String label(String name) {
        String written = spec.labels().get(name);
        if (written != null) {
            return written;
        }
        return switch (name) {
            case "zone" -> spec.zone();
            case "region" -> spec.region();
            case "rack" -> spec.rack();
            case "hostname" -> spec.name();
            default -> name.contains("kubernetes.io/") ? NodeLabels.of(spec).getOrDefault(name, "") : "";
        };
    }

    /** True if it has a label, with any value. */
    boolean hasLabel(String name) {
        return spec.labels().containsKey(name) || !label(name).isEmpty();
    }

    /** True if its state is READY and its availability ACTIVE. */
    public boolean isOpen() {
        return open;
    }

    public void open(boolean now) {
        open = now;
    }

    /** Returns the number of wanted tasks on it. */
    public int active() {
        return active;
    }

    /** Returns the number of wanted tasks of one service on it. */
    public int active(String service) {
        return activeByService.getOrDefault(service, 0);
    }

    /** Returns the unreserved processor capacity, in thousandths of a core. */
    public long freeCpuMillis() {
        return freeCpuMillis;
    }

    boolean hasRoomFor(Resources wanted) {
        return wanted.cpuMillis() <= freeCpuMillis
                && wanted.memoryBytes() <= freeMemoryBytes
                && (wanted.others().isEmpty() || hasOthersFor(wanted));
    }

    /** Names the resources of which it has too little. */
    Stream<String> lacking(Resources wanted) {
        return Stream.concat(
                        Stream.of(
                                wanted.cpuMillis() > freeCpuMillis ? "CPU" : "",
                                wanted.memoryBytes() > freeMemoryBytes ? "memory" : ""),
                        wanted.others().keySet().stream().filter(name -> wanted.other(name) > freeOther(name)))
                .filter(name -> !name.isEmpty());
    }

    private boolean hasOthersFor(Resources wanted) {
        return wanted.others().entrySet().stream().allMatch(each -> each.getValue() <= freeOther(each.getKey()));
    }

    private long freeOther(String name) {
        return spec.capacity().other(name) - takenOthers.getOrDefault(name, 0L);
    }

    boolean uses(HostPort port) {
        return ports.containsKey(port);
    }

    /** Adds a task, or updates whether it is wanted. */
    public void put(long task, TaskGroup group, boolean wanted) {
        Footprint before = tasks.put(task, new Footprint(group, wanted));
        if (before == null) {
            take(group, 1);
            count(group.service(), wanted ? 1 : 0);
        } else if (before.active != wanted) {
            count(group.service(), wanted ? 1 : -1);
        }
    }

    /** Removes a task, if it is on the node. */
    public void remove(long task) {
        Footprint before = tasks.remove(task);
        if (before != null) {
            take(before.group, -1);
            count(before.group.service(), before.active ? -1 : 0);
        }
    }

    private void take(TaskGroup group, int times) {
        Resources each = group.reservations();
        freeCpuMillis -= times * each.cpuMillis();
        freeMemoryBytes -= times * each.memoryBytes();
        each.others().forEach((name, amount) -> takenOthers.merge(name, times * amount, Long::sum));
        for (HostPort port : group.hostPorts().all()) {
            int users = ports.merge(port, times, Integer::sum);
            if (users == 0) {
                ports.remove(port);
            }
        }
    }

    private void count(String service, int more) {
        active += more;
        activeByService.merge(service, more, Integer::sum);
    }

    /** Records that a task of this group, which the scheduler assigned to this node, failed or was rejected. */
    public void failed(TaskGroup group, long now) {
        Deque<Long> times = failures.computeIfAbsent(key(group), key -> new ArrayDeque<>());
        while (!times.isEmpty() && now - times.getFirst() >= MONITOR_FAILURES_NANOS) {
            times.removeFirst();
        }
        times.addLast(now);
    }

    /** Returns the number of tasks of this service and version that failed here in the last five minutes. */
    public int recentFailures(TaskGroup group, long now) {
        Deque<Long> times = failures.isEmpty() ? null : failures.get(key(group));
        if (times == null) {
            return 0;
        }
        return (int) times.stream()
                .filter(time -> now - time <= MONITOR_FAILURES_NANOS)
                .count();
    }

    private static String key(TaskGroup group) {
        return group.service() + '@' + group.version();
    }
}
