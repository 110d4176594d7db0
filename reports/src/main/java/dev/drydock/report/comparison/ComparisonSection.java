package dev.drydock.report.comparison;

import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.strong;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.text;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.tr;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.wording.Quantities;
import dev.drydock.stats.Comparison;
import dev.drydock.stats.Comparison.Pair;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Relation;
import j2html.tags.DomContent;
import j2html.tags.specialized.TdTag;
import j2html.tags.specialized.TrTag;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Sections with the ranking of each comparison, and with the differences between all pairs. */
public final class ComparisonSection {
    /** Maximum number of rows in the table of pairs; larger ones are unreadable. */
    private static final int MAX_IN_GRID = 20;

    private final RunRecord run;
    private final List<Contest> contests;

    /**
     * @param contests the comparisons of the run
     */
    public ComparisonSection(RunRecord run, List<Contest> contests) {
        this.run = run;
        this.contests = contests;
    }

    /** Section with the pairs that do not differ significantly, and a table of all pairs. */
    public DomContent pairs() {
        List<Contest> shown = contests.stream()
                .filter(contest -> contest.comparison().isPresent())
                .filter(contest ->
                        contest.rows().size() > 2 || !contest.ranking().ties().isEmpty())
                .toList();
        return shown.isEmpty()
                ? PageFrame.nothing()
                : section(h2("Pair by pair"), each(shown, this::compared)).withClass("ranking");
    }

    private DomContent compared(Contest contest) {
        return div(
                iff(!contest.label().isEmpty(), h3(contest.label())),
                ties(contest),
                iff(contest.rows().size() > 2 && contest.rows().size() <= MAX_IN_GRID, grid(contest)));
    }

    /** Section with the ranking of each comparison. */
    public DomContent ranking() {
        if (contests.isEmpty()) {
            return PageFrame.nothing();
        }
        Optional<Contest> first = contests.stream()
                .filter(contest -> contest.comparison().isPresent())
                .findFirst();
        return section(
                        h2("Ranking"),
                        first.map(this::basis).orElse(PageFrame.nothing()),
                        each(contests, this::contest),
                        Contests.toDecide(run, contests)
                                .<DomContent>map(command -> p(text("To decide: "), PageFrame.command(command)))
                                .orElse(PageFrame.nothing()))
                .withClass("ranking");
    }

    private DomContent basis(Contest contest) {
        return p(Contests.heading(contest) + ". " + Contests.basis(run, contest) + " " + Contests.references(contest))
                .withClass("note");
    }

    private DomContent contest(Contest contest) {
        DomContent heading = iff(!contest.label().isEmpty(), h3(contest.label()));
        if (contest.comparison().isEmpty()) {
            return div(
                    heading,
                    p("Fewer than two variants have the measure "
                            + contest.terms().measure() + "."),
                    p(Contests.leftOut(run, contest)));
        }
        String leftOut = Contests.leftOut(run, contest);
        return div(
                heading,
                iff(!RankingAnswer.isGiven(run, contest), p(strong(RankingAnswer.sentence(contest)))),
                ranked(contest),
                iff(!leftOut.isEmpty(), p(leftOut)));
    }

    private DomContent ranked(Contest contest) {
        List<Row> rows = contest.rows();
        boolean shares = rows.stream().anyMatch(row -> row.gapShare().isPresent());
        boolean baseline = rows.stream().anyMatch(row -> row.againstBaseline().isPresent());
        Optional<Row> winner = contest.winner();
        Bars bars = Bars.of(rows.stream().map(Row::mean).toList());
        List<String> heading = new ArrayList<>(List.of(
                "Variant",
                Contests.measure(contest),
                bars.logarithmic() ? "Mean (logarithmic)" : "Mean",
                "Difference from the best",
                "Significance"));
        boolean losses = Contests.showsLosses(contest);
        if (losses) {
            heading.add(1, "Lost requests");
        }
        if (baseline) {
            heading.add("Difference from " + VariantNames.shown(contest.terms().baseline()));
        }
        if (shares) {
            heading.add("Gap closed");
        }
        return PageFrame.table(
                heading,
                rows.stream()
                        .map(row -> row(
                                contest,
                                row,
                                tr(
                                        name(contest, row, winner.equals(Optional.of(row))),
                                        iff(losses, td(Contests.lost(row)))),
                                bars,
                                baseline,
                                shares))
                        .toList());
    }

    private TrTag row(Contest contest, Row row, TrTag line, Bars bars, boolean baseline, boolean shares) {
        Measure measure = contest.comparison().orElseThrow().measure();
        line.with(
                td(
                        span(Contests.mark(run, contest, row) + Quantities.value(row.mean(), measure.unit())),
                        span(Quantities.interval(row.mean(), measure.unit())).withClass("interval")),
                td(bar(row.mean(), bars)).withClass("bar-cell"),
                row.againstBest().map(pair -> difference(row, pair, measure)).orElse(td("–")),
                row.againstBest()
                        .map(pair -> chance(contest.ranking().relation(pair), pair))
                        .orElse(td("–")));
        if (baseline) {
            line.with(row.againstBaseline()
                    .map(pair -> difference(row, pair, measure))
                    .orElse(td("–")));
        }
        if (shares) {
            line.with(row.gapShare().map(ComparisonSection::share).orElse(td("–")));
        }
        return line.withCondClass(row.isReference(), "reference");
    }

    private static DomContent name(Contest contest, Row row, boolean star) {
        String tag = Contests.tag(contest.ranking(), row);
        String place = row.isReference() ? "–" : star ? "★" : Integer.toString(row.rank());
        return th(
                        span(place).withClass("place"),
                        span(row.name()),
                        iff(row.isReference(), span("reference").withClass("tag")),
                        iff(!tag.isEmpty(), span(tag).withClass("tag")))
                .attr("scope", "row");
    }

    private static DomContent bar(Estimate mean, Bars bars) {
        double low = bars.percent(mean.low());
        return div(
                        span().withClass("bar").withStyle("width:" + css(bars.percent(mean.value()))),
                        span().withClass("whisker")
                                .withStyle("left:" + css(low) + ";width:" + css(bars.percent(mean.high()) - low)))
                .withClass("bars")
                .attr("aria-hidden", "true");
    }

    private static String css(double percent) {
        return String.format(Locale.ROOT, "%.2f%%", percent);
    }

    private static TdTag difference(Row row, Pair pair, Measure measure) {
        return td(
                span(Contests.difference(pair, measure)),
                span(Contests.relative(row, pair)).withClass("interval"));
    }

    private static TdTag chance(Relation relation, Pair pair) {
        return td(
                        span(word(relation)).withCondClass(relation.isUndecided(), "undecided-word"),
                        span(Contests.significance(pair)).withClass("interval"))
                .withTitle(String.format(
                        Locale.ROOT,
                        "before Holm's correction, paired t test: p = %.3g; signed rank test: p = %.3g",
                        pair.difference().tTest(),
                        pair.difference().signedRank()));
    }

    private static String word(Relation relation) {
        return switch (relation) {
            case BETTER, WORSE -> "significant";
            case EQUAL -> "equal " + Contests.WITHIN;
            case TOO_FEW_TRIALS, TOO_SHORT_TRIALS -> "undecided";
            case NOT_COMPARED -> "not compared";
        };
    }

    private static TdTag share(Estimate share) {
        String interval = share.samples() < 2
                ? "–"
                : String.format(Locale.ROOT, "%,.1f – %,.1f %%", 100 * share.low(), 100 * share.high())
                        .replace('-', '−');
        return td(span(Contests.shareText(share.value())), span(interval).withClass("interval"));
    }

    private DomContent ties(Contest contest) {
        Ranking ranking = contest.ranking();
        List<Pair> ties = ranking.ties();
        if (ties.isEmpty()) {
            return PageFrame.nothing();
        }
        Measure measure = contest.comparison().orElseThrow().measure();
        List<String> heading = List.of("Without a significant difference", "Difference", "Result", "Outlook");
        return PageFrame.table(
                heading,
                ties.stream()
                        .map(pair -> tr(
                                th(contest.names().get(pair.left()) + " and "
                                                + contest.names().get(pair.right()))
                                        .attr("scope", "row"),
                                td(Contests.difference(pair, measure)),
                                td(word(ranking.relation(pair))),
                                td(Contests.remedy(ranking, pair))))
                        .toList());
    }

    /** Table of all pairs, comparing the row with the column. */
    private DomContent grid(Contest contest) {
        Ranking ranking = contest.ranking();
        List<Row> rows = contest.rows();
        return div(
                p("All pairs, comparing the row with the column: ✓ better, ✗ worse, ≈ equal " + Contests.WITHIN
                                + ", ? undecided. Variants that failed a check, lose more requests or have no steady state are not compared.")
                        .withClass("note"),
                div(table(
                                thead(tr(
                                        th("Variant").attr("scope", "col"),
                                        each(
                                                rows,
                                                row -> th(span(mark(rows, row)).withTitle(row.name()))
                                                        .attr("scope", "col")))),
                                tbody(each(
                                        rows,
                                        row -> tr(
                                                th(code(mark(rows, row)), span(" " + row.name()))
                                                        .attr("scope", "row"),
                                                each(rows, column -> cell(contest, ranking, row, column)))))))
                        .withClass("scroll pairs")
                        .attr("tabindex", "0"));
    }

    /** Column heading: the number of the row, because columns are too narrow for names. */
    private static String mark(List<Row> rows, Row row) {
        return Integer.toString(rows.indexOf(row) + 1);
    }

    private static TdTag cell(Contest contest, Ranking ranking, Row row, Row column) {
        Comparison comparison = contest.comparison().orElseThrow();
        Optional<Pair> pair =
                comparison.pair(row.at(), column.at()).filter(some -> ranking.relation(some) != Relation.NOT_COMPARED);
        return pair.map(found -> td(Contests.sign(ranking.relation(found)))
                        .withClass(
                                ranking.relation(found).isUndecided()
                                        ? "cannot-tell"
                                        : ranking.relation(found).name().toLowerCase(Locale.ROOT))
                        .withTitle(row.name() + " against " + column.name() + ": "
                                + Contests.difference(found, comparison.measure()) + ", "
                                + Contests.significance(found)))
                .orElseGet(() -> td(""));
    }
}
