package dev.drydock.scenario.run;

import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TrialId;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Simulates the trials on the calling thread, a slice at a time, for a host that has other things to do in between, such
 * as a web page. The results equal those of {@link Runner}.
 *
 * <p>Between slices, the host may {@linkplain #lend lend} trials to helpers. The runner never waits for one: when it has
 * nothing else to do, it simulates a lent trial too, and the first result counts. So a helper that is slow or never
 * answers cannot hold up the run.
 */
public final class SlicedRunner extends Run {
    /** Number of trials of each variant that come first if the warm-up is not fixed. */
    public static final int PILOT_TRIALS = Pilot.TRIALS;

    private final int pilotTrials;
    private SlicedRunner pilot;

    /** The trials that were given out and have no result yet, in their order. */
    private final List<Unfinished> unfinished = new ArrayList<>();

    private int started;
    private boolean startsNoMore;
    private boolean lean;

    /** The one that this runner simulates; null between two. */
    private Unfinished own;

    private static final class Unfinished {
        final Planned planned;
        final TrialId id;
        boolean lent;

        /** Of whichever is further with it, this runner or a helper. */
        double share;

        /** Null until this runner simulates it. */
        SlicedTrial trial;

        Unfinished(Planned planned, TrialId id) {
            this.planned = planned;
            this.id = id;
        }

        void close() {
            if (trial != null) {
                trial.close();
            }
        }

        void reached(double further) {
            share = Math.max(share, further);
        }
    }

    /**
     * @param trials of each variant; the minimum if a precision is set
     */
    public SlicedRunner(List<Variant> variants, Protocols protocols, int trials) {
        this(
                variants,
                protocols,
                new RunPlan(Schedule.interleaved(Collections.nCopies(variants.size(), trials), Shard.WHOLE)));
    }

    SlicedRunner(List<Variant> variants, Protocols protocols, RunPlan plan) {
        super(variants, protocols, plan);
        checkMemory();
        List<Variant> piloted = pilotVariants();
        this.pilot = piloted.isEmpty() ? null : new SlicedRunner(piloted, protocols, RunPlan.ofPilot(piloted.size()));
        this.pilotTrials = pilot == null ? 0 : pilot.planned();
    }

    /**
     * Runs until the slice or the whole run is over.
     *
     * @param sliceIsOver asked about every millisecond
     * @return false if the run is over
     */
    public boolean advance(BooleanSupplier sliceIsOver) {
        while (!isOver()) {
            SlicedRunner active = active();
            Unfinished trial = active.own();
            if (trial == null) {
                stop();
            } else {
                explaining(active, trial, () -> active.simulate(trial));
            }
            if (sliceIsOver.getAsBoolean()) {
                break;
            }
        }
        return !isOver();
    }

    /** Returns the pilot until it is over, and then this runner. */
    private SlicedRunner active() {
        if (pilot != null && pilot.isOver()) {
            warmUpLike(pilot);
            pilot = null;
        }
        return pilot == null ? this : pilot;
    }

    private void explaining(SlicedRunner active, Unfinished trial, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            stop();
            throw active.explained(trial.planned, e);
        }
    }

    /** Returns the trial that this runner simulates; null if none is left. */
    private Unfinished own() {
        if (own == null) {
            own = choose();
        }
        return own;
    }

    /** Prefers a trial that was taken back, then a new one, then the lent one that is furthest from its end. */
    private Unfinished choose() {
        Unfinished slowest = null;
        for (Unfinished each : unfinished) {
            if (!each.lent) {
                return each;
            }
            if (slowest == null || each.share <= slowest.share) {
                slowest = each;
            }
        }
        return mayStart() ? start() : slowest;
    }

    private boolean mayStart() {
        return hasNext() && !(startsNoMore && started > 0);
    }

    private Unfinished start() {
        Planned planned = next();
        // The id never leaves this run, so it needs no fingerprint.
        TrialId id = new TrialId(
                "", planned.variant() + 1, planned.number(), isPilot(), pilotWarmupNanos(planned.variant()));
        started++;
        unfinished.add(new Unfinished(planned, id));
        return unfinished.getLast();
    }

    private void simulate(Unfinished each) {
        if (each.trial == null) {
            each.trial = new SlicedTrial(each.id, each.planned.spec(), each.planned.seed(), protocols(), lean);
        }
        Optional<CheckedTrial> result = each.trial.advance();
        each.reached(each.trial.share());
        result.ifPresent(checked -> finish(each, checked));
    }

    private void finish(Unfinished trial, CheckedTrial result) {
        unfinished.remove(trial);
        trial.close();
        if (trial.equals(own)) {
            own = null;
        }
        merge(trial.planned, result, RunProgress.SILENT);
    }

    /**
     * Gives out a trial for a helper, which simulates it with {@link LentTrials}.
     *
     * @param spare number of trials that must be left to give out afterwards, for workers that will be free sooner
     * @return empty if there is none now; there may be one after further trials have finished
     */
    public Optional<TrialId> lend(int spare) {
        if (isOver()) {
            return Optional.empty();
        }
        SlicedRunner active = active();
        // The runner chooses first, or it would have to repeat the last trial that it has lent.
        if (active.own() == null || !active.mayStart() || active.planned() - active.started <= spare) {
            return Optional.empty();
        }
        Unfinished trial = active.start();
        trial.lent = true;
        return Optional.of(trial.id);
    }

    /** Notes the part of a lent trial that its helper has done, from 0 to 1. */
    public void progress(TrialId id, double share) {
        find(id).ifPresent(trial -> trial.reached(share));
    }

    /** Adds the result of a lent trial; returns false if it has one already, or the run is over. */
    public boolean accept(TrialId id, CheckedTrial result) {
        Optional<Unfinished> found = find(id);
        found.ifPresent(trial -> {
            SlicedRunner active = active();
            explaining(active, trial, () -> active.finish(trial, result));
        });
        return found.isPresent();
    }

    /** Takes back a lent trial whose helper has failed. The runner simulates it next, and so meets any error in it itself. */
    public void takeBack(TrialId id) {
        find(id).ifPresent(trial -> trial.lent = false);
    }

    private Optional<Unfinished> find(TrialId id) {
        return isOver()
                ? Optional.empty()
                : active().unfinished.stream()
                        .filter(each -> each.id.equals(id))
                        .findFirst();
    }

    /** Ends the run now, and with it the guests of the trials that have not finished. Call it between slices. */
    @Override
    public synchronized void stop() {
        super.stop();
        unfinished.forEach(Unfinished::close);
        if (pilot != null) {
            pilot.stop();
        }
    }

    /**
     * Lets the trials leave out causes, for a host that reads only measures and verdicts, and stores nothing. With a plug-in's
     * measure they stay whole, because that may read them.
     */
    public void skipCauses() {
        lean = protocols().measureProviders().isEmpty();
        if (pilot != null) {
            pilot.skipCauses();
        }
    }

    /** Lets a run that has finished go on, until each variant has had this larger number of trials. */
    public void extend(int trials) {
        planMore(trials);
    }

    /** Ends the run once the trials that were given out have finished; before the first trial, once that has. */
    public void stopAfterStarted() {
        startsNoMore = true;
    }

    /** Number of trials that can run at the same time, as far as they are planned. */
    public int width() {
        return mayGrow() ? Integer.MAX_VALUE : Math.max(pilotTrials, planned());
    }

    /** The part of the planned simulated time that is done, from 0 to 1; the pilot counts too. */
    public double share() {
        return (pilot == null ? pilotTrials + simulated() : pilot.simulated()) / (pilotTrials + planned());
    }

    /** Number of trials that are done, with the parts of those that are not. */
    private double simulated() {
        double parts = 0;
        for (Unfinished each : unfinished) {
            parts += each.share;
        }
        return started - unfinished.size() + parts;
    }
}
