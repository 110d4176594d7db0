package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Event;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.hash.Shuffle;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * A generator that leads a group through phases, such as an election among some members, towards a situation that chance
 * rarely produces. A phase is only an attempt: if the protocol does not go along, the schedule is still a legal one.
 */
abstract class Phases extends Generator {
    /** The most deliveries and writes in one phase, for each node. */
    private static final int MOST_STEPS = 200;

    /** A candidate may need one timeout to learn the term, and another to win. */
    private static final int ATTEMPTS = 2;

    final List<Integer> members;
    final int majority;

    Phases(Plan plan) {
        super(plan);
        members = driver.nodes().subList(0, plan.limits().members());
        majority = members.size() / 2 + 1;
    }

    /** Whether the search allows a fault. A strategy causes those that it is about in every schedule. */
    final boolean allows(Fault fault) {
        return plan.limits().faults().contains(fault);
    }

    final void slowDisks() {
        if (allows(Fault.SLOW_DISK) && !driver.hasSlowDisks()) {
            driver.inflict(Fault.SLOW_DISK, new Action.SlowDisks());
        }
    }

    /** Returns the other members, in random order. */
    final List<Integer> others(List<Integer> nodes) {
        return Shuffle.of(members.stream().filter(node -> !nodes.contains(node)).toList(), dice::below);
    }

    /** Returns up to this number of members: the first choice, then the second, then any. */
    final List<Integer> pick(int count, List<Integer> first, List<Integer> second) {
        return Stream.of(first, second, others(first))
                .flatMap(List::stream)
                .distinct()
                .limit(count)
                .toList();
    }

    /** Returns a bare majority with as few of these members as possible. */
    final List<Integer> majorityWithout(List<Integer> nodes) {
        return pick(majority, others(nodes), List.of());
    }

    /**
     * Lets one voter after the other time out until it leads. What it sends as leader is still in flight.
     *
     * @return the winner, or else the first voter
     */
    final int elect(List<Integer> voters) {
        for (int candidate : voters) {
            if (wins(candidate, voters)) {
                return candidate;
            } else if (candidate == voters.getFirst()) {
                // Voters may refuse a candidate until they miss the old leader themselves.
                voters.stream().skip(1).forEach(driver::fireUntilActive);
                flow(voters::contains, (from, to) -> false, () -> false);
                cutOff();
                if (wins(candidate, voters)) {
                    return candidate;
                }
            }
        }
        return voters.getFirst();
    }

    private boolean wins(int candidate, List<Integer> voters) {
        for (int attempt = 0; attempt < ATTEMPTS && group.isUp(candidate); attempt++) {
            driver.fireUntilActive(candidate);
            stepped();
            if (reportsRoles()) {
                flow(voters::contains, among(voters), () -> did(Observer.ELECTED));
                if (group.node(candidate).leads().isPresent()) {
                    return true;
                }
            } else {
                flow(voters::contains, (from, to) -> from == candidate && voters.contains(to), () -> false);
                flow(voters::contains, (from, to) -> to == candidate && voters.contains(from), () -> false);
                clients.readLatest(candidate);
                if (!did(Observer.REDIRECTED)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean reportsRoles() {
        return members.stream()
                .map(driver.observer::node)
                .anyMatch(node -> node.term > 0 || node.role != Role.FOLLOWER);
    }

    /** Whether the latest event caused any of these bits of {@link Observer#news}. */
    final boolean did(int news) {
        return (driver.observer.news() & news) != 0;
    }

    /** Sends a node writes of the first key, so that one read shows whether the latest was lost. */
    final void write(int node, int count) {
        for (int left = count; left > 0 && clients.ask(node, clients.newWrite()); left--) {
            boolean waitsForTimer = left == 1 && !did(Observer.SENT | Observer.REDIRECTED);
            stepped();
            if (waitsForTimer) {
                beat(node);
            }
        }
    }

    /** Lets a leader serve a read, and then a write, with these nodes. */
    final void serve(int leader, List<Integer> nodes) {
        settle(nodes);
        clients.readLatest(leader);
        write(leader, 1);
        settle(nodes);
    }

    /** Fires the next timer of a leader, which is usually its heartbeat. */
    final void beat(int leader) {
        driver.nextTimeout(node -> node == leader).ifPresent(next -> driver.fire(leader, next.timer()));
    }

    /** Finishes the writes of these nodes, and delivers the messages among them. */
    final void settle(List<Integer> nodes) {
        flow(nodes::contains, among(nodes), () -> false);
    }

    static BiPredicate<Integer, Integer> among(List<Integer> nodes) {
        return (from, to) -> nodes.contains(from) && nodes.contains(to);
    }

    /** Finishes writes and delivers messages, until none is left or a condition holds after a step. */
    final void flow(IntPredicate disks, BiPredicate<Integer, Integer> links, BooleanSupplier isOver) {
        int left = MOST_STEPS * group.size();
        while (left-- > 0 && driver.advance(disks, links)) {
            boolean over = isOver.getAsBoolean();
            stepped();
            if (over) {
                return;
            }
        }
    }

    /** Is called after the steps of elections, writes and flows. */
    void stepped() {}

    /** Loses the messages that are not held yet, or holds them too if none may be lost. */
    final void cutOff() {
        if (driver.shelved() == 0 && allows(Fault.LOSS)) {
            driver.inflict(Fault.LOSS, new Event.DropAll());
        } else {
            hold(node -> false);
        }
    }

    /** Like {@link #cutOff}, but keeps the messages for some receivers. Later ones overtake them, if channels allow it. */
    final void hold(IntPredicate receivers) {
        List<? extends Envelope<?>> messages = group.messages();
        for (int place = messages.size() - 1; place >= driver.shelved() && allows(Fault.LOSS); place--) {
            if (!receivers.test(messages.get(place).to().number())) {
                driver.lose(place);
            }
        }
        if (!group.channels().ordered()) {
            driver.shelve();
        }
    }

    final void restart(int node) {
        if (allows(Fault.CRASH)) {
            troubles.stop(node);
            driver.perform(new Action.Start(node));
        }
    }
}
