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

import dev.drydock.record.Measures;
import dev.drydock.report.chart.PageData;
import dev.drydock.report.page.PageFrame;
import j2html.tags.DomContent;
import java.util.List;
import java.util.stream.IntStream;

/** Section with the distribution of a measure over many trials. */
public final class DistributionSection {
    private static final List<String> FIRST_CHOICES =
            List.of(Measures.FIRST_LEADER, Measures.UNAVAILABILITY, Measures.LEADERLESS_LONGEST);

    private DistributionSection() {}

    public static DomContent of(PageData data) {
        List<PageData.Distribution> distributions = data.distributions();
        if (distributions.isEmpty()) {
            return PageFrame.nothing();
        }
        String preselected = FIRST_CHOICES.stream()
                .filter(name -> distributions.stream().anyMatch(d -> d.measure().equals(name)))
                .findFirst()
                .orElse(distributions.get(0).measure());
        return section(
                h2("Distribution across trials"),
                PageFrame.note(data.choice()),
                p("Share of the trials in which the measure was at or below a value. A curve that ends below"
                                + " 100 % includes trials that ended before the value was known.")
                        .withClass("note"),
                div(label(
                                text("Measure "),
                                select(each(
                                                IntStream.range(0, distributions.size())
                                                        .boxed()
                                                        .toList(),
                                                i -> option(distributions.get(i).title())
                                                        .withValue(Integer.toString(i))
                                                        .withCondSelected(distributions
                                                                .get(i)
                                                                .measure()
                                                                .equals(preselected))))
                                        .withId("distribution-measure")))
                        .withClass("controls needs-script"),
                div().withId("distribution").withClass("chart needs-script"));
    }
}
