package dev.drydock.scenario.run;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.History;
import dev.drydock.record.TrialCommand;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.Measuring;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.trial.TrialSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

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
    private final List<String> notes = new ArrayList<>();

    private final SortedMap<Integer, CheckedTrial> waiting = new TreeMap<>();
    private final Instant startedAt = Instant.now();
    private int next;
    private int merged;
    private boolean stopped;
    private boolean finished;
    private long warmupNanos;

    Run(List<Variant> variants, Protocols protocols, Schedule schedule) {
        this.variants = List.copyOf(variants);
        this.protocols = protocols;
        this.schedule = schedule;
        this.measure = variants.get(0).scenario().measure();
        this.stopping = new Stopping(measure.precision());
        this.warmupNanos = measure.warmupNanos().orElse(0);
        for (Variant variant : variants) {
            specs.add(variant.scenario().trial(protocols));
            tallies.add(new VariantTally(variant, protocols.measures()));
        }
    }

    /**
     * A trial to run.
     *
     * @param variant from 0
     * @param pilotWarmupNanos what the pilot found; 0 if there was none
     */
    record Planned(int index, int variant, TrialSpec spec, long seed, int number, long pilotWarmupNanos) {}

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
        TooLittleMemory.checkSeries(variants, schedule.size() / variants.size());
    }

    /** The variants that a pilot runs first; empty if the scenario fixes the warm-up. */
    final List<Variant> pilotVariants() {
        return measure.warmupNanos().isPresent() ? List.of() : Pilot.variants(variants);
    }

    /** Takes the warm-up from a finished pilot. */
    final synchronized void warmUpLike(Run pilot) {
        Pilot result = Pilot.of(pilot.records(), variants.get(0).scenario().durationNanos());
        warmupNanos = result.warmupNanos();
        notes.add(result.note());
        for (int i = 0; i < specs.size(); i++) {
            Scenario scenario = variants.get(i).scenario();
            specs.set(
                    i,
                    scenario.measured(scenario.measure().warmedUp(warmupNanos)).trial(protocols));
        }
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
        int index = next++;
        int variant = schedule.variant(index);
        int number = schedule.number(index);
        return new Planned(
                index,
                variant,
                specs.get(variant),
                TrialSeeds.of(variants.get(variant).scenario().seed(), number),
                number,
                measure.warmupNanos().isPresent() ? 0 : warmupNanos);
    }

    /** Checks a finished trial and drops what is not kept of it. */
    final CheckedTrial checked(Planned planned, TrialOutcome outcome) {
        return TrialChecks.kept(outcome, planned.spec(), planned.number(), protocols);
    }

    /**
     * Adds a trial to the results as soon as all before it are there.
     *
     * @param progress hears of each that is added
     */
    final synchronized void merge(int index, CheckedTrial trial, RunProgress progress) {
        waiting.put(index, trial);
        while (waiting.containsKey(merged)) {
            tallies.get(schedule.variant(merged)).add(waiting.remove(merged));
            merged++;
            if (merged == schedule.size()) {
                endRound();
            }
            progress.done(merged, schedule.size());
        }
    }

    /** Ends a round, after which all variants have the same number of trials: plans another, or ends the run. */
    private void endRound() {
        OptionalInt further = stopping.next(tallies, schedule.trials());
        if (further.isPresent()) {
            schedule.extend(further.getAsInt());
        } else {
            finished = true;
            notes.addAll(stopping.notes(tallies, schedule.trials()));
        }
    }

    /** Merges the trials that wait for earlier ones, which will never finish. */
    final synchronized void mergeWaiting() {
        waiting.forEach(this::mergeAfterGap);
        waiting.clear();
    }

    /**
     * Merges a trial although earlier ones are missing. With several variants, only if it is the next of its variant,
     * because their trials are compared in pairs by number.
     */
    private void mergeAfterGap(int index, CheckedTrial trial) {
        VariantTally tally = tallies.get(schedule.variant(index));
        if (tallies.size() == 1 || schedule.number(index) == tally.trials() + 1) {
            tally.add(trial);
        }
    }

    /** Names the trial in which something failed. */
    final RuntimeException explained(int index, Throwable problem) {
        if (problem instanceof EnvironmentException known) {
            return known;
        }
        if (problem instanceof InputException wrong) {
            return new InputException(named(index) + ": " + wrong.getMessage(), wrong);
        }
        if (problem instanceof OutOfMemoryError full) {
            return TooLittleMemory.of(named(index), variants, measure.trials(), full);
        }
        return new IllegalStateException(named(index) + " failed: " + problem, problem);
    }

    private synchronized String named(int index) {
        return tallies.get(schedule.variant(index)).named(schedule.number(index));
    }

    /**
     * Sets the command that messages about a trial suggest for repeating it. Must be called before the run.
     *
     * @param command that repeats the run
     */
    final void repeatedBy(String command) {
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

    /** Number of trials planned for each variant in the end. */
    public final synchronized int trials() {
        return schedule.trials();
    }

    /** Time left out of the measures at the start of each trial, in nanoseconds. */
    public final synchronized long warmupNanos() {
        return warmupNanos;
    }

    /** Decisions made during the run about settings that the scenario leaves open, in whole sentences. */
    public final synchronized List<String> notes() {
        return List.copyOf(notes);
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

    /** The operations of the clients in the very first trial. */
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
