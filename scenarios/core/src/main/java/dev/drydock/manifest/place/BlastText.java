package dev.drydock.manifest.place;

import dev.drydock.orchestrator.placement.BlastRadius.Loss;
import dev.drydock.orchestrator.placement.RecoveryRule;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Estimate;
import dev.drydock.report.block.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Table of the losses per failure domain. */
final class BlastText {
    private static final List<Column> COLUMNS = List.of(
            Column.text("lost"),
            Column.number("cpu"),
            Column.number("memory"),
            Column.text("replicas"),
            Column.text("all gone"),
            Column.text("no quorum"),
            Column.number("no space"),
            Column.text("predicted"),
            Column.text("simulated"));

    private BlastText() {}

    /** One row for each domain, the worst first. */
    static List<Block> table(List<Blast> blasts, int most) {
        List<List<Cell>> rows = new ArrayList<>();
        for (Blast blast : blasts.subList(0, Math.min(most, blasts.size()))) {
            Loss loss = blast.loss();
            rows.add(PlaceText.cells(
                    domain(loss),
                    PlaceText.percent(loss.cpuShare()),
                    PlaceText.percent(loss.memoryShare()),
                    lost(loss),
                    words(loss.down()),
                    words(loss.quorumLost()),
                    String.valueOf(loss.unplaceable()),
                    predicted(blast),
                    simulated(blast)));
        }
        int more = blasts.size() - most;
        return List.of(
                Tables.withoutEmptyColumns(COLUMNS, rows),
                new Block.Note("Predicted and simulated are the times until the lost replicas serve again."
                        + (more > 0 ? " There are " + more + " more with smaller losses (--json lists all)." : "")));
    }

    /** Returns words such as {@code machine m1}. */
    static String domain(Loss loss) {
        return loss.domain().kind().name().toLowerCase(Locale.ROOT) + " "
                + loss.domain().name();
    }

    private static String words(List<String> words) {
        return words.isEmpty() ? "-" : String.join(", ", words);
    }

    private static String lost(Loss loss) {
        List<String> texts = new ArrayList<>();
        loss.lost().forEach((group, count) -> texts.add(count == 1 ? group : group + " x" + count));
        return words(texts);
    }

    private static String predicted(Blast blast) {
        List<String> parts = new ArrayList<>();
        blast.predicted()
                .ifPresent(
                        span -> parts.add(span(span) + (blast.loss().unplaceable() > 0 ? " if there is space" : "")));
        if (!blast.stays().isEmpty()) {
            parts.add(String.join(", ", blast.stays()) + " not replaced");
        }
        return parts.isEmpty() ? "-" : String.join("; ", parts);
    }

    private static String span(RecoveryRule.Span span) {
        String low = seconds(span.lowNanos() / 1e9);
        String high = seconds(span.highNanos() / 1e9);
        return low.equals(high) ? low + " s" : low + " to " + high + " s";
    }

    private static String simulated(Blast blast) {
        if (blast.trials() == 0) {
            return "-";
        }
        List<String> parts = new ArrayList<>();
        blast.simulated().ifPresent(estimate -> parts.add(estimate(estimate)));
        blast.quorum().ifPresent(estimate -> parts.add("majority " + estimate(estimate)));
        if (blast.never() > 0) {
            parts.add("not within 10 min in " + blast.never() + " of " + blast.trials());
        }
        return String.join("; ", parts);
    }

    private static String estimate(Estimate estimate) {
        double half = (estimate.high() - estimate.low()) / 2;
        return seconds(estimate.value()) + " ± " + seconds(half) + " s";
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.1f", seconds);
    }
}
