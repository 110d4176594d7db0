package dev.drydock.sim.machine;

import dev.drydock.protocol.About;
import dev.drydock.sim.fault.RecurringFaults;
import dev.drydock.sim.random.Distribution;
import java.util.Optional;

/** A fault of machines, and when it happens. Machines that are chosen at random are drawn again for each occurrence. */
@About(value = "a fault of machines", example = "{ at: 20s, for: 30s, crash: m2 }")
public record MachineFault(
        @About(value = "When it happens, or happens first.", byDefault = "0s")
        Distribution at,

        @About(value = "Time from one start to the next. Default: it happens once.", example = "10s")
        Optional<Distribution> every,

        @About(
                value = "By name, zone/NAME, rack/NAME, region/NAME, all, or some at random, such as 2 of all.",
                key = About.KIND,
                example = "m2")
        MachineSelector machines,

        Kind kind,

        @About(value = "How long it lasts. Default: until the end.", key = "for", example = "30s")
        Optional<Distribution> lasting)
        implements RecurringFaults.Recurring {

    /** @throws IllegalArgumentException with a sentence for the user */
    public MachineFault {
        if (every.isPresent() && !(every.get().mean() > 0)) {
            throw new IllegalArgumentException("the time from one fault to the next must be above 0");
        }
    }

    /** Kinds of faults. */
    public sealed interface Kind {
        /** Returns a word that does not name the machine. */
        String text();
    }

    /** Machines lose power; when the fault ends, they boot. */
    @About(value = "Turns machines off.", key = "crash")
    public record Crash() implements Kind {
        @Override
        public String text() {
            return "crash";
        }
    }

    /** The machines' network is cut; containers on them keep running. */
    @About(value = "Cuts the network of machines.", key = "cut")
    public record Cut() implements Kind {
        @Override
        public String text() {
            return "cut";
        }
    }
}
