package dev.drydock.verdict;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.NodeResource;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.course.OperationCause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What limits the throughput of a group in one variant. A resource does so if it is saturated at a node that operations wait
 * for. A full window does so only if no resource is saturated, because a queue anywhere fills the window too.
 *
 * @param who {@link NodeResource#LEADER}, {@link NodeResource#FOLLOWER}, {@link NodeResource#CRITICAL}, {@link #SEVERAL} or the name of a
 *     node; empty if it is no resource of a node
 * @param utilisation the share of the time in which it was busy or full; 0 if nothing is saturated
 * @param waitedFor the part of the latency that belongs to it, with its key; the largest part if nothing is saturated
 */
public record Bottleneck(Kind kind, String who, double utilisation, Optional<Cause> waitedFor) {
    /** Stands for several nodes that are about equally busy. */
    public static final String SEVERAL = "several";

    private static final double SATURATED = 0.9;

    /** An open loop without a growing backlog gets what it asks for, unless the trial is too short to show that growth. */
    private static final double EXHAUSTED = 0.99;

    /** From this utilisation on, it is enough that operations pile up there: the load may be uneven, or nodes may take turns. */
    private static final double OFTEN_BUSY = 0.45;

    /** This many operations at a resource are a queue. */
    private static final int QUEUE = 8;

    /** Operations hardly wait for what takes less than this share of their time. */
    private static final double NOTICEABLE = 0.05;

    /** Utilisations that differ by less are about equal. */
    private static final double ALIKE = 0.03;

    /** What the limit is. */
    public enum Kind {
        SHARED_CORES,
        PROCESSOR,
        CARD,
        LINK,
        DISK,
        WINDOW,
        /** Nothing is saturated, and each client of a closed loop waits for its answer. */
        CLIENTS,
        /** Nothing is saturated, and the group does all that it is offered. */
        LOAD,
        /** Nothing is saturated, but something else holds up operations, such as a fault or a refusal. */
        OTHER
    }

    /** Returns empty unless the variant is a simulated group with clients whose nodes were accounted for. */
    public static Optional<Bottleneck> of(VariantRecord variant) {
        if (Variants.summary(variant, NodeResource.WINDOW_FULL).isEmpty() || Delay.includesOwn(variant)) {
            return Optional.empty();
        }
        boolean closed = Variants.summary(variant, overloaded(variant)).isEmpty();
        boolean losing = mean(variant, Measures.LOST_OPERATIONS) > LeftOut.MANY;
        boolean behind = losing || Overload.isMost(variant, overloaded(variant));
        List<Bottleneck> resources = resources(variant);
        Bottleneck window = at(variant, Kind.WINDOW, "", mean(variant, NodeResource.WINDOW_FULL));
        Optional<Cause> longest = longest(variant, any -> true);
        boolean troubled = behind || (closed && share(variant, Bottleneck::isOrdinary) < SATURATED);
        Optional<Cause> obstacle = troubled && !behind ? longest(variant, cause -> !isOrdinary(cause)) : longest;
        double limit = closed || behind || !Variants.failedChecks(variant).isEmpty() ? SATURATED : EXHAUSTED;
        return resources.stream()
                .filter(each -> each.utilisation >= limit)
                .filter(each -> each.kind != Kind.LINK || longest.isEmpty() || each.share(variant) >= NOTICEABLE)
                .reduce((one, other) -> other.share(variant) > one.share(variant) ? other : one)
                .or(() -> Optional.of(window)
                        .filter(any -> window.utilisation >= limit
                                || (closed && window.utilisation >= OFTEN_BUSY && window.waitedFor.equals(longest))))
                .or(() -> Stream.concat(resources.stream(), Stream.of(window))
                        .filter(each -> each.utilisation >= OFTEN_BUSY
                                && (behind
                                        ? each.share(variant) > OFTEN_BUSY
                                        : closed && each.holdsTheClients(variant)))
                        .max(Comparator.comparingDouble(Bottleneck::utilisation)))
                .or(() -> resources.stream()
                        .filter(each -> each.unsettles(variant))
                        .max(Comparator.comparingDouble(Bottleneck::utilisation)))
                .or(() -> Optional.of(
                        new Bottleneck(troubled ? Kind.OTHER : closed ? Kind.CLIENTS : Kind.LOAD, "", 0, obstacle)));
    }

    /** Returns the busiest resource that operations waited for, saturated or not. */
    public static Optional<Bottleneck> busiest(VariantRecord variant) {
        return resources(variant).stream()
                .filter(each -> each.utilisation > 0)
                .max(Comparator.comparingDouble(Bottleneck::utilisation));
    }

    /** Divides variants into curves, within which they differ only in their load. */
    public static List<List<VariantRecord>> curves(List<VariantRecord> variants) {
        Map<Map<String, String>, List<VariantRecord>> curves = new LinkedHashMap<>();
        for (VariantRecord variant : variants) {
            Map<String, String> others = new TreeMap<>(variant.settings());
            others.keySet().removeIf(Variants::isLoad);
            curves.computeIfAbsent(others, any -> new ArrayList<>()).add(variant);
        }
        return List.copyOf(curves.values());
    }

    /** Returns the variant that shows the limit of a curve: that with the highest throughput among those that reach a limit. */
    public static VariantRecord top(List<VariantRecord> curve) {
        return curve.stream()
                .max(Comparator.comparing((VariantRecord variant) -> of(variant)
                                .map(found -> found.isSaturated() ? 2 : found.kind == Kind.OTHER ? 1 : 0)
                                .orElse(-1))
                        .thenComparingDouble(variant -> mean(variant, Measures.THROUGHPUT)))
                .orElseThrow();
    }

    /** Returns true if it is a resource or a window. */
    public boolean isSaturated() {
        return kind.compareTo(Kind.WINDOW) <= 0;
    }

    /**
     * Returns true if the queue at this resource explains why a group without faults lost time to elections. The resource idles
     * during those, and they can take far longer than the queue itself, so it is compared only with the rest of the time.
     */
    public boolean unsettles(VariantRecord variant) {
        double unsettled = share(variant, Bottleneck::isUnsettled);
        return kind != Kind.WINDOW
                && utilisation >= OFTEN_BUSY
                && Variants.faults(variant).isEmpty()
                && mean(variant, Measures.ELECTIONS) > 1
                && unsettled >= NOTICEABLE
                && share(variant) > OFTEN_BUSY * (1 - unsettled)
                && share(variant) * inSystem(variant) >= QUEUE;
    }

    /** Returns the key of the scenario that changes it; empty if there is none. */
    public String key() {
        String recorded = waitedFor.map(Cause::key).orElse("");
        return switch (kind) {
            case SHARED_CORES -> "nodes.cpu.sharedCores";
            case CARD -> "network.bandwidth";
            case LINK -> "network.links";
            case PROCESSOR -> recorded.isEmpty() ? "nodes.cpu" : recorded;
            case DISK -> recorded.isEmpty() ? "nodes.disk" : recorded;
            case LOAD -> "";
            default -> recorded;
        };
    }

    /** Returns true if a variant is offered more than a saturated resource or window lets it do. */
    static boolean overloads(VariantRecord variant) {
        // Under faults, losses and long waits may have other causes.
        return Variants.summary(variant, overloaded(variant))
                        .filter(share -> Overload.isMost(share)
                                || Variants.faults(variant).isEmpty())
                        .isPresent()
                && isReached(variant);
    }

    /** Returns true if a resource or a window of a variant is saturated. */
    static boolean isReached(VariantRecord variant) {
        return of(variant).filter(Bottleneck::isSaturated).isPresent();
    }

    /** Returns the name of a measure that only open loops have. */
    private static String overloaded(VariantRecord variant) {
        return Overload.isOfGroup(variant) ? Measures.OVERLOADED : Measures.OVERLOADED_OPERATIONS;
    }

    private static List<Bottleneck> resources(VariantRecord variant) {
        return List.of(
                at(variant, Kind.SHARED_CORES, "", mean(variant, NodeResource.SHARED_CORES)),
                ofNodes(variant, Kind.PROCESSOR, NodeResource.CPU),
                ofNodes(variant, Kind.CARD, NodeResource.CARD),
                ofNodes(variant, Kind.LINK, NodeResource.LINK),
                ofNodes(variant, Kind.DISK, NodeResource.DISK_CAPACITY));
    }

    private static Bottleneck ofNodes(VariantRecord variant, Kind kind, NodeResource resource) {
        double leader = busy(variant, resource, NodeResource.LEADER);
        // A quorum can do without the leader's disk or one of its links, but not without its processor or its card.
        double most = Math.max(
                busy(variant, resource, NodeResource.CRITICAL),
                kind == Kind.PROCESSOR || kind == Kind.CARD ? leader : 0);
        boolean led =
                Variants.summary(variant, resource.measure(NodeResource.LEADER)).isPresent();
        List<String> candidates = new ArrayList<>(
                led ? List.of(NodeResource.LEADER, NodeResource.FOLLOWER) : Variants.nodes(variant, resource));
        candidates.removeIf(who -> Math.abs(busy(variant, resource, who) - most) > ALIKE * most);
        return at(
                variant,
                kind,
                candidates.isEmpty() ? NodeResource.CRITICAL : candidates.size() == 1 ? candidates.getFirst() : SEVERAL,
                most);
    }

    /** A node without a core can take no more work, but one that mostly pays for syncs can: its batches grow. */
    private static double busy(VariantRecord variant, NodeResource resource, String who) {
        double busy = mean(variant, resource.measure(who));
        if (resource != NodeResource.CPU) {
            return busy;
        }
        double syncs = mean(variant, NodeResource.CPU_SYNC.measure(who));
        busy = Math.min(1, busy + mean(variant, NodeResource.CPU_WAIT.measure(who)));
        return syncs > OFTEN_BUSY ? Math.max(0, busy - syncs) : busy;
    }

    private static Bottleneck at(VariantRecord variant, Kind kind, String who, double utilisation) {
        return new Bottleneck(kind, who, utilisation, longest(variant, cause -> isWaitFor(kind, cause)));
    }

    private static boolean isWaitFor(Kind kind, Cause cause) {
        return switch (kind) {
            case SHARED_CORES, PROCESSOR ->
                cause.is(CauseTrait.LACK_OF_CPU)
                        || isAny(cause, OperationCause.PROCESSOR, OperationCause.SLOW_PROCESSOR);
            case CARD, LINK -> isAny(cause, OperationCause.BANDWIDTH);
            case DISK -> isAny(cause, OperationCause.DISK, OperationCause.SLOW_DISK);
            case WINDOW -> isAny(cause, OperationCause.WINDOW);
            default ->
                isAny(
                        cause,
                        OperationCause.REPLICATION,
                        OperationCause.CLIENT_NETWORK,
                        OperationCause.BATCH_DELAY,
                        OperationCause.SLOW_NETWORK);
        };
    }

    /** Returns the share of the clients' requests that were sent again because the nodes were busy; 0 beside services. */
    public static double resent(VariantRecord variant) {
        double resent = 0;
        double all = Variants.summary(variant, Measures.OPERATIONS_OK)
                .map(ok -> ok.mean().value())
                .orElse(0.0);
        for (CauseSummary each : variant.causes()) {
            boolean repeat = each.measure().equals(Measures.RETRIES);
            all += repeat || each.measure().equals(Measures.LOST_OPERATIONS) ? each.perTrial() : 0;
            resent += repeat && isWaitForMachine(each.cause()) ? each.perTrial() : 0;
        }
        return Overload.isOfGroup(variant) ? resent / Math.max(1, all) : 0;
    }

    /** Returns true for a wait for a processor, a network card or a disk. */
    static boolean isWaitForMachine(Cause cause) {
        return Stream.of(Kind.PROCESSOR, Kind.CARD, Kind.DISK).anyMatch(kind -> isWaitFor(kind, cause));
    }

    private static boolean isOrdinary(Cause cause) {
        return Stream.of(Kind.values()).anyMatch(kind -> isWaitFor(kind, cause));
    }

    private static boolean isUnsettled(Cause cause) {
        return isAny(
                cause,
                OperationCause.DEPOSED,
                OperationCause.NODE_DEPOSED,
                OperationCause.FAILING_ELECTIONS,
                OperationCause.REDIRECT);
    }

    private static boolean isAny(Cause cause, OperationCause... some) {
        return Stream.of(some).anyMatch(each -> each.id().equals(cause.name()));
    }

    /** Returns true for a processor that takes nearly all of the latency, and by Little's law has a queue. */
    private boolean holdsTheClients(VariantRecord variant) {
        return kind == Kind.PROCESSOR && share(variant) >= SATURATED && inSystem(variant) >= QUEUE;
    }

    private static double inSystem(VariantRecord variant) {
        return mean(variant, Measures.THROUGHPUT) * nanos(variant, any -> true) / 1e9;
    }

    private double share(VariantRecord variant) {
        return share(variant, cause -> isWaitFor(kind, cause));
    }

    private static double share(VariantRecord variant, Predicate<Cause> which) {
        return nanos(variant, which) / Math.max(1, nanos(variant, any -> true));
    }

    private static double nanos(VariantRecord variant, Predicate<Cause> which) {
        return parts(variant, which).map(part -> part.nanos(TimeSpent.Band.ALL)).reduce(0.0, Double::sum);
    }

    private static Optional<Cause> longest(VariantRecord variant, Predicate<Cause> which) {
        return parts(variant, which)
                .max(Comparator.comparingDouble(part -> part.nanos(TimeSpent.Band.ALL)))
                .map(TimeSpent.Part::cause);
    }

    private static Stream<TimeSpent.Part> parts(VariantRecord variant, Predicate<Cause> which) {
        return variant.times().stream()
                .filter(time -> time.measure().equals("all"))
                .flatMap(time -> time.parts().stream())
                .filter(part -> which.test(part.cause()));
    }

    private static double mean(VariantRecord variant, String measure) {
        return Variants.summary(variant, measure)
                .map(found -> found.mean().value())
                .orElse(0.0);
    }
}
