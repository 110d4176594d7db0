package dev.drydock.report.wording;

import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord.Boundary;
import dev.drydock.record.SearchRecord.Point;
import dev.drydock.record.SearchRecord.Series;
import dev.drydock.record.SearchRecord.Side;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Bound;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Words that the answer and the tables of a search share.
 *
 * @param run a search
 */
public record SearchWords(RunRecord run) {
    /** The reason of a point whose backlog kept growing. */
    public static final String NO_STEADY_STATE = "no steady state";

    /** Returns the values of the other swept keys, such as {@code protocol = raft}; empty if there are none. */
    public String label(Series series) {
        List<String> implied = VariantNames.impliedByPoint(run);
        return series.settings().entrySet().stream()
                .filter(setting -> !implied.contains(setting.getKey()))
                .map(setting -> VariantNames.named(run, setting.getKey(), setting.getValue()))
                .collect(Collectors.joining(", "));
    }

    public VariantRecord variant(Point point) {
        return run.variants().get(point.variant() - 1);
    }

    /** Returns true if a condition is a check or an equality, which a single trial can break. */
    public boolean needsAllTrials() {
        return run.search().bounds().size() < run.search().conditions().size()
                || Bound.ofSearch(run).stream().anyMatch(Bound::isOfEquality);
    }

    /** Returns true if the ends of a boundary are whole numbers with none between them. */
    public static boolean isExact(Boundary boundary) {
        return boundary.meets().text().matches("-?\\d+")
                && boundary.meets().equals(boundary.estimate())
                && Math.abs(boundary.meets().number() - boundary.breaks().number()) == 1;
    }

    /** Returns words such as {@code 79% to 81%}. */
    public static String interval(Boundary boundary) {
        String meets = boundary.meets().text();
        String breaks = boundary.breaks().text();
        return boundary.limitsFromAbove() ? meets + " to " + breaks : breaks + " to " + meets;
    }

    /** Returns the first and the last value of some points. */
    public static String span(List<Point> points) {
        return points.getFirst().value().text()
                + (points.size() == 1 ? "" : " to " + points.getLast().value().text());
    }

    /** Returns words such as {@code met at 10% to 70%, undecided at 80%}. */
    public static String sides(Series series) {
        List<String> parts = new ArrayList<>();
        List<Point> points = series.points();
        int first = 0;
        for (int i = 1; i <= points.size(); i++) {
            if (i == points.size() || points.get(i).side() != points.get(first).side()) {
                parts.add(word(points.get(first).side()) + " at " + span(points.subList(first, i)));
                first = i;
            }
        }
        return String.join(", ", parts);
    }

    /** Returns what the conditions are at a point, such as {@code met}. */
    public static String word(Side side) {
        return switch (side) {
            case MEETS -> "met";
            case BREAKS -> "broken";
            case UNDECIDED -> "undecided";
            case NOT_CHECKED -> "not checked";
        };
    }
}
