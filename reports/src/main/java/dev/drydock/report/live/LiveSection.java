package dev.drydock.report.live;

import static j2html.TagCreator.code;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.label;
import static j2html.TagCreator.li;
import static j2html.TagCreator.option;
import static j2html.TagCreator.p;
import static j2html.TagCreator.pre;
import static j2html.TagCreator.section;
import static j2html.TagCreator.select;
import static j2html.TagCreator.strong;
import static j2html.TagCreator.summary;
import static j2html.TagCreator.text;
import static j2html.TagCreator.ul;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Circumstance;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.wording.RunOutcome;
import j2html.tags.DomContent;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sections that compare a live run with its simulation and show the load of the machine. */
public final class LiveSection {
    private static final List<String> RESOURCES =
            List.of("CPU %", "Throttled", "Memory", "Written per second", "Sent per second");

    private LiveSection() {}

    public static DomContent of(RunRecord run, LiveResults beside, LiveData data) {
        return section(
                beside.comparison()
                        .map(comparison -> compared(run, beside, data, comparison))
                        .orElse(PageFrame.nothing()),
                machine(run, beside, data));
    }

    private static DomContent compared(RunRecord run, LiveResults beside, LiveData data, LiveComparison comparison) {
        ModelVerdict verdict = ModelVerdict.of(run, comparison);
        return each(
                List.of(
                        h2("Simulated and measured"),
                        div(
                                        text(verdict.text()),
                                        each(
                                                verdict.command().stream().toList(),
                                                command -> pre(code(command)).attr("tabindex", "0")))
                                .withClass("banner " + RunOutcome.styleClass(verdict.status())),
                        p(LiveWords.sentence(comparison)),
                        trust(comparison),
                        each(
                                comparison.notes().stream()
                                        .filter(note ->
                                                !Circumstance.BUSY.of(run).equals(Optional.of(note)))
                                        .toList(),
                                note -> p(note).withClass("note")),
                        curves(data),
                        each(comparison.variants(), variant -> variant(variant, comparison)),
                        each(comparison.rankings(), ranking -> new BlockHtml().of(LiveTables.ranking(ranking))),
                        suggestions(comparison),
                        beside.simulated()
                                .map(simulated -> courses(run, simulated))
                                .orElse(PageFrame.nothing())),
                part -> part);
    }

    private static DomContent trust(LiveComparison comparison) {
        List<OfVariant> unreliable = comparison.variants().stream()
                .filter(variant -> variant.againstItself().status() == Verdict.Status.BROKEN)
                .toList();
        return each(
                unreliable,
                variant -> p(
                                strong("Unreliable. "),
                                text(variant.settings().isEmpty() ? "" : variant.settings() + ": "),
                                text(variant.againstItself().sentence()))
                        .withClass("banner broken"));
    }

    private static DomContent curves(LiveData data) {
        if (data.curves().isEmpty()) {
            return PageFrame.nothing();
        }
        return div(
                h3("Latencies"),
                p("Share of operations that took at most this long: measured (solid) and simulated (dashed).")
                        .withClass("note"),
                chooser(
                        "Show ",
                        "live-kind",
                        data.curves().stream().map(LiveData.Curve::name).toList()),
                div().withId("live-cdf").withClass("chart needs-script"));
    }

    private static DomContent chooser(String name, String id, List<String> choices) {
        return div(label(
                        text(name),
                        select(each(
                                        IntStream.range(0, choices.size())
                                                .boxed()
                                                .toList(),
                                        i -> option(choices.get(i)).withValue(Integer.toString(i))))
                                .withId(id)))
                .withClass("controls needs-script")
                .withCondHidden(choices.size() == 1);
    }

    private static DomContent variant(OfVariant variant, LiveComparison comparison) {
        DomContent table = new BlockHtml().of(LiveTables.measures(variant, comparison.confidence()));
        if (comparison.variants().size() == 1) {
            return div(h3("All measures"), table);
        }
        long outside = Stream.concat(variant.measures().stream(), variant.faults().stream())
                .filter(each -> each.status() == LiveComparison.Status.OUTSIDE)
                .count();
        String remark = outside == 0 ? "" : " (" + CountText.of(outside, "measure") + " out of tolerance)";
        return details(summary(variant.settings() + remark), table);
    }

    private static DomContent suggestions(LiveComparison comparison) {
        List<String> others = comparison.suggestions().stream()
                .filter(sentence -> !comparison.notes().contains(sentence))
                .toList();
        return others.isEmpty()
                ? PageFrame.nothing()
                : div(
                        h3("Differences between the environment and the model"),
                        ul(each(others, sentence -> li(sentence))));
    }

    private static DomContent courses(RunRecord run, RunRecord simulated) {
        DomContent lanes = LiveLanes.of(simulated, run, 0);
        return lanes.render().isEmpty()
                ? lanes
                : div(
                        h3("Measured and simulated timeline"),
                        p("Hover over a bar for details. The measured trial is also shown below, with its rates"
                                        + " and latencies.")
                                .withClass("note"),
                        lanes);
    }

    private static DomContent machine(RunRecord run, LiveResults beside, LiveData data) {
        LiveRecord live = beside.live();
        boolean modelled =
                data.usage().stream().anyMatch(process -> !process.model().isEmpty());
        boolean drawn =
                data.usage().stream().anyMatch(process -> process.points().size() > 1);
        return each(
                List.of(
                        h2("The machine"),
                        p(text("The processes ran on "), code(live.engine())),
                        drawn
                                ? div(
                                        chooser("Show ", "live-resource", RESOURCES),
                                        div().withId("live-usage").withClass("chart needs-script"),
                                        modelled
                                                ? p("Dashed lines show each server's simulated CPU %"
                                                                + " (mean utilisation times cores).")
                                                        .withClass("note needs-script")
                                                : PageFrame.nothing(),
                                        ResourceTable.of(run, beside))
                                : p("The resource usage of processes was not measured.")
                                        .withClass("note"),
                        each(live.notes(), note -> p(note).withClass("note")),
                        sampled(live).orElse(PageFrame.nothing()),
                        details(summary("Supported faults and limits"), ul(each(live.means(), mean -> li(mean))))
                                .withCondHidden(live.means().isEmpty())),
                part -> part);
    }

    private static Optional<DomContent> sampled(LiveRecord live) {
        return live.sampled().isEmpty()
                ? Optional.empty()
                : Optional.of(details(
                        summary("Measured durations"),
                        new BlockHtml().of(List.of(LiveTables.sampled(live.sampled())))));
    }
}
