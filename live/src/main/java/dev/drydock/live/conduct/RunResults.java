package dev.drydock.live.conduct;

import dev.drydock.live.discovery.Unserved;
import dev.drydock.live.load.CallLog;
import dev.drydock.live.load.LoadResults;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.live.outcome.CounterReading;
import dev.drydock.live.outcome.MachineUse;
import dev.drydock.live.outcome.TenantUse;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.course.Miss;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The raw results of a run. Times are by {@link System#nanoTime}, except those in {@code live}.
 *
 * @param startNanos when the run began
 * @param events emitted by the processes
 * @param actions actions of the controller
 * @param results of each load generator by its name
 * @param calls of each server that makes any, by its name
 * @param counted readings of the processes' counters
 * @param live measurements of the machine and the processes
 * @param overheads of the servers' work
 * @param use how busy the machine was
 * @param missing planned node faults and operator tasks that did not take place
 * @param stoppedNanos when the run was stopped, if that was before all requests had ended; empty otherwise
 * @param unserved of each balancer that has a registry
 * @param version of the real store, registry or proxy, such as {@code 3.4.23}; empty if there is none or it is not known
 * @param tenants what the containers of the scenario used
 */
public record RunResults(
        long startNanos,
        List<LiveEvent> events,
        List<ControllerAction> actions,
        Map<String, LoadResults> results,
        Map<String, CallLog> calls,
        List<CounterReading> counted,
        LiveRecord live,
        LiveOverheads overheads,
        MachineUse use,
        List<Miss> missing,
        OptionalLong stoppedNanos,
        List<Unserved> unserved,
        String version,
        List<TenantUse> tenants) {

    /** Returns the time from the start until the run was stopped; {@link Long#MAX_VALUE} if it was not. */
    public long watchedNanos() {
        return stoppedNanos.isPresent() ? stoppedNanos.getAsLong() - startNanos : Long.MAX_VALUE;
    }
}
