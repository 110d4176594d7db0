package dev.drydock.report.answer;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.sweep.SweptAxis;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.MoreTrialsWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Contrast;
import dev.drydock.verdict.Overload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * States how a measure moves over a swept number: from where to where, where it turns, and where curves cross. Values
 * that are lower bounds or have no steady state are no part of a curve. A change has a direction only if it is significant.
 */
final class CurveAnswer {
    /** Curves that are described one by one; of more, only the lowest and the highest are. */
    private static final int MOST_DESCRIBED = 3;

    /** Points of a single curve that are listed one by one; of more, only the shape is described. */
    private static final int MOST_LISTED = 4;

    /** Of more curves, crossings are not looked for. */
    private static final int MOST_CROSSED = 12;

    /** A curve is flat beside another if it spans less than this share of that one's values. */
    private static final double FLAT = 0.1;

    private final RunRecord run;
    private final SweptAxis axis;
    private final Measure measure;
    private final SettingWords words;
    private final List<Curve> curves;

    /** Whether the text so far has named the key, and has said what a range in brackets is. */
    private boolean keyNamed;

    private boolean intervalNamed;

    private CurveAnswer(RunRecord run, SweptAxis axis, Measure measure) {
        this.run = run;
        this.axis = axis;
        this.measure = measure;
        this.words = new SettingWords(run);
        this.curves = Curve.of(axis, measure);
    }

    /**
     * Returns a sentence without its capital letter and full stop; empty if no curve shows a change.
     *
     * @param first true to give intervals
     */
    static Optional<String> of(RunRecord run, Measure measure, boolean first) {
        return SweptAxis.main(run)
                .filter(axis -> !measure.is(Traits.Kind.INDICATOR))
                .flatMap(axis -> new CurveAnswer(run, axis, measure).sentence(first));
    }

    private Optional<String> sentence(boolean first) {
        Optional<Double> common = curves.stream()
                .limit(1)
                .flatMap(curve -> curve.points().reversed().stream())
                .map(Curve.Point::x)
                .filter(x -> curves.stream().allMatch(curve -> curve.at(x).isPresent()))
                .findFirst();
        boolean many = curves.size() > MOST_DESCRIBED;
        List<Curve> described = many ? common.map(this::outermost).orElse(List.of()) : curves;
        if (described.stream().noneMatch(curve -> curve.changes(curves.size()))) {
            return Optional.empty();
        }
        List<String> clauses = new ArrayList<>();
        for (Curve curve : flatLast(described)) {
            String with = curve.variants().size() == run.variants().size() ? "" : "with " + name(curve) + ", ";
            clauses.add(with + (clauses.isEmpty() ? "the " + measure.phrase() : "it") + " " + course(curve, first));
        }
        if (many) {
            clauses.add(
                    "of " + curves.size() + " curves, these two are the highest and lowest at " + axis.name() + " = "
                            + axis.written(described
                                    .getFirst()
                                    .at(common.orElseThrow())
                                    .orElseThrow()
                                    .variant()));
        }
        crossing().ifPresent(clauses::add);
        axis.together(run).ifPresent(clauses::add);
        clauses.addAll(KeyEffects.clauses(run, measure, axis.rest()));
        clauses.addAll(new SweepAnswer(run, measure).gaps(true));
        boolean single = run.variants().stream().allMatch(variant -> variant.trialsDone() == 1);
        return Optional.of(
                (!first ? "" : single ? "in single trials, " : "on average over " + VariantWords.trialsEach(run) + ", ")
                        + String.join("; ", clauses));
    }

    /** Puts the curves that do not change, or far less than another, behind the rest. */
    private List<Curve> flatLast(List<Curve> described) {
        double widest = described.stream()
                .filter(curve -> curve.changes(curves.size()))
                .mapToDouble(Curve::span)
                .max()
                .orElse(0);
        return described.stream()
                .sorted(Comparator.comparing(curve -> !curve.changes(curves.size()) || curve.span() < FLAT * widest))
                .toList();
    }

    private List<Curve> outermost(double x) {
        List<Curve> ascending = curves.stream()
                .sorted(Comparator.comparingDouble(
                        curve -> curve.at(x).orElseThrow().mean()))
                .toList();
        return List.of(ascending.getFirst(), ascending.getLast());
    }

    private String name(Curve curve) {
        return words.of(curve.variants());
    }

    /** Such as {@code fell from 9 ms at count = 1 to 2 ms at 4, then rose to 5 ms at 16}. */
    private String course(Curve curve, boolean intervals) {
        List<Curve.Point> stops = curve.stops(curves.size());
        List<Curve.Point> all = curve.points();
        if (curve.isConstant()) {
            return "stayed at " + Findings.value(all.getFirst().summary()) + " from " + place(all.getFirst()) + " to "
                    + place(all.getLast());
        }
        boolean plain = stops.size() == 2 && curves.size() == 1;
        boolean listed = plain && all.size() > 2 && all.size() <= MOST_LISTED;
        StringBuilder text = new StringBuilder();
        for (int i = 1; i < stops.size(); i++) {
            Curve.Point from = stops.get(i - 1);
            Curve.Point to = stops.get(i);
            boolean certain = stops.size() > 2 ? to.isTestable(from) : to.differs(from, curves.size());
            String verb = !certain ? "went" : to.mean() > from.mean() ? "rose" : "fell";
            text.append(i == 1 ? verb + " from " + stated(from, intervals && curves.size() == 1) : ", then " + verb);
            if (listed) {
                List<String> between = new ArrayList<>();
                all.subList(1, all.size() - 1).forEach(point -> between.add(stated(point, false)));
                text.append(" through ").append(Words.listed(between, "and"));
            }
            text.append(" to ").append(stated(to, intervals));
            if (stops.size() == 2 && !certain && to.isTestable(from)) {
                Contrast ends = to.against(from);
                text.append(
                        ends.isWithinMargin()
                                ? ", which is no significant change"
                                : ", but the trials are too few to tell whether it changes (try "
                                        + MoreTrialsWords.option(ends.trialsToDecide(curves.size())) + ")");
            } else if (plain && certain && !listed) {
                text.append(shape(curve));
            }
        }
        return text.toString();
    }

    private String shape(Curve curve) {
        return curve.plateau()
                .map(point -> ", with little change from " + place(point) + " on")
                .or(() -> curve.steepest()
                        .map(step -> ", mostly between " + place(step.getFirst()) + " and " + place(step.getLast())))
                .orElse("");
    }

    private String stated(Curve.Point point, boolean withInterval) {
        MeasureSummary summary = point.summary();
        String interval = withInterval ? Words.interval(summary.mean(), measure.unit()) : "";
        String value = interval.isEmpty()
                ? Findings.value(summary)
                : Quantities.value(summary.mean(), measure.unit())
                        + (intervalNamed ? interval.replaceFirst("\\(.* interval ", "(") : interval);
        intervalNamed |= !interval.isEmpty();
        int trials = point.variant().trialsDone();
        int values = summary.mean().samples();
        return value + " at " + place(point)
                + (values < trials ? " (in the " + values + " of " + trials + " trials that had a value)" : "")
                + point.leftOut()
                        .map(out -> " (where " + LeftOutWords.clause(out) + ")")
                        .orElse("");
    }

    private String place(Curve.Point point) {
        String key = keyNamed ? "" : axis.name() + " = ";
        keyNamed = true;
        return key + axis.written(point.variant());
    }

    private Optional<String> crossing() {
        List<String> crossings = new ArrayList<>();
        int pairs = curves.size() * (curves.size() - 1) / 2;
        for (int i = 0; i < curves.size() && curves.size() <= MOST_CROSSED; i++) {
            Curve one = curves.get(i);
            for (Curve other : curves.subList(i + 1, curves.size())) {
                one.crossing(other, pairs)
                        .ifPresent(step -> crossings.add((pairs == 1
                                        ? "the curves"
                                        : "the curves with " + name(one) + " and with " + name(other))
                                + " cross between " + place(step.getFirst()) + " and " + place(step.getLast())));
            }
        }
        return crossings.stream()
                .findFirst()
                .map(found -> found + (crossings.size() == 1 ? "" : ", and others cross too"));
    }

    /**
     * Says from or until which value of the key variants have no steady state, such as {@code from load = 90% on, }; empty
     * unless they are the ends of a few curves.
     */
    static Optional<String> overloadedEnds(RunRecord run) {
        return SweptAxis.main(run).flatMap(axis -> {
            Map<String, List<VariantRecord>> byEnd = new LinkedHashMap<>();
            for (SweptAxis.Line line : axis.lines()) {
                List<VariantRecord> all = line.variants();
                int count = (int) all.stream().filter(Overload::of).count();
                if (count == 0) {
                    continue;
                }
                List<VariantRecord> upper = all.subList(all.size() - count, all.size());
                String end;
                if (upper.stream().allMatch(Overload::of)) {
                    end = "from " + axis.name() + " = " + axis.written(upper.getFirst()) + " on";
                } else if (all.subList(0, count).stream().allMatch(Overload::of)) {
                    end = "below " + axis.name() + " = " + axis.written(all.get(count));
                } else {
                    return Optional.empty();
                }
                byEnd.computeIfAbsent(end, some -> new ArrayList<>()).addAll(all);
            }
            List<String> ends = new ArrayList<>();
            byEnd.forEach((end, variants) -> ends.add(
                    variants.size() == run.variants().size()
                            ? end
                            : end + " with " + new SettingWords(run).of(variants)));
            return ends.isEmpty()
                            || ends.size() > MOST_DESCRIBED
                            || run.variants().stream().allMatch(Overload::of)
                    ? Optional.empty()
                    : Optional.of(Words.listed(ends, "and") + ", ");
        });
    }
}
