package dev.drydock.report.why;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.li;
import static j2html.TagCreator.span;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tag;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.text;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.title;
import static j2html.TagCreator.tr;
import static j2html.TagCreator.ul;

import dev.drydock.record.Cause;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimeSpent;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.player.PlayerControls;
import dev.drydock.report.wording.Detailed;
import dev.drydock.report.wording.Quantities;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Draws where the time went as stacked bars: for each variant the requests around the median, and beside them the slowest
 * percent. Each of the two columns has its own scale, or the median would be too short to see.
 */
final class TimeBars {
    /** The style sheet has shades for this many parts. Smaller ones are drawn together. */
    private static final int COLOURS = 7;

    private static final int WIDTH = 1000;
    private static final String REST = "smaller parts";

    private final RunRecord run;
    private final Times times;
    private final List<Cause> parts;
    private final List<Integer> variants;

    TimeBars(RunRecord run, Times times) {
        this.run = run;
        this.times = times;
        this.parts = times.parts().stream().limit(COLOURS).toList();
        this.variants = Detailed.of(run).stream()
                .filter(variant -> times.in(run.variants().get(variant)).isPresent())
                .toList();
    }

    DomContent html() {
        boolean single = run.variants().size() == 1;
        boolean plays = PlayerCommand.of(run).isPresent();
        List<String> labels = new Labels(run).variants();
        double median = longest(false);
        double slowest = longest(true);
        DomContent head = tr(
                single ? PageFrame.nothing() : td(),
                th("Median").attr("scope", "col").attr("colspan", "2"),
                th("Slowest 1 %").attr("scope", "col").attr("colspan", plays ? "3" : "2"));
        DomContent rows = each(
                variants,
                variant -> tr(
                        single ? PageFrame.nothing() : th(labels.get(variant)).attr("scope", "row"),
                        bar(time(variant), false, median),
                        bar(time(variant), true, slowest),
                        plays ? td(PlayerControls.request(variant, time(variant))) : PageFrame.nothing()));
        return each(
                legend(),
                div(table(thead(head), tbody(rows))).withClass("scroll stacks").attr("tabindex", "0"));
    }

    private TimeSpent time(int variant) {
        return times.in(run.variants().get(variant)).orElseThrow();
    }

    private double longest(boolean slowest) {
        return variants.stream().map(variant -> time(variant).nanos(slowest)).reduce(1.0, Math::max);
    }

    private DomContent legend() {
        List<DomContent> items = new ArrayList<>();
        for (int i = 0; i < Math.min(times.parts().size(), COLOURS + 1); i++) {
            items.add(li(
                    span().withClass(PartColours.classes(parts, i)),
                    text(i < COLOURS ? parts.get(i).title() : REST)));
        }
        return ul().with(items).withClass("parts");
    }

    private DomContent bar(TimeSpent time, boolean slowest, double longest) {
        List<DomContent> pieces = new ArrayList<>();
        List<String> spoken = new ArrayList<>();
        double whole = time.nanos(slowest);
        double from = 0;
        for (int i = 0; i <= parts.size(); i++) {
            boolean rest = i == parts.size();
            double nanos = rest ? whole - from : time.nanos(parts.get(i), slowest);
            if (nanos > whole / WIDTH) {
                String words = (rest ? REST : parts.get(i).title()) + ": " + Quantities.time(nanos);
                spoken.add(words);
                pieces.add(tag("rect")
                        .withClass(PartColours.classes(parts, i))
                        .attr("x", number(WIDTH * from / longest))
                        .attr("width", number(WIDTH * nanos / longest))
                        .attr("height", "1")
                        .with(title(words)));
            }
            from += nanos;
        }
        return each(
                td(Quantities.time(whole)),
                td(tag("svg")
                                .attr("viewBox", "0 0 " + WIDTH + " 1")
                                .attr("preserveAspectRatio", "none")
                                .attr("role", "img")
                                .attr("aria-label", String.join(", ", spoken))
                                .with(pieces))
                        .withClass("stack"));
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
