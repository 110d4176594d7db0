package dev.drydock.sim.fault;

import dev.drydock.protocol.About;
import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Faults and when they happen. All times are from the start of the run. */
public sealed interface FaultSpec {

    /** True if the fault makes disks lose writes that they confirmed, unnoticed by their nodes. */
    default boolean losesConfirmedWrites() {
        return FaultTraits.of(this).stream().anyMatch(traits -> traits.has(FaultTraits.Effect.LOSES_CONFIRMED_WRITES));
    }

    /**
     * A fault that happens once.
     *
     * @param lasting how long it lasts; until the end of the run when empty
     */
    record Once(Distribution at, Optional<Distribution> lasting, Fault fault) implements FaultSpec {}

    /**
     * A fault that happens repeatedly.
     *
     * @param fromNanos when it happens first
     * @param every from one start to the next
     * @param untilNanos when the repetition ends, and with it a fault that still lasts; the end of the run when empty
     * @param lasting how long each fault lasts; until {@code untilNanos} when empty
     */
    record Repeated(
            long fromNanos, Distribution every, OptionalLong untilNanos, Optional<Distribution> lasting, Fault fault)
            implements FaultSpec {
        public Repeated {
            requireSpan(fromNanos, untilNanos);
            requireMean(every);
        }
    }

    /** Restarts nodes one after the other, in order. */
    record RollingRestart(
            @About(
                    value = "Restarts each of these nodes once, one after the other.",
                    key = "rollingRestart",
                    example = "all")
            NodeSelector nodes,

            @About(value = "When the first node goes down.", byDefault = "0s")
            long fromNanos,

            @About(value = "Time from one node to the next.", example = "8s")
            Distribution every,

            @About(value = "How long each node is down.", key = "for", byDefault = "1s")
            Distribution down)
            implements FaultSpec {
        public RollingRestart {
            requireSpan(fromNanos, OptionalLong.empty());
            requireMean(every);
        }
    }

    /**
     * Random faults, several at a time. They can stop a majority of the nodes, but corrupt only a minority. At {@code
     * untilNanos} all faults end.
     */
    record RandomFaults(
            @About(
                    value = "Random faults of these kinds; a majority is never lost permanently.",
                    key = "random",
                    example = "[crash, partition, loss]")
            List<RandomFault> kinds,

            @About(value = "Time from one start to the next.", example = "{ exponential: 3s }")
            Distribution every,

            @About(value = "How long each fault lasts.", byDefault = "2s")
            Distribution lasting,

            @About(value = "When the faults start.", byDefault = "0s")
            long fromNanos,

            @About(value = "When all faults end.", example = "40s")
            long untilNanos)
            implements FaultSpec {
        public RandomFaults {
            kinds = List.copyOf(kinds);
            if (kinds.isEmpty()) {
                throw new IllegalArgumentException("random faults need at least one kind");
            }
            requireSpan(fromNanos, OptionalLong.of(untilNanos));
            requireMean(every);
        }
    }

    private static void requireSpan(long fromNanos, OptionalLong untilNanos) {
        if (fromNanos < 0 || untilNanos.orElse(Long.MAX_VALUE) < fromNanos) {
            throw new IllegalArgumentException("faults must start at 0s or later, and not end before they start");
        }
    }

    private static void requireMean(Distribution every) {
        if (!(every.mean() >= 1_000)) {
            throw new IllegalArgumentException("the mean time between faults must be at least 1us");
        }
    }
}
