package dev.drydock.report;

import static j2html.TagCreator.each;
import static j2html.TagCreator.main;

import dev.drydock.record.RunRecord;
import dev.drydock.report.chart.PageData;
import dev.drydock.report.comparison.ComparisonSection;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.course.CourseSection;
import dev.drydock.report.curves.DistributionSection;
import dev.drydock.report.curves.LatencySection;
import dev.drydock.report.curves.TrackSection;
import dev.drydock.report.failure.FailureSection;
import dev.drydock.report.history.ConflictFigure;
import dev.drydock.report.live.LiveData;
import dev.drydock.report.live.LiveResults;
import dev.drydock.report.live.LiveSection;
import dev.drydock.report.matrix.Matrix;
import dev.drydock.report.matrix.MatrixSection;
import dev.drydock.report.page.ChartLibrary;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.player.PlayerControls;
import dev.drydock.report.player.PlayerData;
import dev.drydock.report.servers.LoadSection;
import dev.drydock.report.theory.TheorySection;
import dev.drydock.report.wording.Places;
import dev.drydock.report.wording.PortableRun;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Variants;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        Optional<LiveData> live = beside.map(LiveData::of);
        PageData data = PageData.of(run);
        Map<String, String> numbers = new HashMap<>(Map.of("data", data.toJson()));
        live.ifPresent(found -> numbers.put("live-data", found.toJson()));
        Optional<PlayerCommand> play = PlayerCommand.of(run);
        play.ifPresent(command -> numbers.put(PlayerData.ID, PlayerData.of(run, command)));
        Optional<FailureSection> failure = FailureSection.of(run);
        Optional<ConflictFigure> conflicts = failure.flatMap(FailureSection::conflicts);
        conflicts.ifPresent(figure -> numbers.putAll(figure.data()));
        List<String> scripts = new ArrayList<>(List.of(pageScript(beside.isPresent())));
        conflicts.ifPresent(figure -> scripts.add(ConflictFigure.script()));
        return PageFrame.render(
                run.title(),
                resource("report.css")
                        + (beside.isPresent() ? resource("live.css") : "")
                        + (failure.isPresent() ? FailureSection.styles() : ""),
                scripts,
                Optional.of(charts),
                numbers,
                run.version(),
                HeadSection.of(whole, beside.isPresent(), beside.flatMap(LiveResults::comparison), failure),
                main(
                                each(
                                        sections(
                                                run,
                                                data,
                                                beside.map(found -> LiveSection.of(run, found, live.orElseThrow()))),
                                        part -> part),
                                TrackSection.of(data),
                                DistributionSection.of(data),
                                CheckSection.of(run, failure),
                                TheorySection.of(run),
                                MeasureSection.of(run),
                                ScenarioSection.of(run),
                                play.isPresent() ? PlayerControls.elsewhere() : PageFrame.nothing())
                        .attr("data-caption", caption(run)));
    }

    /**
     * Returns the source expressions of all scripts that reports of simulated runs may contain. A page that shows reports in
     * a frame needs them in its own content security policy, which the frame inherits.
     */
    public static List<String> scriptHashes() {
        return List.of(
                PageFrame.hash(pageScript(false)),
                PageFrame.hash(ConflictFigure.script()),
                ChartLibrary.installed().hash());
    }

    /** Sections in which the picture that proves the answer comes first, and the question after it. */
    private static List<DomContent> sections(RunRecord run, PageData data, Optional<DomContent> live) {
        DomContent about = AboutSection.of(run, live.isPresent());
        DomContent matrix = MatrixSection.of(run);
        DomContent numbers = KeyNumbersSection.of(run);
        DomContent course = CourseSection.of(run, data);
        List<Contest> contests = Contest.of(run);
        DomContent latency = LatencySection.of(run, data, contests);
        DomContent loads = LoadSection.of(run);
        if (live.isPresent()) {
            return List.of(live.get(), about, matrix, numbers, course, latency, loads);
        } else if (run.comparing() != null) {
            ComparisonSection comparison = new ComparisonSection(run, contests);
            return List.of(comparison.ranking(), about, comparison.pairs(), matrix, numbers, latency, loads, course);
        } else if (Matrix.of(run).isPresent()) {
            return List.of(matrix, about, numbers, course, latency, loads);
        } else if (run.variants().size() > 1) {
            return List.of(numbers, about, course, latency, loads);
        }
        return List.of(numbers, course, about, latency, loads);
    }

    /** States below a saved figure what was run. */
    private static String caption(RunRecord run) {
        long trials = Variants.trialsDone(run);
        return Quantities.count(trials) + (trials == 1 ? " trial" : " trials") + " of " + Variants.durations(run)
                + ", seed " + run.seed() + ", Drydock " + run.version();
    }

    /** The page's scripts, wrapped in a scope. */
    private static String pageScript(boolean live) {
        Stream<String> own =
                Stream.concat(PAGE_SCRIPTS.stream(), live ? Stream.of("live.js", "page.js") : Stream.of("page.js"));
        return PageFrame.scoped(
                ChartLibrary.loader() + own.map(HtmlReport::resource).collect(Collectors.joining("\n")));
    }

    private static String resource(String name) {
        return PageFrame.resource(HtmlReport.class, name);
    }
}
