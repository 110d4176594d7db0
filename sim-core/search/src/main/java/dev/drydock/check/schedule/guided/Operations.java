package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Envelope;
import java.util.ArrayList;
import java.util.List;

/**
 * Continues a schedule of a protocol in which a node carries out each request with a quorum of its own. An operation
 * hears only some nodes, and ends as soon as its client has an answer. The replies that it did not wait for arrive in the
 * middle of later operations, and what it has not yet sent to the others stays missing when a read asks them. A slow
 * disk finishes a write only when nothing else can happen, so an answer that does not wait for it comes before a crash.
 */
final class Operations extends Continuation {
    /** The most messages that one operation delivers. */
    private static final int MOST_STEPS_PER_NODE = 12;

    /** The percentage of deliveries that take a late reply, if there is one. */
    private final int late;

    Operations(Plan plan) {
        super(plan);
        late = Mix.any(dice, 0, 25, 25, 50);
    }

    /** Adds a few writes, mostly at one node, then reads at others, and so on. */
    @Override
    void run() {
        int events = length();
        int end = driver.events.size() + events;
        boolean crashes = mix.has(Fault.CRASH) && mix.troubled > 0;
        if (crashes && mix.has(Fault.SLOW_DISK)) {
            traffic.slowDisks();
        }
        for (int turn = 0; turn < events && driver.events.size() < end; turn++) {
            int writer = anyNode();
            for (int left = 1 + dice.below(3); left > 0; left--) {
                operate(dice.below(4) == 0 ? anyNode() : writer, false);
            }
            for (int node = 1; crashes && node <= group.size(); node++) {
                if (chance(mix.troubled)) {
                    troubles.crash(node);
                }
            }
            for (int left = 1 + dice.below(2); left > 0; left--) {
                operate(anyNode(), true);
            }
        }
    }

    private void operate(int node, boolean reads) {
        driver.perform(new Action.Start(node));
        boolean[] heard = traffic.majority(node);
        boolean[] reached = reads || dice.below(2) == 0 ? heard : traffic.everyone();
        driver.shelve();
        int served = served();
        if (reads) {
            clients.readLatest(node);
        } else {
            clients.write(node);
        }
        int steps = reads || dice.below(4) > 0 ? MOST_STEPS_PER_NODE * group.size() : dice.below(3 * group.size());
        for (int retries = 2; steps > 0 && served() == served; steps--) {
            int place = chance(late) ? lateReply(node) : -1;
            place = place < 0 ? next(node, heard, reached) : place;
            boolean delivered = place >= 0 && driver.deliver(place);
            if (!delivered && !finishesWrites(reached) && (retries-- == 0 || timers.fire(node) == 0)) {
                break;
            }
        }
        driver.look();
    }

    private int served() {
        return group.acknowledged() + group.answeredReads();
    }

    /** Returns the index of a shelved message that is for a node; -1 if none is. */
    private int lateReply(int node) {
        List<? extends Envelope<?>> messages = group.messages();
        List<Integer> places = new ArrayList<>();
        for (int place = 0; place < driver.shelved(); place++) {
            if (messages.get(place).to().number() == node) {
                places.add(place);
            }
        }
        return places.isEmpty() ? -1 : places.get(dice.below(places.size()));
    }

    /** Returns the index of the oldest message of this operation that can arrive; -1 if none can. */
    private int next(int node, boolean[] heard, boolean[] reached) {
        List<? extends Envelope<?>> messages = group.messages();
        for (int place = driver.shelved(); place < messages.size(); place++) {
            int to = messages.get(place).to().number();
            if (to <= group.size()
                    && reached[to]
                    && (to != node || heard[messages.get(place).from().number()])) {
                return place;
            }
        }
        return -1;
    }

    private boolean finishesWrites(boolean[] nodes) {
        boolean any = false;
        for (int node = 1; node <= group.size(); node++) {
            any |= nodes[node] && driver.perform(new Action.Sync(node));
        }
        return any;
    }
}
