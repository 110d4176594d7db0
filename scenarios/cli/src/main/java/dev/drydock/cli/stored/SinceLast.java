package dev.drydock.cli.stored;

import dev.drydock.record.Json;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.InputIndex.Entry;
import dev.drydock.report.JsonReport;
import dev.drydock.report.block.Screen;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.pair.BestChange;
import dev.drydock.report.pair.BestChange.Best;
import dev.drydock.report.pair.Change;
import dev.drydock.report.pair.ChangeText;
import dev.drydock.report.pair.PairJson;
import dev.drydock.scenario.pair.ScenarioPair;
import dev.drydock.scenario.pair.TrialsCsv;
import dev.drydock.scenario.run.Run;
import dev.drydock.verdict.pair.RunPair;
import dev.drydock.verdict.pair.RunTrials;
import dev.drydock.verdict.pair.SettingsMatch;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares each answer of {@code --watch} with the last one that was shown. It needs no file of either. */
public final class SinceLast {

    private Answer last;

    /** What {@code --watch --json} prints. */
    @Json(name = "watched", value = "One answer under --watch, on one line.")
    public record Output(
            @Json("Number of trials that were not stored already.")
            long simulatedTrials,

            @Json(
                    "The last answer as the first run, and this one as the second; absent if there is none to compare with.")
            Optional<PairJson> sinceLast,

            @Json(value = "The rankings whose best variant has changed since the last answer.", omitEmpty = true)
            List<BestChange> bestChanged,

            @Json(inline = true) JsonReport results) {}

    /** The answer of one pass. */
    public static final class Answer {
        private final Path folder;
        private final RunTrials results;
        private final List<Best> best;
        private final List<Entry> files;
        private Optional<PairJson> pair = Optional.empty();
        private List<BestChange> bestChanged = List.of();
        private Optional<ChangeText> text = Optional.empty();

        private Answer(Path folder, RunTrials results, List<Entry> files) {
            this.folder = folder;
            this.results = results;
            this.best = results.record().search() == null ? Best.of(results.record()) : List.of();
            this.files = files;
        }

        /** Adds what has changed; nothing for the first answer. */
        public void describe(Screen screen) {
            text.ifPresent(changes -> changes.describe(screen));
        }

        /** Returns it as one line of JSON. */
        public String json(long simulatedTrials) {
            return JsonTree.text(new Output(
                            simulatedTrials, pair, bestChanged, JsonReport.results(results.record(), folder)))
                    .lines()
                    .map(String::strip)
                    .collect(Collectors.joining());
        }
    }

    /**
     * Compares a run with the last one.
     *
     * @param record made from {@code trials}
     * @param files from which it was computed
     */
    public Answer compare(RunRecord record, Run trials, List<Entry> files, Path folder) {
        StringWriter table = new StringWriter();
        try {
            trials.writeTrials(record, table);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        RunRecord held = record.withVariants(
                record.variants().stream().map(SinceLast::inMemory).toList());
        Answer answer = new Answer(
                folder, TrialsCsv.read(held, folder.toString(), () -> new StringReader(table.toString())), files);
        if (last != null) {
            RunRecord before = last.results.record();
            List<Change> changes = new ArrayList<>(FileChanges.between(last.files, files));
            ScenarioPair scenarios = new ScenarioPair(before, record);
            changes.addAll(scenarios.edits());
            Optional<RunPair> pair = Optional.empty();
            if (!scenarios.isReordered()) {
                // This run replaces the last in their folder. The variants of a search are not the user's to edit.
                pair = Optional.of(RunPair.of(
                        new RunTrials("", before, last.results.variants()),
                        answer.results,
                        record.search() == null ? SettingsMatch::edited : SettingsMatch::same,
                        List.of(),
                        RunPair.USUAL_MARGIN));
            }
            answer.pair = pair.map(compared -> PairJson.of(compared, changes));
            answer.bestChanged = BestChange.between(last.best, answer.best);
            answer.text = Optional.of(new ChangeText(before, held, changes, answer.best, answer.bestChanged, pair));
        }
        return answer;
    }

    /** Makes this the answer that the next is compared with. */
    public void shown(Answer answer) {
        last = answer;
    }

    /** The samples of a long run are on disk, and only until its store is closed. */
    private static VariantRecord inMemory(VariantRecord variant) {
        return variant.withSummary(variant.summary().stream()
                .map(each -> new MeasureSummary(
                        each.measure(),
                        each.mean(),
                        each.median(),
                        each.min(),
                        each.max(),
                        new ArrayList<>(each.samples()),
                        new ArrayList<>(each.censored())))
                .toList());
    }
}
