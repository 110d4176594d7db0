package dev.drydock.scenario.cure;

import dev.drydock.record.Cures;
import dev.drydock.record.Grounds;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Traits;
import dev.drydock.record.Verdict.Status;
import dev.drydock.verdict.Ruling;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Whether a change that passed the screen is a cure. It must pass the trials that its printed command will run, and trials with
 * seeds that had no part in choosing it, by enough for any other seed. A longer trial must not bring the failure back.
 *
 * @param rerun with the run's number of trials if it is a cure; otherwise the last
 * @param flaw empty for a cure
 */
record Confirmation(Rerun rerun, Optional<Cures.Flaw> flaw) {
    /** The least number of trials beyond those of the screen. */
    private static final int FRESH = 4;

    /** How many times as long the longer trial is. A value is within a factor of 2 of one that fails, so this outlasts it. */
    private static final int LONGER = 3;

    /** Returns the number of trials that it usually takes. */
    static int trials(Failure failure, int screened) {
        return Math.max(failure.trials(), screened + FRESH) + LONGER;
    }

    /** Takes the cheap steps first. */
    static Confirmation of(Screen screen, List<String> set) {
        int printed = screen.failure().trials();
        int first = screen.trials() + FRESH;
        Rerun last = screen.with(set).orElseThrow();
        for (int trials : new TreeSet<>(List.of(first, printed))) {
            Optional<Rerun> more = screen.reruns().of(set, trials);
            last = more.orElse(last);
            if (more.isEmpty() || !last.passes()) {
                return flawed(last, Cures.Flaw.UNCONFIRMED);
            }
            if (SideEffects.losesMany(screen.failure(), last)) {
                return flawed(last, Cures.Flaw.LOSES);
            }
            if (trials == first && postpones(screen, set, last)) {
                return flawed(last, Cures.Flaw.POSTPONES);
            }
        }
        return last.isSafeFor(printed)
                ? new Confirmation(screen.reruns().of(set, printed).orElseThrow(), Optional.empty())
                : flawed(last, Cures.Flaw.UNCONFIRMED);
    }

    private static Confirmation flawed(Rerun rerun, Cures.Flaw flaw) {
        return new Confirmation(rerun, Optional.of(flaw));
    }

    private static boolean postpones(Screen screen, List<String> set, Rerun usual) {
        return screen.reruns()
                .longer(set, LONGER)
                .map(longer -> Failure.failedChecks(longer.record()).findAny().isPresent()
                        || screen.failure()
                                .goal()
                                .filter(goal -> !goal.isMetBy(longer.record()))
                                .isPresent()
                        || longer.rulings().stream()
                                .anyMatch(ruling -> ruling.bound().isDemand() && returns(ruling, usual)))
                .orElse(true);
    }

    /**
     * Returns true if the longer trial is worse than chance and its length explain. A late failure is diluted by the good
     * time before it, so it counts once it takes half of the margin.
     */
    private static boolean returns(Ruling longer, Rerun usual) {
        if (longer.cause() != Grounds.Cause.VALUE) {
            return longer.status() == Status.BROKEN && longer.cause() != Grounds.Cause.LATE;
        }
        MeasureSummary after = longer.samples().orElseThrow();
        Measure measure = after.measure();
        boolean addsUp = longer.bound().isUpper()
                && (measure.unit() == Measure.Unit.COUNT
                        || measure.unit() == Measure.Unit.BYTES
                        || measure.is(Traits.Kind.PERIOD));
        return usual.ofValues()
                .filter(each -> each.bound().equals(longer.bound()))
                .anyMatch(each -> {
                    MeasureSummary before = each.samples().orElseThrow();
                    return (longer.status() == Status.BROKEN || longer.excess() > each.excess() / 2)
                            && (addsUp
                                    ? after.max() > 2 * LONGER * before.max()
                                    : SideEffects.differ(usual.record(), before, after));
                });
    }
}
