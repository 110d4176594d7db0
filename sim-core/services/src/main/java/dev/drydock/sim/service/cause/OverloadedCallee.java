package dev.drydock.sim.service.cause;

import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.Term;

/**
 * A service that cannot serve more, as seen by one that waits for it, also through others. No limit and no further replica of
 * the waiting one can cure that.
 *
 * @param key sets the number of its servers
 * @param beyondCapacity true if it is asked for more than it can serve; otherwise it was only busy nearly all the time
 */
public record OverloadedCallee(String name, String key, double utilisation, boolean beyondCapacity) {
    /** Returns it as the detail of a cause. */
    public Term term() {
        return Facts.ofCapacity(
                beyondCapacity
                        ? CommonKind.OVERLOADED.of(name, key)
                        : CommonKind.NEARLY_FULL.of(name, Term.share(utilisation), key),
                key);
    }
}
