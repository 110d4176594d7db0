package dev.drydock.report.curves;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.label;
import static j2html.TagCreator.option;
import static j2html.TagCreator.section;
import static j2html.TagCreator.select;
import static j2html.TagCreator.text;

import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.report.chart.PageData;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Titles;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Variants;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Section with latency by percentile, on axes that show the tail. */
public final class LatencySection {
    private static final Comparator<String> KNOWN_ORDER = Comparator.<String>comparingInt(
                    kind -> kind.contains(".") ? Integer.MAX_VALUE : Measures.OPERATION_KINDS.indexOf(kind))
            .thenComparing(Comparator.naturalOrder());

    private LatencySection() {}

    /** One selectable chart: a variant by operation, or an operation by variant. The script evaluates {@code value}. */
    private record View(String value, String name) {}

    /**
     * Renders the section; empty without latencies.
     *
     * @param contests the comparisons of the run, each of which gets a chart
     */
    public static DomContent of(RunRecord run, PageData data, List<Contest> contests) {
        List<View> views = views(run, data, contests);
        if (views.isEmpty()) {
            return PageFrame.nothing();
        }
        return section(
                h2("Latency"),
                PageFrame.note(data.choice()),
                PageFrame.note(counted(run) + leftOut(run)
                        + " Lines combine all trials; a point with whiskers shows the mean of that"
                        + " percentile across trials, with its "
                        + Quantities.percent(Variants.confidence(run))
                        + " confidence interval."),
                div(label(
                                text("Show "),
                                select(each(views, view -> option(view.name()).withValue(view.value())))
                                        .withId("latency-view")))
                        .withClass("controls needs-script")
                        .withCondHidden(views.size() == 1),
                div().withId("latency").withClass("chart needs-script"));
    }

    private static String leftOut(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> LeftOut.lost(variant).stream())
                .max(Comparator.comparingDouble(LeftOut::share))
                .map(most -> " Only successes count: " + LeftOutWords.clause(most)
                        + (run.variants().size() == 1 ? "." : " in the variant that lost the most."))
                .orElse("");
    }

    private static String counted(RunRecord run) {
        return Variants.isOfServices(run)
                ? "Latency is measured from arrival to response; waiting time is the part spent in"
                        + " server queues. The percentile axis is stretched to show the tail."
                : "Measured from the intended start of each operation, so that a stalled client does not hide"
                        + " delays.";
    }

    private static List<View> views(RunRecord run, PageData data, List<Contest> contests) {
        List<View> views = new ArrayList<>();
        TreeSet<String> operations = new TreeSet<>(KNOWN_ORDER);
        data.variants()
                .forEach(variant -> operations.addAll(variant.percentiles().keySet()));
        for (String operation : operations) {
            if (contests.size() > 1 && data.choice().isEmpty()) {
                contests.forEach(contest -> views.add(new View(
                        "operation:" + joined(contest.variants()) + ":" + operation,
                        Titles.ofTime(operation) + ", " + new Labels(run).ofRanking(contest.records()))));
            } else if (data.variants().size() > 1) {
                views.add(new View(
                        "operation::" + operation,
                        Titles.ofTime(operation)
                                + (data.choice().isEmpty() ? " of all variants" : " of these variants")));
            }
        }
        for (int i = 0; i < data.variants().size(); i++) {
            PageData.Variant variant = data.variants().get(i);
            if (!variant.percentiles().isEmpty()) {
                views.add(new View("variant:" + i, variant.label() + ": all latencies"));
            }
        }
        return views;
    }

    private static String joined(List<Integer> variants) {
        return variants.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
