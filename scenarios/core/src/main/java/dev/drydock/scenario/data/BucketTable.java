package dev.drydock.scenario.data;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cumulative buckets as a table of two columns, such as {@code le,count} or {@code le_ms,count}. */
final class BucketTable {
    static final String BOUND = "(?i)le(?:[ _][(\\[]?\\w+[)\\]]?)?";
    private static final Pattern HEADING =
            Pattern.compile("\\s*\"?(" + BOUND + ")\"? *([,;\\t|])[^,;\\t|\\r\\n]+\\2?[\\r\\n]");

    private BucketTable() {}

    static boolean isIn(String start) {
        return HEADING.matcher(start).lookingAt();
    }

    /** Passes on each row with its line, as a sample of a metric that is named after the first column. */
    static void each(DataFile file, BiConsumer<Integer, MetricName.Sample> reader) {
        Matcher heading = HEADING.matcher(file.start());
        if (!heading.lookingAt()) {
            return;
        }
        file.lines((number, line) -> {
            String[] cells = line.replace("\"", "")
                    .replace(heading.group(2), ";")
                    .replace(',', '.')
                    .replaceFirst(";{1,9}$", "")
                    .split(";", -1);
            if (String.join("", cells).isEmpty()
                    || (line.startsWith("#") && !ErrorCells.ERROR.matcher(line).lookingAt())
                    || cells[0].strip().equals(heading.group(1))) {
                return;
            }
            if (cells.length != 2) {
                throw file.refused(number, "a row must have a bound and a count, such as 0.1,7");
            }
            MetricName name = new MetricName(heading.group(1), new TreeMap<>(Map.of("le", cells[0].strip())));
            reader.accept(number, new MetricName.Sample(name, cells[1].strip()));
        });
    }
}
