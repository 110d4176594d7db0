package dev.drydock.report.comparison;

import dev.drydock.record.Measure;
import dev.drydock.report.comparison.Contest.Drawback;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Titles;
import dev.drydock.report.wording.Words;
import dev.drydock.stats.Comparison;
import dev.drydock.stats.Comparison.Finding;
import java.util.List;
import java.util.Optional;

/**
 * States the variant that a scenario's title names, if it is not the best. "The power of two choices" asks what two
 * choices gain, and the name of the winner does not answer that.
 */
final class TitleAnswer {
    private TitleAnswer() {}

    /**
     * Compares the variant with a second one that the title names, or else with the baseline or the worst.
     *
     * @return a sentence with a blank before it; nothing if the sentences about the ranking say all
     */
    static String of(String title, Contest contest) {
        List<Row> sound = contest.rows().stream()
                .filter(row -> row.drawback() == Drawback.NONE)
                .toList();
        List<Row> named =
                sound.stream().filter(row -> Titles.names(title, row.name())).toList();
        if (sound.size() < 3
                || named.isEmpty()
                || named.size() > 2
                || (named.size() == 1 && named.getFirst().rank() == 1)) {
            return "";
        }
        Row first = named.getFirst();
        Optional<Row> baseline = sound.stream()
                .filter(row -> row.at() != first.at()
                        && contest.named(contest.terms().baseline()).orElse(-1) == row.at())
                .findFirst();
        Row second = named.size() == 2 ? named.getLast() : baseline.orElse(sound.getLast());
        Comparison comparison = contest.comparison().orElseThrow();
        Measure measure = comparison.measure();
        return comparison
                .pair(first.at(), second.at())
                .filter(pair -> first.at() != second.at())
                .map(pair -> " It was " + value(first, measure) + ", compared with "
                        + value(second, measure)
                        + (pair.finding() == Finding.CANNOT_TELL ? "; the difference is not significant." : "."))
                .orElse("");
    }

    private static String value(Row row, Measure measure) {
        return Quantities.format(row.mean().value(), measure.unit()) + " for " + Words.setting("", row.name());
    }
}
