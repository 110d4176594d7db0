package dev.drydock.scenario.remark;

import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds values that are simulated as they are written, although the real system would refuse or replace them. {@link DiscoveryNeeds} has
 * those that the model replaces too.
 */
final class RefusedValues {
    private static final long SECOND = 1_000_000_000L;

    private RefusedValues() {}

    static List<Remark> remarks(List<ServiceSpec> services) {
        List<Remark> all = new ArrayList<>();
        for (ServiceSpec service : services) {
            service.broker().flatMap(QueueNeeds::of).ifPresent(needs -> all.addAll(needs.refused(service)));
            service.balancer()
                    .connections()
                    .filter(connections -> connections.protocol() == ConnectionSpec.Protocol.GRPC)
                    .flatMap(ConnectionSpec::keepalive)
                    .filter(keepalive -> keepalive.timeNanos() < 10 * SECOND)
                    .ifPresent(keepalive -> all.add(new Remark(
                            service.key() + ".balancer.connections.keepalive.time",
                            "is simulated as " + Quantity.DURATION.print(keepalive.timeNanos())
                                    + ", but a real gRPC client raises it to 10s",
                            "write at least 10s")));
        }
        return all;
    }
}
