package dev.drydock.sim.measure;

import dev.drydock.engine.Closing;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Beginning;
import dev.drydock.record.Ending;
import dev.drydock.record.FaultBand;
import dev.drydock.record.History;
import dev.drydock.record.MachineReplicas;
import dev.drydock.record.Operation;
import dev.drydock.record.ReplicaPoint;
import dev.drydock.record.RunningCheck;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.ClientProgress;
import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.Recording;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.trace.GuestOutput;
import dev.drydock.sim.trace.Tracing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** One trial: runs the parts of a simulation through their start, the warm-up, the load, and the time after it. */
public final class TrialRun {
    /**
     * A prelude is checked each second. If it ended at an event, such as an election, heartbeats and probes would have the
     * same phase in every trial, and so would a fault among them.
     */
    private static final long LOOK_NANOS = 1_000_000_000;

    private final Simulation simulation;
    private final Tracing tracing;
    private final MeasureSpec measure;
    private final List<Part> parts;
    private final BiConsumer<Part, Map<String, Double>> measuring;
    private Map<String, Long> counts = Collections.emptySortedMap();
    private List<Ending> endings = List.of();
    private Stage stage = Stage.NEW;
    /** When the parts are next asked whether they are at work, by the clock of the prelude. */
    private long look = LOOK_NANOS;

    private boolean lingered;

    /** When a {@link Sampled} part next takes a reading. */
    private long nextSample;

    /** Null unless there was a prelude. */
    private Beginning beginning;

    private enum Stage {
        NEW,
        /** A group and containers start, while the clock of the trial stays at 0. */
        PRELUDE,
        WARM_UP,
        LOAD,
        /** Nothing new starts; what is in progress may end. */
        REST
    }

    /**
     * Prepares a trial.
     *
     * @param simulation a new one, to which the parts belong
     * @param parts in the order in which they start
     */
    public TrialRun(Simulation simulation, Tracing tracing, MeasureSpec measure, List<Part> parts) {
        this(simulation, tracing, measure, parts, Part::measure);
    }

    /**
     * Prepares a trial whose measures are checked.
     *
     * @param measuring calls {@link Part#measure}
     */
    public TrialRun(
            Simulation simulation,
            Tracing tracing,
            MeasureSpec measure,
            List<Part> parts,
            BiConsumer<Part, Map<String, Double>> measuring) {
        this.measuring = measuring;
        this.simulation = simulation;
        this.tracing = tracing;
        this.measure = measure;
        this.parts = List.copyOf(parts);
    }

    /** Processes one event. Returns false when the trial is over. */
    public boolean step() {
        while (stage != Stage.REST) {
            if (stage == Stage.PRELUDE && stepInPrelude()) {
                return true;
            }
            long end = stageEnd();
            boolean goesOn = end > 0 && !endsEarly();
            if (goesOn && simulation.stepUntil(nextStop())) {
                return true;
            } else if (goesOn && nextSample < end) {
                sample();
            } else {
                nextStage();
            }
        }
        long horizon = horizon();
        return horizon == Long.MAX_VALUE ? simulation.step() : horizon >= 0 && simulation.stepUntil(horizon);
    }

    /** Processes one event of the prelude. Returns false once no part is starting. */
    private boolean stepInPrelude() {
        while (!simulation.prelude().stepUntil(look)) {
            boolean starting = false;
            for (Part part : parts) {
                starting |= part.isStarting();
            }
            long more = starting ? LOOK_NANOS : linger();
            if (more == 0) {
                return false;
            }
            look += more;
        }
        return true;
    }

    private long linger() {
        long longest = 0;
        for (Part part : parts) {
            longest = lingered ? 0 : Math.max(longest, part.lingerNanos());
        }
        lingered = true;
        return longest;
    }

    /** Sets what receives the lines that guests log. */
    public void passLogsTo(Consumer<TraceEvent> listener) {
        tracing.passLogsTo(listener);
    }

    /** Returns the parts of the simulation. */
    public List<Part> parts() {
        return parts;
    }

    /** Sets what receives the messages and replies of guests, before the trial starts. */
    public void passOutputsTo(Consumer<GuestOutput> listener) {
        tracing.passOutputsTo(listener);
    }

    private long nextStop() {
        return Math.min(nextSample, stageEnd());
    }

    /** Lets the parts take the readings that are due, and finds the time of the next. */
    private void sample() {
        long now = nextSample;
        nextSample = Long.MAX_VALUE;
        for (Part part : parts) {
            if (part instanceof Sampled sampled) {
                long every = sampled.sampleEveryNanos();
                if (now > 0 && now % every == 0) {
                    sampled.sample();
                }
                nextSample = Math.min(nextSample, now - now % every + every);
            }
        }
    }

    private long stageEnd() {
        return switch (stage) {
            case NEW, PRELUDE -> 0;
            case WARM_UP -> measure.warmupNanos();
            case LOAD, REST -> measure.durationNanos();
        };
    }

    private void nextStage() {
        switch (stage) {
            case NEW -> {
                parts.forEach(Part::start);
                sample();
                stage = simulation.inPrelude() ? Stage.PRELUDE : Stage.WARM_UP;
            }
            case PRELUDE -> {
                simulation.endPrelude();
                simulation.counts().reset();
                List<String> notAtWork = new ArrayList<>();
                parts.forEach(part -> notAtWork.addAll(part.markRunning()));
                beginning = new Beginning(look, notAtWork);
                stage = Stage.WARM_UP;
            }
            case WARM_UP -> {
                if (!endsEarly()) {
                    parts.forEach(Part::markWarmup);
                    if (measure.warmupNanos() > 0) {
                        simulation.counts().reset();
                    }
                }
                stage = Stage.LOAD;
            }
            case LOAD, REST -> {
                parts.forEach(Part::markEnd);
                endings = parts.stream()
                        .filter(EndState.class::isInstance)
                        .flatMap(part -> ((EndState) part).endings().stream())
                        .toList();
                counts = simulation.counts().sums();
                stage = Stage.REST;
            }
        }
    }

    private boolean endsEarly() {
        return measure.untilLeader() && parts.stream().anyMatch(Part::isOver);
    }

    /** Returns until when some part needs the trial to go on; -1 if none does. */
    private long horizon() {
        long horizon = -1;
        for (Part part : parts) {
            horizon = part.isBusy() ? Math.max(horizon, part.horizon()) : horizon;
        }
        return horizon;
    }

    /**
     * Runs the trial to its end.
     *
     * @param seed the root seed of every random draw, for the record
     * @param number of the trial, from 1
     * @param aborted polled periodically; the trial is aborted once it returns true
     * @throws InputException if the scenario turns out to be invalid; the message contains the time
     * @throws IllegalStateException if a protocol or a policy throws anything else, or the trial is aborted; the message contains the
     *     time and the seed
     */
    public TrialOutcome run(long seed, int number, BooleanSupplier aborted) {
        simulation.giveUpWhen(aborted);
        return located(seed, number, () -> {
            while (step()) {
                if (stage != Stage.PRELUDE && stage != Stage.REST && !measure.untilLeader()) {
                    simulation.runUntil(nextStop());
                }
            }
            return outcome(seed, number);
        });
    }

    /**
     * Runs a part of the trial, for hosts that must not be blocked for long.
     *
     * @param events maximum number of events to process
     * @return the results; empty if the trial is not over
     * @throws InputException as {@link #run}
     * @throws IllegalStateException as {@link #run}
     */
    public Optional<TrialOutcome> advance(int events, long seed, int number) {
        return located(seed, number, () -> {
            for (int i = 0; i < events; i++) {
                if (!step()) {
                    return Optional.of(outcome(seed, number));
                }
            }
            return Optional.empty();
        });
    }

    /** Adds to the message of a failure where in the trial it happened. */
    private <T> T located(long seed, int number, Supplier<T> part) {
        try {
            return part.get();
        } catch (Error fatal) {
            closeAfter(fatal);
            throw fatal;
        } catch (InputException wrong) {
            closeAfter(wrong);
            throw new InputException(
                    "stopped at " + TimeText.seconds(simulation.now(), 3) + ": " + wrong.getMessage(), wrong);
        } catch (RuntimeException e) {
            closeAfter(e);
            OptionalInt shard = Sharded.shardOf(e, parts);
            throw new IllegalStateException(
                    String.format(
                            Locale.ROOT,
                            "trial %d (seed %d) failed at %.9f s%s: %s",
                            number,
                            seed,
                            simulation.now() / 1e9,
                            shard.isPresent() ? " in " + ShardMeasures.shardName(shard.getAsInt()) : "",
                            e),
                    e);
        }
    }

    /** Simulated time since the start of the trial, in nanoseconds. */
    public long now() {
        return simulation.now();
    }

    /** Returns the results, once {@link #step} has returned false. */
    public TrialOutcome outcome(long seed, int number) {
        SortedMap<String, Double> measures = new TreeMap<>();
        SortedMap<String, Double> censored = new TreeMap<>();
        SortedMap<String, Histogram> latencies = new TreeMap<>();
        List<Verdict> verdicts = new ArrayList<>();
        List<TimelineEvent> timeline = new ArrayList<>();
        List<FaultBand> bands = new ArrayList<>();
        List<SeriesPoint> series = List.of();
        List<ServerLoad> loads = new ArrayList<>();
        List<ReplicaPoint> replicas = new ArrayList<>();
        List<MachineReplicas> machines = new ArrayList<>();
        List<Operation> operations = new ArrayList<>();
        List<String> places = new ArrayList<>();
        Recording recording = new Recording();
        // The causes of one part may depend on what another has measured.
        parts.forEach(part -> measuring.accept(part, measures));
        for (Part part : parts) {
            part.latencies(latencies);
            verdicts.addAll(part.verdicts());
            timeline.addAll(part.timeline());
            bands.addAll(part.bands());
            // The series of callers of services takes precedence over that of clients of their registry.
            series = part.series().isEmpty() ? series : part.series();
            part.record(recording);
            loads.addAll(part.loads());
            replicas.addAll(part.replicas());
            machines.addAll(part.machines());
            operations.addAll(part.operations());
            places.addAll(part.clientPlaces());
        }
        parts.forEach(part -> part.censored(measures, censored));
        recording.accounted().ifPresent(verdict -> addBeforeProgress(verdicts, verdict));
        if (!endsEarly()) {
            addBeforeProgress(
                    verdicts,
                    Completeness.verdict(
                            parts.stream()
                                    .flatMap(part -> part.misses().stream())
                                    .toList(),
                            endings));
        }
        recording.check().ifPresent(check -> verdicts.add(check.verdict()));
        recording.check().ifPresent(check -> check.measure(measures));
        timeline.sort(Comparator.comparingLong(TimelineEvent::timeNanos));
        TrialRecord record = new TrialRecord(
                number,
                seed,
                tracing.hash().text(),
                simulation.events(),
                simulation.now(),
                measures,
                verdicts,
                timeline,
                bands,
                series,
                loads,
                replicas,
                censored,
                machines,
                recording.check().flatMap(RunningCheck::conflict).orElse(null),
                recording.tracks(),
                recording.bottlenecks(),
                beginning,
                recording.causes(),
                recording.times());
        close();
        return new TrialOutcome(
                record,
                new History(operations, places, recording.omitted(), recording.exchanges()),
                latencies,
                counts,
                recording.withUnanswered());
    }

    /** Releases what the parts hold, such as processes. Needed only for a trial that is left before its {@link #outcome}. */
    public void close() {
        Closing.all(parts, Part::close);
    }

    /** A library that has failed may fail again when it is closed, which must not hide the cause. */
    private void closeAfter(Throwable cause) {
        try {
            close();
        } catch (InputException later) {
            cause.addSuppressed(later);
        }
    }

    /** The verdict on progress stays the last. */
    private static void addBeforeProgress(List<Verdict> verdicts, Verdict verdict) {
        boolean progress = !verdicts.isEmpty() && verdicts.getLast().name().equals(ClientProgress.NAME);
        verdicts.add(verdicts.size() - (progress ? 1 : 0), verdict);
    }
}
