package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TrialOutcome;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.sim.measure.TrialRun;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the trials on several threads, each trial on one.
 *
 * <p>A run can be ended early: {@link #stop} lets the current trials finish, {@link #abandon} does not.
 */
public final class Runner extends Run {
    private final Finishing finishing;
    private final RunProgress progress;
    private final KeptLogs logs = new KeptLogs();
    /** The trials that threads have taken, with the result of the first run once that is being repeated. */
    private final IdentityHashMap<Planned, Optional<Supplier<CheckedTrial>>> taken = new IdentityHashMap<>();

    private int working;
    private volatile int jobs = 1;
    private volatile boolean abandoned;
    private Runner pilot;
    private RuntimeException failure;
    private long turns;
    private long failedTurn;

    /** Gets finished trials, from several threads at once. */
    interface Finishing {
        CheckedTrial finish(Runner runner, Planned trial);

        /** Hears of a round before its first trial starts. */
        default void begin(Runner runner, Round round) {}
    }

    /**
     * Runs all trials of one variant before those of the next.
     *
     * @param trials of each variant; the minimum if a precision is set
     */
    public Runner(
            List<Variant> variants, Protocols protocols, int trials, TrialRunner trialRunner, RunProgress progress) {
        this(variants, protocols, new RunPlan(new Schedule(variants.size(), trials)), checking(trialRunner), progress);
    }

    Runner(List<Variant> variants, Protocols protocols, RunPlan plan, Finishing finishing, RunProgress progress) {
        super(variants, protocols, plan);
        this.finishing = finishing;
        this.progress = progress;
    }

    /** Runs trials in this way, and checks them. */
    static Finishing checking(TrialRunner trialRunner) {
        return (runner, trial) -> runner.checked(trial, trialRunner.run(trial.spec(), trial.seed(), trial.number()));
    }

    /** Simulates and checks a trial; it ends soon after the run is abandoned. */
    CheckedTrial simulate(Planned trial) {
        TrialRun run = prepare(trial);
        RepeatedTrial repeated = new RepeatedTrial(run, trial.spec(), trial.seed(), trial.number());
        return logs.listening(trial, run, keeping -> {
            Consumer<TrialOutcome> repeating = first -> hold(trial, () -> keeping.apply(checked(trial, first)));
            return checked(trial, repeated.run(() -> abandoned, progress, repeating));
        });
    }

    private synchronized void hold(Planned trial, Supplier<CheckedTrial> firstRun) {
        taken.replace(trial, Optional.of(firstRun));
    }

    /**
     * Returns what guests have logged in the first trial and in the first that failed a check, if anything. A trial that
     * was not simulated here, such as a stored one, is simulated for that, unless the run is or gets abandoned.
     */
    public List<NodeLogs> logs() {
        if (!hasGuests()) {
            return List.of();
        }
        List<NodeLogs> found = new ArrayList<>();
        for (KeptLogs.Wanted wanted : KeptLogs.wanted(allRecords())) {
            Planned trial = again(wanted.variant(), wanted.number());
            if (!abandoned
                    && trial.spec().guests().isPresent()
                    && logs.of(wanted).isEmpty()) {
                simulateForLogs(trial);
            }
            logs.of(wanted).filter(each -> !each.isEmpty()).ifPresent(found::add);
        }
        return found;
    }

    private void simulateForLogs(Planned trial) {
        TrialRun run = prepare(trial);
        try {
            logs.listening(
                    trial, run, keeping -> checked(trial, run.run(trial.seed(), trial.number(), () -> abandoned)));
        } catch (InputException | IllegalStateException stopped) {
            // The results are complete without these logs, and must still be saved.
        }
    }

    /** Returns what guests had logged in the trial that ended {@link #run} with this problem, if anything. */
    public synchronized Optional<NodeLogs> logsBefore(InputException problem) {
        return logs.before(problem)
                .filter(each -> !each.isEmpty())
                .or(() -> pilot == null ? Optional.empty() : pilot.logsBefore(problem));
    }

    /** Returns the number of threads that it may use. */
    int jobs() {
        return jobs;
    }

    @Override
    void roundPlanned() {
        finishing.begin(this, round());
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
        this.jobs = jobs;
        checkMemory();
        warmUp(jobs);
        if (!isOver()) {
            roundPlanned();
        }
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
            pilot = new Runner(piloted, protocols(), RunPlan.ofPilot(piloted.size()), finishing, RunProgress.SILENT);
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
     * Ends the run now: {@link #run} returns with every trial that has finished its first run. Results of the others are
     * ignored, and their threads do not keep the program alive.
     */
    public synchronized void abandon() {
        if (abandoned) {
            return;
        }
        if (pilot != null) {
            pilot.abandon();
        }
        taken.forEach((trial, firstRun) -> {
            try {
                firstRun.ifPresent(result -> addUnrepeated(trial, result.get()));
            } catch (RuntimeException | Error e) {
                fail(explained(trial, e));
            }
        });
        mergeWaiting();
        abandoned = true;
        stop();
    }

    private void work() {
        while (true) {
            Planned trial;
            long turn;
            synchronized (this) {
                trial = take();
                turn = ++turns;
            }
            if (trial == null) {
                break;
            }
            try {
                add(trial, finishing.finish(this, trial));
            } catch (CancellationException e) {
                stop();
            } catch (RuntimeException | Error e) {
                fail(explained(trial, e), turn);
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
        if (isOver()) {
            return null;
        }
        Planned trial = next();
        taken.put(trial, Optional.empty());
        return trial;
    }

    private synchronized void add(Planned planned, CheckedTrial trial) {
        taken.remove(planned);
        if (!abandoned) {
            merge(planned, trial, progress);
            notifyAll();
        }
    }

    /** Ends the run, which throws this exception unless it has failed already. */
    synchronized void fail(RuntimeException problem) {
        fail(problem, failedTurn);
    }

    /** Trials that have begun still finish, so the earliest that fails is the same with any number of threads. */
    private synchronized void fail(RuntimeException problem, long turn) {
        if ((failure == null || turn < failedTurn) && !abandoned) {
            failure = problem;
            failedTurn = turn;
        }
        stop();
    }
}
