package dev.drydock.scenario.data;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The JSON with which Prometheus answers a query: a vector or a matrix, of counters or of rates. */
final class QueryResult {
    private static final Pattern START = Pattern.compile(
            "\"resultType\"\\s*:|\"data\"\\s*:\\s*\\{\\s*\"result\"\\s*:\\s*\\[\\s*\\{\\s*\"(metric|values?)\"|^\\s*\\[\\s*\\{\\s*\"metric\"\\s*:\\s*\\{");
    private static final Pattern FIELD =
            Pattern.compile("(?:data\\.)?(?:result\\.)?(\\d+)\\.(?:metric\\.(.+)|(?:value|values\\.\\d+)\\.1)");

    private record Points(SortedMap<String, String> labels, List<Double> values) {}

    private QueryResult() {}

    static boolean isIn(String start) {
        return START.matcher(start.substring(0, Math.min(200, start.length()))).find();
    }

    /** Returns one sample for each series. Over a range, that is the increase of a counter, or the sum of rates. */
    static List<MetricName.Sample> samples(DataFile file) {
        List<Points> all = parse(file);
        boolean counters = areCounters(all);
        if (counters) {
            file.note(
                    "takes the values in " + file.quoted() + " for counters, and uses their increase",
                    "query sum by (le) (rate(NAME_bucket[5m])) instead");
        }
        List<MetricName.Sample> samples = new ArrayList<>();
        for (Points series : all) {
            double sum = 0;
            for (int i = counters ? 1 : 0; i < series.values().size(); i++) {
                double value = series.values().get(i);
                double before = counters ? series.values().get(i - 1) : 0;
                // A counter that falls has started again from 0.
                sum += value < before ? value : value - before;
            }
            String metric = series.labels().remove("__name__");
            samples.add(new MetricName.Sample(
                    new MetricName(metric == null ? "" : metric, series.labels()), Double.toString(sum)));
        }
        return samples;
    }

    private static List<Points> parse(DataFile file) {
        Map<String, Points> all = new LinkedHashMap<>();
        boolean whole = JsonLines.document(file.whole().orElse("{"), (name, value) -> {
            Matcher field = FIELD.matcher(name);
            if (field.matches()) {
                Points series =
                        all.computeIfAbsent(field.group(1), any -> new Points(new TreeMap<>(), new ArrayList<>()));
                if (field.group(2) != null) {
                    series.labels().put(field.group(2), value);
                } else if (!value.equals("NaN")) {
                    series.values().add(Buckets.number(file, 0, value));
                }
            }
        });
        if (!whole) {
            throw file.refused("must be one complete JSON document of at most " + (DataFile.LARGEST_KEPT >> 20)
                    + " MiB: save the result of the query again");
        }
        if (all.values().stream().noneMatch(series -> series.labels().containsKey("le"))) {
            throw file.refused("must have series with the label le: query sum by (le) (rate(NAME_bucket[5m]))");
        }
        return List.copyOf(all.values());
    }

    /** Counters of buckets are whole numbers that fall only at a restart. Sums of them have no name that would tell. */
    private static boolean areCounters(List<Points> all) {
        long rises = 0;
        long falls = 0;
        for (Points series : all) {
            List<Double> values = series.labels().containsKey("le") ? series.values() : List.of();
            if (values.stream().anyMatch(value -> value != Math.rint(value))) {
                return false;
            }
            for (int i = 1; i < values.size(); i++) {
                rises += values.get(i) > values.get(i - 1) ? 1 : 0;
                falls += values.get(i) < values.get(i - 1) ? 1 : 0;
            }
        }
        return rises > 0 && rises >= 2 * falls;
    }
}
