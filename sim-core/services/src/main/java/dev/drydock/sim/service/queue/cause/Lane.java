package dev.drydock.sim.service.queue.cause;

import dev.drydock.sim.Simulation;

/**
 * Messages that wait behind each other, in a partition or a whole queue, and by how much they are behind for each reason. Time that
 * their consumers lose delays all later messages alike, until those have caught up: the delay is never more than a message has waited.
 */
public final class Lane {
    private final Simulation simulation;
    /** Nanoseconds by reason; null until any are lost. */
    private double[] delays;

    private double total;
    /** Why it stands still; null while it moves. */
    private Reason stall;

    private long since;
    private long lastLoss;
    private long lastStart;
    private long lastWait;

    public Lane(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Notes that it stands still from now on; with null, that it moves. */
    public void stall(Reason why) {
        update();
        stall = why;
    }

    /** Charges its present stall to another reason, from its beginning. */
    public void reinterpret(Reason from, Reason to) {
        stall = stall == from ? to : stall;
    }

    /** Adds time that its consumer has lost, unless it stands still anyway. */
    public void lose(Reason why, double nanos) {
        if (stall == null) {
            add(why, nanos);
        }
    }

    private void add(Reason why, double nanos) {
        if (nanos > 0) {
            if (delays == null) {
                delays = new double[Reason.COUNT];
            }
            delays[why.number()] += nanos;
            total += nanos;
            lastLoss = simulation.now();
        }
    }

    private void update() {
        if (stall != null) {
            add(stall, (double) (simulation.now() - since));
        }
        since = simulation.now();
    }

    /**
     * Notes that a message has reached its front for the first time.
     *
     * @param preloaded true if it belongs to the initial backlog, to which the rest of its wait is then due
     */
    void serves(long published, long waited, boolean preloaded) {
        update();
        if (total > 0) {
            keep(published > lastStart && published > lastLoss ? 0 : (double) waited);
        }
        if (preloaded) {
            add(Reason.BACKLOG, (double) waited - total);
        }
        lastStart = since;
        lastWait = waited;
    }

    private void keep(double most) {
        if (total > most) {
            double share = most / total;
            for (int at = 0; at < delays.length; at++) {
                delays[at] *= share;
            }
            total = most;
        }
    }

    /** Copies the delays, and returns their sum. If that is 0, nothing is copied. */
    double copyTo(double[] copy) {
        if (total > 0) {
            System.arraycopy(delays, 0, copy, 0, delays.length);
        }
        return total;
    }

    /**
     * Notes that a waiting message is dropped, and returns why it waited; null if mostly behind other messages.
     *
     * @param saved the time that the lane no longer needs for it
     */
    Reason drops(double saved) {
        update();
        Reason why = stall != null ? stall : 2 * total > (double) lastWait ? largest() : null;
        keep(Math.max(0, total - saved));
        return why;
    }

    /**
     * Returns why a message is left when the trial is over; null if it would be left in any case.
     *
     * @param needs the time that the lane needs to reach it
     */
    Reason leaves(long published, double needs) {
        update();
        if (total == 0) {
            return null;
        }
        if (stall != null && 2 * delays[stall.number()] >= (double) (since - published)) {
            return stall;
        }
        return needs <= total - delays[Reason.BACKLOG.number()]
                ? largestBut(Reason.BACKLOG)
                : needs <= total ? Reason.BACKLOG : null;
    }

    private Reason largest() {
        return largestBut(Reason.LOAD);
    }

    private Reason largestBut(Reason other) {
        int largest = Reason.LOAD.number();
        for (int at = 0; at < delays.length; at++) {
            largest = at != other.number() && delays[at] > delays[largest] ? at : largest;
        }
        return Reason.of(largest);
    }
}
