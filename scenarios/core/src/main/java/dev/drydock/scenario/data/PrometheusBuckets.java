package dev.drydock.scenario.data;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The histograms of Prometheus and OpenMetrics, as text, as the result of a query, or as a table. Other metrics and other text are skipped. */
final class PrometheusBuckets {
    private static final Pattern BUCKET = Pattern.compile("[{,] ?le ?= ?\"");
    private static final Pattern OTHER_MATCHER = Pattern.compile("(!=|=~|!~) ?\"");
    private static final Pattern TYPE = Pattern.compile("# TYPE \\S+ (counter|gauge|histogram|summary|untyped)");

    /** The lines of one metric with one set of labels. */
    private static final class Histogram {
        private final SortedMap<Double, Double> upTo = new TreeMap<>();
        private Optional<Double> sum = Optional.empty();
        private Optional<Double> count = Optional.empty();

        /** The number of all times, which is in the bucket {@code +Inf} and in {@code _count}. */
        Optional<Double> total() {
            return Optional.ofNullable(upTo.get(Double.POSITIVE_INFINITY)).or(() -> count);
        }

        boolean isEmpty() {
            return total().orElse(0.0) == 0 && upTo.values().stream().allMatch(each -> each == 0);
        }
    }

    private final DataFile file;
    private final Map<MetricName, Histogram> all = new LinkedHashMap<>();
    private int buckets;

    private PrometheusBuckets(DataFile file) {
        this.file = file;
    }

    static boolean isIn(String start) {
        return QueryResult.isIn(start)
                || BucketTable.isIn(start)
                || start.lines()
                        .map(String::strip)
                        .anyMatch(line -> TYPE.matcher(line).matches() || isSample(line));
    }

    private static boolean isSample(String line) {
        return line.indexOf('{') >= 0
                && MetricName.at(line)
                        .map(sample -> sample.name().labels())
                        .filter(labels -> labels.containsKey("le") || labels.containsKey("quantile"))
                        .isPresent();
    }

    static MeasuredTimes read(DataFile file, Optional<Long> unit, Optional<String> series) {
        PrometheusBuckets metrics = new PrometheusBuckets(file);
        if (QueryResult.isIn(file.start())) {
            QueryResult.samples(file).forEach(sample -> metrics.addSample(0, sample));
        } else if (BucketTable.isIn(file.start())) {
            BucketTable.each(file, metrics::addSample);
        } else {
            file.lines(metrics::add);
        }
        metrics.all.values().removeIf(histogram -> histogram.upTo.isEmpty());
        if (metrics.all.isEmpty()) {
            throw file.wrong("has metrics of Prometheus, but no histogram, and the quantiles of a summary do not show"
                            + " how the times are distributed: use lines such as name_bucket{le=\"0.1\"} 7, or"
                            + " { lognormal: { median: 1ms, p99: 8ms } }")
                    .because("the metrics must include a histogram; the quantiles of a summary are not enough");
        }
        return metrics.times(metrics.choose(series), unit);
    }

    private void add(int number, String line) {
        Optional<MetricName.Sample> found = MetricName.at(line);
        if (found.isEmpty()) {
            if (!line.startsWith("#") && BUCKET.matcher(line).find()) {
                throw file.wrong(
                                number,
                                "expected a bucket such as name_bucket{le=\"0.1\"} 7, found " + Cells.shown(line))
                        .because("a bucket must look like name_bucket{le=\"0.1\"} 7");
            }
            return;
        }
        addSample(number, found.get());
    }

    private void addSample(int number, MetricName.Sample sample) {
        MetricName name = sample.name();
        String value = sample.value();
        String bound = name.labels().get("le");
        if (bound != null) {
            double le = bound.matches("(?i)\\+?inf(inity)?")
                    ? Double.POSITIVE_INFINITY
                    : bound.startsWith("-") ? 0 : Buckets.number(file, number, bound);
            Double before = histogram(number, name, "_bucket").upTo.put(le, Buckets.number(file, number, value));
            if (before != null && le > 0) {
                throw file.refused(
                        number,
                        "a bucket must occur once, but this one is also further up: keep one scrape, or the"
                                + " difference between two");
            }
        } else if (name.metric().endsWith("_sum") && !value.isEmpty() && Character.isDigit(value.charAt(0))) {
            histogram(number, name, "_sum").sum = Optional.of(Buckets.number(file, number, value));
        } else if (name.metric().endsWith("_count") && !value.isEmpty() && Character.isDigit(value.charAt(0))) {
            histogram(number, name, "_count").count = Optional.of(Buckets.number(file, number, value));
        }
    }

    private Histogram histogram(int number, MetricName name, String suffix) {
        if (++buckets > Buckets.MOST) {
            throw file.refused(
                    number,
                    "a file must have at most " + Buckets.MOST + " lines of histograms: keep only the metric that you"
                            + " need");
        }
        return all.computeIfAbsent(name.ofHistogram(suffix), each -> new Histogram());
    }

    /** Returns the series that match the selector, or the only one with times. */
    private List<MetricName> choose(Optional<String> series) {
        List<MetricName> filled =
                all.keySet().stream().filter(name -> !all.get(name).isEmpty()).toList();
        List<MetricName> chosen =
                filled.isEmpty() ? List.of(all.keySet().iterator().next()) : filled;
        if (series.isPresent()) {
            Optional<MetricName> selector = MetricName.at(series.get().strip())
                    .filter(sample -> sample.value().isEmpty())
                    .map(sample -> sample.name().ofHistogram("_bucket"));
            if (selector.isEmpty() && OTHER_MATCHER.matcher(series.get()).find()) {
                throw new IllegalArgumentException("a series must select labels with =, not with !=, =~ or !~: name"
                        + " one value of the label, or delete the other lines of " + file.quoted());
            }
            List<MetricName> matching = all.keySet().stream()
                    .filter(name -> selector.isPresent() && selector.get().selects(name))
                    .toList();
            if (matching.isEmpty()) {
                throw Series.unknown(file, names(chosen), series.get());
            }
            chosen = matching;
        }
        List<String> metrics = chosen.stream()
                .map(MetricName::metric)
                .distinct()
                .sorted(Comparator.comparing(metric -> Units.inName(metric).isEmpty()))
                .toList();
        if (metrics.size() > 1) {
            throw Series.several(file, metrics, "")
                    .because("the file must have one histogram, but has " + Series.listed(metrics)
                            + ": keep the lines of one, as with grep NAME");
        }
        if (series.isEmpty() && chosen.size() > 1) {
            String metric = metrics.getFirst();
            throw Series.several(
                    file,
                    names(chosen),
                    ", or add them up with series: " + Series.inScenario(metric.isEmpty() ? "{}" : metric));
        }
        return chosen;
    }

    private static List<String> names(List<MetricName> series) {
        return series.stream().map(MetricName::written).toList();
    }

    private MeasuredTimes times(List<MetricName> chosen, Optional<Long> unit) {
        String metric = chosen.getFirst().metric();
        Buckets times = new Buckets(
                file,
                unit.or(() -> Units.inName(metric))
                        .or(this::usualUnit)
                        .orElseThrow(() -> file.withoutUnit(
                                file.wrong("does not give the unit of its buckets, as a name that ends in"
                                        + " _seconds does: add 'unit: 1s' beside 'file:' if they are seconds"))));
        List<MetricName> unbounded = new ArrayList<>();
        double sum = 0;
        double count = 0;
        boolean summed = true;
        for (MetricName name : chosen) {
            Histogram histogram = all.get(name);
            histogram.total().ifPresent(total -> histogram.upTo.put(Double.POSITIVE_INFINITY, total));
            add(name, histogram, times);
            if (histogram.total().isEmpty()) {
                unbounded.add(name);
            }
            summed &= histogram.sum.isPresent() && histogram.total().isPresent();
            sum += histogram.sum.orElse(0.0);
            count += histogram.count.or(histogram::total).orElse(0.0);
        }
        if (!unbounded.isEmpty()) {
            file.note(
                    "assumes that no time is above the last bucket of " + file.quoted(),
                    "add the line with le=\"+Inf\"");
        }
        return times.times(summed && count > 0 ? Optional.of(sum / count) : Optional.empty());
    }

    /** Queries drop the name of a metric, and with it the unit. */
    private Optional<Long> usualUnit() {
        if (!QueryResult.isIn(file.start()) && !BucketTable.isIn(file.start())) {
            return Optional.empty();
        }
        file.assumeSeconds();
        return Optional.of(1_000_000_000L);
    }

    private void add(MetricName name, Histogram histogram, Buckets times) {
        double low = 0;
        double below = 0;
        for (Map.Entry<Double, Double> bucket : histogram.upTo.entrySet()) {
            // Sums of rates differ in their last digits.
            if (bucket.getValue() < below * (1 - 1e-9)) {
                throw file.wrong("must have cumulative buckets, but the counts of "
                                + Series.listed(List.of(name.written()))
                                + " fall: use the lines of one scrape, unchanged")
                        .because("buckets must be cumulative, but their counts fall: use one scrape, unchanged");
            }
            if (low == 0 && bucket.getKey().isInfinite() && bucket.getValue() > below) {
                throw file.refused(
                        "must have a bucket with a bound between 0 and +Inf: use all lines of the histogram");
            }
            times.add(low, bucket.getKey(), bucket.getValue() > below * (1 + 1e-12) ? bucket.getValue() - below : 0);
            low = bucket.getKey();
            below = bucket.getValue();
        }
    }
}
