package dev.drydock.report.trend;

import static j2html.TagCreator.article;
import static j2html.TagCreator.dd;
import static j2html.TagCreator.div;
import static j2html.TagCreator.dl;
import static j2html.TagCreator.dt;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.header;
import static j2html.TagCreator.input;
import static j2html.TagCreator.label;
import static j2html.TagCreator.li;
import static j2html.TagCreator.main;
import static j2html.TagCreator.p;
import static j2html.TagCreator.text;
import static j2html.TagCreator.ul;

import dev.drydock.report.HtmlReport;
import dev.drydock.report.page.ChartLibrary;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.trend.Trends.Benchmark;
import dev.drydock.report.trend.Trends.Curve;
import dev.drydock.report.trend.Trends.Step;
import dev.drydock.report.wording.Quantities;
import j2html.tags.DomContent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Page of benchmark results over time: a curve for each quantity of each benchmark, with markers at builds that changed
 * it. It is a single file that loads nothing.
 */
public final class TrendPage {
    private static final int MANY = 8;

    private TrendPage() {}

    /** Renders the page. */
    public static String render(Trends trends) {
        List<Curve> curves = trends.benchmarks().stream()
                .flatMap(benchmark -> benchmark.curves().stream())
                .filter(TrendPage::isDrawn)
                .toList();
        AtomicInteger charts = new AtomicInteger();
        return PageFrame.render(
                trends.name(),
                PageFrame.resource(HtmlReport.class, "report.css") + PageFrame.resource(TrendPage.class, "trend.css"),
                List.of(PageFrame.scoped(ChartLibrary.loader()
                        + PageFrame.resource(HtmlReport.class, "charts.js")
                        + PageFrame.resource(TrendPage.class, "trend.js"))),
                Optional.of(ChartLibrary.installed()),
                Map.of("data", TrendData.of(curves).toJson()),
                trends.version(),
                head(trends),
                main(
                        filter(trends),
                        div(each(trends.benchmarks(), benchmark -> benchmark(benchmark, charts)))
                                .withClass("trends")));
    }

    private static DomContent head(Trends trends) {
        long changed = trends.benchmarks().stream().filter(TrendPage::hasSteps).count();
        return header(
                p("Drydock benchmark history").withClass("eyebrow"),
                h1(trends.name()),
                dl(
                                fact("Results", Quantities.count((long) trends.results())),
                                fact("Benchmarks", Quantities.count((long)
                                        trends.benchmarks().size())),
                                fact("Changed", Quantities.count(changed)),
                                each(
                                        trends.newestStep().stream().toList(),
                                        point -> fact("Newest step", (point.build() + " " + point.date()).strip())))
                        .withClass("facts"),
                p("Each dot is a measurement, and each horizontal line a lasting level. A vertical line marks"
                                + " the first build of a new level.")
                        .withClass("note needs-script"));
    }

    private static DomContent fact(String name, String value) {
        return div(dt(name), dd(value));
    }

    private static DomContent filter(Trends trends) {
        return trends.benchmarks().size() <= MANY
                ? text("")
                : div(label(
                                text("Show "),
                                input().withType("search").withId("filter").withPlaceholder("part of a name")))
                        .withClass("controls needs-script");
    }

    private static boolean hasSteps(Benchmark benchmark) {
        return benchmark.curves().stream().anyMatch(curve -> !curve.steps().isEmpty());
    }

    private static DomContent benchmark(Benchmark benchmark, AtomicInteger charts) {
        return article(
                        h2(benchmark.name()),
                        doubts(benchmark),
                        each(benchmark.curves(), curve -> curve(benchmark, curve, charts)))
                .withClass("trend");
    }

    private static DomContent doubts(Benchmark benchmark) {
        return benchmark.doubts().isEmpty()
                ? text("")
                : div(
                                p(benchmark.tooFew() ? "Too few results to show every step" : "Partly not checked"),
                                ul(each(benchmark.doubts(), (String doubt) -> li(doubt))))
                        .withClass("doubts");
    }

    /** Returns false for a count that never changed, which needs no chart. */
    private static boolean isDrawn(Curve curve) {
        return curve.ratio() || !curve.steps().isEmpty();
    }

    private static DomContent curve(Benchmark benchmark, Curve curve, AtomicInteger charts) {
        if (!isDrawn(curve)) {
            String count = Quantities.count(curve.latest());
            return p(curve.title() + ": " + count + (benchmark.tooFew() ? "" : ", no step"))
                    .withClass("trend-title");
        }
        return div(
                p(curve.title()).withClass("trend-title"),
                curve.steps().isEmpty()
                        ? text("")
                        : ul(each(curve.steps().reversed(), (Step step) -> li(step.sentence())))
                                .withClass("steps"),
                div().withId("chart-" + charts.getAndIncrement())
                        .withClass("chart needs-script")
                        .attr("role", "img")
                        .attr("aria-label", benchmark.name() + ": " + curve.title()));
    }
}
