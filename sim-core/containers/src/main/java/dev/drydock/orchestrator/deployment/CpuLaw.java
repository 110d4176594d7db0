package dev.drydock.orchestrator.deployment;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.processor.CpuQuota;

/**
 * The law that no machine does more work than its cores allow, and no container more than its quota. The bounds come from the
 * specifications, not from the scheduler. The scheduler could still count less time than it gives, so the work that servers have
 * completed is held against its counters too.
 */
final class CpuLaw {
    static final String NAME = "Processor time";

    /** Errors of rounding that are allowed: as a share, and in nanoseconds. */
    private static final double TOLERANCE = 1e-5;

    private static final double SLACK = 1_000;

    /** How it was first broken; null while it holds. */
    private String broken;

    /** Checks the processor time that all containers of a machine have used together in some time. */
    void machine(MachineSpec machine, double usedNanos, long spanNanos) {
        double allowed = machine.capacity().cpuMillis() / 1e3 * spanNanos;
        if (machine.capacity().cpuMillis() > 0 && isFirstExcess(usedNanos, allowed)) {
            broken = "machine " + machine.name() + used(usedNanos, spanNanos) + ", but its cores allow "
                    + TimeText.rounded(allowed);
        }
    }

    /** Checks the processor time that a container has used in some time, against the quotas of all periods that this can touch. */
    void container(Container container, double usedNanos, long spanNanos) {
        ContainerSpec spec = container.spec();
        if (usedNanos > 0 && spec.limits().cpuMillis() > 0) {
            long period = spec.cpuPeriodNanos();
            double quota = Math.max(CpuQuota.LEAST, spec.limits().cpuMillis() / 1e3 * period);
            double allowed = quota * (Math.ceilDiv(spanNanos, period) + 1);
            if (isFirstExcess(usedNanos, allowed)) {
                broken = named(container) + used(usedNanos, spanNanos) + ", but its quota allows "
                        + TimeText.rounded(allowed);
            }
        }
    }

    /** Checks the processor time that the completed work of a container needs against all that it was given. */
    void work(Container container, double neededNanos, double usedNanos) {
        if (isFirstExcess(neededNanos, usedNanos)) {
            broken = named(container) + " completed work that needs " + TimeText.rounded(neededNanos)
                    + " of CPU time, but was given " + TimeText.rounded(usedNanos);
        }
    }

    private boolean isFirstExcess(double nanos, double allowed) {
        return nanos > allowed * (1 + TOLERANCE) + SLACK && broken == null;
    }

    private static String named(Container container) {
        return "a container of " + container.workload();
    }

    private static String used(double nanos, long spanNanos) {
        return " used " + TimeText.rounded(nanos) + " of CPU time in " + TimeText.rounded((double) spanNanos);
    }

    Verdict verdict(long containers) {
        return broken != null
                ? Verdict.broken(NAME, broken)
                : Verdict.held(
                        NAME,
                        new Evidence(containers, "container"),
                        "no machine did more work than its cores allow, and no container more than its quota (%s)");
    }
}
