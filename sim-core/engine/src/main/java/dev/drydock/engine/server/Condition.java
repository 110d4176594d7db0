package dev.drydock.engine.server;

import dev.drydock.engine.Life.Hold;
import dev.drydock.protocol.balance.Randomness;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;

/**
 * The combined effect of a server's current faults.
 *
 * @param speed factor on its usual speed, from 0 for a paused server to 1
 * @param errors fraction of arriving requests that are answered with an error at once, without any service
 * @param loses fraction of its answers that are lost
 * @param stalled true if it accepts new requests but never answers them; earlier ones are served
 * @param refuses true if it refuses new requests; earlier ones are served
 * @param down true if it is not running
 * @param silent true if connections to it are not refused while it is down, so that callers get no response
 * @param drained true if balancers should not use it
 * @param cutOff true if its machine is cut off, which also makes it stalled and loses all its answers
 */
public record Condition(
        double speed,
        double errors,
        double loses,
        boolean stalled,
        boolean refuses,
        boolean down,
        boolean silent,
        boolean drained,
        boolean cutOff) {
    /** The condition of a server without faults. */
    public static final Condition WELL = new Condition(1, 0, 0, false, false, false, false, false, false);

    /** @throws IllegalArgumentException with a sentence that says which value is out of range */
    public Condition {
        requireShare("speed", speed);
        requireShare("errors", errors);
        requireShare("loses", loses);
    }

    private static void requireShare(String name, double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException(name + " must be from 0 to 1, not " + share);
        }
    }

    /** Combines faults. */
    public static Condition of(Collection<Trouble> troubles) {
        double speed = 1;
        double right = 1;
        double sent = 1;
        boolean stalled = false;
        boolean refuses = false;
        boolean down = false;
        boolean silent = false;
        boolean drained = false;
        boolean cutOff = false;
        for (Trouble trouble : troubles) {
            switch (trouble) {
                case Trouble.Crash crash -> {
                    down = true;
                    silent |= crash.silent();
                }
                case Trouble.Slow slow -> speed /= slow.factor();
                case Trouble.Pause pause -> speed = 0;
                case Trouble.Drain drain -> drained = true;
                case Trouble.Closing closing -> refuses = true;
                case Trouble.Cut cut -> cutOff = true;
                case Trouble.BlackHole hole -> stalled = true;
                case Trouble.Sinkhole sinkhole -> right = 0;
                case Trouble.Errors some -> right *= 1 - some.share();
                case Trouble.Leak some -> sent *= 1 - some.share();
            }
        }
        return new Condition(
                speed, 1 - right, cutOff ? 1 : 1 - sent, stalled || cutOff, refuses, down, silent, drained, cutOff);
    }

    /** What happens to a request that arrives at a server. */
    public enum Reception {
        /** It is accepted if there is capacity. */
        USUAL,
        /** It is refused. */
        REFUSED,
        /** It is answered with an error. */
        FAILED,
        /** It is accepted and never answered. */
        HELD,
        /** It gets no response at all. */
        LOST
    }

    /** Decides what happens to a request that arrives now. */
    public Reception receive(Randomness random) {
        if (unreachable()) {
            return down ? Reception.LOST : Reception.HELD;
        }
        if (down || refuses) {
            return Reception.REFUSED;
        }
        if (happens(errors, random)) {
            return Reception.FAILED;
        }
        return stalled ? Reception.HELD : Reception.USUAL;
    }

    /** Decides whether the current answer is lost. */
    public boolean losesAnswer(Randomness random) {
        return happens(loses, random);
    }

    private static boolean happens(double share, Randomness random) {
        return share >= 1 || (share > 0 && random.nextDouble() < share);
    }

    /** Returns true if the server receives messages and can answer them. */
    public boolean speaks() {
        return !down && !refuses && !stalled && speed > 0;
    }

    /** Returns true if not even the server's kernel is heard, so that nothing is refused or reset. */
    public boolean unreachable() {
        return (down && silent) || cutOff();
    }

    /** Returns what it does to the server's process. */
    public Set<Hold> holds() {
        Set<Hold> holds = EnumSet.allOf(Hold.class);
        holds.removeIf(hold -> !switch (hold) {
            case DOWN -> down;
            case FROZEN -> paused();
            case CUT_OFF -> unreachable();
        });
        return holds;
    }

    /** Returns it with a pause on top. */
    public Condition frozen() {
        return new Condition(0, errors, loses, stalled, refuses, down, silent, drained, cutOff);
    }

    /** Returns true if the server is paused. */
    public boolean paused() {
        return speed == 0;
    }
}
