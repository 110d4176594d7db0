package dev.drydock.scenario.cure;

/**
 * How far a search for cures goes. It counts simulated events, so that the result is the same on every machine.
 *
 * @param events that every search gets
 * @param runs how many times the events of the failed variant it gets in addition
 * @param most events in all
 * @param cures number of cures to look for
 * @param thorough true if the user asked for the search; only then does it rerun libraries and programs, whose events can take any time
 */
public record CureBudget(long events, int runs, long most, int cures, boolean thorough) {
    /** For every failed run: about as much time again as a small run takes. */
    public static final CureBudget SMALL = new CureBudget(1_300_000, 3, 4_200_000, 1, false);

    /** For a user who asks for cures. No run is too large for it. */
    public static final CureBudget LARGE = new CureBudget(20_000_000, 30, Long.MAX_VALUE, 3, true);

    long eventsFor(long eventsOfRun) {
        return Math.min(most, events + runs * eventsOfRun);
    }
}
