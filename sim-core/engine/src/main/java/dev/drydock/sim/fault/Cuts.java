package dev.drydock.sim.fault;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.record.Disruption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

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
        List<NodeId> first = faults.select(others ? to : from, List.of(), random);
        List<NodeId> second = faults.select(others ? from : to, first, random);
        if (first.isEmpty() || second.isEmpty()) {
            faults.missed();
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
        return faults.cut("topology", shape.text(), List.of(), (from, to) -> {
            int sender = members.indexOf(from);
            int receiver = members.indexOf(to);
            return sender >= 0 && receiver >= 0 && !shape.connects(sender, receiver, members.size(), leader);
        });
    }
}
