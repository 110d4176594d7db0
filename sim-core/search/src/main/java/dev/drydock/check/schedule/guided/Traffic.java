package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Group;
import java.util.Arrays;
import java.util.List;

/**
 * Moves the messages and writes of a schedule, in bursts. A partition only holds messages back, and whether they are lost
 * is decided later, so a story needs no commands for links.
 */
final class Traffic {
    private static final int LONGEST_BURST = 60;

    /** With more messages in flight than this, they are lost, so that the old ones do not crowd out all else. */
    private static final int CROWD = 60;

    private final Driver<?, ?> driver;
    private final Group<?, ?> group;
    private final Mix mix;
    private final Dice dice;
    private final int[] places = new int[2 * CROWD];

    /** By the number of a node, its side of the partition. */
    private boolean[] side;

    /** Whether messages still pass from the side {@code true} to the other. */
    private boolean oneWay;

    /** The node whose disk finishes no write; 0 for none. */
    private int stalled;

    /** The only node whose messages are delivered; 0 for all. */
    private int speaker;

    Traffic(Driver<?, ?> driver, Mix mix) {
        this.driver = driver;
        this.group = driver.group;
        this.mix = mix;
        this.dice = driver.dice;
        side = new boolean[group.size() + 1];
    }

    /** Ends the partition, or replaces it with one in which a node is alone or has a few others on its side. */
    void partition(int node) {
        boolean mends = dice.below(4) == 0;
        side = mends ? new boolean[side.length] : around(node, 1 + dice.below(group.size() / 2 + 1));
        oneWay = dice.below(5) == 0;
        if (!mends) {
            driver.count(Fault.PARTITION);
        }
    }

    /** Makes all disks slow, and stalls that of this node or ends the stall. */
    void stall(int node) {
        slowDisks();
        stalled = stalled == node ? 0 : node;
        driver.count(Fault.SLOW_DISK);
    }

    void slowDisks() {
        if (!driver.hasSlowDisks()) {
            driver.perform(new Action.SlowDisks());
        }
    }

    void unstall() {
        stalled = 0;
    }

    /** Returns the set of all nodes. */
    boolean[] everyone() {
        boolean[] all = new boolean[side.length];
        Arrays.fill(all, true);
        return all;
    }

    /** Returns a set of this size, of a node and random others. */
    boolean[] around(int node, int size) {
        return around(node, size, group.size(), dice);
    }

    /** Returns such a set in a group with this number of nodes. */
    static boolean[] around(int node, int size, int nodes, Dice dice) {
        boolean[] chosen = new boolean[nodes + 1];
        chosen[node] = true;
        for (int left = Math.min(size, nodes) - 1; left > 0; ) {
            int other = 1 + dice.below(nodes);
            left -= chosen[other] ? 0 : 1;
            chosen[other] = true;
        }
        return chosen;
    }

    /**
     * Delivers messages and finishes writes, among all nodes or a few around this one. Returns true if it stopped at one of
     * the {@linkplain Mix#triggers triggers}.
     */
    boolean flow(int node) {
        if (group.waiting() > CROWD && mix.has(Fault.LOSS)) {
            loseAll();
        }
        boolean[] among = dice.below(100) < mix.narrowed
                ? around(node, dice.below(3) == 0 ? 2 : group.size() / 2 + 1)
                : everyone();
        int burst = dice.below(2) == 0 ? LONGEST_BURST : 1 + dice.below(3 * group.size());
        for (; burst > 0 && advance(among); burst--) {
            if ((driver.observer.news() & mix.triggers) != 0 && dice.below(100) < mix.triggered) {
                return true;
            }
        }
        return false;
    }

    /** Delivers messages and finishes writes among all nodes but one. */
    void bypass(int node) {
        boolean[] among = everyone();
        among[node] = false;
        settle(among);
    }

    /** Delivers messages and finishes writes among these nodes. */
    void settle(boolean[] among) {
        int left = LONGEST_BURST;
        while (left > 0 && advance(among)) {
            left--;
        }
    }

    /** Delivers what a node has sent to these others, but none of their replies. */
    void announce(int node, boolean[] among) {
        speaker = node;
        settle(among);
        speaker = 0;
    }

    /** Loses the messages in flight, or keeps them out of all traffic until they are {@linkplain #release released}. */
    void setAside() {
        if (mix.has(Fault.LOSS) && (group.waiting() > CROWD || dice.below(100) >= mix.shelving)) {
            loseAll();
        }
        driver.shelve();
    }

    /** Delivers some of the messages for a node that were set aside; returns whether there were any. */
    boolean release(int node) {
        int before = driver.events.size();
        driver.release(node, place -> group.isUp(node) && dice.below(4) > 0 && driver.deliver(place));
        return driver.events.size() > before;
    }

    /** Returns a random majority with this node in it. */
    boolean[] majority(int node) {
        return around(node, group.size() / 2 + 1);
    }

    /** Delivers messages and finishes writes among these nodes, until one is elected; returns whether one was. */
    boolean elect(boolean[] among) {
        for (int left = LONGEST_BURST; left > 0 && advance(among); left--) {
            if ((driver.observer.news() & Observer.ELECTED) != 0) {
                return true;
            }
        }
        return false;
    }

    private boolean advance(boolean[] among) {
        List<? extends Envelope<?>> messages = group.messages();
        int count = 0;
        for (int place = driver.shelved(); place < messages.size() && count < places.length; place++) {
            int from = messages.get(place).from().number();
            int to = messages.get(place).to().number();
            if (to <= group.size()
                    && (speaker == 0 ? among[from] : from == speaker)
                    && among[to]
                    && (side[from] == side[to] || (oneWay && side[from]))
                    && group.isUp(to)) {
                places[count++] = place;
            }
        }
        int writer =
                driver.hasSlowDisks() ? driver.writerFrom(driver.anyNode(), node -> among[node] && node != stalled) : 0;
        if (writer > 0 && (count == 0 || dice.below(3) > 0)) {
            return driver.perform(new Action.Sync(writer));
        }
        if (count == 0) {
            return false;
        }
        int place = places[dice.below(100) < mix.reordered ? dice.below(count) : 0];
        if (dice.below(100) < mix.duplicated) {
            driver.inflict(Fault.DUPLICATE, group.meeting(Action.Fate.DUPLICATE, place));
            if (dice.below(2) == 0
                    && group.waiting() > messages.size()
                    && !group.channels().ordered()) {
                driver.deliver(messages.size());
            }
        }
        return driver.deliver(place);
    }

    /** Loses one message or all. */
    void lose() {
        if (dice.below(3) == 0) {
            strike(Fault.LOSS, Action.Fate.LOSE);
        } else {
            loseAll();
        }
    }

    void loseAll() {
        int lost = group.waiting();
        if (lost > 0 && driver.perform(new Event.DropAll())) {
            driver.faults.merge(Fault.LOSS, (long) lost, Long::sum);
        }
    }

    void duplicate() {
        strike(Fault.DUPLICATE, Action.Fate.DUPLICATE);
    }

    private void strike(Fault fault, Action.Fate fate) {
        if (group.waiting() > 0) {
            driver.inflict(fault, group.meeting(fate, dice.below(group.waiting())));
        }
    }
}
