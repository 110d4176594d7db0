package dev.drydock.scenario.run;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.History;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialCommand;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.Measuring;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.TrialSpec;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.Ruling;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All trials of all variants of a scenario, and their results. Trials are given out and merged in the order of the
 * {@link Schedule}, so that the results are the same in whatever way they run: on several threads ({@link Runner}) or in
 * slices ({@link SlicedRunner}).
 *
 * <p>If the scenario does not fix the warm-up, a {@link Pilot} determines it first; if it sets a precision, {@link
 * Stopping} decides after each round whether another follows.
 *
 * <p>Memory: finished trials wait until they can be merged, and none is given out that is more than {@link #AHEAD} trials
 * ahead.
 */
public abstract class Run {
    private static final int AHEAD = 64;

    private final List<Variant> variants;
    private final Protocols protocols;
    private final List<TrialSpec> specs = new ArrayList<>();
    private final List<VariantTally> tallies = new ArrayList<>();
    private final Measuring measure;
    private final Schedule schedule;
    private final Stopping stopping;
    private final boolean isPilot;
    private final boolean ownWarmups;

    /** What the pilot found for each variant; 0 if there was none. */
    private final long[] pilotWarmups;

    private final List<String> notes = new ArrayList<>();

    private final SortedMap<Integer, Waiting> waiting = new TreeMap<>();
    private final Instant startedAt = Instant.now();
    private String command = "";
    private int next;
    private int merged;
    private boolean stopped;
    private boolean finished;
    private long warmupNanos;

    Run(List<Variant> variants, Protocols protocols, RunPlan plan) {
        this.variants = List.copyOf(variants);
        this.protocols = protocols;
        this.schedule = plan.schedule();
        this.isPilot = plan.isPilot();
        this.ownWarmups = plan.ownWarmups() && variants.size() > 1;
        this.pilotWarmups = new long[variants.size()];
        this.measure = variants.get(0).scenario().measure();
        this.stopping = new Stopping(measure.precision(), plan.together());
        this.warmupNanos = measure.warmupNanos().orElse(0);
        this.finished = schedule.size() == 0;
        int kept = isPilot ? Pilot.TRIALS : KeptTrials.of(variants);
        for (Variant variant : variants) {
            specs.add(variant.scenario().trial(protocols));
            tallies.add(new VariantTally(variant, protocols.measures(), kept, plan.blocks()));
        }
    }

    /**
     * A trial to run.
     *
     * @param variant from 0
     */
    record Planned(int index, int variant, TrialSpec spec, long seed, int number) {}

    /** A finished trial that cannot be merged yet. */
    private record Waiting(Planned planned, CheckedTrial trial) {}

    /** True if its trials only determine the warm-up of another run. */
    final boolean isPilot() {
        return isPilot;
    }

    /** What the pilot found for a variant, from 0; 0 if there was none. */
    final synchronized long pilotWarmupNanos(int variant) {
        return pilotWarmups[variant];
    }

    /** The trials that were planned last. */
    final synchronized Round round() {
        return schedule.round();
    }

    /** Called when a further round has been planned. */
    void roundPlanned() {}

    /** The variants, in their order. */
    public final List<Variant> variants() {
        return variants;
    }

    final Protocols protocols() {
        return protocols;
    }

    final Instant startedAt() {
        return startedAt;
    }

    /** Number of trials planned so far, of all variants. */
    public final synchronized int planned() {
        return schedule.size();
    }

    /** True if the scenario asks for a precision, so that further trials may be planned. */
    final boolean mayGrow() {
        return measure.precision().isAsked();
    }

    /** @throws TooLittleMemory if the series would need too much memory */
    final void checkMemory() {
        TooLittleMemory.checkSeries(variants, trials());
    }

    /** The variants that a pilot runs first; empty if the scenario fixes the warm-up. */
    final List<Variant> pilotVariants() {
        return measure.warmupNanos().isPresent() ? List.of() : Pilot.variants(variants);
    }

    /** Takes the warm-up from a finished pilot. */
    final synchronized void warmUpLike(Run pilot) {
        List<VariantRecord> records = pilot.records();
        Pilot common = Pilot.of(records, variants.get(0).scenario().durationNanos());
        for (int i = 0; i < specs.size(); i++) {
            Scenario scenario = variants.get(i).scenario();
            pilotWarmups[i] =
                    (ownWarmups ? Pilot.of(records.subList(i, i + 1), scenario.durationNanos()) : common).warmupNanos();
            specs.set(
                    i,
                    scenario.measured(scenario.measure().warmedUp(pilotWarmups[i]))
                            .trial(protocols));
        }
        warmupNanos = ownWarmups ? 0 : common.warmupNanos();
        notes.add(ownWarmups ? common.noteOfEach(pilotWarmups) : common.note());
    }

    /** True if no further trial starts. */
    final synchronized boolean isOver() {
        return stopped || finished;
    }

    /** True if a trial can start now; others may have to be merged before. */
    final synchronized boolean hasNext() {
        return next < schedule.size() && next - merged < AHEAD;
    }

    /** Gives out the next trial. */
    final synchronized Planned next() {
        Round.Slot slot = schedule.next();
        int variant = slot.variant();
        return new Planned(
                next++, variant, specs.get(variant), tallies.get(variant).seedOf(slot.number()), slot.number());
    }

    /** Plans a trial that has been merged, for simulating it once more; the variant counts from 0. */
    final synchronized Planned again(int variant, int number) {
        return new Planned(-1, variant, specs.get(variant), tallies.get(variant).seedOf(number), number);
    }

    /** Returns true if the nodes of some variant are guests. */
    final synchronized boolean hasGuests() {
        return specs.stream().anyMatch(spec -> spec.guests().isPresent());
    }

    /** Creates a trial that has not started. */
    final TrialRun prepare(Planned planned) {
        return TrialChecks.prepare(
                planned.spec(),
                planned.seed(),
                TrialChecks.hasHistory(planned.variant(), planned.number()),
                protocols.measureProviders());
    }

    /** Checks a finished trial and drops what is not kept of it. */
    final CheckedTrial checked(Planned planned, TrialOutcome outcome) {
        return TrialChecks.kept(outcome, planned.spec(), planned.variant(), planned.number(), protocols);
    }

    /**
     * Adds a trial to the results as soon as all before it are there.
     *
     * @param progress hears of each that is added
     */
    final synchronized void merge(Planned planned, CheckedTrial trial, RunProgress progress) {
        waiting.put(planned.index(), new Waiting(planned, trial));
        while (waiting.containsKey(merged)) {
            Waiting first = waiting.remove(merged);
            tallies.get(first.planned().variant()).add(first.trial());
            merged++;
            if (merged == schedule.size()) {
                endRound();
            }
            progress.done(merged, schedule.size());
        }
    }

    /** Plans another round, or ends the run. */
    private void endRound() {
        List<Integer> further = stopping.next(tallies, schedule.trials());
        if (further.equals(schedule.trials())) {
            finished = true;
            notes.addAll(stopping.notes(tallies));
        } else {
            schedule.extend(further);
            roundPlanned();
        }
    }

    /** Plans another round after the last, up to this number of trials of each variant. */
    final synchronized void planMore(int trials) {
        schedule.extend(Collections.nCopies(variants.size(), trials));
        finished = false;
    }

    /** Adds a trial whose repetition was cut short to those that wait; the run stays interrupted. */
    final synchronized void addUnrepeated(Planned planned, CheckedTrial trial) {
        waiting.put(planned.index(), new Waiting(planned, trial));
        String note =
                "Trial 1 finished, but its second run was interrupted, so it is not known whether a seed repeats it.";
        if (!notes.contains(note)) {
            notes.add(note);
        }
    }

    /** Merges the trials that wait for earlier ones, which will never finish. */
    final synchronized void mergeWaiting() {
        waiting.values().forEach(this::mergeAfterGap);
        waiting.clear();
    }

    /**
     * Merges a trial although earlier ones are missing. With several variants, only if it is the next of its variant,
     * because their trials are compared in pairs by number.
     */
    private void mergeAfterGap(Waiting later) {
        VariantTally tally = tallies.get(later.planned().variant());
        if (tallies.size() == 1 || later.planned().number() == tally.trials() + 1) {
            tally.add(later.trial());
        }
    }

    /** Names the trial in which something failed. */
    final RuntimeException explained(Planned trial, Throwable problem) {
        return explained(trial.variant(), trial.number(), problem);
    }

    /** Like the other method, for a variant counted from 0 and the number of its trial. */
    final RuntimeException explained(int variant, int number, Throwable problem) {
        if (problem instanceof EnvironmentException known) {
            return known;
        }
        if (problem instanceof InputException wrong) {
            return new StoppedTrial(
                    named(variant, number),
                    wrong,
                    variant,
                    number,
                    TrialCommand.of(command, variants.size(), variant, number));
        }
        if (problem instanceof OutOfMemoryError full) {
            return TooLittleMemory.of(named(variant, number), variants, measure.trials(), full);
        }
        return new TrialException(named(variant, number) + " failed: " + problem, problem, variant, number);
    }

    private synchronized String named(int variant, int number) {
        return tallies.get(variant).named(number);
    }

    /**
     * Sets the command that messages about a trial suggest for repeating it. Must be called before the run.
     *
     * @param command that repeats the run
     */
    final void repeatedBy(String command) {
        this.command = command;
        for (int i = 0; i < tallies.size(); i++) {
            int variant = i;
            tallies.get(i).named(number -> TrialCommand.named(command, tallies.size(), variant, number));
        }
    }

    /** Starts no further trials; the current ones finish. */
    public synchronized void stop() {
        stopped = true;
    }

    /** Number of finished trials of all variants. */
    public final synchronized int done() {
        return tallies.stream().mapToInt(VariantTally::trials).sum();
    }

    /** True if the run was stopped before all trials had finished. */
    public final synchronized boolean isInterrupted() {
        return !finished;
    }

    /** Number of trials planned for each variant in the end; the largest, if they differ. */
    public final synchronized int trials() {
        return Collections.max(schedule.trials());
    }

    /** Time left out of the measures at the start of each trial, in nanoseconds. */
    public final synchronized long warmupNanos() {
        return warmupNanos;
    }

    /** Decisions made during the run about settings that the scenario leaves open, and what was not kept, in whole sentences. */
    public final synchronized List<String> notes() {
        return Stream.concat(notes.stream(), TrialChecks.note(firstHistory()).stream())
                .toList();
    }

    /** The results so far of every variant with at least one trial. */
    public final synchronized List<VariantRecord> records() {
        return tallies.stream()
                .filter(tally -> tally.trials() > 0)
                .map(VariantTally::record)
                .toList();
    }

    /** The results so far of every variant, including those without a trial. */
    public final synchronized List<VariantRecord> allRecords() {
        return tallies.stream().map(VariantTally::record).toList();
    }

    /** Writes a row for each trial; {@code record} must have been made from this run. */
    public final synchronized void writeTrials(RunRecord record, Appendable out) throws IOException {
        new TrialTable(record).write(tallies, out);
    }

    /** Returns what the judge says about a bound of the last variant. */
    final synchronized List<Ruling> rulings(Bound bound) {
        return tallies.getLast().judge().rulings(bound);
    }

    /** The operations of the clients in the very first trial; of a long one, only the first. */
    public final synchronized History firstHistory() {
        return tallies.get(0).firstHistory();
    }

    /** Number of simulated events of all trials. */
    public final synchronized long events() {
        return tallies.stream().mapToLong(VariantTally::events).sum();
    }

    /** Simulated time of all trials, in nanoseconds. */
    public final synchronized long simulatedNanos() {
        return tallies.stream().mapToLong(VariantTally::simulatedNanos).sum();
    }
}
