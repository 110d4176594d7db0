package dev.drydock.report.comparison;

import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.text.TextTable;
import dev.drydock.report.text.TextTable.Cell;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.stats.Comparison.Finding;
import dev.drydock.stats.Comparison.Pair;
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

    /** Approximate width of the columns other than the name. */
    private static final int COLUMNS = 58;

    private static final int ROOMY_COLUMNS = 78;
    private static final int LOSS_COLUMN = 9;
    private static final int GAP_COLUMN = 10;
    private static final int BASELINE_COLUMN = 18;

    private final RunRecord run;
    private final TextStyle style;
    private final StringBuilder text = new StringBuilder();

    private ComparisonText(RunRecord run, TextStyle style) {
        this.run = run;
        this.style = style;
    }

    /** Renders all comparisons of a run; empty if there are none. */
    public static String render(RunRecord run, TextStyle style) {
        ComparisonText comparison = new ComparisonText(run, style);
        List<Contest> contests = Contest.of(run);
        contests.forEach(comparison::contest);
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

    private boolean hasRoomForGap() {
        return style.width() >= WITH_GAP;
    }

    private void table(Contest contest) {
        List<Row> rows = contest.rows();
        Measure measure = contest.comparison().orElseThrow().measure();
        boolean losses = Contests.showsLosses(contest);
        boolean shares = style.width() >= WITH_GAP + (losses ? 2 * LOSS_COLUMN : 0)
                && rows.stream().anyMatch(row -> row.gapShare().isPresent());
        boolean baseline = rows.stream().anyMatch(row -> row.againstBaseline().isPresent());
        boolean roomy = style.width() >= ROOMY + (baseline ? BASELINE_COLUMN + 6 : 0);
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
            cells.add(name(
                    row,
                    winner.equals(Optional.of(row)),
                    (roomy ? ROOMY_COLUMNS : COLUMNS)
                            + (losses ? LOSS_COLUMN : 0)
                            - (shares ? 0 : GAP_COLUMN)
                            + (baseline && !alone ? BASELINE_COLUMN : 0)));
            cells.add(new Cell(
                    style.shown(Contests.mark(run, contest, row) + Quantities.plusMinus(row.mean(), measure.unit())),
                    style::bold));
            if (losses) {
                cells.add(style.cell(Contests.lost(row)));
            }
            if (!alone) {
                cells.add(row.againstBest()
                        .map(pair -> style.cell((pair.finding() == Finding.CANNOT_TELL ? sign(contest, pair) : "")
                                + Contests.difference(pair, measure)))
                        .orElse(style.faintCell(row.drawback() == Contest.Drawback.NONE ? "–" : Contests.tag(row))));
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
                        .map(pair -> style.cell(difference(pair, measure)))
                        .orElse(style.faintCell("–")));
            }
            if (shares) {
                cells.add(style.cell(Contests.share(row)));
            }
            table.add(cells);
        }
        text.append(table.render());
    }

    /** Rank and name, with a sign for those that cannot be distinguished from the best. */
    private Cell name(Row row, boolean star, int otherColumns) {
        String place = row.isReference()
                ? "  –   "
                : String.format("%3d ", row.rank())
                        + (row.isOpen() ? "? " : row.againstBest().isPresent() && row.isBesideBest() ? "≈ " : "  ");
        int room = Math.max(SHORTEST_NAME, style.width() - otherColumns);
        String shown = style.shown((star ? "  1 ★ " : place) + VariantWords.shortened(row.name(), room));
        return row.isReference() ? new Cell(shown, style::faint) : star ? new Cell(shown, style::good) : Cell.of(shown);
    }

    private static String difference(Pair pair, Measure measure) {
        String sign = pair.finding() == Finding.CANNOT_TELL ? "≈ " : "";
        return sign + Contests.difference(pair, measure);
    }

    private void ties(Contest contest) {
        List<Pair> ties = contest.ties();
        if (ties.isEmpty()) {
            return;
        }
        Measure measure = contest.comparison().orElseThrow().measure();
        for (Pair pair : ties.subList(0, Math.min(MAX_TIES, ties.size()))) {
            wrapped(sign(contest, pair) + contest.names().get(pair.left()) + " and "
                    + contest.names().get(pair.right()) + ": "
                    + Contests.tie(pair, measure));
        }
        if (ties.size() > MAX_TIES) {
            line(style.faint(style.shown(
                    "≈ and " + (ties.size() - MAX_TIES) + " more pairs without a significant" + " difference")));
        }
    }

    /** Returns the sign of a pair without a significant difference. */
    private static String sign(Contest contest, Pair pair) {
        List<Integer> both = List.of(pair.left(), pair.right());
        boolean open = (pair.difference().mean().samples() < 2
                        && pair.difference().mean().value() != 0)
                || contest.rows().stream()
                        .filter(Row::mayBeFarFromBest)
                        .flatMap(row -> row.againstBest().stream())
                        .anyMatch(other -> both.contains(other.left()) && both.contains(other.right()));
        return open ? "? " : "≈ ";
    }

    private void basis(Contest contest) {
        wrapped(Contests.heading(contest) + ". " + Contests.basis(run, contest)
                + " ★ significantly the best; ≈ no significant difference; ? too few trials to tell. "
                + (hasRoomForGap() ? Contests.references(contest) : ""));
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
