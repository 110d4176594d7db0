package dev.drydock.scenario.search;

import dev.drydock.record.Expectation;
import dev.drydock.record.Grounds.Cause;
import dev.drydock.record.Measure;
import dev.drydock.record.SearchRecord.Side;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SearchWords;
import dev.drydock.report.wording.Words;
import dev.drydock.scenario.Expect;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Ruling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts a point on one side of all conditions. The judge of expectations says on which; here a side counts only if the
 * whole confidence interval is on it.
 *
 * @param all without {@code with}
 * @param risk probability that one look puts a point on the wrong side
 */
record Conditions(List<Expect> all, double risk) {
    private static final List<Side> BY_WEIGHT = List.of(Side.MEETS, Side.NOT_CHECKED, Side.UNDECIDED, Side.BREAKS);

    /**
     * @param point whose expectations are these conditions
     * @param judge returns its rulings about a bound
     */
    Look judge(VariantRecord point, Function<Expect.Bound, List<Ruling>> judge) {
        List<Look> looks = new ArrayList<>();
        List<Look> guards = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        for (Expect condition : all) {
            Expectation judged = point.expectations().stream()
                    .filter(each -> each.text().equals(condition.text()))
                    .findFirst()
                    .orElseThrow();
            if (condition instanceof Expect.Bound bound) {
                for (Ruling ruling : judge.apply(bound)) {
                    // The interval may miss on one side with each condition's share of the risk.
                    Look look = look(judged, ruling.at(1 - 2 * risk / all.size()));
                    (ruling.isGuard() ? guards : looks).add(look);
                    if (look.side() == Side.BREAKS) {
                        broken.add((ruling.isGuard() ? "guards of " : "") + condition.text());
                    }
                }
            } else {
                looks.add(look(judged));
                if (judged.status() == Status.BROKEN) {
                    broken.add(condition.text());
                }
            }
        }
        // The reason is that of a guard only if no condition is broken by itself.
        if (looks.stream().noneMatch(look -> look.side() == Side.BREAKS)) {
            looks.addAll(guards);
        }
        return looks.stream()
                .max(Comparator.<Look>comparingInt(look -> BY_WEIGHT.indexOf(look.side()))
                        .thenComparing(look -> Double.isFinite(look.excess()))
                        .thenComparingDouble(Look::excess))
                .orElseThrow()
                .breaking(broken.stream().distinct().toList());
    }

    private Look look(Expectation judged) {
        return switch (judged.status()) {
            case HELD -> Look.of(Side.MEETS, "");
            case BROKEN -> Look.of(Side.BREAKS, judged.text());
            case UNDECIDED -> notChecked(judged);
        };
    }

    private Look notChecked(Expectation judged) {
        return Look.of(Side.NOT_CHECKED, (all.size() > 1 ? judged.text() + ": " : "") + judged.detail());
    }

    private Look look(Expectation judged, Ruling ruling) {
        if (ruling.status() == Status.UNDECIDED) {
            return notChecked(judged);
        }
        Side side = !ruling.isSure() ? Side.UNDECIDED : ruling.status() == Status.HELD ? Side.MEETS : Side.BREAKS;
        String reason = side == Side.MEETS ? "" : reason(judged, ruling);
        return ruling.cause() == Cause.FEW_REQUESTS || ruling.bound().isOfEquality()
                ? Look.of(side, reason)
                : new Look(side, reason, ruling.excess(), ruling.noise());
    }

    /** Returns what the table of a search does not show already. */
    private String reason(Expectation judged, Ruling ruling) {
        Measure measure = ruling.bound().measure();
        String named = all.size() == 1 ? "" : judged.text();
        String where = ruling.bound().unnamed() && !measure.owner().isEmpty() ? measure.name() : "";
        String why = switch (ruling.cause()) {
            case BACKLOG -> Words.owned(measure, SearchWords.NO_STEADY_STATE);
            case LOST -> LeftOutWords.clause(new LeftOut(ruling.samples().orElseThrow()));
            case UNANSWERED -> "counting unanswered requests";
            case LATE -> Quantities.format(ruling.grounds().mean().value(), Measure.Unit.SHARE) + " late or lost";
            case FEW_REQUESTS -> "too few requests";
            case VALUE, NOT_OVER, UNFINISHED, NO_VALUE -> "";
        };
        return ruling.isGuard()
                ? why
                : Stream.of(named, where, why).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }
}
