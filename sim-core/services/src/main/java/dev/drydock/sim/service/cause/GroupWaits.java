package dev.drydock.sim.service.cause;

import dev.drydock.record.cause.Term;
import dev.drydock.record.course.CallWaits;
import dev.drydock.record.course.OperationCause;
import java.util.function.Function;

/** What the calls of one service waited for in the group, with the blames for it. */
final class GroupWaits extends CallWaits {
    private static final int CAUSES = OperationCause.values().length;

    final RequestBlame[] times = new RequestBlame[CAUSES];
    final RequestBlame[] losses = new RequestBlame[CAUSES];
    final RequestBlame[] refusals = new RequestBlame[Failure.values().length];
    final Function<OperationCause, Term> terms;

    /** Number of operations after the first of their call. */
    long retries;

    GroupWaits(Function<OperationCause, Term> terms, long end, double workPerCall) {
        super(end, workPerCall);
        this.terms = terms;
    }

    /** Adds a call that has ended. */
    void add(long began, long now, Trail time) {
        count(began);
        for (int i = 0; i < time.size(); i++) {
            if (time.blame(i).what instanceof Blamed.InGroup part) {
                spread(part.cause(), time.amount(i), began, now);
            }
        }
    }
}
