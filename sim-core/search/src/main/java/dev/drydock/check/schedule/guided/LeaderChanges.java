package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/**
 * A schedule of a few short rounds. In each, one node takes the lead, if the protocol has leaders, and gets some writes
 * that reach only a part of the group. Former leaders come back, and what was sent to them arrives rounds later. Random
 * events hardly ever line up like this, yet it is the shape of Figure 8 of the Raft paper, of a forgotten vote and of a reply
 * that is taken for one of a later term.
 */
final class LeaderChanges extends Phases {
    private static final int ATTEMPTS = 4;

    private final List<Integer> leaders = new ArrayList<>();

    /** The last leader, and the nodes that its writes have reached. */
    private List<Integer> reached = List.of();

    /** The node whose answer has ended the last election. */
    private int decider;

    private int lastSender = 1;

    LeaderChanges(Plan plan) {
        super(plan);
    }

    @Override
    void run() {
        if (dice.onceIn(16)) {
            cutOffLeader();
            return;
        }
        for (int left = 4 + dice.below(3); left > 0; left--) {
            round();
        }
    }

    /** Lets the others go on without a leader that may not notice, and then asks every node for a read. */
    private void cutOffLeader() {
        int leader = elect(others(List.of()));
        serve(leader, members);
        List<Integer> rest = others(List.of(leader));
        if (!rest.isEmpty()) {
            serve(elect(rest), rest);
        }
        cutOff();
        members.forEach(clients::readLatest);
    }

    private void round() {
        if (!leaders.isEmpty() && dice.onceIn(3)) {
            restart(dice.onceIn(2) ? anyNode() : decider);
        }
        hold(any -> true);
        int leader = nextLeader();
        campaign(leader);
        decider = lastSender;
        int writes = dice.onceIn(5) ? 0 : leaders.isEmpty() ? 1 + dice.below(4) : dice.onceIn(4) ? 2 : 1;
        for (int write = 0; write < writes; write++) {
            clients.ask(leader, clients.newWrite());
        }
        if (dice.onceIn(6)) {
            clients.ask(leader, Word.read());
        }
        reached = audience(leader);
        boolean answers = !dice.onceIn(leaders.isEmpty() ? 2 : 4);
        exchange(
                (from, to) -> reached.contains(from) && reached.contains(to) && (answers || to != leader), () -> false);
        if (!dice.onceIn(4)) {
            driver.release(leader, driver::deliver);
        }
        if (!leaders.isEmpty() && dice.onceIn(2)) {
            clients.ask(dice.onceIn(3) ? anyNode() : leaders.getLast(), Word.read());
        }
        leaders.add(leader);
    }

    private int nextLeader() {
        List<Integer> others = others(reached);
        if (leaders.size() > 1 && !dice.onceIn(leaders.size() == 2 ? 4 : 2)) {
            return leaders.get(leaders.size() - 2);
        }
        return others.isEmpty() || dice.onceIn(6) ? anyNode() : others.getFirst();
    }

    /** Lets the timers of a node fire, and stops delivering as soon as it leads. */
    private void campaign(int node) {
        Optional<Long> before = group.node(node).leads();
        if (before.isPresent() && dice.onceIn(4)) {
            return; // It may not know yet that it is deposed.
        }
        BooleanSupplier elected = () -> group.node(node).leads().isPresent()
                && !group.node(node).leads().equals(before);
        for (int attempt = 0; attempt < ATTEMPTS && !elected.getAsBoolean(); attempt++) {
            List<Integer> voters = attempt == 0 && !dice.onceIn(3) ? with(node, members.size() / 2) : members;
            if (attempt == ATTEMPTS - 1) {
                // Followers may ignore candidates until their own timers have fired.
                voters.stream().filter(other -> other != node).forEach(other -> driver.fireNext(any -> any == other));
                hold(any -> true);
            }
            driver.fireNext(any -> any == node);
            exchange(
                    (from, to) -> voters.contains(from) && voters.contains(to) && (from == node || to == node),
                    elected);
            if (before.isPresent() && group.node(node).leads().equals(before) && voters.size() == members.size()) {
                return;
            }
        }
    }

    /** Returns a leader and those who hear it: mostly one node less than a majority, or just a majority. */
    private List<Integer> audience(int leader) {
        int half = members.size() / 2;
        List<Integer> nodes =
                with(leader, dice.onceIn(2) ? half - 1 : dice.onceIn(3) ? dice.below(members.size()) : half);
        if (nodes.size() > 1 && !leaders.isEmpty() && !nodes.contains(leaders.getLast()) && dice.onceIn(2)) {
            nodes.set(1, leaders.getLast());
        }
        return nodes;
    }

    /** Returns a node and this number of others. */
    private List<Integer> with(int node, int others) {
        return new ArrayList<>(pick(1 + Math.max(0, others), List.of(node), List.of()));
    }

    /** Delivers the messages of this round on some links, until there are none or something has happened. */
    private void exchange(BiPredicate<Integer, Integer> links, BooleanSupplier done) {
        flow(
                any -> true,
                (from, to) -> {
                    boolean passes = links.test(from, to);
                    lastSender = passes ? from : lastSender;
                    return passes;
                },
                done);
    }
}
