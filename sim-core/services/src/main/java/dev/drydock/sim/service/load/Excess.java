package dev.drydock.sim.service.load;

import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;

/**
 * More load than a service or queue can serve.
 *
 * @param tier the one that is too slow
 * @param piling where the requests pile up: the tier, or a caller that waits for it with all its cores or connections
 * @param share of the load that is beyond the capacity; 0 if the two are equal
 * @param arithmetic a clause such as {@code db receives 204/s (120/s from shop, 84/s from reports) but can handle only 200/s}
 * @param senders the services whose requests reach the tier, also through others
 */
public record Excess(
        ServiceSpec tier, ServiceSpec piling, double share, String arithmetic, List<ServiceSpec> senders) {}
