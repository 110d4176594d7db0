package dev.drydock.report.matrix;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.report.sweep.SweepMeasures;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.text.TextTable;
import dev.drydock.report.text.TextTable.Cell;
import dev.drydock.report.wording.Means;
import dev.drydock.verdict.Stars;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Table of many variants for a terminal: one row each, with as many measures as fit on the line. */
public final class VariantsText {
    private static final int GAP = 3;
    private static final int NARROWEST_TITLE = 9;
    private static final int SHORTEST_LABEL = 24;

    private final RunRecord run;
    private final TextStyle style;
    private final int labelWidth;

    /** The keys, if there is no room to repeat them in each label; otherwise empty. */
    private final String heading;

    private final List<String> labels;
    private final Map<String, OptionalInt> bests = new TreeMap<>();

    public VariantsText(RunRecord run, TextStyle style) {
        this.run = run;
        this.style = style;
        int room = Math.max(SHORTEST_LABEL, style.width() / 3);
        List<String> whole = VariantNames.labels(run);
        boolean fit = whole.stream().allMatch(label -> label.length() <= room);
        List<String> keys = new ArrayList<>(VariantNames.keys(run));
        keys.removeAll(VariantNames.impliedByPoint(run));
        this.heading = fit ? "" : joined(keys, key -> VariantNames.shortKey(run, key));
        this.labels = fit
                ? whole
                : run.variants().stream()
                        .map(variant -> joined(
                                keys,
                                key -> VariantNames.shown(variant.settings().getOrDefault(key, "–"))))
                        .toList();
        this.labelWidth =
                Math.min(room, labels.stream().mapToInt(String::length).reduce(heading.length(), Math::max));
    }

    private static String joined(List<String> keys, UnaryOperator<String> text) {
        return keys.stream().map(text).collect(Collectors.joining(", "));
    }

    /** Returns the tables, which end with an empty line. */
    public String render() {
        StringBuilder text = new StringBuilder();
        List<Measure> block = new ArrayList<>();
        int width = labelWidth;
        for (Measure measure : SweepMeasures.headlines(run)) {
            int column = GAP + width(measure);
            if (width + column > style.width() && !block.isEmpty()) {
                text.append(table(block)).append('\n');
                block.clear();
                width = labelWidth;
            }
            block.add(measure);
            width += column;
        }
        return text.append(table(block)).append('\n').toString();
    }

    private String table(List<Measure> measures) {
        TextTable table = new TextTable();
        headings(table, measures);
        for (int i = 0; i < labels.size(); i++) {
            List<Cell> cells = new ArrayList<>(List.of(style.cell(labels.get(i))));
            for (Measure measure : measures) {
                boolean best = isBest(i, measure);
                cells.add(new Cell(
                        style.shown((best ? "★ " : "") + value(i, measure)), best ? style::good : cell -> cell));
            }
            table.add(cells, labelWidth, style);
        }
        return table.render();
    }

    /** Adds the titles, which are wrapped because they are longer than the numbers. */
    private void headings(TextTable table, List<Measure> measures) {
        List<List<String>> titles = measures.stream().map(this::title).toList();
        int height = titles.stream().mapToInt(List::size).max().orElse(0);
        for (int line = 0; line < height; line++) {
            List<Cell> cells = new ArrayList<>(List.of(style.faintCell(line == height - 1 ? heading : "")));
            for (List<String> title : titles) {
                int above = height - title.size();
                cells.add(new Cell(line < above ? "" : style.shown(title.get(line - above)), style::faint));
            }
            table.add(cells, labelWidth, style);
        }
    }

    private List<String> title(Measure measure) {
        int width = Math.max(NARROWEST_TITLE, cellWidth(measure));
        return TextStyle.wrap(measure.title(), width, "").lines().toList();
    }

    private int width(Measure measure) {
        int title = title(measure).stream().mapToInt(String::length).max().orElse(0);
        return Math.max(title, cellWidth(measure));
    }

    private int cellWidth(Measure measure) {
        int width = 0;
        for (int i = 0; i < labels.size(); i++) {
            width = Math.max(width, value(i, measure).length() + (isBest(i, measure) ? 2 : 0));
        }
        return width;
    }

    private boolean isBest(int variant, Measure measure) {
        OptionalInt best = bests.computeIfAbsent(measure.name(), name -> Stars.best(run, measure));
        return best.isPresent() && best.getAsInt() == variant;
    }

    private String value(int variant, Measure measure) {
        Optional<MeasureSummary> summary = Variants.summary(run.variants().get(variant), measure.name());
        return summary.map(found -> Means.plusMinus(run.variants().get(variant), found))
                .orElse("–");
    }
}
