package dev.drydock.report.monitor;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.MonitorFiles;
import dev.drydock.record.monitor.Metric;
import dev.drydock.record.monitor.Monitoring;
import dev.drydock.record.monitor.Monitoring.Output;
import dev.drydock.report.live.LiveResults;
import java.io.BufferedWriter;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Writes a finished run for Prometheus and Grafana. A live run and its simulation begin at the same moment, so that their curves lie on each other. */
public final class MonitorExport {
    /** Max number of samples in a file, which then has about 300 MB. */
    public static final long MOST_SAMPLES = 2_000_000;

    /** Limits for an interval that the scenario leaves open. */
    private static final long USUAL_SAMPLES = 200_000;

    private static final long USUAL_POINTS = 3_600;
    private static final long MILLI = 1_000_000;
    private static final long HOUR_MILLIS = 3_600_000;

    /** Prometheus keeps this much in memory, and drops what it has scraped there if a loaded block ends later. */
    private static final long HEAD_MILLIS = 3 * HOUR_MILLIS;

    /** What Prometheus has of the processes of a live run. */
    private static final List<Metric> SCRAPED = Stream.of(
                    List.of(Metric.UP), Metric.OF_NODES, Metric.OF_CLIENTS, Metric.OF_TRAFFIC)
            .flatMap(List::stream)
            .toList();

    private final RunRecord record;
    private final boolean isLive;
    private final Monitoring options;
    private final String run;
    private final List<TrialSignals> trials = new ArrayList<>();
    private final long ranAtMillis;
    private final long lengthNanos;
    private final long wantedNanos;

    /** @param live what the folder of a live run has besides its record; empty for a simulated run */
    public MonitorExport(RunRecord record, Optional<LiveResults> live, Monitoring options) {
        this.record = record;
        this.isLive = live.isPresent();
        this.options = options;
        // Simulations of one scenario have the same samples, live runs do not.
        this.run = RunLabels.run(
                record.file(), record.digest() + (isLive ? record.machine().startedAt() : ""));
        trials.addAll(TrialSignals.of(record, run, isLive ? RunLabels.LIVE : RunLabels.SIMULATED, options.trials()));
        live.flatMap(LiveResults::simulated)
                .ifPresent(model -> trials.addAll(TrialSignals.of(model, run, RunLabels.SIMULATED, options.trials())));
        this.ranAtMillis = Instant.parse(record.machine().startedAt()).toEpochMilli();
        this.lengthNanos =
                trials.stream().mapToLong(TrialSignals::endNanos).max().orElse(0);
        this.wantedNanos = options.scrapeIntervalNanos().orElseGet(() -> intervalFor(USUAL_SAMPLES, USUAL_POINTS));
    }

    /** Returns the shortest round interval that keeps the file within limits, or else one that spans the trials. */
    private long intervalFor(long mostSamples, long mostPoints) {
        long second = Monitoring.USUAL_INTERVAL_NANOS;
        return LongStream.concat(
                        LongStream.of(1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800),
                        LongStream.iterate(3_600, seconds -> 2 * seconds))
                .map(seconds -> seconds * second)
                .filter(nanos -> nanos >= lengthNanos / 2
                        || (lengthNanos / nanos <= mostPoints && samples(nanos) <= mostSamples))
                .findFirst()
                .orElseThrow();
    }

    private long samples(long intervalNanos) {
        return trials.stream().mapToLong(trial -> trial.samples(intervalNanos)).sum();
    }

    private long stepNanos() {
        return trials.stream().mapToLong(trial -> trial.step(wantedNanos)).max().orElse(wantedNanos);
    }

    private Dashboard.Period period() {
        long length = Math.max(1, Math.ceilDiv(lengthNanos, MILLI));
        long start = options.startMillis()
                .orElse(Math.max(0, Math.floorDiv(ranAtMillis - HEAD_MILLIS - length, HOUR_MILLIS) * HOUR_MILLIS));
        return new Dashboard.Period(start, start + length);
    }

    private boolean writes(Output output) {
        return options.write().contains(output);
    }

    /** Returns why the files cannot be written, and what to change; empty if they can. */
    public Optional<String> refusal() {
        long samples = samples(wantedNanos);
        if (!writes(Output.OPENMETRICS) || samples <= MOST_SAMPLES) {
            return Optional.empty();
        }
        long enough = intervalFor(MOST_SAMPLES, Long.MAX_VALUE);
        return Optional.of(String.format(
                Locale.ROOT,
                "%s must have at most %,d samples, but would have %,d: %s",
                MonitorFiles.OPENMETRICS,
                MOST_SAMPLES,
                samples,
                samples(enough) > MOST_SAMPLES
                        ? "write fewer trials or variants"
                        : "set monitor.scrape_interval to " + PrometheusFiles.duration(enough) + " or more"));
    }

    /**
     * Writes the files.
     *
     * @throws IllegalStateException if there is a {@link #refusal}
     * @throws dev.drydock.record.files.RecordFileException if a file cannot be written
     */
    public void write(MonitorFiles files) {
        refusal().ifPresent(why -> {
            throw new IllegalStateException(why);
        });
        if (writes(Output.OPENMETRICS)) {
            files.write(
                    MonitorFiles.OPENMETRICS,
                    out -> new OpenMetrics(
                                    new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8)),
                                    period().from(),
                                    wantedNanos)
                            .write(trials));
        }
        if (writes(Output.CONFIGURATION) && isLive) {
            PrometheusFiles.write(files, options.liveIntervalNanos(), List.of(), "");
        } else if (writes(Output.CONFIGURATION)) {
            PrometheusFiles.writeWithoutTargets(files, wantedNanos);
        }
        if (writes(Output.DASHBOARD)) {
            files.write(MonitorFiles.DASHBOARD, dashboard());
        }
    }

    /** The dashboard of a live run has only the queries that work for scraped samples too. */
    private String dashboard() {
        Set<Metric> metrics = OpenMetrics.metrics(trials);
        if (!isLive) {
            return written(metrics).showing(period(), Optional.empty());
        }
        if (metrics.contains(Metric.DEAD_LISTED)) {
            // The nodes of a real registry do not serve these.
            metrics.removeAll(Metric.OF_NODES);
        }
        metrics.retainAll(SCRAPED);
        Dashboard.Period scraped =
                new Dashboard.Period(ranAtMillis, ranAtMillis + record.machine().wallMillis() + 1_000);
        List<String> runs = List.of(run, RunLabels.run(record.file(), record.scenario()));
        return writes(Output.OPENMETRICS)
                ? new Dashboard(runs, record.title(), metrics, stepNanos()).showing(period(), Optional.of(scraped))
                : new Dashboard(runs, record.title(), metrics, options.liveIntervalNanos())
                        .showing(scraped, Optional.empty());
    }

    private Dashboard written(Set<Metric> metrics) {
        return new Dashboard(List.of(run), record.title(), metrics, stepNanos());
    }

    /** Returns the path of a first graph in a Prometheus that has loaded the OpenMetrics file; empty if there is none. */
    public Optional<String> firstGraph() {
        return writes(Output.OPENMETRICS)
                ? written(OpenMetrics.metrics(trials)).firstGraph(period())
                : Optional.empty();
    }

    /** Returns what the OpenMetrics file covers, and what to mind when it is loaded; whole sentences. */
    public List<String> notes() {
        if (!writes(Output.OPENMETRICS)) {
            return List.of();
        }
        List<String> notes = new ArrayList<>();
        int written = Math.min(
                options.trials(),
                record.variants().stream()
                        .mapToInt(VariantRecord::trialsDone)
                        .max()
                        .orElse(0));
        notes.add(MonitorFiles.OPENMETRICS + " has " + (written == 1 ? "trial 1" : "trials 1 to " + written)
                + (record.variants().size() > 1 ? " of each variant" : "") + ", every "
                + PrometheusFiles.duration(stepNanos()) + " from " + Instant.ofEpochMilli(period().from()) + " to "
                + Instant.ofEpochMilli(period().to()) + ".");
        if (written < options.trials()) {
            notes.add("monitor.trials is " + options.trials() + ", but the run has only "
                    + CountText.of(written, "trial") + ".");
        }
        if (options.scrapeIntervalNanos().isPresent() && stepNanos() != wantedNanos) {
            notes.add("monitor.scrape_interval was rounded up from " + PrometheusFiles.duration(wantedNanos)
                    + " to a multiple of measure.interval; set that too for finer samples.");
        }
        if (period().to() > ranAtMillis - HEAD_MILLIS) {
            notes.add(
                    "The samples end later than three hours before the run began. Load them into a new data folder: Prometheus would drop what it has scraped since its last block.");
        } else if (period().to() < ranAtMillis - 15 * 24 * HOUR_MILLIS) {
            notes.add(
                    "The samples are older than the 15 days that Prometheus keeps by default: start it with --storage.tsdb.retention.time=100y.");
        }
        if (trials.stream().anyMatch(TrialSignals::isCutOff)) {
            notes.add(
                    "The series of nodes and servers end early, because a trial has more events than its timeline holds.");
        }
        return notes;
    }
}
