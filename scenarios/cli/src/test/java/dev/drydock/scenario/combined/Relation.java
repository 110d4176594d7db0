package dev.drydock.scenario.combined;

import dev.drydock.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/**
 * Two runs that must agree, written as one scenario in which {@code «a¦b»} marks what differs. Its first line is a
 * comment with a comparison and the measures to compare; {@code x=y} compares x of the first run with y of the second.
 *
 * <pre>
 * zero      the first run measures 0
 * same      both measure the same, with the same seed
 * close     they are within 2 %, for histograms and for a request more or less
 * atMost    the first is smaller, or close
 * near      the means of many trials are close, or within their noise
 * </pre>
 */
record Relation(String template) {
    private static final double CLOSE = 0.02;
    private static final int FEW_TRIALS = 6;
    private static final int MANY_TRIALS = 48;
    /** Standard errors of a difference that call for many trials, and that chance does not reach with those. */
    private static final int SUSPICIOUS = 2;

    private static final int CERTAIN = 6;

    /** Returns how the runs disagree; empty if they agree. */
    Optional<String> violation(long seed) throws Refused {
        if (!words().getFirst().equals("near")) {
            return violation(seed, 1, 0);
        }
        return violation(seed, FEW_TRIALS, SUSPICIOUS).isEmpty()
                ? Optional.empty()
                : violation(seed, MANY_TRIALS, CERTAIN);
    }

    private List<String> words() {
        return List.of(
                template.strip().lines().findFirst().orElseThrow().substring(2).split(" ", -1));
    }

    private Optional<String> violation(long seed, int trials, int errors) throws Refused {
        String comparison = words().getFirst();
        List<TrialRecord> first = run("$1", seed, trials);
        List<TrialRecord> second = comparison.equals("zero") ? first : run("$2", seed, trials);
        List<String> wrong = new ArrayList<>();
        long values = 0;
        for (String measure : words().subList(1, words().size())) {
            SummaryStatistics a = values(first, measure.replaceFirst("=.*", ""));
            SummaryStatistics b = values(second, measure.replaceFirst(".*=", ""));
            values += a.getN();
            double noise = errors * Math.sqrt((a.getVariance() + b.getVariance()) / trials);
            if (a.getN() + b.getN() > 0 && !holds(comparison, a.getMean(), b.getMean(), noise)) {
                wrong.add(measure + " is " + a.getMean() + " and " + b.getMean());
            }
        }
        return values == 0
                ? Optional.of("nothing was measured")
                : wrong.stream().findFirst();
    }

    private static boolean holds(String comparison, double first, double second, double noise) {
        return switch (comparison) {
            case "zero" -> first == 0;
            case "same" -> first == second;
            case "atMost" -> first <= (1 + CLOSE) * second;
            case "close", "near" -> Math.abs(first - second) <= Math.max(noise, CLOSE * Math.max(first, second));
            default -> throw new IllegalArgumentException("there is no comparison '" + comparison + "'");
        };
    }

    private List<TrialRecord> run(String side, long seed, int trials) throws Refused {
        String text = Grammar.tidy(template.replaceAll("(?s)«(.*?)¦(.*?)»", side));
        return new Combination("scenario: Related\nseed: " + seed + "\n" + text).lawfulTrials(trials);
    }

    private static SummaryStatistics values(List<TrialRecord> trials, String measure) {
        SummaryStatistics values = new SummaryStatistics();
        trials.stream()
                .filter(trial -> trial.measures().containsKey(measure))
                .forEach(trial -> values.addValue(trial.measures().get(measure)));
        return values;
    }
}
