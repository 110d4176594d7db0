package dev.drydock.report.curves;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.label;
import static j2html.TagCreator.option;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.select;
import static j2html.TagCreator.text;

import dev.drydock.report.chart.PageData;
import dev.drydock.report.chart.TrackChart;
import dev.drydock.report.page.PageFrame;
import j2html.tags.DomContent;
import java.util.List;
import java.util.stream.IntStream;

/** Section with the tracks of a run: quantities over time that its parts recorded. */
public final class TrackSection {
    private TrackSection() {}

    /** Renders the section; empty without tracks. */
    public static DomContent of(PageData data) {
        List<TrackChart> tracks = data.tracks();
        if (tracks.isEmpty()) {
            return PageFrame.nothing();
        }
        return section(
                h2("Time series"),
                PageFrame.note(data.choice()),
                p((tracks.size() == 1 ? tracks.getFirst().title() + ", in" : "In") + " the first trial"
                                + (data.variants().size() == 1 ? "." : " of each variant."))
                        .withClass("note"),
                div(label(
                                text("Show "),
                                select(each(
                                                IntStream.range(0, tracks.size())
                                                        .boxed()
                                                        .toList(),
                                                i -> option(tracks.get(i).title())
                                                        .withValue(Integer.toString(i))))
                                        .withId("track-name")))
                        .withClass("controls needs-script")
                        .withCondHidden(tracks.size() == 1),
                div().withId("track").withClass("chart needs-script"));
    }
}
