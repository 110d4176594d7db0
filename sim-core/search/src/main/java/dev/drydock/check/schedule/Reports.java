package dev.drydock.check.schedule;

import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.Message;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Numbers the events of a group and reports them to its witness, if it has one. Each event takes a millisecond. What
 * happens between two events has the time of the first.
 */
final class Reports {
    private static final long EVENT_NANOS = 1_000_000;

    /** Something to report. */
    @FunctionalInterface
    interface Report {
        /** Passes it to the witness, with the time. */
        void to(Witness witness, long now);
    }

    private final Supplier<List<Breach>> violations;
    private final Set<String> broken = new TreeSet<>();
    private Witness witness;
    private Report event;
    private long nanos;
    private int seen;

    /** Reports new violations after the event that caused them. */
    Reports(Supplier<List<Breach>> violations) {
        this.violations = violations;
    }

    void witness(Witness who, long fromNanos) {
        witness = who;
        nanos = fromNanos;
    }

    /** Reports something that happens during an event, or between two. */
    void tell(Report report) {
        if (witness != null) {
            report.to(witness, nanos);
        }
    }

    void sent(int from, int to, Object message) {
        tell((who, now) -> who.sent(now, from, to, message));
    }

    void lost(int from, int to, Object message) {
        tell((who, now) -> who.lost(now, from, to, message));
    }

    void lost(Envelope<? extends Message> envelope) {
        lost(envelope.from().number(), envelope.to().number(), envelope.message());
    }

    /** Begins the next event, and ends the one before. */
    void begin() {
        end();
        nanos += EVENT_NANOS;
    }

    /** Sets the report of the current event, which follows those of everything that happens in it. */
    void atEnd(Report report) {
        event = report;
    }

    /** Ends the current event. */
    void end() {
        Report ended = event;
        event = null;
        if (ended != null) {
            tell(ended);
        }
        List<Breach> all = witness == null ? List.of() : violations.get();
        for (; seen < all.size(); seen++) {
            Breach breach = all.get(seen);
            if (broken.add(breach.law())) {
                tell((who, now) -> who.broken(now, breach.law(), breach.how().strip()));
            }
        }
    }
}
