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
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.ShownMeasures;
import dev.drydock.scenario.run.DrydockVersion;
import dev.drydock.verdict.Variants;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compares two stored runs and gives the answer in each form. It simulates nothing and loads no plug-in. */
public final class PairedRuns {
    private static final String PAGE = "compare.html";
    private static final int MOST_PRINTED = 6;

    private final RunPair pair;
    private final List<String> keyMeasures;

    /**
     * Compares two runs.
     *
     * @param measures names of those to compare; empty for all
     * @param margin share of the first run's mean within which a difference does not matter
     */
    public PairedRuns(GivenRun a, GivenRun b, List<String> measures, double margin) {
        this.pair = RunPair.of(a, b, measures, margin);
        this.keyMeasures = !measures.isEmpty()
                ? measures
                : Stream.of(a.record(), b.record())
                        .flatMap(run -> ShownMeasures.headlines(Variants.begun(run)).stream())
                        .map(Measure::name)
                        .toList();
    }

    /** Returns 1 if the second run is worse, or if nothing could be checked. */
    public int exitStatus() {
        return pair.outcome() == RunPair.Outcome.WORSE || pair.outcome() == RunPair.Outcome.NOT_CHECKED
                ? Exit.FAILED
                : Exit.OK;
    }

    private Verdict.Status status() {
        return switch (pair.outcome()) {
            case WORSE -> Verdict.Status.BROKEN;
            case BETTER, NO_DIFFERENCE -> Verdict.Status.HELD;
            case DIFFERENT, UNDECIDED, NOT_CHECKED -> Verdict.Status.UNDECIDED;
        };
    }

    public String json() {
        return JsonTree.text(pair);
    }

    public TestSuite tests() {
        return PairTests.of(pair);
    }

    /** Adds the answer and the tables. A short screen has as much of the worst variant as fits, then of the others. */
    public void describe(Screen screen) {
        TextStyle style = screen.style();
        List<String> lines = new ArrayList<>(pair.answer().stream()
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
        return new PairSections(pair, keyMeasures::contains, variants).all();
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
                pair.answer(),
                new PairSections(pair, any -> true, Integer.MAX_VALUE).all(),
                DrydockVersion.number());
        try (PendingFolder pending = PendingFolder.in(to, warnings)) {
            pending.write(PAGE, page);
            pending.commit(name -> false);
        }
        return to.file(PAGE);
    }
}
