package dev.drydock.scenario.data;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** An interval log of HdrHistogram ({@code .hlog}). The intervals with the same tag are added up to a series. */
final class IntervalLog {
    private static final Pattern INTERVAL =
            Pattern.compile("(?m)^[ \\t]{0,40}(Tag=[^,\\n]{0,300},)?[\\d.,-]{5,90},(HIST|DHIS)");
    private static final String OF_DRYDOCK = "#[Drydock latencies";
    private static final String TAG = "Tag=";
    private static final String UNTAGGED = "untagged";
    private static final int MOST_VALUES = 1_000_000;
    private static final int MOST_TAGS = 100_000;

    private final DataFile file;
    private final boolean own;

    /** Receives intervals. */
    private interface Visitor {
        void visit(int line, String series, String histogram);
    }

    private IntervalLog(DataFile file) {
        this.file = file;
        this.own = file.start().startsWith(OF_DRYDOCK);
    }

    static boolean isIn(String start) {
        return start.contains("Interval_Compressed_Histogram")
                || (start.contains("HIS") && INTERVAL.matcher(start).find());
    }

    static MeasuredTimes read(DataFile file, Optional<Long> unit, Optional<String> series) {
        IntervalLog log = new IntervalLog(file);
        SortedMap<Double, Long> counts = log.counts(log.choose(series));
        long nanos = unit.or(() -> log.own ? Optional.of(1L) : Optional.empty())
                .orElseThrow(() -> file.withoutUnit(
                        file.wrong("does not say in which unit HdrHistogram recorded its values, of which"
                                + " the largest is "
                                + BigDecimal.valueOf(counts.lastKey())
                                        .stripTrailingZeros()
                                        .toPlainString()
                                + ": add 'unit: 1ns' beside 'file:' if they are nanoseconds, or 'unit: 1us'")));
        if (counts.lastKey() * nanos > 0x1p61) {
            throw file.refused("has times that are too large to simulate: check their unit");
        }
        return new MeasuredTimes(
                counts.keySet().stream().map(value -> Math.round(value * nanos)).toList(),
                List.copyOf(counts.values()));
    }

    /** Returns the series that the user named, or the only one; in a run with one variant, all its operations. */
    private String choose(Optional<String> series) {
        Set<String> found = new LinkedHashSet<>();
        each((line, name, histogram) -> {
            found.add(name);
            if (found.size() > MOST_TAGS) {
                throw file.refused(
                        line, "a log must have at most " + MOST_TAGS + " tags: keep the lines that you need");
            }
        });
        List<String> names = List.copyOf(found);
        if (names.isEmpty()) {
            throw file.refused("must have at least one interval with a histogram");
        }
        List<String> variants =
                names.stream().filter(name -> !name.contains("/")).toList();
        if (!own || series.isPresent() || variants.size() != 1) {
            return Series.choose(file, names, series);
        }
        List<String> parts = names.stream()
                .filter(name -> name.contains("/") && !name.endsWith("/wait") && !name.endsWith(".wait"))
                .toList();
        if (parts.size() > 1) {
            file.note(
                    "adds up " + Series.listed(parts) + " of " + file.quoted(),
                    "add 'series: " + Series.inScenario(parts.getFirst()) + "' beside 'file:' for one of them, or"
                            + " 'series: " + Series.inScenario(variants.getFirst()) + "' for all");
        }
        return variants.getFirst();
    }

    private SortedMap<Double, Long> counts(String series) {
        SortedMap<Double, Long> counts = new TreeMap<>();
        long[] total = new long[1];
        each((line, name, histogram) -> {
            try {
                if (name.equals(series)) {
                    EncodedHistogram.each(histogram, (value, count) -> {
                        total[0] += count;
                        counts.merge(value, count, Long::sum);
                        if (total[0] < 0 || total[0] > 1L << 62 || counts.size() > MOST_VALUES) {
                            throw new IllegalArgumentException("a series must have at most " + MOST_VALUES
                                    + " different values and 2^62 in all: record fewer significant digits");
                        }
                    });
                }
            } catch (IllegalArgumentException e) {
                throw file.wrong(line, String.valueOf(e.getMessage()))
                        .because("the histogram of this interval is damaged or too large: delete the line");
            }
        });
        if (counts.isEmpty()) {
            throw file.wrong("must have a count above 0: all counts of " + Series.listed(List.of(series)) + " are 0")
                    .because("the file must have a count above 0");
        }
        return counts;
    }

    /** Drydock writes the sum of a variant without a tag, above its parts {@code v1/read}: that sum is called v1. */
    private void each(Visitor visitor) {
        List<String> sums = new ArrayList<>();
        file.lines((number, line) -> {
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("\"") || line.startsWith("```")) {
                return;
            }
            int comma = line.indexOf(',');
            if (comma < 0) {
                throw file.wrong(number, "expected an interval such as 0.1,1.0,2.7,HIST..., found " + Cells.shown(line))
                        .because("an interval must look like 0.1,1.0,2.7,HIST...");
            }
            String histogram = line.substring(line.lastIndexOf(',') + 1).strip();
            if (!line.startsWith(TAG)) {
                if (own && sums.isEmpty()) {
                    sums.add(histogram);
                } else {
                    visitor.visit(number, UNTAGGED, histogram);
                }
                return;
            }
            String tag = line.substring(TAG.length(), comma);
            sums.forEach(sum -> visitor.visit(number - 1, tag.split("/", -1)[0], sum));
            sums.clear();
            visitor.visit(number, tag, histogram);
        });
        sums.forEach(sum -> visitor.visit(1, UNTAGGED, sum));
    }
}
