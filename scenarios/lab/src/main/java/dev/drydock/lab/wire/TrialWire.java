package dev.drydock.lab.wire;

import dev.drydock.record.Action;
import dev.drydock.record.Beginning;
import dev.drydock.record.Bottleneck;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.Conflict;
import dev.drydock.record.Disruption;
import dev.drydock.record.Ending;
import dev.drydock.record.Evidence;
import dev.drydock.record.Exchange;
import dev.drydock.record.FaultBand;
import dev.drydock.record.History;
import dev.drydock.record.MachineReplicas;
import dev.drydock.record.Measure;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.ReplicaPoint;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.Track;
import dev.drydock.record.TrialId;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * Converts the id of a trial to text and its result to bytes, and back, for workers of the same page. {@code TrialBytes}
 * cannot serve here, because TeaVM does not compile Jackson. {@code TrialWireTest} fails if a component of a record is
 * missing here.
 */
public final class TrialWire {
    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int CAS = 2;

    private TrialWire() {}

    /** Returns the text of an id. */
    public static String of(TrialId id) {
        return id.variant() + " " + id.number() + " " + id.pilot() + " " + id.warmupNanos() + " " + id.run();
    }

    /** Returns the bytes of a result. */
    public static byte[] of(CheckedTrial trial) {
        Output out = new Output();
        write(out, trial.record());
        return out.list(trial.history().operations(), each -> write(out, each))
                .list(trial.history().places(), out::text)
                .number(trial.history().omitted())
                .list(trial.history().exchanges(), each -> write(out, each))
                .map(trial.latencies(), each -> write(out, each))
                .map(trial.withUnanswered(), out::real)
                .bytes();
    }

    /** Reads an id. */
    public static TrialId id(String text) {
        String[] words = text.split(" ", 5);
        return new TrialId(
                words[4],
                Integer.parseInt(words[0]),
                Integer.parseInt(words[1]),
                Boolean.parseBoolean(words[2]),
                Long.parseLong(words[3]));
    }

    /** Reads a result. */
    public static CheckedTrial trial(byte[] bytes) {
        Input in = new Input(bytes);
        return new CheckedTrial(
                record(in),
                new History(in.list(() -> operation(in)), in.list(in::text), in.number(), in.list(() -> exchange(in))),
                in.map(() -> histogram(in)),
                in.map(in::real));
    }

    private static void write(Output out, Exchange exchange) {
        out.number(exchange.process())
                .text(exchange.node())
                .text(exchange.request())
                .text(exchange.value());
        out.number(exchange.invokedNanos()).number(exchange.completedNanos());
        out.constant(exchange.outcome()).text(exchange.answer());
    }

    private static Exchange exchange(Input in) {
        return new Exchange(
                in.integer(),
                in.text(),
                in.text(),
                in.text(),
                in.number(),
                in.number(),
                in.constant(Outcome.values()),
                in.text());
    }

    private static void write(Output out, TrialRecord trial) {
        out.number(trial.number()).number(trial.seed()).text(trial.traceHash());
        out.number(trial.events()).number(trial.simulatedNanos());
        out.map(trial.measures(), out::real);
        out.list(trial.verdicts(), each -> write(out, each));
        out.list(trial.timeline(), each -> write(out, each));
        out.list(trial.faults(), each -> write(out, each));
        out.list(trial.series(), each -> write(out, each));
        out.list(trial.loads(), each -> write(out, each));
        out.list(trial.replicas(), each -> write(out, each));
        out.map(trial.censored(), out::real);
        out.list(trial.machines(), each -> write(out, each));
        out.nullable(trial.conflict(), each -> write(out, each));
        out.list(trial.tracks(), each -> write(out, each));
        out.list(trial.bottlenecks(), each -> write(out, each));
        out.nullable(trial.beginning(), each -> out.number(each.earlierNanos()).list(each.notAtWork(), out::text));
        out.list(trial.causes(), each -> CauseWire.write(out, each));
        out.list(trial.times(), each -> CauseWire.write(out, each));
    }

    private static void write(Output out, Bottleneck bottleneck) {
        out.text(bottleneck.tier()).text(bottleneck.load()).real(bottleneck.excess());
        out.list(bottleneck.affected(), out::text);
    }

    private static void write(Output out, Verdict verdict) {
        out.text(verdict.name()).constant(verdict.status()).text(verdict.detail());
        out.nullable(verdict.evidence(), each -> out.number(each.count()).text(each.unit()));
        out.list(verdict.endings(), each -> write(out, each));
        out.nullable(verdict.violation(), each -> write(out, each));
        out.text(verdict.caveat().orElse(null));
    }

    private static void write(Output out, Violation violation) {
        out.text(violation.symptom()).number(violation.nanos()).list(violation.nodes(), out::text);
        out.list(violation.terms(), each -> out.number(each))
                .text(violation.gist())
                .number(violation.trials())
                .number(violation.shard());
    }

    private static void write(Output out, Ending ending) {
        out.text(ending.subject()).constant(ending.state()).number(ending.fails() ? 1 : 0);
        out.text(ending.text()).text(ending.reason()).number(ending.trials()).text(ending.cause());
    }

    private static void write(Output out, TimelineEvent event) {
        out.number(event.timeNanos()).constant(event.kind()).text(event.node());
        out.number(event.term()).text(event.text()).nullable(event.mark(), out::constant);
    }

    private static void write(Output out, FaultBand band) {
        out.text(band.what()).number(band.fromNanos()).number(band.untilNanos());
        Disruption disruption = band.disruption();
        out.constant(disruption.target()).text(disruption.kind()).text(disruption.owner());
        out.list(disruption.sides(), side -> out.list(side, out::text));
    }

    private static void write(Output out, SeriesPoint point) {
        out.number(point.fromNanos()).number(point.ok()).number(point.failed()).number(point.unknown());
        out.number(point.p50Nanos()).number(point.p99Nanos()).number(point.maxNanos());
        out.real(point.meanNanos()).text(point.delay());
    }

    private static void write(Output out, ServerLoad load) {
        out.text(load.service()).text(load.server()).number(load.requests());
        out.real(load.utilisation()).real(load.inSystem());
    }

    private static void write(Output out, ReplicaPoint point) {
        out.number(point.timeNanos()).text(point.workload());
        out.number(point.wanted()).number(point.available()).number(point.serving());
    }

    private static void write(Output out, MachineReplicas replicas) {
        out.text(replicas.workload()).text(replicas.machine());
        out.number(replicas.before()).number(replicas.after());
    }

    private static void write(Output out, Conflict conflict) {
        out.text(conflict.key()).list(conflict.operations(), each -> write(out, each));
        out.number(conflict.culprit()).list(conflict.order(), each -> out.number(each));
    }

    private static void write(Output out, Track track) {
        out.text(track.name()).text(track.title()).constant(track.unit()).text(track.owner());
        out.number(track.intervalNanos()).list(track.values(), out::real);
    }

    private static void write(Output out, Operation operation) {
        out.number(operation.process()).text(operation.action().key());
        switch (operation.action()) {
            case Action.Read read -> out.number(READ).text(read.value().orElse(null));
            case Action.Write write -> out.number(WRITE).text(write.value());
            case Action.Cas cas -> out.number(CAS).text(cas.expected()).text(cas.value());
        }
        out.number(operation.intendedNanos()).number(operation.invokedNanos());
        out.number(operation.completedNanos()).constant(operation.outcome());
    }

    /** Writes each count with the distance of its value from the one before, and then a count of 0. */
    private static void write(Output out, Histogram histogram) {
        out.number(histogram.getLowestDiscernibleValue()).number(histogram.getHighestTrackableValue());
        out.number(histogram.getNumberOfSignificantValueDigits()).number(histogram.isAutoResize() ? 1 : 0);
        long before = 0;
        for (HistogramIterationValue each : histogram.recordedValues()) {
            out.number(each.getCountAtValueIteratedTo()).number(each.getValueIteratedTo() - before);
            before = each.getValueIteratedTo();
        }
        out.number(0);
    }

    private static TrialRecord record(Input in) {
        return new TrialRecord(
                in.integer(),
                in.number(),
                in.text(),
                in.number(),
                in.number(),
                in.map(in::real),
                in.list(() -> verdict(in)),
                in.list(() -> event(in)),
                in.list(() -> new FaultBand(in.text(), in.number(), in.number(), disruption(in))),
                in.list(() -> point(in)),
                in.list(() -> new ServerLoad(in.text(), in.text(), in.number(), in.real(), in.real())),
                in.list(() -> new ReplicaPoint(in.number(), in.text(), in.integer(), in.integer(), in.integer())),
                in.map(in::real),
                in.list(() -> new MachineReplicas(in.text(), in.text(), in.integer(), in.integer())),
                in.nullable(() -> conflict(in)),
                in.list(() -> track(in)),
                in.list(() -> new Bottleneck(in.text(), in.text(), in.real(), in.list(in::text))),
                in.nullable(() -> new Beginning(in.number(), in.list(in::text))),
                in.list(() -> CauseWire.count(in)),
                in.list(() -> CauseWire.time(in)));
    }

    private static Verdict verdict(Input in) {
        return new Verdict(
                in.text(),
                in.constant(Verdict.Status.values()),
                in.text(),
                in.nullable(() -> new Evidence(in.number(), in.text())),
                in.list(() -> ending(in)),
                null,
                in.nullable(() -> violation(in)),
                Optional.ofNullable(in.text()));
    }

    private static Violation violation(Input in) {
        return new Violation(
                in.text(), in.number(), in.list(in::text), in.list(in::number), in.text(), in.integer(), in.integer());
    }

    private static Disruption disruption(Input in) {
        return new Disruption(
                in.constant(Disruption.Target.values()), in.text(), in.text(), in.list(() -> in.list(in::text)));
    }

    private static Ending ending(Input in) {
        return new Ending(
                in.text(),
                in.constant(Ending.State.values()),
                in.number() == 1,
                in.text(),
                in.text(),
                in.integer(),
                in.text());
    }

    private static TimelineEvent event(Input in) {
        return new TimelineEvent(
                in.number(),
                in.constant(TimelineEvent.Kind.values()),
                in.text(),
                in.number(),
                in.text(),
                in.nullable(() -> in.constant(TimelineEvent.Mark.values())));
    }

    private static SeriesPoint point(Input in) {
        return new SeriesPoint(
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.real(),
                in.text());
    }

    private static Conflict conflict(Input in) {
        return new Conflict(in.text(), in.list(() -> operation(in)), in.integer(), in.list(in::integer));
    }

    private static Track track(Input in) {
        return new Track(
                in.text(), in.text(), in.constant(Measure.Unit.values()), in.text(), in.number(), in.list(in::real));
    }

    private static Operation operation(Input in) {
        return new Operation(
                in.integer(), action(in), in.number(), in.number(), in.number(), in.constant(Outcome.values()));
    }

    private static Action action(Input in) {
        String key = in.text();
        return switch (in.integer()) {
            case READ -> new Action.Read(key, Optional.ofNullable(in.text()));
            case WRITE -> new Action.Write(key, in.text());
            default -> new Action.Cas(key, in.text(), in.text());
        };
    }

    private static Histogram histogram(Input in) {
        Histogram histogram = new Histogram(in.number(), in.number(), in.integer());
        histogram.setAutoResize(in.number() == 1);
        long value = 0;
        for (long count = in.number(); count > 0; count = in.number()) {
            value += in.number();
            histogram.recordValueWithCount(value, count);
        }
        return histogram;
    }
}
