package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Envelope;

/**
 * The faults of a stress schedule as a network that changes all the time. In each burst, one node times out or
 * gets requests, and what follows reaches only some nodes, for a few hops. All other messages are lost, or arrive in a
 * much later burst. Unlike {@link Rounds}, this needs no roles, and a node that has been replaced keeps getting requests.
 */
final class Bursts extends Generator {
    /** The most messages that are kept for later, for each node. */
    private static final int KEPT = 8;

    /** The hops of a burst that is not cut short. */
    private static final int ALL_HOPS = 8;

    // Percentages of bursts.
    private final int moved;
    private final int cutShort;
    private final int narrowed;
    private final int crashed;
    private final int recalled;

    /** The percentage of deliveries that leave a copy in flight. */
    private final int duplicated;

    /** The node of the latest burst, and the one that had its turn before that. */
    private int node;

    private int former;

    Bursts(Plan plan) {
        super(plan);
        moved = Mix.any(dice, 35, 55, 75);
        cutShort = Mix.any(dice, 10, 25, 50);
        narrowed = Mix.any(dice, 10, 35, 60);
        crashed = faults.contains(Fault.CRASH) ? Mix.any(dice, 3, 12, 35) : 0;
        recalled = Mix.any(dice, 0, 15, 40);
        duplicated = faults.contains(Fault.DUPLICATE) ? Mix.any(dice, 0, 5, 30) : 0;
        node = anyNode();
        former = anyNode();
    }

    @Override
    void run() {
        for (int left = Mix.any(dice, 20, 40, 60); left > 0; left--) {
            burst();
        }
    }

    private void burst() {
        boolean moves = chance(moved);
        if (moves) {
            int next = dice.below(2) == 0 ? former : anyNode();
            former = next == node ? former : node;
            node = next;
        }
        setAside();
        boolean isAsked = chance(moves ? 30 : 85);
        for (int count = isAsked ? Mix.any(dice, 1, 1, 1, 2, 3) : 0; count > 0; count--) {
            clients.actAt(node);
        }
        boolean timesOut = group.waiting() == driver.shelved();
        boolean[] audience = audience(timesOut ? narrowed / 4 : narrowed);
        // A node that is behind may need several attempts to be elected.
        for (int tries = moves && timesOut ? Mix.any(dice, 1, 3) : 1; tries > 0; tries--) {
            if (timesOut) {
                driver.fireUntilActive(node);
            }
            if (spread(audience, timesOut)) {
                break;
            }
        }
        if (chance(crashed)) {
            crash(audience);
        }
        if (faults.contains(Fault.CLOCK_JUMP) && dice.below(16) == 0) {
            troubles.jumpClock(node);
        }
    }

    /** Lets the new messages travel; returns false if they die out after a question and its answers. */
    private boolean spread(boolean[] first, boolean mayElect) {
        boolean[] audience = first;
        int hops = chance(cutShort) ? Mix.any(dice, 1, 1, 2, 3) + (mayElect ? dice.below(3) : 0) : ALL_HOPS;
        boolean recalls = chance(recalled);
        for (int hop = 0; hop < hops; hop++) {
            if (recalls && dice.below(2) == 0) {
                recall(dice.below(3) > 0 ? node : anyNode());
            }
            if (!hop(audience)) {
                return hop > 2;
            } else if (mayElect && hop == 1) {
                // It may have just been elected.
                if (dice.below(2) == 0) {
                    clients.actAt(node);
                }
                audience = chance(narrowed) ? audience(70) : audience;
            }
        }
        return true;
    }

    /** Returns the node and some others: a majority, all, or with this chance too few. */
    private boolean[] audience(int tooFewPercent) {
        int majority = group.size() / 2 + 1;
        int size = chance(tooFewPercent)
                ? Math.max(1, majority - Mix.any(dice, 1, 1, 2))
                : dice.below(6) == 0 ? group.size() : majority;
        if (size < group.size() && faults.contains(Fault.PARTITION)) {
            driver.count(Fault.PARTITION);
        }
        return Traffic.around(node, size, group.size(), dice);
    }

    /** Finishes most writes of the audience, and delivers the new messages among it; returns whether anything happened. */
    private boolean hop(boolean[] audience) {
        int before = driver.events.size();
        for (int each = 1; each <= group.size() && driver.hasSlowDisks(); each++) {
            boolean stalls = audience[each] && group.node(each).awaitsSync() && dice.below(5) == 0;
            if (stalls) {
                driver.count(Fault.SLOW_DISK);
            }
            int left = audience[each] && !stalls ? ALL_HOPS : 0;
            while (left > 0 && driver.perform(new Action.Sync(each))) {
                left--;
            }
        }
        int place = driver.shelved();
        for (int left = group.waiting() - place; left > 0 && place < group.waiting(); left--) {
            Envelope<?> message = group.messages().get(place);
            int to = message.to().number();
            if (to > group.size() || !audience[to] || !audience[message.from().number()] || !deliver(place)) {
                place++;
            }
        }
        return driver.events.size() > before;
    }

    /** Delivers some of the old messages for a node. */
    private void recall(int receiver) {
        int percent = Mix.any(dice, 30, 100);
        driver.release(receiver, place -> chance(percent) && deliver(place));
    }

    private boolean deliver(int place) {
        if (chance(duplicated)) {
            driver.inflict(Fault.DUPLICATE, group.meeting(Action.Fate.DUPLICATE, place));
        }
        return driver.deliver(place);
    }

    /** Keeps the messages in flight for later. If they are too many, some are lost or arrive now. */
    private void setAside() {
        int most = recalled == 0 ? 0 : KEPT * group.size();
        for (int left = group.waiting() - most; left > 0 && group.waiting() > 0; left--) {
            int place = dice.below(group.waiting());
            if (faults.contains(Fault.LOSS)) {
                driver.lose(place);
            } else if (group.waiting() > KEPT * group.size()) {
                driver.deliver(place);
            }
        }
        driver.shelve();
    }

    /** Restarts the node of the burst, the others that it has reached, or any one. */
    private void crash(boolean[] audience) {
        int form = dice.below(4);
        int one = form == 0 ? node : troubles.victim(anyNode());
        for (int each = 1; each <= group.size(); each++) {
            if (form < 2 ? each == one : audience[each] && each != node) {
                troubles.stop(each);
                driver.perform(new Action.Start(each));
            }
        }
    }
}
