package dev.drydock.report.live;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Estimate;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveComparison.Ranking;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.LowerBounds;
import dev.drydock.report.block.Cells;
import dev.drydock.report.block.Tables;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Titles;
import dev.drydock.verdict.LiveMeasure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Tables that compare a live run with its simulation, for terminal and page. */
final class LiveTables {
    private LiveTables() {}

    /** Returns every measure of a variant; those that are 0 in both runs are only named. */
    static List<Block> measures(OfVariant variant, double confidence) {
        List<Compared> all = Stream.concat(variant.measures().stream(), variant.faults().stream())
                .toList();
        List<Block> blocks = new ArrayList<>();
        blocks.add(table(
                "",
                all.stream()
                        .filter(each -> !LiveMeasure.isZero(each))
                        .map(each -> row(title(each), each))
                        .toList()));
        List<String> zero =
                all.stream().filter(LiveMeasure::isZero).map(LiveWords::title).toList();
        if (!zero.isEmpty()) {
            blocks.add(new Block.Note("0 in both runs: " + String.join("; ", zero) + "."));
        }
        variant.kinds()
                .forEach(kind -> blocks.add(new Block.Note(String.format(
                        Locale.ROOT,
                        "%s: Kolmogorov-Smirnov distance %.3f",
                        Titles.ofTime(kind.kind()),
                        kind.distance()))));
        // The verdict says when trials are too few.
        Block steady = new Block.Note(variant.againstItself().sentence());
        blocks.add(
                variant.againstItself().status() == Verdict.Status.UNDECIDED
                        ? new Block.More(List.of(steady))
                        : steady);
        List<Block> further =
                new ArrayList<>(List.of(new Block.Note(CountText.grouped(variant.measuredTrials(), "live trial")
                        + " and " + Quantities.count(variant.simulatedTrials()) + " simulated were compared, with "
                        + Quantities.percent(confidence)
                        + " confidence intervals. Identical distributions have a distance of 0.")));
        Map<String, List<String>> explained = new LinkedHashMap<>();
        all.forEach(each -> each.suggestions()
                .forEach(why ->
                        explained.computeIfAbsent(why, any -> new ArrayList<>()).add(LiveWords.title(each))));
        explained.forEach((why, titles) ->
                further.add(new Block.Note(why + " This may explain: " + String.join("; ", titles) + ".")));
        blocks.add(new Block.More(further));
        return blocks;
    }

    static Cell title(Compared compared) {
        return Cell.of(LiveWords.title(compared))
                .withDetail(Measures.named(compared.name()).isPresent() ? compared.name() : "");
    }

    /** Returns a table of {@linkplain #row rows}. */
    static Block table(String heading, List<List<Cell>> rows) {
        return Tables.withoutEmptyColumns(
                List.of(
                        Column.text(heading),
                        Column.number("simulated"),
                        Column.number("measured"),
                        Column.number("difference"),
                        Column.number("interval").ifItFits(),
                        Column.number("tolerance").ifItFits(),
                        Column.number("verdict")),
                rows);
    }

    static List<Cell> row(Cell name, Compared compared) {
        return List.of(
                name,
                cell(compared.simulated(), compared.unit()),
                cell(compared.measured(), compared.unit()),
                Cell.of(LiveWords.apart(compared)),
                Cell.of(LiveWords.isVague(compared) ? "" : LiveWords.interval(compared)),
                Cell.of(LiveWords.tolerance(compared)),
                LiveMeasure.isZero(compared)
                        ? Cell.of("both 0")
                        : Cells.judged(
                                LiveWords.verdict(compared.status()), Cell.of(LiveWords.word(compared.status()))));
    }

    private static Cell cell(Estimate value, Measure.Unit unit) {
        return Cell.of(
                LowerBounds.includes(value)
                        ? Means.AT_LEAST + Quantities.format(value.value(), unit)
                        : Quantities.value(value, unit));
    }

    static List<Block> ranking(Ranking ranking) {
        Measure measure = Measures.named(ranking.measure()).orElseThrow();
        if (ranking.pairs().isEmpty()) {
            return List.of(new Block.Sentence(LiveWords.sentence(ranking)));
        }
        List<List<Cell>> rows = ranking.pairs().stream()
                .map(pair -> List.of(
                        Cell.of(pair.left() + " ahead of " + pair.right()),
                        Cell.of(Quantities.signed(pair.simulated(), measure.unit())),
                        Cell.of(LiveWords.isMeasured(pair) ? Quantities.signed(pair.measured(), measure.unit()) : ""),
                        Cells.judged(LiveWords.verdict(pair.agreement()), Cell.of(LiveWords.agreement(pair)))))
                .toList();
        return List.of(
                new Block.Heading("Ranking by the " + measure.phrase()),
                new Block.Table(
                        List.of(
                                Column.text("significant in the simulation"),
                                Column.number("simulated").ifItFits(),
                                Column.number("measured").ifItFits(),
                                Column.number("live order")),
                        rows),
                new Block.More(
                        List.of(new Block.Note("The better variant is first; differences are first minus second."))));
    }

    static Block sampled(List<Sampled> sampled) {
        List<Column> columns = new ArrayList<>(List.of(Column.text("time")));
        Stream.of("count", "shortest", "median", "99th percentile", "longest")
                .forEach(each -> columns.add(Column.number(each)));
        return new Block.Table(
                columns,
                sampled.stream()
                        .filter(each -> !each.quantiles().isEmpty())
                        .map(each -> Stream.of(
                                        each.subject() + ": "
                                                + each.kind()
                                                        .name()
                                                        .toLowerCase(Locale.ROOT)
                                                        .replace('_', ' '),
                                        Quantities.count(each.count()),
                                        at(each, 0),
                                        at(each, 0.5),
                                        at(each, 0.99),
                                        at(each, 1))
                                .map(Cell::of)
                                .toList())
                        .toList());
    }

    private static String at(Sampled sampled, double share) {
        List<Long> quantiles = sampled.quantiles();
        return Quantities.time(quantiles.get((int) Math.round(share * (quantiles.size() - 1))));
    }
}
