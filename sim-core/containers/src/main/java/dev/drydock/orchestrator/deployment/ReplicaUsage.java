package dev.drydock.orchestrator.deployment;

import dev.drydock.record.cause.ScalingKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerObserver;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.QueueStatus;
import dev.drydock.sim.orchestration.Saturation;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.processor.CpuUse;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** The load of one workload as autoscalers see it. The CPU use of a container is that of its control group, whatever runs in it. */
final class ReplicaUsage implements Orchestrator.Usage, ContainerObserver {
    private static final double SECOND = 1e9;
    private static final double MILLIS = 1_000;

    /** Threads or a quota that are used to this share have nothing to spare. */
    private static final double FULL = 0.85;

    /** Share of their time that busy threads must lose to something for it to be the reason. */
    private static final double NOTABLE = 0.1;

    private final Simulation simulation;
    private final Docker engine;
    private final String workload;
    private final List<ReplicaServers> served;
    /** Of the containers with a process, by their ids. */
    private final SortedMap<Long, Load> loads = new TreeMap<>();

    /** The recent load of one container. */
    private final class Load {
        private final Container container;
        private final LoadWindow cpu = new LoadWindow();
        private final LoadWindow throttled = new LoadWindow();
        private final LoadWindow starved = new LoadWindow();
        private final LoadWindow requests = new LoadWindow();
        private final LoadWindow cold = new LoadWindow();
        /** The processor time that it would have saved if its servers had been warm. */
        private double wasted;
        /** The time of the last sample, and the processor time until then. */
        private long sampled = -1;

        private double used;

        Load(Container container) {
            this.container = container;
        }

        void sample(long now) {
            CpuUse use =
                    engine.controlGroupIfAny(container).map(ControlGroup::use).orElse(CpuUse.NONE);
            cpu.add(now, use.usedNanos());
            throttled.add(now, (double) use.throttledNanos());
            starved.add(now, use.starvedNanos());
            double departed = 0;
            double warmth = 1;
            for (ReplicaServers each : served) {
                departed += each.departed(container);
                warmth = Math.min(warmth, each.warmth(container));
            }
            requests.add(now, departed);
            if (warmth < 1 && sampled >= 0) {
                wasted += Math.max(0, use.usedNanos() - used - steadyCores() * (now - sampled)) * (1 - warmth);
            }
            cold.add(now, wasted);
            used = use.usedNanos();
            sampled = now;
        }

        double steadyCores() {
            return container.spec().behaviour().cpuMillis() / MILLIS;
        }
    }

    /** @param served the services and queues that run in the workload */
    ReplicaUsage(Simulation simulation, Docker engine, String workload, List<ReplicaServers> served) {
        this.simulation = simulation;
        this.engine = engine;
        this.workload = workload;
        this.served = served;
    }

    @Override
    public void began(Container container) {
        if (container.workload().equals(workload)) {
            loads.put(container.id(), new Load(container));
        }
    }

    @Override
    public void answers(Container container, boolean now) {
        // A process uses the processor whether or not it answers.
    }

    @Override
    public void ended(Container container) {
        loads.remove(container.id());
    }

    /** Reads all counters. */
    void sample() {
        loads.values().forEach(each -> each.sample(simulation.now()));
        served.forEach(each -> each.sample(simulation.now()));
    }

    private double of(Container container, ToDoubleFunction<Load> what) {
        Load load = loads.get(container.id());
        return load == null ? 0 : what.applyAsDouble(load);
    }

    /** It is rounded to billionths of a core, as in the metrics API: the metrics server rounds up, also an error of rounding. */
    @Override
    public double cpuMillis(Container container) {
        return of(container, load -> Math.round(load.cpu.rate() * SECOND) / (SECOND / MILLIS));
    }

    @Override
    public double warmUpMillis(Container container) {
        return of(container, load -> load.cold.rate() * MILLIS);
    }

    @Override
    public double requestsPerSecond(Container container) {
        return of(container, load -> load.requests.rate() * SECOND);
    }

    @Override
    public long memoryBytes(Container container) {
        if (container.state() != Container.State.RUNNING) {
            return 0;
        }
        Behaviour behaviour = container.spec().behaviour();
        double seconds = (simulation.now() - container.runningSince()) / SECOND;
        return behaviour.memoryBytes() + Math.round(behaviour.leakBytesPerSecond() * seconds);
    }

    @Override
    public List<QueueStatus> queues() {
        return served.stream()
                .filter(ConsumingReplicas.class::isInstance)
                .map(each -> ((ConsumingReplicas) each).status())
                .toList();
    }

    /** Looks at the service whose threads are busiest, and at the mean of the containers in which it runs. */
    @Override
    public Optional<Saturation> saturation() {
        return served.stream()
                .max(Comparator.comparingDouble(ReplicaServers::busyShare))
                .flatMap(this::saturation);
    }

    private Optional<Saturation> saturation(ReplicaServers service) {
        List<Load> up = loads.values().stream()
                .filter(load -> service.isUpIn(load.container))
                .toList();
        double cores = mean(up, load -> load.cpu.rate());
        double limit = mean(up, load -> load.container.spec().limits().cpuMillis() / MILLIS);
        double busy = service.busyShare();
        Term capped = ScalingKind.CAPPED.of(limit);
        if (limit > 0 && cores >= FULL * limit) {
            return Optional.of(new Saturation(Math.min(1, cores / limit), true, capped));
        } else if (busy < FULL) {
            return Optional.empty();
        }
        double throttled = mean(up, load -> load.throttled.rate());
        double starved = mean(up, load -> load.starved.rate());
        double steady = mean(up, Load::steadyCores);
        double waiting = 1 - throttled - starved - Math.max(0, cores - steady) / (busy * service.threads());
        double most = Math.max(waiting, Math.max(throttled, starved));
        if (most < NOTABLE) {
            return Optional.of(
                    new Saturation(busy, false, ScalingKind.FEW_THREADS.of(service.threadsKey(), service.threads())));
        } else if (most == throttled) {
            return Optional.of(new Saturation(busy, true, capped));
        } else if (most == starved) {
            return Optional.of(new Saturation(busy, false, ScalingKind.FEW_CORES.of()));
        }
        // Without calls, the threads are frozen, which more replicas are not meant to cure.
        return service.awaited().map(callees -> new Saturation(busy, false, ScalingKind.THREADS_WAIT.of(callees)));
    }

    private static double mean(List<Load> some, ToDoubleFunction<Load> what) {
        return some.stream().mapToDouble(what).average().orElse(0);
    }
}
