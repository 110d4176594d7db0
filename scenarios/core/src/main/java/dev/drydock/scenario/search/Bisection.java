package dev.drydock.scenario.search;

import dev.drydock.record.SearchRecord;
import dev.drydock.record.SearchRecord.Result;
import dev.drydock.record.SearchRecord.Side;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the values to try. It first looks for two on different sides, and then halves the gap between them. Values that
 * stay undecided are enclosed from both sides. A gap between values that break different conditions is halved too.
 */
final class Bisection {
    /** Max number of values that are tried. */
    static final int MAX_POINTS = 30;

    /** Without a range, a value is doubled and halved at most this often. */
    static final int MAX_DOUBLINGS = 5;

    /** Max number of given values that are all tried. */
    private static final int SCANNED = 9;

    /** An interval is narrow enough at this share of its ends. */
    private static final double RESOLUTION = 0.02;

    /** An interval that contains 0 is narrow enough at this share of the range. */
    private static final double RESOLUTION_AT_ZERO = 0.001;

    /** A gap beside undecided values is halved if it is more than this share of the interval. */
    private static final double WIDE_GAP = 1 / 3.0;

    /** Number of steps towards the end of the values that the key accepts. */
    private static final int LEGAL_STEPS = 12;

    private final Scale scale;
    private final Function<BigDecimal, Look> trying;
    private final NavigableMap<BigDecimal, Look> points = new TreeMap<>();

    /** Two values, between which none is decided. */
    private record Bracket(BigDecimal low, BigDecimal high) {
        double width() {
            return high.subtract(low).doubleValue();
        }
    }

    /** @param trying simulates a value; if it throws an exception, the results so far remain valid */
    Bisection(Scale scale, Function<BigDecimal, Look> trying) {
        this.scale = scale;
        this.trying = trying;
    }

    /**
     * Searches from the first value to the last.
     *
     * @param given at least two, ascending
     */
    void within(List<BigDecimal> given) {
        int count = Math.min(SCANNED, given.size());
        for (int i = 0; i < count; i++) {
            tryOut(given.get(i * (given.size() - 1) / (count - 1)));
        }
        // Further values show the shape of the curve, and boundaries that the ends alone would hide.
        for (int round = 0; round < 2 && points.size() < 5; round++) {
            List<BigDecimal> tried = List.copyOf(points.keySet());
            for (int i = 1; i < tried.size(); i++) {
                scale.between(tried.get(i - 1), tried.get(i)).ifPresent(this::tryOut);
            }
        }
        narrow();
    }

    /**
     * Searches by doubling and halving. While all values meet the conditions it prefers to double, and otherwise to halve,
     * because a higher load costs more.
     *
     * @param start above 0
     * @param legal says whether the key accepts a value
     */
    void around(BigDecimal start, Predicate<BigDecimal> legal) {
        tryOut(start);
        Direction up = new Direction(points, value -> value.multiply(BigDecimal.TWO), legal);
        Direction down = new Direction(points.descendingMap(), scale::half, legal);
        while (brackets().isEmpty() && (up.isOpen() || down.isOpen())) {
            Direction preferred = has(Side.MEETS) ? up : down;
            Direction other = has(Side.MEETS) ? down : up;
            boolean turn =
                    other.isOpen() && (!preferred.isOpen() || preferred.end().isFurtherThan(other.end()));
            (turn ? other : preferred).step();
        }
        narrow();
    }

    /**
     * Searches between two values whose sides are known.
     *
     * @param resolution the gap is narrow enough at this share of its smaller end
     */
    void roughly(BigDecimal breaks, BigDecimal meets, double resolution) {
        points.put(breaks, Look.of(Side.BREAKS, ""));
        points.put(meets, Look.of(Side.MEETS, ""));
        narrow(bracket -> bracket.width() > resolution * bracket.low().doubleValue());
    }

    /** The way outwards from the values that were tried. */
    private final class Direction {
        private final NavigableMap<BigDecimal, Look> outwards;
        private final UnaryOperator<BigDecimal> next;
        private final Predicate<BigDecimal> legal;
        private int stepsLeft = MAX_DOUBLINGS;

        Direction(
                NavigableMap<BigDecimal, Look> outwards, UnaryOperator<BigDecimal> next, Predicate<BigDecimal> legal) {
            this.outwards = outwards;
            this.next = next;
            this.legal = legal;
        }

        Look end() {
            return outwards.lastEntry().getValue();
        }

        /** Returns false at the limit, and where things are worse than at another value or there was nothing to check. */
        boolean isOpen() {
            if (stepsLeft == 0 || stepsLeft == MAX_DOUBLINGS) {
                return stepsLeft > 0;
            }
            Look inner = outwards.lowerEntry(outwards.lastKey()).getValue();
            return switch (end().side()) {
                case MEETS, UNDECIDED -> true;
                case BREAKS ->
                    inner.side() == Side.BREAKS
                            && points.values().stream()
                                    .noneMatch(other -> other.side() == Side.BREAKS && end().isFurtherThan(other));
                case NOT_CHECKED -> inner.side() != Side.NOT_CHECKED;
            };
        }

        void step() {
            BigDecimal from = outwards.lastKey();
            BigDecimal to = next.apply(from);
            boolean isLegal = to.compareTo(from) != 0 && legal.test(to);
            stepsLeft = isLegal ? stepsLeft - 1 : 0;
            tryOut(isLegal ? to : lastLegal(from, to));
        }

        private BigDecimal lastLegal(BigDecimal from, BigDecimal to) {
            BigDecimal good = from;
            BigDecimal bad = to;
            for (int i = 0; i < LEGAL_STEPS; i++) {
                Optional<BigDecimal> middle = scale.between(good, bad);
                if (middle.isEmpty()) {
                    break;
                }
                if (legal.test(middle.get())) {
                    good = middle.get();
                } else {
                    bad = middle.get();
                }
            }
            return good;
        }
    }

    private void tryOut(BigDecimal value) {
        if (!points.containsKey(value)) {
            points.put(value, trying.apply(value));
        }
    }

    private void narrow() {
        narrow(any -> true);
    }

    private void narrow(Predicate<Bracket> isWide) {
        while (points.size() < MAX_POINTS) {
            List<BigDecimal> next =
                    neighbours((low, high) -> low.side() != high.side() || low.breaksOtherThan(high)).stream()
                            .filter(isWide)
                            .flatMap(each -> next(each).stream())
                            .limit(MAX_POINTS - points.size())
                            .toList();
            if (next.isEmpty()) {
                return;
            }
            next.forEach(this::tryOut);
        }
    }

    /** Returns the middle of the wider gap at the ends of a bracket; empty if it is narrow enough. */
    private Optional<BigDecimal> next(Bracket bracket) {
        double enough = bracket.low().signum() * bracket.high().signum() > 0
                ? RESOLUTION * bracket.low().abs().min(bracket.high().abs()).doubleValue()
                : RESOLUTION_AT_ZERO * new Bracket(points.firstKey(), points.lastKey()).width();
        if (!scale.whole() && bracket.width() <= enough) {
            return Optional.empty();
        }
        return Stream.of(
                        new Bracket(bracket.low(), points.higherKey(bracket.low())),
                        new Bracket(points.lowerKey(bracket.high()), bracket.high()))
                .filter(gap -> gap.width() > WIDE_GAP * bracket.width())
                .sorted(Comparator.comparingDouble(Bracket::width).reversed())
                .flatMap(gap -> scale.between(gap.low(), gap.high()).stream())
                .findFirst();
    }

    private List<Bracket> brackets() {
        return neighbours((low, high) -> low.side() != high.side());
    }

    private List<Bracket> neighbours(BiPredicate<Look, Look> which) {
        List<BigDecimal> decided = points.keySet().stream()
                .filter(value -> points.get(value).isDecided())
                .toList();
        return IntStream.range(1, decided.size())
                .mapToObj(i -> new Bracket(decided.get(i - 1), decided.get(i)))
                .filter(pair -> which.test(points.get(pair.low()), points.get(pair.high())))
                .toList();
    }

    private boolean has(Side side) {
        return points.values().stream().anyMatch(look -> look.side() == side);
    }

    /** Returns the values that were tried, ascending. */
    SortedMap<BigDecimal, Look> points() {
        return Collections.unmodifiableSortedMap(points);
    }

    Result result() {
        int boundaries = boundaries().size();
        if (boundaries > 0) {
            return boundaries == 1 ? Result.BOUNDARY : Result.SEVERAL_BOUNDARIES;
        }
        List<Side> sides = points.values().stream().map(Look::side).distinct().toList();
        return switch (sides.size() == 1 ? sides.getFirst() : Side.UNDECIDED) {
            case MEETS -> Result.MET_EVERYWHERE;
            case BREAKS -> Result.MET_NOWHERE;
            case NOT_CHECKED -> Result.NOT_CHECKED;
            case UNDECIDED -> Result.UNDECIDED;
        };
    }

    /** Returns none if a value inside any could not be checked: nothing says on which side of that the boundary is. */
    List<SearchRecord.Boundary> boundaries() {
        boolean unknown = brackets().stream()
                .flatMap(bracket -> points.subMap(bracket.low(), bracket.high()).values().stream())
                .anyMatch(look -> look.side() == Side.NOT_CHECKED);
        return unknown ? List.of() : brackets().stream().map(this::boundary).toList();
    }

    private SearchRecord.Boundary boundary(Bracket bracket) {
        NavigableMap<BigDecimal, Look> inside = points.subMap(bracket.low(), true, bracket.high(), true);
        NavigableMap<BigDecimal, Look> fromMet =
                points.get(bracket.low()).side() == Side.MEETS ? inside : inside.descendingMap();
        double crossing = crossing(fromMet);
        BigDecimal estimate = Scale.near(crossing, bracket.width() / 20);
        if (scale.whole()) {
            double beforeCrossing =
                    points.get(bracket.low()).side() == Side.MEETS ? Math.ceil(crossing) - 1 : Math.floor(crossing) + 1;
            estimate = BigDecimal.valueOf(beforeCrossing);
        }
        return new SearchRecord.Boundary(
                scale.value(fromMet.firstKey()),
                scale.value(estimate.max(bracket.low()).min(bracket.high())),
                scale.value(fromMet.lastKey()));
    }

    /** Interpolates where the means first cross the bound; takes the middle if one of the two points has no number. */
    private static double crossing(NavigableMap<BigDecimal, Look> fromMet) {
        Map.Entry<BigDecimal, Look> before = fromMet.firstEntry();
        Map.Entry<BigDecimal, Look> after = fromMet.higherEntry(before.getKey());
        while (!after.getValue().isDecided() && !(after.getValue().excess() > 0)) {
            before = Double.isNaN(after.getValue().excess()) ? before : after;
            after = fromMet.higherEntry(after.getKey());
        }
        double rise = after.getValue().excess() - before.getValue().excess();
        double share = Double.isFinite(rise) && rise > 0 ? -before.getValue().excess() / rise : 0.5;
        return before.getKey().doubleValue()
                + share * after.getKey().subtract(before.getKey()).doubleValue();
    }
}
