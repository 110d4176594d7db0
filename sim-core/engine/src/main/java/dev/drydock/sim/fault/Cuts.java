package dev.drydock.sim.fault;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.hash.Shuffle;
import dev.drydock.record.Disruption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out which links each kind of partition cuts. Each method cuts them, and returns what restores them. */
final class Cuts {
    private Cuts() {}

    /** Cuts the links between groups. Nodes that no group names form one more group. */
    static Runnable partition(List<NodeSelector> groups, ActiveFaults faults, Randomness random) {
        List<NodeId> taken = new ArrayList<>();
        List<List<NodeId>> apart = new ArrayList<>();
        for (NodeSelector selector : groups) {
            apart.add(faults.select(selector, taken, random));
            taken.addAll(apart.getLast());
        }
        apart.add(faults.select(new NodeSelector.All(), taken, random));
        apart.removeIf(List::isEmpty);
        return faults.cut(
                Disruption.PARTITION,
                apart.stream().map(faults::names).collect(Collectors.joining(" | ")),
                apart,
                (from, to) -> apart.stream().noneMatch(group -> group.contains(from) && group.contains(to)));
    }

    /** Cuts the nodes, in a random order, into a shape. */
    static Runnable split(SplitShape shape, ActiveFaults faults, Randomness random) {
        List<NodeId> order = Shuffle.of(faults.group().nodes(), random::nextInt);
        if (shape == SplitShape.MAJORITIES_RING && order.size() > 2) {
            return ring(order, faults, random);
        }
        // A leader that keeps some followers but loses its majority shows many bugs, and a test has few partitions.
        if (shape == SplitShape.MAJORITY) {
            faults.group()
                    .presumedLeader()
                    .filter(any -> random.nextInt(4) > 0)
                    .ifPresent(leader -> Collections.swap(order, 0, order.indexOf(leader)));
        }
        int few = switch (shape) {
            case ONE, MAJORITIES_RING -> 1;
            case MINORITY_THIRD -> (order.size() - 1) / 3;
            case MAJORITY -> order.size() / 2;
        };
        return partition(List.of(named(order.stream().limit(Math.max(1, few)), faults)), faults, random);
    }

    /** Lets each node hear only its nearest neighbours. As in Jepsen, only a ring of three has links that work in one direction. */
    private static Runnable ring(List<NodeId> order, ActiveFaults faults, Randomness random) {
        int count = order.size();
        int reach = (count / 2 + 1) / 2;
        BiPredicate<NodeId, NodeId> isCut = (from, to) -> {
            int ahead = Math.floorMod(order.indexOf(to) - order.indexOf(from), count);
            return ahead > reach && (count == 3 || count - ahead > reach);
        };
        // The selections let a story repeat the ring.
        for (NodeId to : order) {
            faults.select(named(order.stream().filter(from -> isCut.test(from, to)), faults), random);
            faults.select(named(Stream.of(to), faults), random);
        }
        return faults.cut("ring of majorities", faults.names(order), List.of(), isCut);
    }

    private static NodeSelector named(Stream<NodeId> nodes, ActiveFaults faults) {
        return new NodeSelector.Named(nodes.sorted().map(faults.group()::name).toList());
    }

    /** Cuts all links of these nodes. */
    static Runnable isolate(List<NodeId> nodes, ActiveFaults faults) {
        return faults.cut(
                Disruption.ISOLATE,
                faults.names(nodes),
                List.of(nodes),
                (from, to) -> nodes.contains(from) || nodes.contains(to));
    }

    /** Cuts links in one direction. If the senders are "others", the receivers are selected first. */
    static Runnable oneWay(NodeSelector from, NodeSelector to, ActiveFaults faults, Randomness random) {
        boolean others = from instanceof NodeSelector.Others;
        int misses = faults.misses();
        List<NodeId> first = faults.select(others ? to : from, random);
        List<NodeId> second = faults.select(others ? from : to, first, random);
        if (first.isEmpty() || second.isEmpty()) {
            if (faults.misses() == misses) {
                faults.missed();
            }
            return ActiveFaults.NOTHING;
        }
        List<NodeId> senders = others ? second : first;
        List<NodeId> receivers = others ? first : second;
        return faults.cut(
                "cut",
                faults.names(senders) + " > " + faults.names(receivers),
                List.of(senders, receivers),
                (sender, receiver) -> senders.contains(sender) && receivers.contains(receiver));
    }

    /** Cuts the links between members that a topology does not have. */
    static Runnable topology(Partial shape, ActiveFaults faults) {
        NodeMeans group = faults.group();
        List<NodeId> members = group.nodes().stream().filter(group::isMember).toList();
        int leader = group.leader().map(members::indexOf).orElse(-1);
        if (shape == Partial.ISOLATED_LEADER && leader < 0) {
            faults.missed();
        }
        return faults.cut("topology", shape.text(), List.of(), (from, to) -> {
            int sender = members.indexOf(from);
            int receiver = members.indexOf(to);
            return sender >= 0 && receiver >= 0 && !shape.connects(sender, receiver, members.size(), leader);
        });
    }
}
