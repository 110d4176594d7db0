package dev.drydock.scenario.model;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.math3.util.FastMath;

/** Simulates a live run with a model and without it, to find out whether the model does harm. */
public final class ModelTrials {
    /** Tails vary too much between trials to judge by. */
    private static final List<String> MEASURES = List.of("all.p50", "throughput", "sojourn.p50", "goodput");

    /** By chance, all with the model are worse than all without it once in 252 times, even without the margin. */
    private static final int TRIALS = 5;

    /** For the noise of the live run: the factor by which the product of all errors may grow. */
    private static final double MARGIN = 1.25;

    /** A closed loop without costs has no limit, so it is given up at this many times the live run's work. */
    private static final int MOST_WORK = 4;

    private static final int SPARE_EVENTS = 500_000;

    /** A measure of a variant: the median of the live trials, and a simulated trial with and without the model. */
    public record Figure(Variant variant, Measure measure, double measured, double with, double without) {
        private double error(double simulated) {
            return Math.abs(FastMath.log(Math.max(1e-6, simulated / measured)));
        }
    }

    private ModelTrials() {}

    /** Returns the figure that the model harms most, if every trial with it fits clearly worse than every one without. */
    public static Optional<Figure> harm(RunRecord run, Loaded modelled, Loaded plain, Protocols protocols) {
        double bestWith = Double.POSITIVE_INFINITY;
        double worstWithout = 0;
        List<Figure> figures = new ArrayList<>();
        for (int trial = 0; trial < TRIALS; trial++) {
            figures.clear();
            for (int i = 0; i < run.variants().size(); i++) {
                figures.addAll(figures(
                        run.variants().get(i),
                        trial,
                        modelled.variants().get(i),
                        plain.variants().get(i),
                        protocols));
            }
            bestWith = Math.min(
                    bestWith,
                    figures.stream()
                            .mapToDouble(each -> each.error(each.with()))
                            .sum());
            worstWithout = Math.max(
                    worstWithout,
                    figures.stream()
                            .mapToDouble(each -> each.error(each.without()))
                            .sum());
            if (bestWith <= worstWithout + FastMath.log(MARGIN)) {
                return Optional.empty();
            }
        }
        return figures.stream()
                .max(Comparator.comparingDouble(each -> each.error(each.with()) - each.error(each.without())));
    }

    private static List<Figure> figures(
            VariantRecord live, int trial, Variant modelled, Variant plain, Protocols protocols) {
        List<Figure> figures = new ArrayList<>();
        int done = live.trials().size();
        if (done > 0) {
            TrialRecord twin = live.trials().get(trial % done);
            long seed = twin.seed() + trial / done;
            TrialRecord fitted =
                    Trials.run(asLongAs(twin, modelled, protocols), seed, 1).record();
            Map<String, Double> with = fitted.measures();
            double shortfall = Math.max(1, rate(twin) / rate(fitted));
            Map<String, Double> without = Trials.of(asLongAs(twin, plain, protocols), seed, null)
                    .advance((int) (SPARE_EVENTS + MOST_WORK * shortfall * (double) fitted.events()), seed, 1)
                    .<Map<String, Double>>map(outcome -> outcome.record().measures())
                    .orElse(Map.of());
            for (MeasureSummary summary : live.summary()) {
                String name = summary.measure().name();
                double measured = summary.median().value();
                int prefix = Measures.serviceOf(name)
                        .map(service -> service.length() + 1)
                        .orElse(0);
                if (MEASURES.contains(name.substring(prefix)) && measured > 0) {
                    figures.add(new Figure(
                            plain,
                            summary.measure(),
                            measured,
                            with.getOrDefault(name, 0.0),
                            without.getOrDefault(name, 0.0)));
                }
            }
        }
        return figures;
    }

    /** The figures of a stopped trial know nothing of the faults and loads that were still to come. */
    private static TrialSpec asLongAs(TrialRecord live, Variant variant, Protocols protocols) {
        Scenario whole = variant.scenario();
        return whole.lasting(Math.min(whole.durationNanos(), live.simulatedNanos()))
                .trial(protocols);
    }

    private static double rate(TrialRecord trial) {
        return 1
                + trial.measures().getOrDefault(Measures.THROUGHPUT, 0.0)
                + trial.measures().getOrDefault(Measures.GOODPUT, 0.0);
    }
}
