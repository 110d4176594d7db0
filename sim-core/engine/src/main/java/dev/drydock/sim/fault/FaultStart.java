package dev.drydock.sim.fault;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.Miss;
import java.util.Optional;

/** Decides whether one fault of a scenario has happened: it must hit something at least once during the load. */
final class FaultStart {
    private final long end;
    private boolean hit;
    private boolean skipped;
    private long triedAt = -1;

    /**
     * @param end of the load: no fault is planned to start then or later
     */
    FaultStart(long end) {
        this.end = end;
    }

    /**
     * Records that the fault started. In a live run on a busy machine, that can be after the end.
     *
     * @param found whether there was something to hit
     */
    void began(long now, boolean found) {
        hit |= found && now < end;
        triedAt = now;
    }

    /** Records that a live run came to the fault only when it should already have been over. */
    void skipped() {
        skipped = true;
    }

    /**
     * Returns the miss if the fault had no effect.
     *
     * @param atNanos when it is planned to start; 0 if that is random
     */
    Optional<Miss> missing(String what, long atNanos) {
        if (atNanos >= end) {
            return Optional.of(Completeness.tooLate(what, atNanos, end));
        } else if (hit) {
            return Optional.empty();
        } else if (triedAt >= end) {
            return Optional.of(Completeness.delayed(what));
        } else if (triedAt >= 0) {
            return Optional.of(new Miss(
                    Miss.Kind.NO_TARGET, what, what + " at " + TimeText.seconds(triedAt) + " found no node to hit"));
        }
        return skipped
                ? Optional.of(Miss.ofApparatus(what + " was delayed until after its planned end"))
                : Optional.empty();
    }
}
