package dev.drydock.report.sweep;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.figure.Mark;
import dev.drydock.report.figure.Value;
import dev.drydock.report.wording.Interrupted;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.PooledPercentile;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds what a figure must say about the means of a run. */
public final class Marks {
    private static final Mark LOWER_BOUND = new Mark("≥", "lower bound");
    private static final Mark OVERLOADED = new Mark(Means.RISING.strip(), "no steady state");
    private static final Mark LOSSES = new Mark(LeftOutWords.SIGN.strip(), "leaves out lost requests");
    private static final Mark FEW = new Mark("?", "too few requests in a trial");
    private static final Mark PARTIAL = new Mark("*", "no value in some trials");
    private static final Mark SINGLE = new Mark("1", "one trial, no interval");
    private static final Mark BROKEN = new Mark("†", "a check failed");

    private final RunRecord run;
    private final boolean onlySingleTrials;

    public Marks(RunRecord run) {
        this.run = run;
        this.onlySingleTrials = run.variants().stream().allMatch(variant -> variant.trialsDone() < 2);
    }

    /** Returns the mean of a measure with its marks. */
    public Value value(VariantRecord variant, Measure measure) {
        Optional<MeasureSummary> found = Variants.summary(variant, measure.name());
        if (found.isEmpty()) {
            return new Value(Optional.empty(), List.of());
        }
        MeasureSummary summary = found.get();
        Estimate mean = summary.mean();
        List<Mark> marks = new ArrayList<>();
        if (summary.hasLowerBounds()) {
            marks.add(LOWER_BOUND);
            mean = new Estimate(mean.value(), mean.value(), mean.value(), mean.confidence(), mean.samples());
        }
        if (Overload.affects(measure, variant) || (measure.owner().isEmpty() && Overload.of(variant))) {
            marks.add(OVERLOADED);
        }
        if (LeftOut.of(measure, variant).isPresent()) {
            marks.add(LOSSES);
        }
        if (PooledPercentile.of(summary, variant.latencies())
                .filter(PooledPercentile::isOutOfReach)
                .isPresent()) {
            marks.add(FEW);
        }
        if (mean.samples() < variant.trialsDone()) {
            marks.add(PARTIAL);
        }
        if (run.interrupted() && variant.trialsDone() < run.trialsPlanned()) {
            marks.add(new Mark("…", "fewer than " + CountText.grouped(run.trialsPlanned(), "trial")));
        } else if (variant.trialsDone() == 1 && !onlySingleTrials) {
            marks.add(SINGLE);
        }
        if (variant.verdicts().stream().anyMatch(verdict -> verdict.status() == Verdict.Status.BROKEN)) {
            marks.add(BROKEN);
        }
        return new Value(Optional.of(mean), marks);
    }

    /** Says what the values of a figure are, and whether the run is incomplete. */
    public String caption(boolean withIntervals) {
        String what = onlySingleTrials
                ? "Each value is from " + trials() + ", so there are no intervals"
                : "Means of " + trials()
                        + (withIntervals
                                ? " with " + Quantities.percent(Variants.confidence(run)) + " confidence intervals"
                                : "");
        return sentence(what);
    }

    /** The same for a figure that has no means. */
    public String source() {
        return sentence("From " + trials());
    }

    private String trials() {
        return VariantWords.trialsEach(Variants.begun(run)) + " of " + VariantWords.durations(run);
    }

    private String sentence(String what) {
        String interrupted = run.interrupted() ? "Interrupted " + Interrupted.when(run) + ". " : "";
        return interrupted + what + "; " + VariantWords.origin(run) + ".";
    }
}
