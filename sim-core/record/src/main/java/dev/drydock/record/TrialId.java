package dev.drydock.record;

/**
 * The name of one simulated trial. Trials with equal names have equal results, wherever and whenever they run.
 *
 * @param run a fingerprint of the variant's scenario and files, of Drydock's version, and of the plug-ins and every
 *     other jar or folder that has a provider; not of further libraries that those use, nor of the number of trials, the
 *     other variants or the expectations
 * @param variant from 1
 * @param number from 1
 * @param pilot true for a trial that only helps to determine the warm-up
 * @param warmupNanos what the pilot found; 0 if there was none
 */
public record TrialId(String run, int variant, int number, boolean pilot, long warmupNanos) {
    /** @throws IllegalArgumentException if a number is out of range */
    public TrialId {
        if (variant < 1 || number < 1 || warmupNanos < 0) {
            throw new IllegalArgumentException("variant and number of a trial must be at least 1 and its warm-up at"
                    + " least 0, not " + variant + ", " + number + " and " + warmupNanos);
        }
    }

    @Override
    public String toString() {
        return (pilot ? "pilot trial " : "trial ") + number + " of variant " + variant + " of run " + run;
    }
}
