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
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.page.PageFrame;
import dev.drydock.stats.Comparison;
import dev.drydock.stats.Comparison.Pair;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Relation;
import j2html.tags.DomContent;
import j2html.tags.specialized.TdTag;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Sections with the ranking of each comparison, and with the differences between all pairs. */
public final class ComparisonSection {
    /** Maximum number of rows in the table of pairs; larger ones are unreadable. */
    private static final int MAX_IN_GRID = 20;

    private final RunRecord run;
    private final List<Contest> contests;
    private final BlockHtml html = new BlockHtml();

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
                : section(h2("Pairwise comparisons"), each(shown, this::compared))
                        .withClass("ranking");
    }

    private DomContent heading(Contest contest) {
        return iff(!contest.label().isEmpty(), h3(new Labels(run).ofRanking(contest.records())));
    }

    private DomContent compared(Contest contest) {
        return div(
                heading(contest),
                ties(contest),
                iff(contest.rows().size() > 2 && contest.rows().size() <= MAX_IN_GRID, grid(contest)));
    }

    /** Section with the ranking of each comparison. */
    public DomContent ranking() {
        if (contests.isEmpty()) {
            return PageFrame.nothing();
        }
        RankingBlocks rankings = new RankingBlocks(run, contests);
        return section(
                        h2("Ranking"),
                        each(
                                contests,
                                contest -> div(
                                        heading(contest),
                                        contest.comparison().isPresent()
                                                ? ranked(rankings, contest)
                                                : PageFrame.nothing(),
                                        html.of(rankings.after(contest)))),
                        Contests.toDecide(run, contests)
                                .<DomContent>map(command -> p(text("To decide: "), PageFrame.command(command)))
                                .orElse(PageFrame.nothing()),
                        html.of(rankings.basis()))
                .withClass("ranking");
    }

    private DomContent ranked(RankingBlocks rankings, Contest contest) {
        List<Row> rows = contest.rows();
        Bars bars = Bars.of(rows.stream().map(Row::mean).toList());
        return html.of(
                rankings.table(contest, true, true, Integer.MAX_VALUE),
                1,
                bars.logarithmic() ? "Logarithmic scale" : "",
                row -> td(bar(rows.get(row).mean(), bars))
                        .withClass(rows.get(row).isReference() ? "bar-cell reference" : "bar-cell"));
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

    private DomContent ties(Contest contest) {
        Ranking ranking = contest.ranking();
        List<Pair> ties = ranking.ties();
        if (ties.isEmpty()) {
            return PageFrame.nothing();
        }
        Measure measure = contest.comparison().orElseThrow().measure();
        List<String> heading = List.of("No significant difference", "Difference", "Result", "Outlook");
        return PageFrame.table(
                heading,
                ties.stream()
                        .map(pair -> tr(
                                th(contest.names().get(pair.left()) + " and "
                                                + contest.names().get(pair.right()))
                                        .attr("scope", "row"),
                                td(Contests.difference(pair, measure)),
                                td(RankingBlocks.word(ranking.relation(pair))),
                                td(Contests.remedy(ranking, pair))))
                        .toList());
    }

    /** Table of all pairs, comparing the row with the column. */
    private DomContent grid(Contest contest) {
        Ranking ranking = contest.ranking();
        List<Row> rows = contest.rows();
        return div(
                p("Each row compared with each column: ✓ better, ✗ worse, ≈ equal " + Contests.WITHIN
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
