package dev.drydock.report.block;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Measure;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the cells that many tables have, and says what all renderers show for a cell. */
public final class Cells {
    private static final double SMALL = 0.001;

    private static final String BEST = "★ ";

    private Cells() {}

    /**
     * Returns the mean of a measure, whose interval a page shows below it; a dash if the variant has none.
     *
     * @param withMargin true to add half the interval to the text
     */
    public static Cell mean(VariantRecord variant, String measure, boolean withMargin) {
        return Variants.summary(variant, measure)
                .map(found -> Cell.of(found.mean().value(), found.measure().unit())
                        .shownAs(withMargin ? Means.plusMinus(variant, found) : Means.value(variant, found))
                        .withDetail(found.mean().samples() < 2 ? "" : Means.interval(found)))
                .orElse(Cell.of("–"));
    }

    /** Like {@link #mean}, with three digits, for a grid whose cells are read against each other. */
    public static Cell rounded(VariantRecord variant, String measure) {
        Cell cell = mean(variant, measure, false);
        return Variants.summary(variant, measure)
                .map(found -> cell.shownAs(Means.rounded(variant, found)))
                .orElse(cell);
    }

    /** Returns a cell with the star of the best. */
    public static Cell best(Cell cell) {
        return cell.shownAs(BEST + text(cell)).withMark();
    }

    /** Returns a cell with the sign of a status, which renderers colour; it is marked unless it held. */
    public static Cell judged(Verdict.Status status, Cell cell) {
        Cell signed = cell.shownAs(RunOutcome.sign(status) + " " + text(cell));
        return status == Verdict.Status.HELD ? signed : signed.withMark();
    }

    /** Returns the status whose colour a cell has. */
    static Optional<Verdict.Status> status(Cell cell) {
        return cell.text().startsWith(BEST)
                ? Optional.of(Verdict.Status.HELD)
                : Stream.of(Verdict.Status.values())
                        .filter(status -> cell.text().startsWith(RunOutcome.sign(status) + " "))
                        .findFirst();
    }

    /** Returns the notes below a table. */
    public static List<Block> notes(List<String> sentences) {
        return sentences.stream().<Block>map(Block.Note::new).toList();
    }

    /** Returns the text of a cell, or else its value with the unit. */
    public static String text(Cell cell) {
        if (!cell.text().isEmpty() || cell.value().isEmpty()) {
            return cell.text();
        }
        double value = cell.value().getAsDouble();
        // Reports show at most four decimals, in which these would be 0.
        return cell.unit() == Measure.Unit.COUNT && value != 0 && Math.abs(value) < SMALL
                ? String.format(Locale.ROOT, "%.2e", value)
                : Quantities.format(value, cell.unit());
    }
}
