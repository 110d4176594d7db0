package dev.drydock.cli.stored;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.RunFolders;
import dev.drydock.cli.junit.TestSuite;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.InputException;
import dev.drydock.record.Block;
import dev.drydock.record.Measure;
import dev.drydock.record.Section;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.Build;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.block.BlockPage;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.block.Shortened;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.pair.Change;
import dev.drydock.report.pair.PairAnswer;
import dev.drydock.report.pair.PairJson;
import dev.drydock.report.pair.PairSections;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.pair.ScenarioPair;
import dev.drydock.scenario.pair.TrialsCsv;
import dev.drydock.scenario.run.DrydockVersion;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Variants;
import dev.drydock.verdict.pair.RunPair;
import dev.drydock.verdict.pair.SettingsMatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compares two stored runs and gives the answer in each form. It simulates nothing and loads no plug-in. */
public final class PairedRuns {
    private static final String PAGE = "compare.html";
    private static final int MOST_PRINTED = 6;

    private final RunPair pair;
    private final List<Change> changes = new ArrayList<>();
    private final List<String> keyMeasures;

    /**
     * Compares two runs.
     *
     * @param written names of the measures to compare; empty for all
     * @param margin share of the first run's mean within which a difference does not matter
     */
    public PairedRuns(GivenRun a, GivenRun b, List<String> written, double margin) {
        ScenarioPair scenarios = new ScenarioPair(a.record(), b.record());
        List<String> measures = scenarios.check(
                written, a.folder().path().toString(), b.folder().path().toString());
        this.pair = RunPair.of(
                TrialsCsv.read(a.record(), a.folder()),
                TrialsCsv.read(b.record(), b.folder()),
                SettingsMatch::same,
                measures,
                margin);
        changes.addAll(Change.between(Change.Kind.VALUE, facts(a), facts(b)));
        changes.addAll(ofBuilds(a, b));
        changes.addAll(FileChanges.between(a, b));
        changes.addAll(scenarios.changes());
        this.keyMeasures = !measures.isEmpty()
                ? measures
                : Stream.of(a.record(), b.record())
                        .flatMap(run -> MeasureOrder.headlines(Variants.begun(run)).stream())
                        .map(Measure::name)
                        .toList();
    }

    /** Returns the builds if they differ within one version. */
    private static List<Change> ofBuilds(GivenRun a, GivenRun b) {
        if (!a.record().version().equals(b.record().version())) {
            return List.of();
        }
        return a.build()
                .flatMap(first -> b.build()
                        .filter(second -> !second.code().equals(first.code()))
                        .map(second -> Change.between(Change.Kind.VALUE, facts(first), facts(second))))
                .orElse(List.of());
    }

    private static Map<String, String> facts(Build build) {
        return new TreeMap<>(
                Map.of("build", build.code(), "commit", build.commit().isEmpty() ? "unknown" : build.commit()));
    }

    private static Map<String, String> facts(GivenRun run) {
        return new TreeMap<>(Map.of("Drydock", run.record().version(), "world", run.isLive() ? "live" : "simulated"));
    }

    /** Returns 1 if the second run is worse, or if nothing could be checked. */
    public int exitStatus() {
        return pair.outcome().fails() ? Exit.FAILED : Exit.OK;
    }

    private Verdict.Status status() {
        return switch (pair.outcome()) {
            case WORSE -> Verdict.Status.BROKEN;
            case BETTER, NO_DIFFERENCE -> Verdict.Status.HELD;
            case DIFFERENT, UNDECIDED, NOT_CHECKED -> Verdict.Status.UNDECIDED;
        };
    }

    public String json() {
        return JsonTree.text(PairJson.of(pair, changes));
    }

    public TestSuite tests() {
        return PairTests.of(pair);
    }

    /** Adds the answer and the tables. A short screen has as much of the worst variant as fits, then of the others. */
    public void describe(Screen screen) {
        TextStyle style = screen.style();
        List<String> lines = new ArrayList<>(PairAnswer.of(pair).stream()
                .map(sentence -> Listing.lines(sentence, style))
                .toList());
        lines.set(0, style.of(status(), lines.getFirst().stripTrailing()) + "\n");
        Listing.of(screen, Need.ESSENTIAL, "", lines).last();
        screen.add(Need.USEFUL, BlockText.of(sections(MOST_PRINTED).getFirst().blocks(), "  ", style));
        screen.add(Need.MAIN, BlockText.of(results(MOST_PRINTED), "  ", style))
                .shortly(
                        2,
                        style.height() + MOST_PRINTED,
                        count -> BlockText.of(
                                count <= style.height()
                                        ? Shortened.to(count, results(1))
                                        : results(count - style.height()),
                                "  ",
                                style));
    }

    private List<Section> sections(int variants) {
        return new PairSections(pair, changes, keyMeasures::contains, variants).all();
    }

    private List<Block> results(int variants) {
        return sections(variants).getLast().blocks();
    }

    /**
     * Writes the page with all measures into a folder, and returns its file.
     *
     * @throws InputException if it would replace a file that Drydock did not write
     */
    public Path writePage(Path folder, Consumer<String> warnings) {
        RunFolder to = new RunFolder(folder);
        RunFolders.checkFree(to, List.of(RunFile.PAIR_PAGE));
        String page = BlockPage.render(
                pair.b().scenario() + ": B against A",
                status(),
                PairAnswer.of(pair),
                new PairSections(pair, changes, any -> true, Integer.MAX_VALUE).all(),
                DrydockVersion.number());
        try (PendingFolder pending = PendingFolder.in(to, warnings)) {
            pending.write(PAGE, page);
            pending.commit(name -> false);
        }
        return to.file(PAGE);
    }
}
