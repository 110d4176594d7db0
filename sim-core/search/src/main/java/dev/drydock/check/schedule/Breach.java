package dev.drydock.check.schedule;

import dev.drydock.protocol.text.ThrowSite;
import java.util.List;

/**
 * A broken law.
 *
 * @param law its name, or the simple name of the exception that the protocol threw
 */
public record Breach(String law, String how, Failure.Stuck stuck) {
    public Breach(String law, String how) {
        this(law, how, Failure.Stuck.NONE);
    }

    /** Returns the breach that an exception of the protocol is. */
    public static Breach of(Throwable thrown) {
        return new Breach(Reducer.lawOf(thrown), ThrowSite.message(thrown));
    }

    /** Returns it with further words at its end. */
    Breach continued(String more) {
        return new Breach(law, how + more, stuck);
    }

    /** Returns the law, a colon, and how it was broken. */
    public String text() {
        return law + ": " + how;
    }

    /** Returns the failure of a group whose events end with it. */
    public Failure after(int members, int spares, List<Event> events) {
        return new Failure(law, text(), members, spares, events, stuck);
    }
}
