package dev.drydock.report.answer;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.SearchRecord.Boundary;
import dev.drydock.record.SearchRecord.Point;
import dev.drydock.record.SearchRecord.Result;
import dev.drydock.record.SearchRecord.Series;
import dev.drydock.record.SearchRecord.Side;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SearchWords;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Bottlenecks;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The answer of a search for a boundary. */
final class SearchAnswer {
    /** Of more series, only the extremes are named. */
    private static final int MOST_NAMED = 3;

    private final RunRecord run;
    private final SearchRecord search;
    private final SearchWords words;

    SearchAnswer(RunRecord run) {
        this.run = run;
        this.search = run.search();
        this.words = new SearchWords(run);
    }

    /** Returns the boundaries, and then the points at which a time would never end. */
    List<String> sentences() {
        String idle = search.series().stream().allMatch(this::isUnmoved)
                ? " The setting has no effect: all values gave identical results."
                : "";
        List<String> sentences = new ArrayList<>(List.of(results() + "." + idle));
        for (Measure measure : MeasureOrder.searched(run)) {
            List<VariantRecord> endless = run.variants().stream()
                    .filter(variant -> Bottlenecks.isEndless(measure, variant))
                    .toList();
            if (!endless.isEmpty()) {
                sentences.add(Words.sentence(new SettingWords(run).with(endless) + MeasureWords.endless(measure)));
            }
        }
        return sentences;
    }

    private String results() {
        List<Series> all = search.series();
        String conditions = String.join(
                " and ", search.conditions().stream().map(Words::code).toList());
        String subject = search.conditions().size() == 1 ? conditions : "The condition " + conditions;
        if (all.size() == 1) {
            return subject + " " + clause(all.getFirst(), Words.code(search.key()) + " = ");
        }
        List<Series> found = all.stream()
                .filter(each -> each.result() == Result.BOUNDARY)
                .sorted(Comparator.comparingDouble(
                        each -> each.boundaries().getFirst().estimate().number()))
                .toList();
        List<Series> named = all.size() <= MOST_NAMED
                ? all
                : found.isEmpty()
                        ? List.of(all.getFirst())
                        : Stream.of(found.getLast(), found.getFirst())
                                .distinct()
                                .toList();
        StringBuilder text = new StringBuilder();
        for (Series series : named) {
            text.append(
                    text.isEmpty()
                            ? "With " + label(series) + ", "
                                    + (search.conditions().size() == 1 ? "" : "the condition ") + conditions + " "
                                    + clause(series, Words.code(search.key()) + " = ")
                            : ". With " + label(series) + ", it " + clause(series, ""));
        }
        if (found.size() > 2 && all.size() > MOST_NAMED) {
            text.append(". These are the highest and the lowest of ")
                    .append(found.size())
                    .append(" estimates");
        }
        if (found.size() < all.size() && all.size() > MOST_NAMED) {
            text.append(". No single boundary was found in ")
                    .append(all.size() - found.size())
                    .append(" of ")
                    .append(all.size())
                    .append(" searches");
        }
        return text.toString();
    }

    private String label(Series series) {
        VariantRecord any = words.variant(series.points().getFirst());
        return new SettingWords(run).of(any, List.copyOf(series.settings().keySet()));
    }

    /** @param key precedes the first value */
    private String clause(Series series, String key) {
        List<Point> points = series.points();
        String tried = points.size() == 1
                ? "the only value tried, " + key + SearchWords.span(points)
                : "the " + points.size() + " values tried, " + key + SearchWords.span(points);
        return switch (series.result()) {
            case BOUNDARY -> "holds " + boundary(series, 0, key);
            case SEVERAL_BOUNDARIES ->
                "is not monotonic, so there is no single boundary: it holds "
                        + ListText.of(
                                IntStream.range(0, series.boundaries().size())
                                        .mapToObj(i -> boundary(series, i, i == 0 ? key : ""))
                                        .toList(),
                                "and");
            case MET_EVERYWHERE ->
                "holds at " + (points.size() == 1 ? "" : "each of ") + tried + ", so no boundary was found";
            case MET_NOWHERE ->
                "fails at " + (points.size() == 1 ? "" : "each of ") + tried + onlyGuards(series, " because of ")
                        + ", so no boundary was found";
            case NOT_CHECKED ->
                "could not be checked at " + (points.size() == 1 ? "" : "any of ") + tried + ": "
                        + points.getFirst().reason();
            case UNDECIDED ->
                "has no clear boundary among " + tried + ": " + SearchWords.sides(series)
                        + onlyGuards(series, "; its failures are due to ")
                        + whyNotChecked(series);
        };
    }

    /** Gives the reason of the first point that could not be checked, unless a caveat says that the trials are too short. */
    private String whyNotChecked(Series series) {
        return series.points().stream()
                .filter(point -> point.side() == Side.NOT_CHECKED)
                .filter(point -> MeasureOrder.searched(run).stream()
                        .flatMap(measure -> Variants.summary(words.variant(point), measure.name()).stream())
                        .noneMatch(MeasureSummary::hasLowerBounds))
                .findFirst()
                .map(point -> ". At " + point.value().text() + ": " + point.reason())
                .orElse("");
    }

    private String boundary(Series series, int index, String key) {
        Boundary boundary = series.boundaries().get(index);
        Point broken = series.point(boundary.breaks());
        return range(boundary, key)
                + guard(broken)
                        .or(() -> beyondBounds(broken)
                                .filter(measure -> Bound.ofSearch(run).stream()
                                        .noneMatch(
                                                bound -> bound.measure().name().equals(measure.name())))
                                .map(measure -> Words.code(Measures.suggested(measure.name())))
                                .findFirst())
                        .map(cause -> ", limited by " + cause)
                        .orElse("");
    }

    /** Returns the measures whose means break a bound at a point, in any service that it covers. */
    private Stream<Measure> beyondBounds(Point point) {
        return words.variant(point).summary().stream()
                .filter(summary -> search.measures().contains(summary.measure().name()))
                .filter(summary -> Bound.ofSearch(run).stream()
                        .anyMatch(bound -> List.of(
                                                summary.measure().name(),
                                                summary.measure().plainName())
                                        .contains(bound.measure().name())
                                && !bound.isMetBy(summary.mean().value())))
                .map(MeasureSummary::measure);
    }

    /** Names what breaks a point, if that is neither a bound nor a check, but what makes a latency meaningless. */
    private Optional<String> guard(Point broken) {
        VariantRecord variant = words.variant(broken);
        if (beyondBounds(broken).findAny().isPresent()
                || !Variants.failedChecks(variant).isEmpty()) {
            return Optional.empty();
        }
        return Overload.isAnywhere(variant)
                ? Optional.of("a growing backlog")
                : MeasureOrder.searched(run).stream()
                        .filter(measure -> LeftOut.of(measure, variant).isPresent())
                        .findFirst()
                        .map(measure -> "lost " + measure.noun() + "s");
    }

    /** Gives an example of what breaks the points of a series, if no bound does. */
    private String onlyGuards(Series series, String before) {
        List<Optional<String>> causes = series.points().stream()
                .filter(point -> point.side() == Side.BREAKS)
                .map(this::guard)
                .toList();
        return causes.isEmpty() || causes.contains(Optional.<String>empty())
                ? ""
                : before + causes.getFirst().orElseThrow();
    }

    private String range(Boundary boundary, String key) {
        String value = key + boundary.estimate().text();
        String side = boundary.limitsFromAbove() ? "up to " + value : "at " + value + " and above";
        if (SearchWords.isExact(boundary)) {
            return side + " (it fails at " + boundary.breaks().text() + ")";
        }
        // What held in all trials may still fail in another, so its end of the interval has no confidence
        // level.
        return side
                + (words.needsAllTrials()
                        ? " (met in all trials at " + boundary.meets().text() + ", failed at "
                                + boundary.breaks().text()
                        : " (" + Quantities.percent(search.confidence()) + " CI " + SearchWords.interval(boundary))
                + ")";
    }

    private boolean isUnmoved(Series series) {
        return series.points().size() > 1
                && series.points().stream()
                                .map(words::variant)
                                .map(variant -> List.of(
                                        variant.traceHash(),
                                        variant.summary().stream()
                                                .map(MeasureSummary::mean)
                                                .toList()))
                                .distinct()
                                .count()
                        == 1;
    }
}
