package dev.drydock.scenario.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The percentiles that HdrHistogram prints ({@code .hgrm}), alone or within the output of wrk2. Each row says how many
 * times were at most its value, so the rows are a cumulative histogram.
 */
final class PercentileOutput {
    private static final Pattern HEADING =
            Pattern.compile("\"?(Value[^,\"\\r\\n]{0,12}?)\"?[ \\t,]{1,40}\"?Percentile\"?[ \\t,]{1,40}\"?TotalCount");
    private static final Pattern MEAN = Pattern.compile("#\\[Mean *= *(\\d+([.,]\\d+)?)");
    private static final Pattern ERRORS =
            Pattern.compile("Non-2xx or 3xx responses: \\d+|Socket errors: .{0,80}[1-9]\\d{0,18}(, \\w+ 0){0,3}");
    private static final Pattern SEPARATOR = Pattern.compile("\\s+");
    private static final long UNIT_OF_WRK2 = 1_000_000;

    private record Step(int line, double value, double percentile, double count) {}

    /** One table of percentiles. */
    private static final class Section {
        private final List<Step> steps = new ArrayList<>();
        private String name;
        private Optional<Long> unit;
        private Optional<Double> mean = Optional.empty();
        private boolean commas;
        private boolean ended;
    }

    private final DataFile file;
    private final List<Section> sections = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private String title = "";
    private boolean wrk2;
    private int rows;

    private PercentileOutput(DataFile file) {
        this.file = file;
    }

    static boolean isIn(String start) {
        return start.contains("TotalCount") && HEADING.matcher(start).find();
    }

    static MeasuredTimes read(DataFile file, Optional<Long> unit, Optional<String> series) {
        PercentileOutput output = new PercentileOutput(file);
        file.lines(output::add);
        List<String> names =
                output.sections.stream().map(section -> section.name).toList();
        Section section = output.sections.get(names.indexOf(Series.choose(file, names, series)));
        MeasuredTimes times = output.times(section, unit);
        if (!output.errors.isEmpty()) {
            file.note(
                    "does not separate the failed requests in " + file.quoted() + " ("
                            + Cells.plain(output.errors.getFirst(), 100) + ")",
                    "record a run without errors");
        }
        return times;
    }

    private void add(int number, String line) {
        Matcher heading = HEADING.matcher(line);
        if (heading.find()) {
            begin(number, heading.group(1), line.contains(","));
        } else if (line.contains("Latency Distribution (HdrHistogram")) {
            title = line.contains("Uncorrected") ? "uncorrected" : "recorded";
        } else if (line.contains("Detailed Percentile spectrum")) {
            wrk2 = true;
        } else if (ERRORS.matcher(line).matches()) {
            errors.add(line);
        } else if (!sections.isEmpty() && !line.isEmpty()) {
            row(sections.getLast(), number, line);
        }
    }

    private void begin(int number, String column, boolean commas) {
        if (sections.size() == 1000) {
            throw file.refused(
                    number, "a file must have at most 1000 tables of percentiles: keep the one that you need");
        }
        Section section = new Section();
        boolean taken = title.isEmpty() || sections.stream().anyMatch(other -> other.name.equals(title));
        section.name = taken ? title + (title.isEmpty() ? "" : "-") + (sections.size() + 1) : title;
        section.unit = Units.inName(column).or(() -> wrk2 ? Optional.of(UNIT_OF_WRK2) : Optional.empty());
        section.commas = commas;
        sections.add(section);
    }

    private void row(Section section, int number, String line) {
        Matcher mean = MEAN.matcher(line);
        if (mean.lookingAt() && section.mean.isEmpty()) {
            section.mean =
                    Optional.of(Buckets.number(file, number, mean.group(1).replace(',', '.')));
        }
        section.ended |= line.startsWith("#[") || line.startsWith("---") || line.startsWith("```");
        boolean complete = !section.steps.isEmpty() && section.steps.getLast().percentile() == 1;
        if (section.ended || line.startsWith("#") || (complete && !Character.isDigit(line.charAt(0)))) {
            return;
        }
        // Java prints the decimal sign of the machine's language.
        String[] cells = SEPARATOR.split(line.replace(',', section.commas ? ' ' : '.'), -1);
        if (cells.length < 3 || cells.length > 4) {
            if (complete) {
                return;
            }
            throw file.wrong(number, "expected a value, a percentile and a count, found " + Cells.shown(line))
                    .because("a row must have a value, a percentile and a count");
        }
        if (++rows > Buckets.MOST) {
            throw file.refused(number, "a file must have at most " + Buckets.MOST + " percentiles: print fewer");
        }
        section.steps.add(new Step(
                number,
                Buckets.number(file, number, cells[0]),
                Buckets.number(file, number, cells[1]),
                Buckets.number(file, number, cells[2])));
    }

    private MeasuredTimes times(Section section, Optional<Long> unit) {
        if (section.steps.isEmpty()) {
            throw file.refused("must have at least one line with values below the names of its columns");
        }
        Buckets buckets = new Buckets(
                file,
                unit.or(() -> section.unit)
                        .orElseThrow(
                                () -> file.withoutUnit(
                                        file.wrong(
                                                "does not say in which unit HdrHistogram printed its values: add"
                                                        + " 'unit: 1ms' beside 'file:' if they are milliseconds, as those of wrk2 are"))));
        Step first = section.steps.getFirst();
        Step last = new Step(0, first.percentile() == 0 ? first.value() : 0, 0, 0);
        for (Step step : section.steps) {
            if (step.value() < last.value() || step.count() < last.count()) {
                throw file.refused(
                        step.line(), "Value and TotalCount must not fall: give each table its own line of names");
            }
            buckets.add(last.value(), step.value(), step.count() - last.count());
            last = step;
        }
        if (last.percentile() > 0 && last.percentile() < 1) {
            buckets.add(last.value(), Double.POSITIVE_INFINITY, last.count() / last.percentile() - last.count());
        }
        return buckets.times(section.mean);
    }
}
