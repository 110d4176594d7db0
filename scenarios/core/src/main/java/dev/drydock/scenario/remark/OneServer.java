package dev.drydock.scenario.remark;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.engine.server.Discipline;
import dev.drydock.sim.service.spec.ServiceSpec;

/** Finds settings that need a second server. */
final class OneServer implements RemarkRule {

    @Override
    public void check(VariantView view) {
        for (ServiceSpec service : view.scenario().services()) {
            boolean one = service.servers().containers().isEmpty()
                    && service.servers().servers().size() == 1;
            if (!one) {
                continue;
            }
            String key = "services." + service.name();
            service.caller()
                    .filter(caller -> waitsForItself(service))
                    .filter(CallerOptions.class::isInstance)
                    .flatMap(caller -> ((CallerOptions) caller).hedge())
                    .ifPresent(hedge -> view.remark(
                            key + ".caller.hedge",
                            service.name() + " has only one server, where a hedge queues behind the first attempt",
                            "give it more servers, or remove the key"));
            service.balancer()
                    .health()
                    .filter(HealthOptions.class::isInstance)
                    .map(health -> ((HealthOptions) health).panic())
                    .filter(panic -> panic.threshold() > 0 && !panic.failTraffic())
                    .ifPresent(panic -> view.remark(
                            key + ".balancer.health",
                            service.name() + " has only one server, which is used even if it is unhealthy",
                            "give it more servers, or set panic.threshold to 0% so that requests fail instead"));
        }
    }

    /** True if a second attempt is never served before the first, and no response is lost or overtaken. */
    private static boolean waitsForItself(ServiceSpec service) {
        boolean inOrder = service.servers().discipline() == Discipline.FIFO
                || service.servers().discipline() == Discipline.PRIORITY;
        boolean steady = service.balancer()
                .latency()
                .map(latency -> latency.variance() == 0)
                .orElse(true);
        return inOrder
                && steady
                && service.servers().servers().getFirst().cores() == 1
                && service.servers().faults().isEmpty()
                && service.servers().admission().isEmpty();
    }
}
