package dev.drydock.scenario.remark;

import dev.drydock.scenario.Measuring;
import dev.drydock.scenario.Precision;

/** Finds a precision that cannot add any trials, and a maximum number of trials without a precision. */
final class IdlePrecision implements RemarkRule {

    @Override
    public void check(VariantView view) {
        Measuring measure = view.scenario().measure();
        Precision precision = measure.precision();
        if (!precision.isAsked()) {
            view.remark(
                    "measure.maxTrials",
                    "without a precision the number of trials is measure.trials",
                    "add measure.precision, or remove the key");
        } else if (precision.maxTrials() == measure.trials()) {
            view.remark(
                    "measure.precision",
                    "measure.maxTrials does not exceed measure.trials (" + measure.trials() + ")",
                    "raise measure.maxTrials");
        }
    }
}
