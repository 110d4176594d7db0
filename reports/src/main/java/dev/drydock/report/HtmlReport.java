package dev.drydock.report;

import static j2html.TagCreator.each;
import static j2html.TagCreator.main;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.report.Sections.Ranked;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.chart.PageData;
import dev.drydock.report.comparison.ComparisonSection;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.course.CourseSection;
import dev.drydock.report.curves.DistributionSection;
import dev.drydock.report.curves.LatencySection;
import dev.drydock.report.curves.TrackSection;
import dev.drydock.report.failure.FailureSection;
import dev.drydock.report.history.ConflictFigure;
import dev.drydock.report.lead.MainPicture;
import dev.drydock.report.live.LiveData;
import dev.drydock.report.live.LiveResults;
import dev.drydock.report.live.LiveSection;
import dev.drydock.report.matrix.MatrixSection;
import dev.drydock.report.page.ChartLibrary;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.player.PlayerControls;
import dev.drydock.report.player.PlayerData;
import dev.drydock.report.sweep.SweepSection;
import dev.drydock.report.wording.Places;
import dev.drydock.report.wording.PortableRun;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.SweepMatrix;
import dev.drydock.verdict.SweptAxis;
import dev.drydock.verdict.Variants;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * HTML report of a run: a single file that works offline and loads nothing. Its content security policy allows only the
 * page's own scripts, by their hashes, so that texts from a scenario cannot run code.
 */
public final class HtmlReport {
    private static final List<String> PAGE_SCRIPTS = List.of(
            "charts.js",
            "data.js",
            "player.js",
            "course-series.js",
            "course-summary.js",
            "course.js",
            "curves.js",
            "figures.js");

    /** Ranks of sections; see {@link dev.drydock.record.SectionProvider#rank}. */
    private static final int LIVE_OR_RANKING = 100;

    private static final int AFTER_PICTURE = 130;
    private static final int MATRIX = 150;
    private static final int KEY_FIGURES = 200;
    private static final int CURVES = 250;
    private static final int COURSE = 300;
    private static final int COURSE_OF_RANKING = 580;

    private HtmlReport() {}

    /** Renders the report of a simulated run. */
    public static String render(RunRecord run) {
        return render(run, Optional.empty());
    }

    /**
     * Renders the report.
     *
     * @param beside additional data of a live run
     */
    public static String render(RunRecord run, Optional<LiveResults> beside) {
        return render(run, beside, ChartLibrary.installed());
    }

    /**
     * Renders the report with a chart library from elsewhere.
     *
     * @param beside additional data of a live run
     */
    public static String render(RunRecord recorded, Optional<LiveResults> beside, ChartLibrary charts) {
        RunRecord whole = Places.in(PortableRun.of(recorded));
        RunRecord run = Variants.begun(whole);
        Optional<LiveData> live = beside.map(found -> LiveData.of(run, found));
        PageData data = PageData.of(run);
        Map<String, String> numbers = new HashMap<>(Map.of("data", data.toJson()));
        live.ifPresent(found -> numbers.put("live-data", found.toJson()));
        Optional<PlayerCommand> play = PlayerCommand.of(run);
        play.ifPresent(command -> numbers.put(PlayerData.ID, PlayerData.of(run, command)));
        Optional<SweepSection> sweep = SweepSection.of(whole);
        sweep.ifPresent(section -> numbers.put(SweepSection.DATA, section.json()));
        Optional<FailureSection> failure = FailureSection.of(run);
        Optional<ConflictFigure> conflicts = failure.flatMap(FailureSection::conflicts);
        conflicts.ifPresent(figure -> numbers.putAll(figure.data()));
        List<String> scripts = new ArrayList<>(List.of(pageScript(beside.isPresent(), sweep.isPresent())));
        conflicts.ifPresent(figure -> scripts.add(ConflictFigure.script()));
        Answer answer = Answer.to(whole, beside.flatMap(LiveResults::comparison));
        return PageFrame.render(
                run.title(),
                resource("report.css")
                        + (beside.isPresent() ? resource("live.css") : "")
                        + MainPicture.styles()
                        + resource("sweep.css")
                        + (failure.isPresent() ? FailureSection.styles() : ""),
                scripts,
                Optional.of(charts),
                numbers,
                run.version(),
                HeadSection.of(whole, answer, beside.isPresent(), beside.flatMap(LiveResults::comparison), failure),
                main(
                                each(
                                        sections(
                                                run,
                                                answer,
                                                data,
                                                beside.map(found -> LiveSection.of(run, found, live.orElseThrow())),
                                                failure,
                                                sweep),
                                        Ranked::content),
                                play.isPresent() ? PlayerControls.elsewhere() : PageFrame.nothing())
                        .attr("data-caption", caption(run)));
    }

    /**
     * Returns the source expressions of all scripts that reports of simulated runs may contain. A page that shows reports in
     * a frame needs them in its own content security policy, which the frame inherits.
     */
    public static List<String> scriptHashes() {
        return List.of(
                PageFrame.hash(pageScript(false, false)),
                PageFrame.hash(pageScript(false, true)),
                PageFrame.hash(ConflictFigure.script()),
                ChartLibrary.installed().hash());
    }

    /** Returns all sections by rank: those that only a page has, and those that are described as blocks. */
    private static List<Ranked> sections(
            RunRecord run,
            Answer answer,
            PageData data,
            Optional<DomContent> live,
            Optional<FailureSection> failure,
            Optional<SweepSection> sweep) {
        List<Contest> contests = Contest.of(run);
        boolean ranks = live.isEmpty() && run.comparing() != null;
        DomContent checks = CheckSection.of(run, failure);
        List<Ranked> all = new ArrayList<>(List.of(
                new Ranked(
                        MATRIX,
                        MatrixSection.of(run)
                                .map(MatrixSection::worded)
                                .map(matrix -> new BlockHtml()
                                        .of(new Section("matrix", matrix.title(), MATRIX, matrix.blocks())))
                                .orElse(PageFrame.nothing())),
                new Ranked(KEY_FIGURES, KeyNumbersSection.of(run)),
                new Ranked(ranks ? COURSE_OF_RANKING : COURSE, CourseSection.of(run, data)),
                new Ranked(400, LatencySection.of(run, data, contests)),
                new Ranked(600, TrackSection.of(data)),
                new Ranked(700, DistributionSection.of(data)),
                new Ranked(
                        800,
                        run.variants().stream().allMatch(RunVerdict::isAllWell) ? PageFrame.folded(checks) : checks),
                new Ranked(1000, PageFrame.folded(MeasureSection.of(run)))));
        live.ifPresent(section -> all.add(new Ranked(LIVE_OR_RANKING, section)));
        boolean curved = sweep.isPresent() && SweptAxis.main(run).isPresent();
        sweep.ifPresent(section -> all.add(new Ranked(CURVES, section.html())));
        if (ranks) {
            ComparisonSection comparison = new ComparisonSection(run, contests);
            all.add(new Ranked(LIVE_OR_RANKING, comparison.ranking()));
            all.add(new Ranked(120, PageFrame.folded(comparison.pairs())));
        }
        int about = proof(run, live.isPresent() || ranks, curved) + 1;
        all.add(new Ranked(about, AboutSection.of(run, live.isPresent())));
        all.addAll(Sections.ofPage(run, answer.rest()));
        all.replaceAll(each -> run.variants().size() > 1 && each.rank() > about
                ? new Ranked(each.rank(), PageFrame.folded(each.content()))
                : each);
        all.add(new Ranked(1100, ScenarioSection.of(run)));
        all.sort(Comparator.comparingInt(Ranked::rank));
        return all;
    }

    /** Returns the rank of the section with the details of the answer; the question follows, and a sweep folds the rest. */
    private static int proof(RunRecord run, boolean isLiveOrRanking, boolean isCurved) {
        if (isLiveOrRanking) {
            return LIVE_OR_RANKING;
        } else if (isCurved) {
            return AFTER_PICTURE;
        }
        return SweepMatrix.of(run).isPresent() ? MATRIX : run.variants().size() > 1 ? KEY_FIGURES : COURSE;
    }

    /** States below a saved figure what was run. */
    private static String caption(RunRecord run) {
        long trials = Variants.trialsDone(run);
        return CountText.grouped(trials, "trial") + " of " + VariantWords.durations(run) + ", seed " + run.seed()
                + ", Drydock " + run.version();
    }

    /** The page's scripts, wrapped in a scope. */
    static String pageScript(boolean live, boolean sweep) {
        List<String> own = new ArrayList<>(PAGE_SCRIPTS);
        if (live) {
            own.add("live.js");
        }
        own.add("page.js");
        if (sweep) {
            own.add("sweep.js");
        }
        return PageFrame.scoped(
                ChartLibrary.loader() + own.stream().map(HtmlReport::resource).collect(Collectors.joining("\n")));
    }

    static String resource(String name) {
        return PageFrame.resource(HtmlReport.class, name);
    }
}
