package dev.drydock.report.answer;

import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.sweep.AxisLabels;
import dev.drydock.report.wording.MoreTrialsWords;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Contrast;
import dev.drydock.verdict.SweptAxis;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * States how a measure moves over a swept number: from where to where, where it turns, and where curves cross. Values
 * that are lower bounds or have no steady state are no part of a curve. A change has a direction only if it is significant.
 *
 * <p>The test of a chosen point, such as a peak, is corrected for the number of candidates. The two ends are fixed in
 * advance and need no correction, so they can show a rise that a ranking of all values leaves undecided.
 */
final class CurveAnswer {
    /** Curves that are described one by one; of more, only the lowest and the highest are. */
    private static final int MOST_DESCRIBED = 2;

    /** Of more curves, crossings are not looked for. */
    private static final int MOST_CROSSED = 12;

    /** A curve is flat beside another if it spans less than this share of that one's values. */
    private static final double FLAT = 0.1;

    private final RunRecord run;
    private final SweptAxis axis;
    private final Measure measure;
    private final SettingWords words;
    private final List<Curve> curves;

    private CurveAnswer(RunRecord run, SweptAxis axis, Measure measure) {
        this.run = run;
        this.axis = axis;
        this.measure = measure;
        this.words = new SettingWords(run);
        this.curves = Curve.of(axis, measure);
    }

    /** Returns empty if no curve shows a change. */
    static Optional<Statement> of(RunRecord run, Measure measure) {
        return SweptAxis.main(run)
                .filter(axis -> !measure.is(Traits.Kind.INDICATOR))
                .flatMap(axis -> new CurveAnswer(run, axis, measure).statement());
    }

    private Optional<Statement> statement() {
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
        Optional<String> both = alike(described);
        both.ifPresent(clauses::add);
        for (Curve curve : both.isPresent() ? List.<Curve>of() : flatLast(described)) {
            String with = curve.variants().size() == run.variants().size() ? "" : "with " + name(curve) + ", ";
            clauses.add(with + (clauses.isEmpty() ? MeasureWords.subject(run, measure) : "it") + " "
                    + course(curve, clauses.isEmpty()));
        }
        List<String> details = new ArrayList<>();
        if (many) {
            details.add("of the " + curves.size() + " curves, only those with the highest and lowest "
                    + Words.phrase(measure) + " at "
                    + Words.setting(
                            axis.name(),
                            axis.written(described
                                    .getFirst()
                                    .at(common.orElseThrow())
                                    .orElseThrow()
                                    .variant()))
                    + " are described");
        }
        crossing().ifPresent((many ? details : clauses)::add);
        new AxisLabels(axis).together(run).ifPresent(clauses::add);
        details.addAll(KeyEffects.clauses(run, measure, axis.rest(), true));
        clauses.addAll(new SweepAnswer(run, measure).gaps(true));
        boolean single = run.variants().stream().allMatch(variant -> variant.trialsDone() == 1);
        Curve last = flatLast(described).getLast();
        boolean endsAtAPoint = both.isEmpty()
                && clauses.size() == described.size()
                && last.plateau().isEmpty()
                && (curves.size() > 1 || last.steepest().isEmpty());
        return Optional.of(new Statement(
                (single ? "based on single trials, " : "") + String.join("; ", clauses),
                details,
                endsAtAPoint ? List.of(last.points().getLast().variant()) : List.of()));
    }

    /** Describes two curves in one clause, if both clearly rise or both clearly fall between the same two places. */
    private Optional<String> alike(List<Curve> described) {
        record Move(String from, String to, boolean rises) {}
        List<Move> moves = new ArrayList<>();
        List<String> ranges = new ArrayList<>();
        for (Curve curve : flatLast(described)) {
            List<Curve.Point> stops = curve.stops(curves.size());
            Curve.Point from = stops.getFirst();
            Curve.Point to = stops.getLast();
            if (stops.size() == 2 && to.differs(from, curves.size())) {
                moves.add(new Move(place(from), place(to), to.mean() > from.mean()));
                ranges.add("from " + MeasureWords.value(from.summary()) + partial(from)
                        + (curve.plateau().isPresent() ? " to a plateau of " : " to ")
                        + MeasureWords.value(to.summary()) + partial(to) + " with " + name(curve));
            }
        }
        if (moves.size() != 2 || !moves.getFirst().equals(moves.getLast())) {
            return Optional.empty();
        }
        Move move = moves.getFirst();
        return Optional.of("as " + Words.code(axis.name()) + " went from " + move.from() + " to " + move.to() + ", "
                + MeasureWords.subject(run, measure) + (move.rises() ? " rose " : " fell ")
                + String.join(", and ", ranges));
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

    /** Such as {@code fell from 9 ms at `count: 1` to 2 ms at `count: 4`}. */
    private String course(Curve curve, boolean withKey) {
        String key = withKey ? axis.name() : "";
        List<Curve.Point> stops = curve.stops(curves.size());
        List<Curve.Point> all = curve.points();
        if (curve.isConstant()) {
            return "stayed at " + MeasureWords.value(all.getFirst().summary()) + " from " + place(all.getFirst(), key)
                    + " to " + place(all.getLast());
        }

        StringBuilder text = new StringBuilder();
        for (int i = 1; i < stops.size(); i++) {
            Curve.Point from = stops.get(i - 1);
            Curve.Point to = stops.get(i);
            boolean certain = stops.size() > 2 ? to.isTestable(from) : to.differs(from, curves.size());
            String verb = !certain ? "went" : to.mean() > from.mean() ? "rose" : "fell";
            text.append(i == 1 ? verb + " from " + stated(from, key) : ", then " + verb);
            Optional<Curve.Point> level = curve.plateau().filter(any -> certain && stops.size() == 2);
            text.append(" to ").append(stated(level.orElse(to), key));
            if (stops.size() == 2 && !certain && to.isTestable(from)) {
                Contrast ends = to.against(from);
                text.append(
                        ends.isWithinMargin()
                                ? ", a negligible change"
                                : ", but there are too few trials to confirm a change (try "
                                        + MoreTrialsWords.option(ends.trialsToDecide(curves.size())) + ")");
            } else if (level.isPresent()) {
                text.append(", then levelled off");
            } else if (certain && stops.size() == 2 && curves.size() == 1) {
                curve.steepest()
                        .ifPresent(step -> text.append(
                                ", mostly between " + place(step.getFirst()) + " and " + place(step.getLast())));
            }
        }
        return text.toString();
    }

    private String stated(Curve.Point point, String key) {
        return MeasureWords.value(point.summary()) + " at " + place(point, key) + partial(point);
    }

    private static String partial(Curve.Point point) {
        int trials = point.variant().trialsDone();
        int values = point.summary().mean().samples();
        return values < trials ? " (in the " + values + " of " + trials + " trials that had a value)" : "";
    }

    private String place(Curve.Point point) {
        return place(point, "");
    }

    private String place(Curve.Point point, String key) {
        return Words.setting(key, axis.written(point.variant()));
    }

    private Optional<String> crossing() {
        List<String> crossings = new ArrayList<>();
        int pairs = curves.size() * (curves.size() - 1) / 2;
        for (int i = 0; i < curves.size() && curves.size() <= MOST_CROSSED; i++) {
            Curve one = curves.get(i);
            for (Curve other : curves.subList(i + 1, curves.size())) {
                one.crossing(other, pairs)
                        .ifPresent(step -> crossings.add(
                                (pairs == 1 ? "the curves" : "the curves for " + name(one) + " and for " + name(other))
                                        + " cross between " + place(step.getFirst()) + " and "
                                        + place(step.getLast())));
            }
        }
        return crossings.stream()
                .findFirst()
                .map(found -> found + (crossings.size() == 1 ? "" : "; other curves also cross"));
    }

    /**
     * Says from or until which value of the key variants have no steady state, such as {@code at `load: 90%` and above, }; empty
     * unless that is the same for all curves that have such variants.
     */
    static Optional<String> overloadedEnds(RunRecord run, List<VariantRecord> overloaded) {
        return SweptAxis.main(run).flatMap(axis -> {
            Map<String, List<VariantRecord>> byEnd = new LinkedHashMap<>();
            for (SweptAxis.Line line : axis.lines()) {
                List<VariantRecord> all = line.variants();
                int count = (int) all.stream().filter(overloaded::contains).count();
                if (count == 0) {
                    continue;
                }
                List<VariantRecord> upper = all.subList(all.size() - count, all.size());
                String end;
                if (upper.stream().allMatch(overloaded::contains)) {
                    end = "at " + Words.setting(axis.name(), axis.written(upper.getFirst())) + " and above";
                } else if (all.subList(0, count).stream().allMatch(overloaded::contains)) {
                    end = "below " + Words.setting(axis.name(), axis.written(all.get(count)));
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
            return ends.isEmpty() || ends.size() > 1 || run.variants().stream().allMatch(overloaded::contains)
                    ? Optional.empty()
                    : Optional.of(ends.getFirst() + ", ");
        });
    }
}
