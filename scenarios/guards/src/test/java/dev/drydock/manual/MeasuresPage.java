package dev.drydock.manual;

import static dev.drydock.manual.Markdown.code;
import static dev.drydock.manual.Markdown.text;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.PlaceMeasures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reference of measures, under the headings that reports use. */
final class MeasuresPage {
    static final String FILE = "reference-measures.md";

    private MeasuresPage() {}

    static String page(MeasureCatalogue measures) {
        Markdown page = new Markdown("Measures");
        page.paragraph("""
                A measure is a number that each trial produces, such as throughput or p99 latency. Use its name in `expect`,
                `answer` and `--measure`. [Stored runs](run-folder.md) use the name too, while reports show the title. In an
                expectation, `p99(write) < 400ms` is the same as `write.p99 < 400ms`. `drydock list measures` prints these
                definitions and, with `--plugin`, [your own](java.md#a-measure-of-your-own).""");
        page.paragraph("""
                A measure covers the time from the end of the warm-up to the end of the load, unless its definition says
                otherwise. An event at exactly one of these two instants may fall on either side.
                Times are stored in nanoseconds, and shares as numbers from 0 to 1. [Reading results](results.md)
                explains confidence intervals, and what happens when a trial has no value.""");
        page.paragraph("""
                Measures marked † exist once for each service or workload. Put its name in front, as in `db.sojourn.p99`; for
                the first service you can leave it out.""");
        Stream<Measure> ofTypes = Stream.concat(
                        Stream.of("messages.TYPE", "bytes.TYPE"),
                        PlaceMeasures.plainNames().stream().map(name -> PlaceMeasures.name("PLACE", name)))
                .map(name -> measures.named(name).orElseThrow());
        Stream.concat(measures.all().stream(), ofTypes)
                .collect(Collectors.groupingBy(Measure::heading, LinkedHashMap::new, Collectors.toList()))
                .forEach((heading, group) -> {
                    page.heading(2, heading);
                    page.table(
                            List.of("name", "title", "unit", "better", "definition"),
                            group.stream().map(MeasuresPage::row).toList());
                });
        return page.page();
    }

    private static List<String> row(Measure measure) {
        return List.of(
                code(measure.name()) + (measure.traits().ownable() ? " †" : ""),
                text(measure.title()),
                switch (measure.unit()) {
                    case NANOSECONDS -> "time";
                    case PER_SECOND -> "per second";
                    case COUNT -> "number";
                    case BYTES -> "bytes";
                    case SHARE -> "share";
                },
                measure.better().name().toLowerCase(Locale.ROOT),
                text(measure.about()));
    }
}
