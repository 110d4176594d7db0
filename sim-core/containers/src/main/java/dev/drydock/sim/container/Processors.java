package dev.drydock.sim.container;

import dev.drydock.sim.machine.Machines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Shares the CPU of each machine among its containers.
 *
 * <p>When containers want more than there is, each gets CPU in proportion to its shares, and what one does not need
 * goes to the others: the completely fair scheduler, averaged over many periods. No container exceeds its limit, which
 * is a quota of each period; throttling within a period is not modelled, so the tail of requests shorter than 100 ms is
 * too fast. So a container may use what it would get if it wanted everything while the others use what
 * they need now: for themselves and for the requests reported to them. A machine of unknown CPU has enough for all.
 */
final class Processors {
    private final Machines machines;
    private final Cgroups cgroups;
    private final List<ContainerObserver> observers;

    /** CPU that a container wants, and its weight. */
    private record Want(DockerContainer container, long millis, long weight) {
        double level() {
            return (double) millis / weight;
        }
    }

    Processors(Machines machines, Cgroups cgroups, List<ContainerObserver> observers) {
        this.machines = machines;
        this.cgroups = cgroups;
        this.observers = observers;
    }

    /** Returns the most that the container may use when it is alone on its machine. */
    long most(DockerContainer container) {
        long limit = container.spec().limits().cpuMillis();
        long capacity = machines.spec(container.machine()).capacity().cpuMillis();
        if (limit == 0 || capacity == 0) {
            return limit == 0 ? capacity == 0 ? Long.MAX_VALUE : capacity : limit;
        }
        return Math.min(limit, capacity);
    }

    /** Shares the CPU of a machine after containers have started or ended, or their needs have changed. */
    void share(int machine, Iterable<DockerContainer> there) {
        long capacity = machines.spec(machine).capacity().cpuMillis();
        List<Want> wants = new ArrayList<>();
        for (DockerContainer container : there) {
            if (container.isRunning()) {
                wants.add(want(container));
            }
        }
        long spare = capacity - wants.stream().mapToLong(Want::millis).sum();
        List<Want> byLevel = new ArrayList<>(wants);
        byLevel.sort(Comparator.comparingDouble(Want::level));
        List<DockerContainer> changed = new ArrayList<>();
        for (Want want : wants) {
            long most = most(want.container);
            boolean enough = capacity == 0 || most - want.millis <= spare;
            long may = enough ? most : (long) Math.min((double) most, allowance(want, byLevel, capacity));
            if (want.container.cpuMillis != may) {
                want.container.cpuMillis = may;
                changed.add(want.container);
            }
        }
        changed.forEach(container -> observers.forEach(observer -> observer.cpuChanged(container)));
    }

    private Want want(DockerContainer container) {
        long millis = container.spec().behaviour().cpuMillis() + container.demandMillis;
        return new Want(container, Math.min(most(container), millis), cgroups.cpuShares(container.spec()));
    }

    /** Returns what a container gets that wants everything, while each of the others gets at most what it wants. */
    private static double allowance(Want one, List<Want> byLevel, long capacity) {
        double left = capacity;
        double weight = 0;
        for (Want want : byLevel) {
            weight += want.weight;
        }
        for (Want other : byLevel) {
            if (other.container != one.container) {
                if (other.level() >= left / weight) {
                    break;
                }
                left -= other.millis;
                weight -= other.weight;
            }
        }
        return one.weight * left / weight;
    }
}
