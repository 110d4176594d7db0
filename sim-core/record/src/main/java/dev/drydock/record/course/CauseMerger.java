package dev.drydock.record.course;

import dev.drydock.record.Cause;
import dev.drydock.record.cause.TermMerger;

/** Merges the causes of one name, within a trial or over trials. A cause that has only words keeps the first ones. */
public final class CauseMerger {
    private final TermMerger terms = new TermMerger();
    private Cause first;
    private boolean differ;

    /** Adds a cause, with the count or the time that it explains. */
    public void add(Cause cause, double weight) {
        first = first == null ? cause : first;
        if (cause.term() != null) {
            terms.add(cause.term(), weight);
            differ |= !cause.term().equals(first.term());
        }
    }

    /** Returns the merged cause. */
    public Cause merged() {
        return differ ? Cause.of(terms.merged()) : first;
    }
}
