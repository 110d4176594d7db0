package dev.drydock.orchestrator.kube.kubelet;

import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerListener;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.Engine;
import dev.drydock.sim.orchestration.KubeTerms.Defect;
import dev.drydock.sim.orchestration.KubeTerms.PodContainer;
import dev.drydock.sim.orchestration.ProbeEvent;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** One container of a pod across all its restarts, each of which creates a new container in the engine. */
final class ContainerRun implements ContainerListener {
    private final PodWorker worker;
    private final ContainerSpec spec;
    private final CrashLoopBackOff backOff;
    private final ContainerProbes probes;
    private final Optional<Defect> defect;
    private Container container;
    /** Null until its preStop hook runs or it receives SIGTERM. */
    private ContainerStop ending;

    private boolean wasRunning;
    private boolean waits;
    private long finishedNanos;
    private int restarts;

    /**
     * @param probed false for init containers, whose probes are ignored
     */
    ContainerRun(PodWorker worker, ContainerSpec spec, boolean probed) {
        this.worker = worker;
        this.spec = spec;
        KubernetesOptions options = worker.kubelet().api().options();
        this.backOff = new CrashLoopBackOff(
                options.crashBackOff().toNanos(), options.crashBackOffMax().toNanos());
        this.defect = known().defect();
        this.probes = probed && defect.isEmpty() ? ContainerProbes.of(spec, this) : ContainerProbes.NONE;
    }

    PodWorker worker() {
        return worker;
    }

    ContainerSpec spec() {
        return spec;
    }

    Container container() {
        return container;
    }

    int restarts() {
        return restarts;
    }

    boolean wasCreated() {
        return container != null;
    }

    /** True if its process has ever run. */
    boolean wasRunning() {
        return wasRunning;
    }

    boolean isRunning() {
        return container != null && container.state() == Container.State.RUNNING;
    }

    /** True if its process runs, before or after SIGTERM. */
    boolean hasProcess() {
        return isRunning() || (container != null && container.state() == Container.State.STOPPING);
    }

    /** True if its process may still do something. */
    boolean isAlive() {
        return container != null && container.state().hasProcess();
    }

    boolean hasExited() {
        return container != null && container.state() == Container.State.EXITED;
    }

    boolean hasSucceeded() {
        return hasExited() && container.exitCode() == 0;
    }

    int exitCode() {
        return container.exitCode();
    }

    /** True if it runs and its startup probe has succeeded, so that containers after a sidecar may start. */
    boolean hasStarted() {
        return isRunning() && probes.isStarted();
    }

    boolean isReady() {
        return hasProcess() && defect.isEmpty() && probes.isReady();
    }

    void create() {
        if (defect.isPresent() && !defect.get().starts()) {
            return;
        }
        ending = null;
        container = worker.kubelet().create(spec, this);
        // An engine that has the image may create it before the call returns.
        engine().start(container);
    }

    @Override
    public String workload(Container it) {
        return worker.pod().workload();
    }

    @Override
    public String hostName(Container it) {
        return worker.pod().name();
    }

    @Override
    public void changed(Container which, Container.State before) {
        if (container != null && which.id() != container.id()) {
            return;
        }
        switch (which.state()) {
            case RUNNING -> {
                wasRunning = true;
                container = which;
                probes.running();
                worker.running();
            }
            case EXITED -> {
                finishedNanos = worker.kubelet().now();
                worker.kubelet().markChanged(worker);
                worker.ended();
            }
            default -> {}
        }
    }

    /** Called when the kubelet sees it running. */
    void seen() {
        if (isRunning()) {
            probes.seen();
        }
    }

    /** Restarts it, or schedules a sync for the end of its back-off. */
    void restart() {
        long now = worker.kubelet().now();
        long due = finishedNanos + backOff.waits(finishedNanos);
        if (due > now) {
            if (!waits) {
                waits = true;
                worker.remark("CrashLoopBackOff: back-off " + (due - finishedNanos) / 1_000_000_000L
                        + "s restarting container " + spec.name() + " that " + ended());
            }
            worker.kubelet().markChangedAt(worker, due - 1);
            return;
        }
        if (!waits) {
            worker.remark("container " + spec.name() + " " + ended() + ", is restarted");
        }
        waits = false;
        backOff.restarted(finishedNanos, now);
        restarts++;
        Container old = container;
        container = null;
        engine().remove(old);
        create();
    }

    private String ended() {
        return container.oomKilled() ? "was killed for its memory (OOMKilled)" : "ended with code " + exitCode();
    }

    /** Kills the container because a probe failed; it is restarted as if it had ended by itself. */
    void kill(ContainerProbe.Kind by, String why) {
        worker.remark(why + ", container " + spec.name() + " is killed");
        worker.probed(ProbeEvent.KILLED);
        PodContainer known = known();
        Optional<Long> own = by == ContainerProbe.Kind.STARTUP ? known.startupGrace() : known.livenessGrace();
        end(() -> true, own.orElse(podGraceNanos()));
    }

    private PodContainer known() {
        return worker.pod().template().terms().container(spec.name());
    }

    private long podGraceNanos() {
        return worker.pod().template().terms().graceNanos();
    }

    /** Stops its process when it is its turn, after its preStop hook if it has one. */
    private void end(BooleanSupplier turn, long graceNanos) {
        if (ending != null) {
            return;
        }
        long preStop = known().preStopNanos();
        if (preStop > graceNanos) {
            worker.remark("the preStop hook of container " + spec.name() + " is given up after the grace of "
                    + graceNanos / 1_000_000_000L + "s");
        }
        ending = new ContainerStop(worker.kubelet(), container, Shutdown.of(preStop, graceNanos), turn);
        ending.begin();
    }

    /** Handles the end of another container of its pod. */
    void check() {
        if (ending != null) {
            ending.check();
        }
    }

    void stop(BooleanSupplier turn) {
        if (container == null) {
            return;
        }
        switch (container.state()) {
            case STARTING -> engine().stop(container);
            case RUNNING -> end(turn, Math.max(Shutdown.LEAST_HOOK_NANOS, podGraceNanos()));
            case PULLING, CREATED -> engine().remove(container);
            case STOPPING, EXITED, GONE -> {}
        }
    }

    void remove() {
        if (container != null) {
            engine().remove(container);
        }
    }

    private Engine engine() {
        return worker.kubelet().engine();
    }
}
