package dev.drydock.check.explore;

import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Word;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Role;
import java.util.Arrays;

/**
 * Looks for a fair ending of a state that makes progress. All messages in flight are lost, and then nothing fails any
 * more: every later message arrives, every write finishes, timers fire in a quiet network, and a client keeps trying a
 * new write. A state with messages needs no ending of its own, because the states that they lead to have theirs.
 *
 * <p>This is the quick attempt, on numbered states and without clocks.
 */
final class Ending<S> {
    /** The write, by a client that the search does not have. */
    static final ClientRequest WRITE = new ClientRequest(new RequestId(1_000, 1), Word.write("last"));

    private static final int ROUNDS = 40;
    private static final int MAX_STEPS = 2_000;

    private final Nodes<S, ?> searched;
    private final Nodes<S, ?> nodes;
    private final int write;
    private final int[] group;
    private final int[] queue = new int[MAX_STEPS / 2];
    private int queued;
    private int steps;
    private boolean progressed;

    /** Takes states from the table of the search, and their steps from another. */
    Ending(Nodes<S, ?> searched, Nodes<S, ?> nodes, int size) {
        this.searched = searched;
        this.nodes = nodes;
        write = nodes.stimulus(new Stimulus.Request(WRITE)).id;
        group = new int[size];
    }

    /** Returns true if it finds an ending with progress for the nodes of a state. */
    boolean progresses(int[] numbers, int start) {
        Arrays.setAll(group, at -> nodes.adopt(searched.node(numbers[start + Moves.NODES + at])).id);
        queued = 0;
        steps = 0;
        progressed = false;
        Dice dice = new Dice(0);
        for (int round = 0; round < ROUNDS && goesOn(); round++) {
            settle();
            step(contact(round), write);
            settle();
            int first = dice.below(group.length);
            for (int place = 0; place < group.length && goesOn(); place++) {
                int at = (first + place) % group.length;
                Stimulus[] timeouts = nodes.node(group[at]).timeouts;
                if (timeouts.length > 0) {
                    step(at, timeouts[dice.below(timeouts.length)].id);
                    break;
                }
            }
        }
        return progressed;
    }

    private boolean goesOn() {
        return !progressed && steps < MAX_STEPS;
    }

    /** Returns the index of a node that claims to lead, if there is one; each in turn. */
    private int contact(int round) {
        for (int place = 0; place < group.length; place++) {
            int at = (round + place) % group.length;
            if (nodes.node(group[at]).value.role() == Role.LEADER) {
                return at;
            }
        }
        return round % group.length;
    }

    private void settle() {
        for (int delivered = 0; goesOn(); delivered++) {
            for (int at = 0; at < group.length; at++) {
                while (nodes.node(group[at]).awaitsSync && goesOn()) {
                    step(at, nodes.sync.id);
                }
            }
            if (delivered == queued) {
                break;
            }
            step(nodes.stimulus(queue[delivered]).to - 1, queue[delivered]);
        }
        queued = 0;
    }

    private void step(int at, int stimulus) {
        if (!goesOn()) {
            return;
        }
        Transition<S> step = nodes.step(nodes.node(group[at]), stimulus);
        group[at] = step.to;
        progressed = step.does(Transition.PROGRESSES);
        steps++;
        if (step.thrown != null || queued + step.sent.length > queue.length) {
            steps = MAX_STEPS;
            return;
        }
        System.arraycopy(step.sent, 0, queue, queued, step.sent.length);
        queued += step.sent.length;
    }
}
