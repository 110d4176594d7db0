package dev.drydock.sim.service.spec;

import dev.drydock.engine.server.Trouble;
import dev.drydock.protocol.About;
import dev.drydock.sim.fault.RecurringFaults;
import dev.drydock.sim.random.Distribution;
import java.util.Optional;

/** A fault of servers, and when it happens. Servers that are chosen at random are drawn again for each occurrence. */
@About(value = "a fault of servers", example = "{ at: 20s, for: 10s, blackHole: s3 }")
public record ServerFault(
        @About(value = "When it happens, or happens first.", byDefault = "0s")
        Distribution at,

        @About(value = "Time from one start to the next. Default: it happens once.", example = "10s")
        Optional<Distribution> every,

        @About(value = "By name, by zone, all, or some at random, such as 3 of all.", key = About.KIND, example = "s3")
        ServerSelector servers,

        Trouble trouble,

        @About(value = "How long it lasts. Default: until the end.", key = "for", example = "5s")
        Optional<Distribution> lasting)
        implements RecurringFaults.Recurring {
    public ServerFault {
        if (every.isPresent() && !(every.get().mean() > 0)) {
            throw new IllegalArgumentException("the time from one fault to the next must be above 0");
        }
    }
}
