package dev.drydock.report.print;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.Line.Point;
import dev.drydock.report.figure.Line.Style;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.LineChart.Plot;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.Picture;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.Scale.Kind;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Looks at the pixels that XChart draws. */
class PngTest {
    private static final Pen PEN = new Pen(3);
    private static final Scale TEN = scale(Kind.LINEAR, 0, 10);

    @BeforeAll
    static void needsFonts() {
        System.setProperty("java.awt.headless", "true");
        try {
            PEN.width("a", 12);
        } catch (LinkageError | InternalError | RuntimeException problem) {
            Assumptions.abort("skipped: this machine has no fonts: " + problem);
        }
    }

    @Test
    void aLogarithmicAxisHasSeveralTicksWhoseLabelsAreTrue() {
        for (double high : List.of(3.3, 5.0, 9.0, 40.0, 900.0, 1e7)) {
            Scale scale = scale(Kind.LOG, 3, high);
            Ruler ruler = new Ruler(scale, 200, false);
            BufferedImage image = draw(TEN, new Plot("", scale, List.of()));

            assertThat(gridLines(image)).as("up to " + high).isBetween(3, 8);
            for (int tick = (int) Math.ceil(ruler.low()); tick <= ruler.high(); tick++) {
                assertThat(ruler.of(Double.parseDouble(ruler.label(tick).replace(",", ""))))
                        .isCloseTo(tick, within(0.25));
            }
        }
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void rowsHaveTheirTicksHoweverLongTheirNamesAre() {
        for (int count : List.of(1, 2, 3, 18)) {
            for (int length : List.of(16, 20, 21, 40)) {
                Scale rows = Scale.rows(Collections.nCopies(count, "i".repeat(length)));

                assertThat(gridLines(draw(TEN, new Plot("", rows, List.of())))).isEqualTo(count);
            }
        }
    }

    @Test
    void theLowestRowHasItsWholeName() {
        List<Long> ink = IntStream.of(20, 30)
                .mapToObj(length -> Scale.rows(List.of("n1", "l".repeat(length))))
                .map(rows -> count(draw(TEN, new Plot("", rows, List.of())), Picture.INK))
                .toList();

        assertThat(ink.getLast()).isGreaterThan(ink.getFirst() + 100);
    }

    @Test
    void percentilesAreLabelledInNines() {
        Ruler ruler = new Ruler(scale(Kind.PERCENTILE, 0, 99.95), 300, true);

        assertThat(IntStream.range(0, 4).mapToObj(ruler::label)).containsExactly("0", "90", "99", "99.9");
        assertThat(ruler.of(99)).isCloseTo(2, within(1e-9));
    }

    @Test
    void markersInTheCornersAreWhole() {
        long middle = count(draw(TEN, plot(Style.POINTS, 0, Point.at(5, 5))), Look.BLUE);
        long corners = count(draw(TEN, plot(Style.POINTS, 0, Point.at(0, 0), Point.at(10, 10))), Look.BLUE);

        assertThat(middle).isGreaterThan(300);
        assertThat(corners).isCloseTo(2 * middle, within(middle / 10));
    }

    @Test
    void theLegendShowsAMarkerOnceForAllLinesOfAName() {
        Line line = new Line("Raft", Style.POINTS, Look.of(0), List.of());
        long one = count(draw(TEN, plot(Style.POINTS, 0, Point.at(5, 5))), Look.BLUE);

        assertThat(count(draw(TEN, new Plot("", TEN, List.of(line, line))), Look.BLUE))
                .isCloseTo(one, within(one / 10));
    }

    @Test
    void aDenseCurveKeepsItsDashes() {
        Point[] points = IntStream.rangeClosed(0, 100)
                .mapToObj(i -> Point.at(i / 10.0, 5))
                .toArray(Point[]::new);
        long solid = count(draw(TEN, plot(Style.CURVE, 0, points)), Look.BLUE);

        assertThat(count(draw(TEN, plot(Style.CURVE, 1, points)), Look.ORANGE)).isBetween(solid / 3, solid * 3 / 4);
    }

    @Test
    void thirtyRowsOfEqualNamesAllHaveATickAndShareTheAxisOfTheNextPlot() {
        Scale rows = Scale.rows(
                IntStream.range(0, 30).mapToObj(i -> "A long name " + i / 2).toList());
        Line line = new Line("", Style.POINTS, Look.of(0), List.of(Point.at(2, 3)));
        BufferedImage image = draw(TEN, new Plot("", rows, List.of(line)), plot(Style.POINTS, 1, Point.at(2, 3)));

        assertThat(gridLines(image)).isGreaterThanOrEqualTo(30 + 3);
        assertThat(middle(image, Look.BLUE)).isCloseTo(middle(image, Look.ORANGE), within(2.0));
    }

    @Test
    void oddLinesAreDrawn() {
        List<Point> odd = List.of(Point.at(0, 0), Point.at(1, 2), Point.at(2, Double.NaN), Point.at(5, 5));
        List<Line> lines = List.of(
                new Line("$x$", Style.MEANS, Look.of(0), odd),
                new Line("$x$", Style.CURVE, Look.of(1), odd),
                new Line("", Style.CURVE, Look.of(2), List.of(Point.at(3, 3))),
                new Line(" ", Style.POINTS, Look.of(3), List.of()),
                new Line("a long name ".repeat(12), Style.CURVE, Look.of(4), List.of(Point.at(1, Double.NaN))));
        for (Kind kind : Kind.values()) {
            BufferedImage image = draw(scale(kind, 1, 10), new Plot("$y$", scale(Kind.LOG, 1, 10), lines));

            assertThat(count(image, Look.GREEN)).as("the single point").isPositive();
            assertThat(IntStream.range(0, image.getHeight())
                            .flatMap(y -> IntStream.of(image.getRGB(0, y), image.getRGB(image.getWidth() - 1, y))))
                    .as("nothing reaches the edges")
                    .containsOnly(Color.WHITE.getRGB());
        }
    }

    private static Scale scale(Kind kind, double low, double high) {
        return new Scale("Latency (ms)", 1, low, high, kind, List.of(), List.of());
    }

    private static Plot plot(Style style, int look, Point... points) {
        return new Plot("", TEN, List.of(new Line("", style, Look.of(look), List.of(points))));
    }

    private static BufferedImage draw(Scale x, Plot... plots) {
        return new Charts(new LineChart(x, List.of(plots), List.of()), PEN, 400).image();
    }

    private static int gridLines(BufferedImage image) {
        int grid = Color.decode(Picture.GRID).getRGB();
        int x = image.getWidth() * 5 / 6;
        return (int) IntStream.range(2, image.getHeight())
                .filter(y -> image.getRGB(x, y) == grid && image.getRGB(x, y - 1) != grid)
                .filter(y -> image.getRGB(x + 30, y) == grid)
                .count();
    }

    private static long count(BufferedImage image, String colour) {
        return columns(image, colour).count();
    }

    private static double middle(BufferedImage image, String colour) {
        return columns(image, colour).average().orElseThrow();
    }

    /** Returns the x of each pixel of a colour. */
    private static IntStream columns(BufferedImage image, String colour) {
        int rgb = Color.decode(colour).getRGB();
        int width = image.getWidth();
        int[] pixels = image.getRGB(0, 0, width, image.getHeight(), null, 0, width);
        return IntStream.range(0, pixels.length).filter(i -> pixels[i] == rgb).map(i -> i % width);
    }
}
