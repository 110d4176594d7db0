package dev.drydock.record;

import java.util.List;

/**
 * How a trial began whose group and containers were started before time 0.
 *
 * @param earlierNanos how long before time 0 they were started
 * @param notAtWork what the trial gave up waiting for, each in a few words; empty if everything was at work
 */
public record Beginning(long earlierNanos, List<String> notAtWork) {
    public Beginning {
        notAtWork = notAtWork == null ? List.of() : List.copyOf(notAtWork);
    }
}
