package dev.drydock.report.history;

import static j2html.TagCreator.canvas;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.label;
import static j2html.TagCreator.option;
import static j2html.TagCreator.p;
import static j2html.TagCreator.select;
import static j2html.TagCreator.text;

import dev.drydock.record.ClientOperation;
import dev.drydock.record.Conflict;
import dev.drydock.record.FaultBand;
import dev.drydock.report.page.PageFrame;
import j2html.tags.DomContent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Draws why trials are not linearizable, like {@link HistoryPage} but only with the operations that matter. A page can have
 * one such figure; it shows one of the trials at a time.
 */
public record ConflictFigure(List<Shown> trials) {

    /**
     * One trial.
     *
     * @param name distinguishes it from the others
     */
    public record Shown(String name, Conflict conflict, List<FaultBand> faults) {}

    /** Styles to add to those of the page. */
    public static String styles() {
        return PageFrame.resource(HistoryPage.class, "history.css");
    }

    /** Script to add to those of the page. */
    public static String script() {
        return HistoryPage.script();
    }

    /** Data to add to those of the page, by element id. */
    public Map<String, String> data() {
        return Map.of(
                HistoryPage.DATA,
                ChartData.of(trials.stream()
                                .map(trial -> new ChartData.TrialHistory(key(trial.conflict()), trial.faults()))
                                .toList())
                        .toJson());
    }

    private static CheckedHistory.Key key(Conflict conflict) {
        List<ClientOperation> operations = List.copyOf(conflict.operations());
        return new CheckedHistory.Key(
                conflict.key(),
                operations,
                operations,
                Optional.of(operations.get(conflict.culprit())),
                conflict.order().stream().map(operations::get).toList());
    }

    /**
     * Returns the figure. An element with the attribute {@code data-key} is shown only with the trial at that position.
     */
    public DomContent html() {
        return div(
                        choice(),
                        div(
                                        canvas().withId("chart").attr("aria-hidden", "true"),
                                        div().withId("tip").isHidden())
                                .withId("picture")
                                .withTabindex(0)
                                .attr("role", "group")
                                .attr("aria-label", "The conflicting operations over time"),
                        legend(),
                        p("Each value names the client that wrote it: 72:5 is from the fifth operation of client 72.")
                                .withClass("note"))
                .withClass("needs-script");
    }

    private DomContent choice() {
        return trials.size() < 2
                ? text("")
                : div(label(
                                text("Variant "),
                                select(each(
                                                IntStream.range(0, trials.size())
                                                        .boxed()
                                                        .toList(),
                                                i -> option(trials.get(i).name())
                                                        .withValue(Integer.toString(i))))
                                        .withId("key")))
                        .withClass("controls");
    }

    private static DomContent legend() {
        return div(
                        HistoryPage.entry("read", "read"),
                        HistoryPage.entry("write", "write"),
                        HistoryPage.entry("culprit", "saw a wrong value"),
                        HistoryPage.entry("fault", "fault"),
                        HistoryPage.entry("effect", "took effect, in a valid order"))
                .withClass("legend");
    }
}
