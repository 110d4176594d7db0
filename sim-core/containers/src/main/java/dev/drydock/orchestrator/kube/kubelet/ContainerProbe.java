package dev.drydock.orchestrator.kube.kubelet;

import dev.drydock.sim.StartPhases;
import dev.drydock.sim.container.CheckResult;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.orchestration.ProbeEvent;

/**
 * A probe of one container. It runs at fixed intervals from the pod's arrival on the node, whenever the process
 * started. Readiness is also probed whenever the kubelet syncs a pod that is not ready, which restarts the interval.
 * Results in a row count across restarts (kubernetes/kubernetes, pkg/kubelet/prober/worker.go). A process that has
 * never answered refuses at once; one that has answered before leaves a probe without an answer until the timeout.
 * A busy one answers late; a probe that becomes due meanwhile runs when the previous one has ended.
 * While a pod terminates, only readiness is probed.
 */
final class ContainerProbe {

    /** Purpose of a probe. */
    enum Kind {
        STARTUP("Startup"),
        READINESS("Readiness"),
        LIVENESS("Liveness");

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    private static final CheckResult FAILED = CheckResult.failed("");

    private final Kind kind;
    private final HealthCheck check;
    private final ContainerRun run;
    private final ContainerProbes probes;
    private long base;
    /** Time of the next probe; events planned for other times are ignored. */
    private long due;

    private Container asked;
    private boolean ticking;
    private boolean answered;
    /** True while a probe waits for the answer of a busy process. */
    private boolean waiting;

    /** True once the kubelet has seen the current process. */
    private boolean seen;

    private boolean overdue;
    private boolean good;
    private boolean onHold;
    private int successes;
    private int failures;

    ContainerProbe(Kind kind, HealthCheck check, ContainerRun run, ContainerProbes probes) {
        this.kind = kind;
        this.check = check;
        this.run = run;
        this.probes = probes;
        this.base = run.worker().kubelet().now();
        StartPhases.shift(
                run.worker().kubelet().api().world().simulation(), "probes", check.intervalNanos(), this::shift);
    }

    private void shift(long phase) {
        if (ticking && good) {
            base = now() + phase;
            tickAfter(now());
        }
    }

    /** Returns its result; initially a container counts as alive, not started and not ready. */
    boolean isGood() {
        return good;
    }

    /** Handles the start of a new process. */
    void begin() {
        asked = run.container();
        seen = false;
        answered = false;
        waiting = false;
        overdue = false;
        onHold = false;
        good = kind == Kind.LIVENESS;
        if (!ticking) {
            ticking = true;
            tickAfter(now() - 1);
        }
    }

    private long now() {
        return run.worker().kubelet().now();
    }

    private void tickAfter(long timeNanos) {
        long period = check.intervalNanos();
        due = timeNanos + period - Math.floorMod(timeNanos - base, period);
        run.worker().kubelet().after(due - now(), this::tick);
    }

    /** Runs the probe at the end of its interval. */
    void tick() {
        if (now() != due) {
            return;
        }
        boolean over = isOver() || (kind == Kind.STARTUP && good);
        if (over) {
            ticking = false;
            return;
        }
        tickAfter(now());
        ask();
    }

    private boolean isOver() {
        return !run.hasProcess() || (run.worker().isEnding() && kind != Kind.READINESS);
    }

    /**
     * Probes now unless the result is good, and restarts the interval. The first run for a process stores the initial
     * result "not ready". Like every new result, that makes the kubelet sync the pod, and so probe it, once more.
     */
    void askUnready() {
        boolean first = !seen;
        seen = true;
        if (!good && !isOver() && probes.isStarted()) {
            base = now();
            tickAfter(base);
            ask();
            if (first && !good) {
                run.worker().kubelet().markChanged(run.worker());
            }
        }
    }

    private void ask() {
        boolean early = now() < asked.runningSince() + check.delayNanos();
        if (early || onHold || (kind != Kind.STARTUP && !probes.isStarted())) {
            return;
        }
        Container container = asked;
        if (waiting) {
            overdue = true;
        } else if (run.isRunning() && asked.answers()) {
            answered = true;
            waiting = true;
            run.worker().kubelet().engine().responder().check(container, check, result -> responded(container, result));
        } else if (run.isRunning() && answered) {
            run.worker().kubelet().after(check.timeoutNanos(), () -> outcome(container, FAILED));
        } else {
            outcome(container, FAILED);
        }
    }

    private void responded(Container of, CheckResult result) {
        if (of.id() != asked.id()) {
            return;
        }
        boolean again = overdue;
        waiting = false;
        overdue = false;
        outcome(of, result);
        if (again && !isOver() && !(kind == Kind.STARTUP && good)) {
            ask();
        }
    }

    private void outcome(Container of, CheckResult result) {
        if (of.id() != asked.id() || isOver()) {
            return;
        }
        boolean success = result.passed();
        if (!success && answered && run.isRunning()) {
            run.worker().probed(ProbeEvent.FAILED);
        }
        successes = success ? successes + 1 : 0;
        failures = success ? 0 : failures + 1;
        if (success && successes >= check.successes() && !good) {
            good = true;
            changed(result);
        } else if (!success && failures >= check.retries()) {
            if (kind == Kind.READINESS) {
                boolean was = good;
                good = false;
                if (was) {
                    changed(result);
                }
            } else {
                onHold = true;
                int count = failures;
                failures = 0;
                run.kill(kind, kind.word + " probe failed " + count + " times" + result.explained());
            }
        }
    }

    private void changed(CheckResult last) {
        switch (kind) {
            case STARTUP -> {
                probes.seen();
                run.worker().started();
                run.worker().report();
            }
            case READINESS -> {
                if (!good && run.isRunning()) {
                    run.worker().probed(ProbeEvent.UNREADY);
                    run.worker()
                            .remark("Readiness probe failed " + failures + " times" + last.explained()
                                    + ", it is not ready");
                }
                run.worker().report();
            }
            case LIVENESS -> {}
        }
    }
}
