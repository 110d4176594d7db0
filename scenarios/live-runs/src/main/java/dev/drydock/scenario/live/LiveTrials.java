package dev.drydock.scenario.live;

import dev.drydock.live.comparison.BusyMachine;
import dev.drydock.live.conduct.Conductor;
import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.live.conduct.RunResults;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.ProcessFleet;
import dev.drydock.live.outcome.LatencyBlocks;
import dev.drydock.live.outcome.LiveOutcome;
import dev.drydock.live.outcome.SteadyPeriod;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.protocol.InputException;
import dev.drydock.record.Action;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.Expectation;
import dev.drydock.record.History;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.VariantRecordBuilder;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.TrialRunner;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs trials live, one at a time, each in its own fleet of processes. */
public final class LiveTrials implements TrialRunner {
    private final Supplier<ProcessFleet> fleets;
    private final LiveOptions options;
    private final LiveMonitor monitor;
    private final Consumer<String> progress;
    private final HostMeasurements seen = new HostMeasurements();
    private Conductor conducting;
    private boolean isFirst;
    private boolean stopped;
    private String cut = "";
    /** The variant whose trial was stopped before its requests had ended; negative if there is none. */
    private int partial = -1;

    /**
     * Runs trials in fleets of this kind.
     *
     * @param progress receives short descriptions of the current step
     */
    public LiveTrials(
            Supplier<ProcessFleet> fleets, LiveOptions options, LiveMonitor monitor, Consumer<String> progress) {
        this.monitor = monitor;
        this.fleets = fleets;
        this.options = options;
        this.progress = progress;
    }

    /**
     * Checks that live runs support all variants of a scenario, and notes the warnings that concern no single trial.
     *
     * @throws InputException if they do not
     * @throws FleetException if a program that they need is not installed
     */
    public void require(Loaded loaded, Protocols protocols) {
        KeyRefusals.check(loaded);
        for (Variant variant : loaded.variants()) {
            LiveTrialPlan plan = new LiveTrialPlan(variant.scenario().trial(protocols), 0, options);
            plan.requirePlannable();
            plan.programs();
            seen.warned(KeyWarnings.of(variant.scenario()));
        }
    }

    /**
     * Stops the current trial; called from another thread. For the first trial of a variant, the measurements so far
     * are collected; a later one is discarded, because a partial trial cannot be combined with complete ones.
     */
    public synchronized void stop() {
        stopped = true;
        if (conducting != null && isFirst) {
            conducting.stop();
        } else if (conducting != null) {
            conducting.giveUp();
        }
    }

    /** Ends the current trial, even if its results are being collected. */
    public synchronized void giveUp() {
        stopped = true;
        if (conducting != null) {
            conducting.giveUp();
        }
    }

    private synchronized void conducts(Conductor conductor, int number) {
        conducting = conductor;
        isFirst = number == 1;
        if (stopped) {
            throw new CancellationException("stopped before the trial began");
        }
    }

    /** A sentence that names the trial that was stopped early; empty if there is none. */
    public synchronized Optional<String> cutShort() {
        return Optional.of(cut).filter(sentence -> !sentence.isEmpty());
    }

    /** Returns the record of these trials. A part of a trial breaks no bound: the stop itself leaves requests unanswered. */
    public synchronized RunRecord judged(RunRecord run) {
        if (partial < 0) {
            return run;
        }
        List<VariantRecord> variants = new ArrayList<>(run.variants());
        VariantRecord variant = variants.get(partial);
        variants.set(
                partial,
                VariantRecordBuilder.builder(variant)
                        .expectations(variant.expectations().stream()
                                .map(LiveTrials::unbroken)
                                .toList())
                        .build());
        return run.withVariants(variants);
    }

    private static Expectation unbroken(Expectation each) {
        return each.grounds() != null && each.status() == Verdict.Status.BROKEN
                ? Expectation.of(Verdict.notChecked(each.text(), each.detail() + "; the trial was stopped"))
                : each;
    }

    private synchronized void stoppedEarly(int variant) {
        partial = variant;
    }

    /** Notes what is missing in a trial that was stopped. Returns true if anything is. */
    private synchronized boolean isCut(
            int number, LiveTrialPlan plan, RunResults collected, List<Attempted> finalReads) {
        if (collected.stoppedNanos().isPresent()) {
            cut = String.format(
                    Locale.ROOT,
                    "Trial %d was stopped %.1f s after its beginning. Its measures are of that part; what was under way"
                            + " then counts as of unknown outcome.",
                    number,
                    collected.watchedNanos() / 1e9);
        } else if (stopped && plan.testsDurability() && !isComplete(finalReads)) {
            cut = "Trial " + number + " was stopped after its load, before every key was read back.";
        }
        return !cut.isEmpty();
    }

    private static boolean isComplete(List<Attempted> reads) {
        return !reads.isEmpty() && reads.stream().allMatch(LiveTrials::isAnswered);
    }

    private static boolean isAnswered(Attempted read) {
        return read.operation().outcome() == Outcome.OK;
    }

    @Override
    public TrialOutcome run(TrialSpec spec, long seed, int number) {
        LiveTrialPlan plan = new LiveTrialPlan(spec, seed, options);
        try (ProcessFleet fleet = fleets.get()) {
            Conductor conductor = new Conductor(fleet, progress);
            conducts(conductor, number);
            RunPlan placed = plan.plan(conductor.open(plan.processes())).with(plan.programs());
            RunResults collected = conductor.run(placed, monitor.of(seen.variant(spec), number));
            seen.configured(spec, plan.configurations(placed));
            ClientReports reports = plan.reports(collected);
            boolean isCut = isCut(number, plan, collected, reports.finalReads);
            if (collected.stoppedNanos().isPresent()) {
                stoppedEarly(seen.variant(spec));
            }
            TrialData material = plan.material(number, collected, reports);
            if (options.trace()) {
                seen.trace(material);
            }
            LiveOutcome measured = LiveOutcome.of(material);
            TrialOutcome outcome = withFinalReads(measured.trial(), reports.finalReads);
            seen.noted(plan.systemNotes(collected));
            seen.ran(plan.realSystem(collected));
            seen.warned(plan.warnings());
            seen.warned(plan.loadWarnings(collected, reports));
            seen.noted(measured.notes());
            if (options.proof() && !plan.testsDurability()) {
                seen.noted(List.of("Durability was not tested, because stale reads cannot show a lost write."));
            }
            measured.javaCores().ifPresent(seen::javaUsed);
            LiveRecord measurements = plan.measurements(collected);
            int cores = Runtime.getRuntime().availableProcessors();
            List<LiveRecord.Usage> generators = measurements.usage().stream()
                    .filter(used -> collected.results().containsKey(used.process()))
                    .toList();
            SteadyPeriod.of(seen.variant(spec), material, generators, collected.use(), cores)
                    .ifPresent(seen::counted);
            seen.worked(collected.overheads());
            BusyMachine machine =
                    new BusyMachine(measurements, collected.use(), material.window(), medianLatency(outcome), cores);
            seen.add(measurements, machine, LatencyBlocks.of(seen.variant(spec), material));
            return isCut ? undecided(outcome, collected.stoppedNanos().isPresent()) : outcome;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during a trial", e);
        }
    }

    /** The lower median latency of the group and the service; 0 if nothing was answered. */
    private static double medianLatency(TrialOutcome outcome) {
        Map<String, Double> measures = outcome.record().measures();
        return Stream.of("all.p50", "sojourn.p50")
                .map(measures::get)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(0.0);
    }

    /** Checks that were stopped might still have held, so they are undecided. After the load, that is only durability. */
    private static TrialOutcome undecided(TrialOutcome outcome, boolean duringLoad) {
        List<Verdict> verdicts = outcome.record().verdicts().stream()
                .map(verdict -> verdict.status() == Verdict.Status.HELD
                                || !(duringLoad || verdict.name().equals(Checks.DURABLE))
                        ? verdict
                        : Verdict.notChecked(verdict.name(), "not judged: the trial was stopped"))
                .toList();
        return outcome.with(outcome.record().withVerdicts(verdicts), outcome.history());
    }

    /**
     * Adds the final reads to the history, so that the linearizability check finds lost writes that were acknowledged.
     */
    private static TrialOutcome withFinalReads(TrialOutcome outcome, List<Attempted> reads) {
        if (reads.isEmpty()) {
            return outcome;
        }
        List<Operation> all = new ArrayList<>(outcome.history().operations());
        reads.forEach(read -> all.add(read.operation()));
        all.sort(Comparator.comparingLong(Operation::invokedNanos));
        List<Verdict> verdicts = new ArrayList<>(outcome.record().verdicts());
        verdicts.add(durability(all, reads));
        return outcome.with(
                outcome.record().withVerdicts(verdicts),
                new History(all, outcome.history().places()));
    }

    private static Verdict durability(List<Operation> operations, List<Attempted> reads) {
        long answered = reads.stream().filter(LiveTrials::isAnswered).count();
        if (answered < reads.size()) {
            return Verdict.notChecked(
                    Checks.DURABLE,
                    "after all nodes were killed at once, only " + answered + " of " + reads.size()
                            + " keys could be read back");
        } else if (operations.stream()
                .noneMatch(each -> each.outcome() == Outcome.OK && !(each.action() instanceof Action.Read))) {
            return Verdict.notChecked(Checks.DURABLE, "no write was acknowledged, so none could be lost");
        }
        return Verdict.held(
                Checks.DURABLE,
                new Evidence(answered, "key"),
                "after all nodes were killed at once, %s could be read back; what they held is part of"
                        + " the history that is checked");
    }

    /** Host measurements of all trials so far. */
    public HostMeasurements measurements() {
        return seen;
    }

    /**
     * Options of live runs.
     *
     * @param security of connections between nodes
     * @param trace true to record every message
     * @param proof true to kill all nodes at the end of each trial of a group, restart them and read every key
     * @param manner how servers spend the service time
     * @param limits resource limits of each process
     * @param system the real system that takes the place of Drydock's nodes or balancers
     * @param cores the numbers of the cores to which containers can be pinned; empty without Docker
     */
    public record LiveOptions(
            Security.Mode security,
            boolean trace,
            boolean proof,
            ServerPart.Manner manner,
            Member.Limits limits,
            Optional<SystemChoice> system,
            List<Integer> cores) {}
}
