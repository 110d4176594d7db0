package dev.drydock.scenario.run;

import dev.drydock.record.CheckedTrial;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.concurrent.CancellationException;

/**
 * Runs the trials on several threads, each trial on one.
 *
 * <p>A run can be ended early: {@link #stop} lets the current trials finish, {@link #abandon} does not.
 */
public final class Runner extends Run {
    private final Finishing finishing;
    private final boolean isPilot;
    private final RunProgress progress;
    private int working;
    private volatile boolean abandoned;
    private Runner pilot;
    private RuntimeException failure;

    /** Gets finished trials, from several threads at once. */
    interface Finishing {
        CheckedTrial finish(Runner runner, Planned trial);
    }

    /**
     * Runs all trials of one variant before those of the next.
     *
     * @param trials of each variant; the minimum if a precision is set
     */
    public Runner(
            List<Variant> variants, Protocols protocols, int trials, TrialRunner trialRunner, RunProgress progress) {
        this(variants, protocols, new Schedule(variants.size(), trials), checking(trialRunner), progress, false);
    }

    /**
     * Runs one trial of every variant before the next trial of any.
     *
     * @param trials of each variant; the minimum if a precision is set
     */
    static Runner interleaved(
            List<Variant> variants, Protocols protocols, int trials, Finishing finishing, RunProgress progress) {
        return new Runner(
                variants, protocols, Schedule.interleaved(variants.size(), trials), finishing, progress, false);
    }

    private Runner(
            List<Variant> variants,
            Protocols protocols,
            Schedule schedule,
            Finishing finishing,
            RunProgress progress,
            boolean isPilot) {
        super(variants, protocols, schedule);
        this.finishing = finishing;
        this.progress = progress;
        this.isPilot = isPilot;
    }

    /** Runs trials in this way, and checks them. */
    static Finishing checking(TrialRunner trialRunner) {
        return (runner, trial) -> runner.checked(trial, trialRunner.run(trial.spec(), trial.seed(), trial.number()));
    }

    /** Simulates and checks a trial; it ends soon after the run is abandoned. */
    CheckedTrial simulate(Planned trial) {
        return checked(trial, Trials.run(trial.spec(), trial.seed(), trial.number(), null, () -> abandoned));
    }

    /** True if its trials only determine the warm-up of another run. */
    boolean isPilot() {
        return isPilot;
    }

    /** Like the other method, with a thread for each processor. */
    public void run() {
        run(Runtime.getRuntime().availableProcessors());
    }

    /**
     * Runs until all trials have finished, or the run is stopped or abandoned.
     *
     * @param jobs number of threads, at least 1
     * @throws TooLittleMemory before the first trial if the series would need too much memory, or when a trial does
     */
    public void run(int jobs) {
        if (jobs < 1) {
            throw new IllegalArgumentException("jobs must be at least 1, not " + jobs);
        }
        checkMemory();
        warmUp(jobs);
        int threads = mayGrow() ? jobs : Math.min(jobs, planned());
        synchronized (this) {
            working = threads;
        }
        for (int i = 1; i <= threads; i++) {
            Thread thread = new Thread(this::work, "trials-" + i);
            thread.setDaemon(true);
            thread.start();
        }
        awaitWorkers();
    }

    private synchronized void awaitWorkers() {
        boolean interrupted = false;
        while (working > 0 && !abandoned) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void warmUp(int jobs) {
        List<Variant> piloted = pilotVariants();
        synchronized (this) {
            if (piloted.isEmpty() || isOver()) {
                return;
            }
            pilot = new Runner(
                    piloted,
                    protocols(),
                    new Schedule(piloted.size(), Pilot.TRIALS),
                    finishing,
                    RunProgress.SILENT,
                    true);
        }
        pilot.run(jobs);
        if (!pilot.isInterrupted()) {
            warmUpLike(pilot);
        }
    }

    @Override
    public synchronized void stop() {
        super.stop();
        if (pilot != null) {
            pilot.stop();
        }
        notifyAll();
    }

    /**
     * Ends the run now: {@link #run} returns at once, with every trial that has finished. Results of the others are
     * ignored, and their threads do not keep the program alive.
     */
    public synchronized void abandon() {
        if (abandoned) {
            return;
        }
        if (pilot != null) {
            pilot.abandon();
        }
        mergeWaiting();
        abandoned = true;
        stop();
    }

    private void work() {
        while (true) {
            Planned trial = take();
            if (trial == null) {
                break;
            }
            try {
                add(trial, finishing.finish(this, trial));
            } catch (CancellationException e) {
                stop();
            } catch (RuntimeException | Error e) {
                fail(explained(trial.index(), e));
            }
        }
        synchronized (this) {
            working--;
            notifyAll();
        }
    }

    /** Returns the next trial to run; null if there is none. */
    private synchronized Planned take() {
        while (!isOver() && !hasNext()) {
            try {
                wait();
            } catch (InterruptedException e) {
                stop();
            }
        }
        return isOver() ? null : next();
    }

    private synchronized void add(Planned planned, CheckedTrial trial) {
        if (!abandoned) {
            merge(planned.index(), trial, progress);
            notifyAll();
        }
    }

    private synchronized void fail(RuntimeException problem) {
        if (failure == null && !abandoned) {
            failure = problem;
        }
        stop();
    }
}
