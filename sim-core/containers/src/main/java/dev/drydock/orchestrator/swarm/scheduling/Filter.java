package dev.drydock.orchestrator.swarm.scheduling;

import dev.drydock.protocol.text.CountText;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Filters that can exclude a node for a task, in the order in which they are applied (swarmkit, {@code
 * manager/scheduler/filter.go}).
 */
enum Filter {
    READY,
    RESOURCE,
    CONSTRAINT,
    PLATFORM,
    HOST_PORT,
    MAX_REPLICAS;

    /** True if the filter is relevant to these tasks. */
    boolean applies(TaskGroup group) {
        return switch (this) {
            case READY -> true;
            case RESOURCE ->
                group.reservations().cpuMillis() > 0
                        || group.reservations().memoryBytes() > 0
                        || !group.reservations().others().isEmpty();
            case CONSTRAINT -> !group.constraints().isEmpty();
            case PLATFORM -> !group.platforms().isEmpty();
            case HOST_PORT -> !group.hostPorts().isEmpty();
            case MAX_REPLICAS -> group.maxReplicas() > 0;
        };
    }

    boolean passes(TaskGroup group, NodeInfo node) {
        return switch (this) {
            case READY -> node.isOpen();
            case RESOURCE -> node.hasRoomFor(group.reservations());
            case CONSTRAINT -> group.constraints().stream().allMatch(each -> each.holds(node));
            case PLATFORM -> group.platforms().stream().anyMatch(each -> isOf(each, node));
            case HOST_PORT -> group.hostPorts().all().stream().noneMatch(node::uses);
            case MAX_REPLICAS -> node.active(group.service()) < group.maxReplicas();
        };
    }

    /** Explains why a task has no node, given the number of nodes that this filter refused. */
    String explain(int nodes) {
        return switch (this) {
            case READY -> CountText.of(nodes, "node") + " not available for new tasks";
            case RESOURCE -> "insufficient resources on " + CountText.of(nodes, "node");
            case CONSTRAINT -> "scheduling constraints not satisfied on " + CountText.of(nodes, "node");
            case PLATFORM -> "unsupported platform on " + CountText.of(nodes, "node");
            case HOST_PORT -> "host-mode port already in use on " + CountText.of(nodes, "node");
            case MAX_REPLICAS -> "max replicas per node limit exceed";
        };
    }

    /** Names what a node that this filter refuses lacks, which Swarm does not say. */
    Stream<String> needs(TaskGroup group, NodeInfo node) {
        return switch (this) {
            case RESOURCE -> node.lacking(group.reservations()).map(name -> "more " + name);
            case CONSTRAINT ->
                group.constraints().stream().filter(each -> !each.holds(node)).map(each -> "'" + each + "'");
            default -> Stream.empty();
        };
    }

    /** A platform without operating system or architecture matches any; variants of an architecture are ignored. */
    private static boolean isOf(String platform, NodeInfo node) {
        String[] parts = platform.split("/", 3);
        boolean os = parts[0].isEmpty() || parts[0].equalsIgnoreCase(node.os());
        boolean any = parts.length < 2 || parts[1].isEmpty();
        return os && (any || normal(parts[1]).equals(normal(node.arch())));
    }

    private static String normal(String arch) {
        return switch (arch.toLowerCase(Locale.ROOT)) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            default -> arch.toLowerCase(Locale.ROOT);
        };
    }
}
