package dev.drydock.sim.service.traffic;

import dev.drydock.protocol.hash.KeyHash;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.Assignment;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.function.Function;

/** Chooses the balancer of each request, in order of arrival. */
public final class BalancerChoice {
    private final Assignment assignment;
    private final int count;
    private final RandomStream random;
    private long turns;

    public BalancerChoice(ServiceSpec service, Function<String, RandomStream> streams) {
        this.assignment = service.balancer().assignment();
        this.count = service.balancer().count();
        this.random = streams.apply("service/" + service.streamName() + "/spread");
    }

    /** Returns the balancer of the next request, which has this key. */
    public int next(long key) {
        if (count == 1) {
            return 0;
        }
        return switch (assignment) {
            case RANDOM -> random.nextInt(count);
            case ROUND_ROBIN -> (int) (turns++ % count);
            case BY_KEY -> KeyHash.balancer(key, count);
        };
    }
}
