package dev.drydock.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.SearchRecord.Boundary;
import dev.drydock.record.SearchRecord.Result;
import dev.drydock.record.SearchRecord.Side;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BisectionTest {
    private static final Scale FINE = new Scale("/s", false);
    private static final Scale WHOLE = new Scale("", true);

    /** A point is undecided if its excess is within the noise. */
    private static DoubleFunction<Look> noisy(double noise, DoubleUnaryOperator excess) {
        return value -> {
            double by = excess.applyAsDouble(value);
            return new Look(Math.abs(by) < noise ? Side.UNDECIDED : by > 0 ? Side.BREAKS : Side.MEETS, "", by, noise);
        };
    }

    private static Bisection within(Scale scale, DoubleFunction<Look> looks, long... given) {
        Bisection search = new Bisection(scale, value -> looks.apply(value.doubleValue()));
        search.within(LongStream.of(given).mapToObj(BigDecimal::valueOf).toList());
        return search;
    }

    private static Bisection around(Scale scale, DoubleFunction<Look> looks, long start, long least, long most) {
        Bisection search = new Bisection(scale, value -> looks.apply(value.doubleValue()));
        search.around(BigDecimal.valueOf(start), value -> value.doubleValue() >= least && value.doubleValue() <= most);
        return search;
    }

    private static List<String> only(Bisection search) {
        assertThat(search.result()).isEqualTo(Result.BOUNDARY);
        Boundary boundary = search.boundaries().getFirst();
        return List.of(
                boundary.meets().text(),
                boundary.estimate().text(),
                boundary.breaks().text());
    }

    private static List<Double> tried(Bisection search) {
        return search.points().keySet().stream().map(BigDecimal::doubleValue).toList();
    }

    @Test
    void narrowsToTwoPerCentInEitherDirectionAndInterpolates() {
        assertThat(only(within(FINE, noisy(0, x -> x / 337 - 1), 10, 10_000)))
                .containsExactly("335/s", "337/s", "340/s");
        assertThat(only(within(FINE, noisy(0, x -> 1 - x / 337), 10, 10_000)))
                .containsExactly("340/s", "337/s", "335/s");
    }

    @Test
    void undecidedValuesAreInsideTheInterval() {
        Bisection search = within(FINE, noisy(0.1, x -> x / 500 - 1), 0, 1_000);

        Boundary boundary = search.boundaries().getFirst();
        assertThat(boundary.meets().number()).isBetween(400.0, 450.0);
        assertThat(boundary.breaks().number()).isBetween(550.0, 600.0);
        assertThat(boundary.estimate().number()).isEqualTo(500);
        assertThat(tried(search)).hasSizeLessThan(14);
    }

    @Test
    void wholeNumbersEndAsNeighbours() {
        assertThat(only(around(WHOLE, noisy(0, x -> 172.5 / x - 1), 40, 1, 1_000)))
                .containsExactly("173", "173", "172");
        assertThat(only(around(WHOLE, noisy(0, x -> x / 2.5 - 1), 40, 1, 1_000)))
                .containsExactly("2", "2", "3");
    }

    @Test
    void anUndecidedWholeNumberIsTheEstimateOnlyIfItsMeanMeetsTheBound() {
        assertThat(only(within(WHOLE, noisy(0.05, x -> 6.9 / x - 1), 1, 20))).containsExactly("8", "7", "6");
        assertThat(only(within(WHOLE, noisy(0.05, x -> 7.1 / x - 1), 1, 20))).containsExactly("8", "8", "6");
    }

    @Test
    void aBrokenLoadIsNotDoubled() {
        assertThat(tried(around(FINE, noisy(0, x -> x / 30 - 1), 200, 0, 1_000_000)))
                .last()
                .isEqualTo(200.0);
        assertThat(tried(around(FINE, noisy(0, x -> 1 + x), 200, 0, 1_000_000)))
                .last()
                .isEqualTo(400.0);
    }

    @Test
    void aBrokenLoadIsNotDoubledAlongAPlateauIfHalvingHelped() {
        assertThat(tried(around(FINE, noisy(0.1, x -> Math.min(x, 500)), 5_000, 0, 1_000_000)))
                .last()
                .isEqualTo(10_000.0);
    }

    @Test
    void aWindowIsFoundBetweenValuesThatBreakDifferentConditions() {
        Look broken = Look.of(Side.BREAKS, "");
        DoubleFunction<Look> window = x -> x < 60
                ? broken.breaking(List.of("low"))
                : x > 64 ? broken.breaking(List.of("high")) : Look.of(Side.MEETS, "");
        DoubleFunction<Look> none = x -> broken.breaking(x < 60 ? List.of("low") : List.of("low", "high"));

        assertThat(within(FINE, window, 10, 200).boundaries()).hasSize(2);
        assertThat(tried(within(FINE, none, 10, 200))).hasSize(5);
    }

    @Test
    void doublingEndsAtItsLimitAndAtTheLastLegalValue() {
        Bisection unlimited = around(FINE, noisy(0, x -> -1), 64, 0, 1_000_000);
        Bisection share = around(FINE, noisy(0, x -> -1), 70, 20, 100);

        assertThat(unlimited.result()).isEqualTo(Result.MET_EVERYWHERE);
        assertThat(tried(unlimited)).startsWith(2.0).endsWith(2_048.0);
        assertThat(tried(share)).containsExactly(20.0, 35.0, 70.0, 100.0);
    }

    @Test
    void aWindowIsNotOneBoundary() {
        Bisection search = within(FINE, noisy(0, x -> Math.abs(x - 503) / 200 - 1), 0, 1_000);

        assertThat(search.result()).isEqualTo(Result.SEVERAL_BOUNDARIES);
        assertThat(search.boundaries())
                .extracting(each -> each.estimate().text())
                .containsExactly("303/s", "703/s");
    }

    @Test
    void withoutEvidenceOnBothSidesThereIsNoBoundary() {
        DoubleFunction<Look> nothing = x -> Look.of(Side.NOT_CHECKED, "no value");
        DoubleFunction<Look> partly = x -> x < 50 ? Look.of(Side.MEETS, "") : nothing.apply(x);

        assertThat(within(FINE, noisy(0, x -> 1), 1, 100).result()).isEqualTo(Result.MET_NOWHERE);
        assertThat(within(FINE, noisy(0.5, x -> x / 90 - 1), 1, 100).result()).isEqualTo(Result.UNDECIDED);
        assertThat(within(FINE, partly, 1, 100).result()).isEqualTo(Result.UNDECIDED);
        assertThat(within(FINE, x -> x > 70 ? Look.of(Side.BREAKS, "") : partly.apply(x), 1, 100)
                        .result())
                .isEqualTo(Result.UNDECIDED);
        assertThat(around(FINE, nothing, 8, 0, 1_000).result()).isEqualTo(Result.NOT_CHECKED);
        assertThat(tried(around(FINE, nothing, 8, 0, 1_000))).containsExactly(4.0, 8.0, 16.0);
    }

    @Test
    void itEndsWhereOnlyZeroMeetsTheBoundAndWhereSidesAlternate() {
        DoubleFunction<Look> erratic = x -> Look.of((long) (x / 125) % 2 == 0 ? Side.MEETS : Side.BREAKS, "");

        assertThat(only(within(FINE, x -> Look.of(x > 0 ? Side.BREAKS : Side.MEETS, ""), 0, 1_000)))
                .containsExactly("0/s", "0.4/s", "0.8/s");
        assertThat(tried(within(FINE, erratic, 0, 125, 250, 375, 500, 625, 750, 875)))
                .hasSize(Bisection.MAX_POINTS);
    }
}
