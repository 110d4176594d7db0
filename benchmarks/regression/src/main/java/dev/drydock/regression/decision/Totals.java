package dev.drydock.regression.decision;

import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;

/**
 * Decides between two views of the same pairs. The median of their turns is steady on a busy machine, but blind to what
 * happens in fewer than half of them. Their totals are JMH's score, but noisier.
 */
final class Totals {
    private Totals() {}

    /** Returns true if the totals are the answer: they show more than a typical turn, or do not support its verdict. */
    static boolean overrule(Change typical, Change total) {
        boolean beyond = total.value() > typical.high() || total.value() < typical.low();
        if (typical.verdict() == total.verdict()) {
            return total.verdict() != BuildVerdict.NO_DIFFERENCE && beyond && isApart(typical, total);
        }
        return switch (typical.verdict()) {
            // Totals that are near the typical turn would only be a second chance for a false alarm.
            case UNCLEAR -> total.verdict() != BuildVerdict.NO_DIFFERENCE && isApart(typical, total);
            case NO_DIFFERENCE -> true;
            default ->
                total.verdict() != BuildVerdict.UNCLEAR
                        || Math.signum(total.value()) != Math.signum(typical.value())
                        || (typical.value() > 0 ? total.high() < typical.low() : total.low() > typical.high());
        };
    }

    private static boolean isApart(Change typical, Change total) {
        return Math.abs(total.value() - typical.value()) > typical.margin() * (1 + typical.value());
    }
}
