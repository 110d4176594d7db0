package dev.drydock.report.comparison;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.text.TextTable;
import dev.drydock.report.text.TextTable.Cell;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.stats.Comparison.Pair;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rankings for a terminal: a table of each comparison, and what is needed to separate ties. */
public final class ComparisonText {
    /** Minimum width for relative differences and p-values. */
    private static final int ROOMY = 96;

    /** Minimum width for the share of the gap that a variant closes. */
    private static final int WITH_GAP = 72;

    private static final int MAX_TIES = 6;
    private static final int SHORTEST_NAME = 16;

    private static final int LOSS_COLUMN = 9;
    private static final int BASELINE_COLUMN = 18;

    private final RunRecord run;
    private final TextStyle style;
    private final StringBuilder text = new StringBuilder();
    private boolean showsGap;

    private ComparisonText(RunRecord run, TextStyle style) {
        this.run = run;
        this.style = style;
    }

    /** Renders all comparisons of a run; empty if there are none. */
    public static String render(RunRecord run, TextStyle style) {
        ComparisonText comparison = new ComparisonText(run, style);
        List<Contest> contests = Contest.of(run);
        contests.forEach(comparison::contest);
        Contests.toDecide(run, contests).ifPresent(command -> comparison.line(style.command("To decide:", command)));
        contests.stream()
                .filter(contest -> contest.comparison().isPresent())
                .findFirst()
                .ifPresent(comparison::basis);
        return comparison.text.toString();
    }

    private void contest(Contest contest) {
        if (!contest.label().isEmpty()) {
            line(style.bold(style.shown(contest.label())));
        }
        if (contest.comparison().isEmpty()) {
            wrapped("Fewer than two variants have the measure "
                    + contest.terms().measure() + ".");
        } else {
            table(contest);
            if (!RankingAnswer.isGiven(run, contest)) {
                wrapped(RankingAnswer.sentence(contest));
            }
            ties(contest);
        }
        wrapped(Contests.leftOut(run, contest));
        line("");
    }

    /** Gives the names the room that the numbers leave; if that is too little, the share of the gap goes, then relative differences and p-values. */
    private void table(Contest contest) {
        List<Row> rows = contest.rows();
        int longest = rows.stream()
                .mapToInt(row -> style.shown(row.name()).length())
                .max()
                .orElseThrow();
        boolean shares = style.width() >= WITH_GAP + (Contests.showsLosses(contest) ? 2 * LOSS_COLUMN : 0)
                && rows.stream().anyMatch(row -> row.gapShare().isPresent())
                && table(contest, rows, SHORTEST_NAME, true).length() <= style.width();
        int over = table(contest, rows, longest, shares).length() - style.width();
        // An ellipsis takes three characters in ASCII.
        int room = over <= 0 ? longest : Math.max(SHORTEST_NAME, longest - over - (style.unicode() ? 0 : 2));
        TextTable table = table(contest, rows, room, shares);
        int relative = Contests.showsLosses(contest) ? 4 : 3;
        table.fit(style.width(), isRoomy(rows) ? List.of(relative, relative + 1) : List.of());
        text.append(table.render());
        showsGap |= shares;
    }

    private static boolean hasBaseline(List<Row> rows) {
        return rows.stream().anyMatch(row -> row.againstBaseline().isPresent());
    }

    private boolean isRoomy(List<Row> rows) {
        return style.width() >= ROOMY + (hasBaseline(rows) ? BASELINE_COLUMN + 6 : 0);
    }

    private TextTable table(Contest contest, List<Row> rows, int nameWidth, boolean shares) {
        Ranking ranking = contest.ranking();
        Measure measure = contest.comparison().orElseThrow().measure();
        boolean losses = Contests.showsLosses(contest);
        boolean baseline = hasBaseline(rows);
        boolean roomy = isRoomy(rows);
        boolean alone = baseline && style.width() < ROOMY;
        TextTable table = new TextTable();
        List<Cell> heading = new ArrayList<>(List.of(style.faintCell(""), style.faintCell(Contests.measure(contest))));
        Optional<Row> winner = contest.winner();
        if (losses) {
            heading.add(style.faintCell("lost"));
        }
        if (!alone) {
            heading.add(style.faintCell("vs. the best"));
        }
        if (roomy) {
            heading.add(style.faintCell(""));
            heading.add(style.faintCell(""));
        }
        if (baseline) {
            heading.add(
                    style.faintCell("vs. " + VariantNames.shown(contest.terms().baseline())));
        }
        if (shares) {
            heading.add(style.faintCell("gap closed"));
        }
        table.add(heading);
        for (Row row : rows) {
            List<Cell> cells = new ArrayList<>();
            cells.add(name(ranking, row, winner.equals(Optional.of(row)), nameWidth));
            cells.add(new Cell(
                    style.shown(Contests.mark(run, contest, row) + Quantities.plusMinus(row.mean(), measure.unit())),
                    style::bold));
            if (losses) {
                cells.add(style.cell(Contests.lost(row)));
            }
            if (!alone) {
                cells.add(row.againstBest()
                        .map(pair -> style.cell(difference(ranking, pair, measure)))
                        .orElse(style.faintCell(
                                row.drawback() == Contest.Drawback.NONE ? "–" : Contests.drawback(row))));
            }
            if (roomy) {
                cells.add(row.againstBest()
                        .map(pair -> style.cell(Contests.relative(row, pair)))
                        .orElse(style.faintCell("")));
                cells.add(row.againstBest()
                        .map(pair -> style.faintCell(Contests.significance(pair)))
                        .orElse(style.faintCell("")));
            }
            if (baseline) {
                cells.add(row.againstBaseline()
                        .map(pair -> style.cell(difference(ranking, pair, measure)))
                        .orElse(style.faintCell("–")));
            }
            if (shares) {
                cells.add(style.cell(Contests.share(row)));
            }
            table.add(cells);
        }
        return table;
    }

    /** Rank and name, with a sign for those that cannot be distinguished from the best. */
    private Cell name(Ranking ranking, Row row, boolean star, int width) {
        String place = row.isReference()
                ? "  –   "
                : String.format(
                        "%3d %-2s",
                        row.rank(),
                        row.againstBest().map(pair -> sign(ranking, pair)).orElse(""));
        String shown = style.shown((star ? "  1 ★ " : place) + VariantWords.shortened(row.name(), width));
        return row.isReference() ? new Cell(shown, style::faint) : star ? new Cell(shown, style::good) : Cell.of(shown);
    }

    private static String difference(Ranking ranking, Pair pair, Measure measure) {
        // Lower bounds that are the same say nothing about the values.
        return pair.isIdentical() && ranking.relation(pair).isUndecided()
                ? "?"
                : sign(ranking, pair) + Contests.difference(pair, measure);
    }

    private void ties(Contest contest) {
        Ranking ranking = contest.ranking();
        List<Pair> ties = ranking.ties();
        Measure measure = contest.comparison().orElseThrow().measure();
        for (Pair pair : ties.subList(0, Math.min(MAX_TIES, ties.size()))) {
            wrapped(sign(ranking, pair) + contest.names().get(pair.left()) + " and "
                    + contest.names().get(pair.right()) + ": "
                    + Contests.tie(ranking, pair, measure));
        }
        List<Pair> rest = ties.stream().skip(MAX_TIES).toList();
        long equal = rest.stream()
                .filter(pair -> ranking.relation(pair) == Relation.EQUAL)
                .count();
        more("? ", rest.size() - equal, "undecided");
        more("≈ ", equal, "equal " + Contests.WITHIN);
    }

    private void more(String sign, long pairs, String how) {
        if (pairs > 0) {
            line(style.faint(style.shown(sign + CountText.grouped(pairs, "more pair") + " "
                    + CountText.form(pairs, "is", "are") + " " + how)));
        }
    }

    /** Returns the sign of a pair that is equal or undecided, and a blank; nothing for other pairs. */
    private static String sign(Ranking ranking, Pair pair) {
        Relation relation = ranking.relation(pair);
        return relation == Relation.EQUAL || relation.isUndecided() ? Contests.sign(relation) + " " : "";
    }

    private void basis(Contest contest) {
        wrapped(Contests.heading(contest) + ". " + Contests.basis(run, contest)
                + " ★ significantly the best; ≈ equal " + Contests.WITHIN + "; ? undecided. "
                + (showsGap ? Contests.references(contest) : ""));
        line("");
    }

    private void wrapped(String words) {
        if (!words.isBlank()) {
            line(TextStyle.wrap(style.shown(words.strip()), style.width() - 2, "  "));
        }
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}
