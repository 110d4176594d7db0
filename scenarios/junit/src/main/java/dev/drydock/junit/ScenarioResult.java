package dev.drydock.junit;

import dev.drydock.record.Expectation;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.wording.Setup;
import dev.drydock.scenario.ExpectParser;
import dev.drydock.verdict.Variants;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The results of a scenario, or of one of its variants.
 *
 * <p>Measures have the names that {@code drydock list measures} shows, such as {@code write.p99} and {@code
 * unavailability}; as in scenario files, {@code p99(write)} is the same as {@code write.p99}.
 */
public final class ScenarioResult {
    private final RunRecord run;
    private final VariantRecord variant;

    ScenarioResult(RunRecord run, VariantRecord variant) {
        this.run = run;
        this.variant = variant;
    }

    /** Returns the title of the scenario. */
    public String title() {
        return run.title();
    }

    /** Returns the values that distinguish this variant from the others, by key; empty if there is only one. */
    public SortedMap<String, String> settings() {
        return variant.settings();
    }

    /** Returns the number of trials. */
    public int trials() {
        return variant.trialsDone();
    }

    /**
     * Returns the mean of a time over all trials.
     *
     * @throws IllegalArgumentException if there is no such measure, if it is not a time, or if no trial has a value
     */
    public Duration time(String measure) {
        MeasureSummary summary = measure(measure);
        if (summary.measure().unit() != Measure.Unit.NANOSECONDS) {
            throw new IllegalArgumentException(
                    measure + " is not a time: use mean(\"" + measure + "\"), which returns a number");
        }
        return Duration.ofNanos(Math.round(summary.mean().value()));
    }

    /**
     * Returns the mean of a measure over all trials, in the unit of the measure; times are in nanoseconds.
     *
     * @throws IllegalArgumentException if there is no such measure, or if no trial has a value
     */
    public double mean(String measure) {
        return measure(measure).mean().value();
    }

    /**
     * Returns a measure over all trials: its mean and median with confidence intervals, and the value of each trial.
     *
     * @throws IllegalArgumentException if there is no such measure, or if no trial has a value
     */
    public MeasureSummary measure(String measure) {
        Predicate<String> exists = each -> Variants.summary(variant, each).isPresent();
        String recorded = Setup.of(run).measure(measure, exists);
        String name =
                exists.test(recorded) ? recorded : ExpectParser.measure(measure).name();
        return Variants.summary(variant, name)
                .orElseThrow(() -> new IllegalArgumentException("no trial of this scenario has a value for " + measure
                        + "; there are values for "
                        + variant.summary().stream()
                                .map(summary -> summary.measure().name())
                                .collect(Collectors.joining(", "))));
    }

    /** Returns the expectations of the scenario, with what was measured. */
    public List<Expectation> expectations() {
        return variant.expectations();
    }

    /** Returns the result of each check, such as {@code linearizable} and the protocol's invariants. */
    public List<Verdict> verdicts() {
        return variant.verdicts();
    }

    /** Returns everything that was recorded of this variant, such as the course of the first trials. */
    public VariantRecord variant() {
        return variant;
    }

    /** Returns the record of the whole run with all its variants, from which reports are made. */
    public RunRecord run() {
        return run;
    }

    /** Returns the title, followed by the settings of the variant. */
    @Override
    public String toString() {
        return variant.settings().isEmpty() ? run.title() : run.title() + " " + variant.settings();
    }
}
