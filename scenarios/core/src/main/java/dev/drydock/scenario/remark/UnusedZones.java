package dev.drydock.scenario.remark;

import dev.drydock.sim.service.balancer.Zones;
import dev.drydock.sim.service.spec.ServiceSpec;

/** Finds a latency between zones where there is only one zone. */
final class UnusedZones implements RemarkRule {

    @Override
    public void check(VariantView view) {
        for (ServiceSpec service : view.scenario().services()) {
            if (service.servers().containers().isEmpty() && !new Zones(service).areSeveral()) {
                view.remark(
                        "services." + service.name() + ".balancer.betweenZones",
                        "all servers and balancers of " + service.name() + " are in the same zone",
                        "give groups of servers a zone each, or remove the key");
            }
        }
    }
}
