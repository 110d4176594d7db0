package dev.drydock.report.comparison;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.block.Shortened;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.stats.Comparison.Pair;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The rankings of a run, for terminal and page. */
public final class RankingBlocks {
    /** Minimum width of a terminal for relative differences and p-values, and what a baseline adds to it. */
    private static final int ROOMY = 96;

    private static final int BASELINE = 24;
    private static final int SHORTEST_NAME = 16;
    private static final int MAX_TIES = 6;
    private static final Column BEST = Column.number("vs. the best");

    private final RunRecord run;
    private final List<Contest> contests;

    /** A column, and the cell of each row in it. */
    private record Described(Column column, Function<Row, Cell> cell) {}

    /** @param contests the comparisons of the run */
    public RankingBlocks(RunRecord run, List<Contest> contests) {
        this.run = run;
        this.contests = contests;
    }

    /** Returns all rankings for a terminal, with what is needed to separate ties; empty if there are none. */
    public String text(TextStyle style) {
        List<String> paragraphs = new ArrayList<>();
        for (Contest contest : contests) {
            List<Block> blocks = new ArrayList<>(before(contest));
            contest.comparison().ifPresent(any -> blocks.add(table(contest, style)));
            blocks.addAll(after(contest));
            contest.comparison().ifPresent(any -> blocks.addAll(ties(contest)));
            paragraphs.add(BlockText.of(blocks, "", style));
        }
        paragraphs.add(toDecide(style));
        paragraphs.add(BlockText.of(basis(), "", style));
        return paragraphs.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining("\n"));
    }

    /** Returns the command whose trials should decide the rankings; empty if none needs more. */
    public String toDecide(TextStyle style) {
        return Contests.toDecide(run, contests)
                .map(command -> style.command("To decide:", command))
                .orElse("");
    }

    /** Returns the heading of one of several rankings. */
    private static List<Block> before(Contest contest) {
        return contest.label().isEmpty() ? List.of() : List.of(new Block.Heading(contest.label()));
    }

    /** Returns the result of a ranking unless the answer has it, and the variants that it leaves out. */
    List<Block> after(Contest contest) {
        String result = contest.comparison().isEmpty()
                ? "Fewer than two variants have the measure " + contest.terms().measure() + "."
                : contest.label().isEmpty() ? "" : RankingAnswer.sentence(contest, true);
        return List.of(result, Contests.leftOut(run, contest)).stream()
                .filter(text -> !text.isBlank())
                .<Block>map(Block.Note::new)
                .toList();
    }

    /** Explains the statistics and the symbols. */
    List<Block> basis() {
        return contests.stream()
                .filter(contest -> contest.comparison().isPresent())
                .limit(1)
                .<Block>map(contest -> new Block.Note((Contests.heading(contest) + ". " + Contests.basis(run, contest)
                                + " ★ significantly the best; ≈ equal " + Contests.WITHIN + "; ? undecided. "
                                + Contests.references(contest))
                        .strip()))
                .toList();
    }

    /** Returns the table of a ranking for a terminal, in which long names get the room that the numbers leave. */
    public Block.Table table(Contest contest, TextStyle style) {
        boolean tested = style.width() >= ROOMY + (hasBaseline(contest) ? BASELINE : 0);
        int longest =
                contest.rows().stream().mapToInt(row -> row.name().length()).reduce(0, Math::max);
        Block.Table whole = table(contest, tested, false, longest);
        int excess = Shortened.excess(whole, style);
        // Names lose their sense when they are cut, so spare columns give way first. Options go on further lines.
        boolean wraps = contest.rows().stream().anyMatch(row -> row.name().contains(" {"));
        if (excess > 0 && (!wraps || !sharedWord(contest).isEmpty())) {
            longest -= sharedWord(contest).length();
            excess = Shortened.excess(withoutSpare(table(contest, tested, false, longest)), style);
        }
        // An ellipsis takes three characters in ASCII.
        int room = excess <= 0 ? longest : longest - excess - (style.unicode() ? 0 : 2);
        Block.Table cut = table(contest, tested, false, Math.max(SHORTEST_NAME, room));
        return excess > 0 && style.isShort() && hasBaseline(contest) && !wraps
                ? withOneDifference(contest, table(contest, tested, false, longest))
                : cut;
    }

    /** Keeps the difference from the baseline, unless the other column must say why a variant is ranked last. */
    private static Block.Table withOneDifference(Contest contest, Block.Table table) {
        boolean drawbacks = contest.rows().stream().anyMatch(row -> row.drawback() != Contest.Drawback.NONE);
        Column gone = drawbacks ? baselineColumn(contest) : BEST;
        return withoutSpare(new Block.Table(
                table.columns().stream()
                        .map(column -> column.equals(gone) ? column.ifItFits() : column)
                        .toList(),
                table.rows()));
    }

    private static Column baselineColumn(Contest contest) {
        return Column.number("vs. " + VariantNames.shown(contest.terms().baseline()));
    }

    private static Block.Table withoutSpare(Block.Table table) {
        List<Integer> kept = IntStream.range(0, table.columns().size())
                .filter(column -> !table.columns().get(column).spare())
                .boxed()
                .toList();
        return new Block.Table(
                kept.stream().map(table.columns()::get).toList(),
                table.rows().stream()
                        .map(row -> kept.stream().map(row::get).toList())
                        .toList());
    }

    /** Returns the word that begins the names of all competitors, with its space; empty if there is none. */
    private static String sharedWord(Contest contest) {
        List<String> words = contest.rows().stream()
                .filter(row -> !row.isReference())
                .map(row -> row.name().matches("[\\w-]+ \\w.*")
                        ? row.name().substring(0, row.name().indexOf(' ') + 1)
                        : "")
                .distinct()
                .toList();
        return words.size() == 1 ? words.getFirst() : "";
    }

    /**
     * Returns the table of a ranking.
     *
     * @param tested true to give relative differences and p-values columns of their own
     * @param stacked true to put the interval below the mean, as a page can
     */
    Block.Table table(Contest contest, boolean tested, boolean stacked, int nameWidth) {
        Ranking ranking = contest.ranking();
        Measure measure = contest.comparison().orElseThrow().measure();
        Optional<Row> winner = contest.winner();
        int omitted = contest.rows().stream().anyMatch(row -> row.name().length() > nameWidth)
                ? sharedWord(contest).length()
                : 0;
        List<Described> all = new ArrayList<>();
        all.add(new Described(
                Column.text(stacked ? "variant" : ""),
                row -> name(ranking, row, winner.equals(Optional.of(row)), omitted, nameWidth)));
        all.add(new Described(
                Column.number(Contests.measure(contest)),
                row -> Cell.of(Contests.mark(run, contest, row)
                                + (stacked
                                        ? Quantities.value(row.mean(), measure.unit())
                                        : Quantities.plusMinus(row.mean(), measure.unit())))
                        .withDetail(Quantities.interval(row.mean(), measure.unit()))
                        .withMark()));
        if (Contests.showsLosses(contest)) {
            all.add(new Described(Column.number("lost"), row -> Cell.of(Contests.lost(row))));
        }
        all.add(new Described(
                BEST,
                row -> row.againstBest()
                        .map(pair -> difference(ranking, row, pair, measure))
                        .orElse(Cell.of(row.drawback() == Contest.Drawback.NONE ? "–" : Contests.drawback(row)))));
        if (tested && !stacked) {
            all.add(new Described(
                    Column.number("").ifItFits(),
                    row -> Cell.of(row.againstBest()
                            .map(pair -> Contests.relative(row, pair))
                            .orElse(""))));
        }
        if (tested) {
            all.add(new Described(
                    Column.number(stacked ? "significance" : "").ifItFits(),
                    row -> row.againstBest()
                            .map(pair -> Cell.of(Contests.significance(pair)).withDetail(word(ranking.relation(pair))))
                            .orElse(Cell.of(""))));
        }
        if (hasBaseline(contest)) {
            all.add(new Described(
                    baselineColumn(contest),
                    row -> row.againstBaseline()
                            .map(pair -> difference(ranking, row, pair, measure))
                            .orElse(Cell.of("–"))));
        }
        if (contest.rows().stream().anyMatch(row -> row.gapShare().isPresent())) {
            all.add(new Described(
                    Column.number("gap closed").ifItFits(),
                    row -> Cell.of(Contests.share(row))
                            .withDetail(
                                    row.gapShare().map(RankingBlocks::interval).orElse(""))));
        }
        return new Block.Table(
                all.stream().map(Described::column).toList(),
                contest.rows().stream()
                        .map(row ->
                                all.stream().map(each -> each.cell().apply(row)).toList())
                        .toList());
    }

    private static boolean hasBaseline(Contest contest) {
        return contest.rows().stream().anyMatch(row -> row.againstBaseline().isPresent());
    }

    /** Rank and name, with a sign for those that cannot be distinguished from the best. */
    private static Cell name(Ranking ranking, Row row, boolean star, int omitted, int width) {
        String text = fitted(row.name().substring(row.isReference() ? 0 : omitted), width);
        if (row.isReference()) {
            return Cell.of("  –   " + text).withDetail("reference");
        }
        String rank = Integer.toString(row.rank());
        String sign = row.againstBest().map(pair -> sign(ranking, pair)).orElse("");
        Cell name = Cell.of(" ".repeat(Math.max(0, 3 - rank.length())) + rank + " "
                        + (star ? "★ " : sign.isEmpty() ? "  " : sign) + text)
                .withDetail(row.againstBest().isPresent() ? Contests.tag(ranking, row) : "");
        return star ? name.withMark() : name;
    }

    /** Options are often all that tells two variants apart, so they go on further lines instead of being cut. */
    private static String fitted(String name, int width) {
        int options = name.indexOf(" {");
        if (name.length() <= width || options < 0) {
            return VariantWords.shortened(name, width);
        }
        return (name.substring(0, options) + "\n" + TextStyle.wrap(name.substring(options + 1), width, ""))
                .lines()
                .map(line -> VariantWords.shortened(line, width))
                .collect(Collectors.joining("\n      "));
    }

    private static Cell difference(Ranking ranking, Row row, Pair pair, Measure measure) {
        // Lower bounds that are the same say nothing about the values.
        return pair.isIdentical() && ranking.relation(pair).isUndecided()
                ? Cell.of("?")
                : Cell.of(sign(ranking, pair) + Contests.difference(pair, measure))
                        .withDetail(Contests.relative(row, pair));
    }

    private static String interval(Estimate share) {
        return share.samples() < 2
                ? ""
                : String.format(Locale.ROOT, "%,.1f – %,.1f %%", 100 * share.low(), 100 * share.high())
                        .replace('-', '−');
    }

    /** Says how a pair differs. */
    static String word(Relation relation) {
        return switch (relation) {
            case BETTER, WORSE -> "significant";
            case EQUAL -> "equal " + Contests.WITHIN;
            case TOO_FEW_TRIALS, TOO_SHORT_TRIALS -> "undecided";
            case NOT_COMPARED -> "not compared";
        };
    }

    private static List<Block> ties(Contest contest) {
        Ranking ranking = contest.ranking();
        Measure measure = contest.comparison().orElseThrow().measure();
        List<Block> notes = new ArrayList<>();
        ranking.ties().stream()
                .limit(MAX_TIES)
                .forEach(pair -> notes.add(new Block.Note(sign(ranking, pair)
                        + contest.names().get(pair.left()) + " and "
                        + contest.names().get(pair.right()) + ": " + Contests.tie(ranking, pair, measure))));
        List<Pair> rest = ranking.ties().stream().skip(MAX_TIES).toList();
        long equal = rest.stream()
                .filter(pair -> ranking.relation(pair) == Relation.EQUAL)
                .count();
        notes.addAll(more("? ", rest.size() - equal, "undecided"));
        notes.addAll(more("≈ ", equal, "equal " + Contests.WITHIN));
        return notes;
    }

    private static List<Block> more(String sign, long pairs, String how) {
        return pairs == 0
                ? List.of()
                : List.of(new Block.Note(sign + CountText.grouped(pairs, "more pair") + " "
                        + CountText.form(pairs, "is", "are") + " " + how));
    }

    /** Returns the sign of a pair that is equal or undecided, and a blank; nothing for other pairs. */
    private static String sign(Ranking ranking, Pair pair) {
        Relation relation = ranking.relation(pair);
        return relation == Relation.EQUAL || relation.isUndecided() ? Contests.sign(relation) + " " : "";
    }
}
