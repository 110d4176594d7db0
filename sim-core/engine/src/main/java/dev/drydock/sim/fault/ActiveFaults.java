package dev.drydock.sim.fault;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.record.Disruption;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.fault.NodeMeans.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** The faults in effect in a group. Combines those that overlap, and reports the start and the end of each. */
public final class ActiveFaults {
    /** The remark in a timeline about a fault that found no node. It has no mark, so stored runs need this text to stay. */
    public static final String NO_VICTIM = "a fault found no node to hit";

    /** Undoes a fault that had no effect or is permanent. */
    static final Runnable NOTHING = () -> {};

    final Stops stops;

    private final NodeMeans group;
    private final FaultObserver observer;
    private final Selection selection;
    private final List<Damaged> damages = new ArrayList<>();
    private final List<BiPredicate<NodeId, NodeId>> cuts = new ArrayList<>();
    private final SortedMap<NodeId, SortedSet<NodeId>> unreachable = new TreeMap<>();
    private final List<Fault.Network> impairments = new ArrayList<>();
    private int misses;

    /** The nodes that selectors have matched; null unless they are noted. */
    private List<List<NodeId>> selected;

    /** The changes that are put off, by what they set; null unless one fault is replacing another. */
    private Map<Object, Runnable> gathered;

    private static final class Damaged {
        private final NodeId node;
        private final Damage damage;
        private final double amount;

        Damaged(NodeId node, Damage damage, double amount) {
            this.node = node;
            this.damage = damage;
            this.amount = amount;
        }
    }

    /** Starts without faults. */
    public ActiveFaults(NodeMeans group, FaultObserver observer) {
        this.group = group;
        this.observer = observer;
        this.selection = new Selection(group);
        this.stops = new Stops(group);
        group.nodes().forEach(node -> unreachable.put(node, new TreeSet<>()));
    }

    /** Returns the number of faults that found no node to hit. */
    public int misses() {
        return misses;
    }

    /** Returns the nodes, with the means to damage them. */
    NodeMeans group() {
        return group;
    }

    /** Returns the nodes that a selector matches at the moment; reports if there are none. */
    List<NodeId> select(NodeSelector selector, Randomness random) {
        return select(selector, List.of(), random);
    }

    /** Like the other method, but leaves out the nodes that are already taken. */
    List<NodeId> select(NodeSelector selector, List<NodeId> taken, Randomness random) {
        List<NodeId> matched = selection.of(selector, random);
        if (matched.isEmpty()) {
            missed();
        }
        List<NodeId> nodes = taken.isEmpty()
                ? matched
                : matched.stream().filter(node -> !taken.contains(node)).toList();
        if (selected != null) {
            selected.add(nodes);
        }
        return nodes;
    }

    /** Returns the nodes that selectors have matched since the last call; none at the first. */
    List<List<NodeId>> takeSelected() {
        List<List<NodeId>> taken = selected == null ? List.of() : selected;
        selected = new ArrayList<>();
        return taken;
    }

    /** Returns the nodes whose state matches. */
    List<NodeId> matching(List<NodeId> nodes, Predicate<State> state) {
        return nodes.stream().filter(node -> state.test(group.state(node))).toList();
    }

    /** Reports a fault that found no node to hit. */
    void missed() {
        misses++;
        observer.remarked(NO_VICTIM);
    }

    /** Traces a fault that the nodes themselves report to the timeline. */
    void trace(What what, String text, List<NodeId> nodes) {
        if (!nodes.isEmpty()) {
            observer.traced(what, text + " " + names(nodes));
        }
    }

    /** Reports the start of a fault. Returns what undoes the fault and reports its end. */
    Runnable began(String kind, List<NodeId> nodes, Runnable undo) {
        return began(kind + " " + names(nodes), disruption(kind, List.of(nodes)), false, undo);
    }

    /** Like the other method, for a fault with a description of its own. */
    Runnable began(String what, Disruption disruption, boolean cuts, Runnable undo) {
        Runnable over = observer.began(what, disruption, cuts);
        return () -> {
            undo.run();
            over.run();
        };
    }

    /** Runs an action that begins and ends faults. Slowdowns and links get only the net change, not both faults for a moment. */
    void asOneChange(Runnable action) {
        gathered = new LinkedHashMap<>();
        action.run();
        applyGathered();
        gathered = null;
    }

    /** Thaws nodes. They act at once, so they must find the faults that have begun. */
    void resume(List<NodeId> nodes) {
        if (gathered != null && !nodes.isEmpty()) {
            applyGathered();
        }
        group.resume(nodes);
    }

    private void applyGathered() {
        gathered.values().forEach(Runnable::run);
        gathered.clear();
    }

    private void change(Object subject, Runnable change) {
        if (gathered == null) {
            change.run();
        } else {
            gathered.put(subject, change);
        }
    }

    /** Adds damage to nodes; each has the combined damage of all faults. Returns what undoes it. */
    Runnable damage(List<NodeId> nodes, Damage damage, double amount) {
        if (!damage.lasts()) {
            applyDamage(nodes, damage, node -> amount);
            return NOTHING;
        }
        List<Damaged> added =
                nodes.stream().map(node -> new Damaged(node, damage, amount)).toList();
        damages.addAll(added);
        updateDamage(nodes, damage);
        return () -> {
            damages.removeAll(added);
            updateDamage(nodes, damage);
        };
    }

    /** Other damage than slowdowns does not multiply, and what ends it relies on its being gone. */
    private void updateDamage(List<NodeId> nodes, Damage damage) {
        Runnable update = () -> applyDamage(nodes, damage, node -> together(node, damage));
        if (damage == Damage.SLOW_PROCESSOR || damage == Damage.SLOW_DISK) {
            change(List.of(damage, nodes), update);
        } else {
            update.run();
        }
    }

    /** Slows nodes by a factor and reports that. Returns what undoes it. */
    Runnable slow(String what, List<NodeId> nodes, Damage damage, double factor) {
        return began(
                String.format(Locale.ROOT, "%s %s (%.3g times)", what, names(nodes), factor),
                disruption(what, List.of(nodes)),
                false,
                damage(nodes, damage, factor));
    }

    private void applyDamage(List<NodeId> nodes, Damage damage, ToDoubleFunction<NodeId> amount) {
        SortedMap<NodeId, Double> amounts = new TreeMap<>();
        nodes.forEach(node -> amounts.put(node, amount.applyAsDouble(node)));
        group.damage(damage, amounts);
    }

    /** Returns the combined damage of one kind that a node has. */
    double together(NodeId node, Damage damage) {
        double amount = damage.none;
        for (Damaged each : damages) {
            if (each.damage == damage && each.node.equals(node)) {
                amount = damage.together.applyAsDouble(amount, each.amount);
            }
        }
        return amount;
    }

    /** Cuts the links that match, given as sender and receiver, and reports that. Returns what undoes it. */
    Runnable cut(String kind, String where, List<List<NodeId>> sides, BiPredicate<NodeId, NodeId> links) {
        cuts.add(links);
        change("cuts", this::applyCuts);
        return began(kind + " " + where, disruption(kind, sides), true, () -> {
            cuts.remove(links);
            change("cuts", this::applyCuts);
        });
    }

    private void applyCuts() {
        SortedMap<NodeId, SortedSet<NodeId>> changed = new TreeMap<>();
        for (NodeId from : group.nodes()) {
            SortedSet<NodeId> cut = new TreeSet<>();
            for (BiPredicate<NodeId, NodeId> links : cuts) {
                for (NodeId to : group.nodes()) {
                    if (!to.equals(from) && links.test(from, to)) {
                        cut.add(to);
                    }
                }
            }
            if (!cut.equals(unreachable.put(from, cut))) {
                changed.put(from, cut);
            }
        }
        group.cut(changed);
    }

    /** Degrades the whole network. Returns what undoes it. */
    Runnable impair(Fault.Network worse) {
        impairments.add(worse);
        change("network", this::applyImpairments);
        return () -> {
            impairments.remove(worse);
            change("network", this::applyImpairments);
        };
    }

    private void applyImpairments() {
        double passes = 1;
        double single = 1;
        double inOrder = 1;
        double slower = 1;
        for (Fault.Network each : impairments) {
            passes *= 1 - each.loss();
            single *= 1 - each.duplicate();
            inOrder *= 1 - each.reorder();
            slower *= each.slower();
        }
        group.impair(new Fault.Network(1 - passes, 1 - single, 1 - inOrder, Math.min(slower, Fault.SLOWEST)));
    }

    private Disruption disruption(String kind, List<List<NodeId>> sides) {
        return Disruption.ofNodes(kind, sides.stream().map(this::nameEach).toList());
    }

    /** Returns the names of nodes, such as {@code n1 n3}. */
    String names(List<NodeId> nodes) {
        return String.join(" ", nameEach(nodes));
    }

    private List<String> nameEach(List<NodeId> nodes) {
        List<String> names = new ArrayList<>();
        for (NodeId node : nodes) {
            names.add(group.name(node));
        }
        return List.copyOf(names);
    }
}
