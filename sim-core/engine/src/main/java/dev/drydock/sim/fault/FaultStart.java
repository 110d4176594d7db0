package dev.drydock.sim.fault;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.Miss;
import java.util.Optional;

/** Decides whether one fault of a scenario has happened: it must hit something during the load, and keep up with its plan. */
final class FaultStart {
    /** A live run is normally late by much less, and so may lose a repetition at the very end. */
    private static final long MOST_LATE_NANOS = 500_000_000;

    private final long end;
    private boolean hit;
    /** The length of the last part of its plan, which a live run did not reach in time. */
    private long skippedNanos;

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
     * @param due when it was planned to start
     * @param found whether there was something to hit
     */
    void began(long due, long now, boolean found) {
        if (now >= end) {
            skipped(due, end);
        }
        hit |= found && now < end;
        triedAt = now;
    }

    /** Records that a live run came to the fault only when it should already have been over. */
    void skipped(long due, long until) {
        skippedNanos = Math.max(skippedNanos, Math.min(until, end) - due);
    }

    /**
     * Returns the miss if the fault had no effect, or only a part of it.
     *
     * @param atNanos when it is planned to start; 0 if that is random
     */
    Optional<Miss> missing(String what, long atNanos) {
        if (atNanos >= end) {
            return Optional.of(Completeness.tooLate(what, atNanos, end));
        } else if (hit) {
            return skippedNanos > MOST_LATE_NANOS
                    ? Optional.of(Miss.ofApparatus(what + " fell behind, so the last "
                            + TimeText.seconds(skippedNanos / 1_000_000 * 1_000_000) + " of its plan were left out"))
                    : Optional.empty();
        } else if (triedAt >= end) {
            return Optional.of(Completeness.delayed(what));
        } else if (triedAt >= 0) {
            return Optional.of(new Miss(
                    Miss.Kind.NO_TARGET, what, what + " at " + TimeText.seconds(triedAt) + " found no node to hit"));
        }
        return skippedNanos > 0
                ? Optional.of(Miss.ofApparatus(what + " was delayed until after its planned end"))
                : Optional.empty();
    }
}
