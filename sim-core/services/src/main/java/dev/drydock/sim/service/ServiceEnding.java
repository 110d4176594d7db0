package dev.drydock.sim.service;

import dev.drydock.record.Ending;
import dev.drydock.record.Ending.State;
import dev.drydock.sim.service.fault.ServerFaults;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds out whether the faults of a scenario leave a service without servers, or a queue without its broker. */
final class ServiceEnding {
    private ServiceEnding() {}

    /** Returns the state of a service now. Servers in containers are left to the ending of their workload. */
    static Optional<Ending> of(Service service, ServerFaults faults) {
        String name = service.spec.name();
        if (service instanceof QueuedService queue && queue.outages().inEffect() > 0) {
            return Optional.of(ending(
                    name,
                    "no broker",
                    queue.outages().inEffect() == queue.outages().passing()));
        }
        int count = service.servers.count();
        boolean none = service.pool() == null
                && count > 0
                && IntStream.range(0, count)
                        .noneMatch(
                                server -> service.servers.at(server).condition().speaks());
        String what = service instanceof QueuedService ? "no consumer that works" : "no server that answers";
        return none ? Optional.of(ending(name, what, faults.passing() > 0)) : Optional.empty();
    }

    private static Ending ending(String name, String what, boolean passing) {
        return passing
                ? Ending.noted(name, State.RECOVERING, "the trial ends during a fault, while " + name + " has " + what)
                : Ending.noted(name, State.DOWN, name + " is down at the end, with " + what);
    }
}
