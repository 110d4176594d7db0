package dev.drydock.report.history;

import static j2html.TagCreator.button;
import static j2html.TagCreator.canvas;
import static j2html.TagCreator.dd;
import static j2html.TagCreator.div;
import static j2html.TagCreator.dl;
import static j2html.TagCreator.dt;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.header;
import static j2html.TagCreator.label;
import static j2html.TagCreator.main;
import static j2html.TagCreator.option;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.select;
import static j2html.TagCreator.span;
import static j2html.TagCreator.strong;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.text;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.tr;

import dev.drydock.check.OperationText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Call;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.edn.OperationLines;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.wording.RunOutcome;
import j2html.tags.DomContent;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Page of a checked history: one row for each client of an object, with time from left to right. It is a single file
 * that loads nothing.
 */
public final class HistoryPage {
    /** Element with the data of the chart. */
    static final String DATA = "history-data";

    private static final int MAX_TEXT_LENGTH = 200;
    private static final int MAX_ROWS = 200;

    private HistoryPage() {}

    /** Renders the page. */
    public static String render(CheckedHistory history) {
        return PageFrame.render(
                history.name(),
                PageFrame.resource(HistoryPage.class, "/dev/drydock/report/report.css")
                        + PageFrame.resource(HistoryPage.class, "history.css")
                        + PageFrame.resource(HistoryPage.class, "check.css"),
                history.keys().isEmpty() ? List.of() : List.of(script()),
                Optional.empty(),
                Map.of(DATA, ChartData.of(history).toJson()),
                history.version(),
                head(history),
                main(history.keys().isEmpty() ? text("") : picture(history), conflict(history)));
    }

    /** The script that draws the chart of {@link #DATA}. */
    static String script() {
        return PageFrame.scoped(PageFrame.resource(HistoryPage.class, "history.js")
                + PageFrame.resource(HistoryPage.class, "history-controls.js"));
    }

    private static DomContent head(CheckedHistory history) {
        return header(
                p("Drydock history check").withClass("eyebrow"),
                h1(history.name()),
                div(strong(history.verdict()), each(history.sentences(), sentence -> p(sentence)))
                        .withClass("banner " + history.status().name().toLowerCase(Locale.ROOT)),
                dl(each(history.facts(), fact -> div(dt(fact.name()), dd(fact.value()))))
                        .withClass("facts"));
    }

    private static DomContent picture(CheckedHistory history) {
        boolean wrong = history.keys().stream().anyMatch(key -> key.culprit().isPresent());
        return section(
                        h2("All clients"),
                        div(
                                        keys(history),
                                        wrong ? button("The conflict").withId("conflict") : text(""),
                                        button("Everything").withId("everything"),
                                        button("+").withId("closer").attr("aria-label", "Zoom in"),
                                        button("−").withId("wider").attr("aria-label", "Zoom out"))
                                .withClass("controls"),
                        canvas().withId("overview").attr("aria-hidden", "true"),
                        div(
                                        canvas().withId("chart").attr("aria-hidden", "true"),
                                        div().withId("tip").isHidden())
                                .withId("picture")
                                .withTabindex(0)
                                .attr("role", "group")
                                .attr("aria-label", "Operations of all clients over time"),
                        legend(wrong, isOfRegisters(history)),
                        p("Drag to move. Zoom with Ctrl and the wheel, two fingers, or the keys + and −; 0 shows"
                                        + " everything.")
                                .withClass("note"))
                .withClass("needs-script");
    }

    private static DomContent keys(CheckedHistory history) {
        return history.keys().size() < 2
                ? text("")
                : label(
                        text("Key "),
                        select(each(
                                        IntStream.range(0, history.keys().size())
                                                .boxed()
                                                .toList(),
                                        i -> option(shown(history.keys().get(i).name()))
                                                .withValue(Integer.toString(i))))
                                .withId("key"));
    }

    private static boolean isOfRegisters(CheckedHistory history) {
        return history.keys().stream().flatMap(key -> key.operations().stream()).noneMatch(Call.class::isInstance);
    }

    private static DomContent legend(boolean wrong, boolean ofRegisters) {
        return div(
                        entry("read", ofRegisters ? "read" : "succeeded"),
                        ofRegisters ? entry("write", "write") : text(""),
                        ofRegisters ? entry("cas", "compare-and-set") : text(""),
                        entry("failed", "failed"),
                        entry("unknown", "outcome unknown"),
                        wrong ? entry("culprit", ofRegisters ? "saw a wrong value" : "fits nowhere") : text(""),
                        entry("fault", "fault"),
                        ofRegisters ? entry("effect", "took effect, in a valid order") : text(""))
                .withClass("legend");
    }

    static DomContent entry(String style, String name) {
        return span(span().withClass("swatch op-" + style), text(name));
    }

    private static DomContent conflict(CheckedHistory history) {
        if (history.keys().isEmpty() || history.keys().getFirst().culprit().isEmpty()) {
            return text("");
        }
        CheckedHistory.Key key = history.keys().getFirst();
        List<ClientOperation> shown = key.conflict()
                .subList(
                        Math.max(0, key.conflict().size() - MAX_ROWS),
                        key.conflict().size());
        return section(
                h2("Conflicting operations"),
                div(table(
                                thead(tr(
                                        th("Operation"),
                                        th("Process"),
                                        th(RunOutcome.capital(history.origin()
                                                .apply(key.culprit().get())
                                                .unit()
                                                .plural())),
                                        th(history.timed() ? "Began" : "Event"),
                                        th(history.timed() ? "Ended" : "to"))),
                                tbody(each(
                                        shown,
                                        operation -> row(
                                                history,
                                                operation,
                                                key.culprit().get())))))
                        .withClass("scroll conflict"));
    }

    private static DomContent row(CheckedHistory history, ClientOperation operation, ClientOperation culprit) {
        OperationLines origin = history.origin().apply(operation);
        String lines = origin.invokedAt() + (origin.completedLine().isPresent() ? "–" + origin.endedAt() : "");
        return tr(
                        th(
                                text(shown(OperationText.of(operation))),
                                origin.error().isPresent()
                                        ? span(shown(origin.error().get())).withClass("detail")
                                        : text("")),
                        td(Integer.toString(operation.process())),
                        td(lines),
                        td(time(history, operation.invokedNanos())),
                        td(time(history, operation.completedNanos())))
                .withCondClass(operation.equals(culprit), "culprit");
    }

    private static String time(CheckedHistory history, long nanos) {
        if (nanos == Long.MAX_VALUE) {
            return "unknown";
        }
        return history.timed() ? TimeText.seconds(nanos, 6) : Long.toString(nanos);
    }

    private static String shown(String text) {
        return ShortText.of(text, MAX_TEXT_LENGTH);
    }
}
