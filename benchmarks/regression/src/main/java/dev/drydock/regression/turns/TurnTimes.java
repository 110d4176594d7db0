package dev.drydock.regression.turns;

import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.RoundState.Progress;

/** Durations of the turns of one process, as seen from outside. Instants are those of {@link System#nanoTime}. */
final class TurnTimes {
    private int turns;
    private int turnsLeft = 1;
    private double planned;
    private long began;
    private double longest;
    private double lastOverrun;
    private double overrun;

    /** Records what the process announced for its next turn. */
    void plan(double seconds, int turnsLeft) {
        this.planned = seconds;
        this.turnsLeft = turnsLeft;
    }

    void begin(long now) {
        began = now;
    }

    /** Leaves out a time in which this program did not run either, as after Ctrl-Z or in a frozen virtual machine. */
    void skip(long nanos) {
        began += nanos;
    }

    void finish(ProcessTurn turn, long now) {
        double seconds = secondsAt(now);
        longest = turns <= 1 ? seconds : Math.max(longest, seconds);
        // The first turn includes the setup, which does not come again; nor may a single pause.
        double over = Math.max(0, (turns == 0 && turn.seconds() < seconds ? turn.seconds() : seconds) - planned);
        overrun = turns == 0 ? over : Math.min(over, lastOverrun);
        lastOverrun = over;
        turns++;
        turnsLeft--;
    }

    int turns() {
        return turns;
    }

    /** @param working whether the process is in a turn */
    Progress progress(String name, boolean working, boolean gone, long now) {
        return new Progress(name, turns, gone ? 0 : turnsLeft, working ? secondsAt(now) : 0, longest, overrun);
    }

    private double secondsAt(long now) {
        return (double) (now - began) / 1e9;
    }
}
