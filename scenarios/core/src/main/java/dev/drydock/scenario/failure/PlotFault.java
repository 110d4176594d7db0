package dev.drydock.scenario.failure;

import dev.drydock.protocol.NodeId;
import dev.drydock.record.NodeNaming;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.Injection;
import dev.drydock.sim.fault.NodeSelector;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A fault at a fixed time, whose nodes are named.
 *
 * @param end {@link Long#MAX_VALUE} if it has none
 * @param groups the nodes of each of the fault's selectors
 */
record PlotFault(long at, long end, Fault kind, List<List<NodeId>> groups) {
    /** Returns a fault as it happened: none if it found no nodes, and for a ring a one-way partition for each node. */
    static List<PlotFault> of(Injection happened) {
        if (happened.fault() instanceof Fault.Split && happened.selected().size() > 2) {
            Fault oneWay = new Fault.OneWay(new NodeSelector.Any(), new NodeSelector.Any());
            return IntStream.range(0, happened.selected().size() / 2)
                    .mapToObj(i -> new PlotFault(
                            happened.atNanos(),
                            happened.endNanos(),
                            oneWay,
                            happened.selected().subList(2 * i, 2 * i + 2)))
                    .toList();
        }
        List<List<NodeId>> groups =
                happened.fault() instanceof Fault.OneWay way && way.from() instanceof NodeSelector.Others
                        ? happened.selected().reversed()
                        : happened.selected();
        return valid(happened.atNanos(), happened.endNanos(), happened.fault(), groups).stream()
                .toList();
    }

    private static Optional<PlotFault> valid(long at, long end, Fault kind, List<List<NodeId>> groups) {
        List<List<NodeId>> filled =
                groups.stream().filter(group -> !group.isEmpty()).toList();
        boolean hits = (kind instanceof Fault.Partition || kind instanceof Fault.Split)
                ? filled.size() > 1
                : filled.size() == groups.size();
        return hits ? Optional.of(new PlotFault(at, end, kind, filled)) : Optional.empty();
    }

    boolean ends() {
        return end != Long.MAX_VALUE;
    }

    boolean overlaps(long from, long until) {
        return at <= until && end >= from;
    }

    PlotFault moved(LongUnaryOperator time) {
        return new PlotFault(time.applyAsLong(at), ends() ? time.applyAsLong(end) : end, kind, groups);
    }

    /** Returns it for a group whose n1, n2 and so on are these nodes; empty if it then hits nothing. */
    Optional<PlotFault> among(List<NodeId> nodes) {
        List<List<NodeId>> renamed = new ArrayList<>();
        for (List<NodeId> group : groups) {
            renamed.add(group.stream()
                    .filter(nodes::contains)
                    .map(node -> new NodeId(nodes.indexOf(node) + 1))
                    .sorted()
                    .toList());
        }
        return valid(at, end, kind, renamed);
    }

    /** Returns the fault with the names of its nodes in place of its selectors. */
    Fault named(NodeNaming names) {
        Iterator<NodeSelector> nodes = selectors(names).iterator();
        return switch (kind) {
            case Fault.Crash crash -> new Fault.Crash(nodes.next(), crash.torn(), crash.wipe());
            // A restart of all leaves running nodes alone, unlike one that names them.
            case Fault.Restart restart ->
                restart.nodes() instanceof NodeSelector.All ? restart : new Fault.Restart(nodes.next());
            case Fault.Partition any -> new Fault.Partition(selectors(names).toList());
            case Fault.Split any -> new Fault.Partition(selectors(names).toList());
            case Fault.Isolate any -> new Fault.Isolate(nodes.next());
            case Fault.OneWay any -> new Fault.OneWay(nodes.next(), nodes.next());
            case Fault.Pause any -> new Fault.Pause(nodes.next());
            case Fault.Slow slow -> new Fault.Slow(nodes.next(), slow.factor());
            case Fault.SlowDisk slow -> new Fault.SlowDisk(nodes.next(), slow.factor());
            case Fault.FullDisk any -> new Fault.FullDisk(nodes.next());
            case Fault.LyingDisk any -> new Fault.LyingDisk(nodes.next());
            case Fault.Corrupt any -> new Fault.Corrupt(nodes.next());
            case Fault.Clock clock -> new Fault.Clock(nodes.next(), clock.jumpNanos(), clock.driftPpm());
            case Fault.PartialPartition any -> kind;
            case Fault.Network any -> kind;
        };
    }

    private Stream<NodeSelector> selectors(NodeNaming names) {
        return groups.stream()
                .map(group ->
                        new NodeSelector.Named(group.stream().map(names::of).toList()));
    }
}
