package dev.drydock.scenario.live;

import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.LinkPlan;
import dev.drydock.sim.network.Endpoints;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Converts distributions of the simulator to quantile tables, the form that processes read. */
final class Quantiles {
    private static final int SAMPLES = 100_000;
    private static final int STEPS = 1_000;

    /** A table takes milliseconds, and most links and servers of all trials have the same few distributions. */
    private static final Map<List<Object>, Delays> SUMS = new ConcurrentHashMap<>();

    private static final Map<Distribution, Delays> HELD = new ConcurrentHashMap<>();

    private Quantiles() {}

    /** Returns everything that the network does to the messages on one way. */
    static LinkPlan link(Endpoints.Way way, NetworkSpec network, double duplicate) {
        return new LinkPlan(
                ofSum(way.oneWay(), way.jitter()),
                way.loss(),
                duplicate,
                network.reorder(),
                held(way.oneWay()),
                way.bitsPerSecond() / Byte.SIZE,
                network.ordered(),
                network.connections());
    }

    /** The quantiles of a distribution, from enough samples to be accurate up to p99.9. */
    static Delays of(Distribution distribution) {
        return ofSum(distribution, Optional.empty());
    }

    private static Delays ofSum(Distribution distribution, Optional<Distribution> more) {
        return SUMS.computeIfAbsent(
                List.of(distribution, more), key -> table(samples(distribution, more.orElse(null))));
    }

    /** Delays of reordered messages: up to several further latencies, as in the simulated network. */
    private static Delays held(Distribution latency) {
        return HELD.computeIfAbsent(latency, Quantiles::drawHeld);
    }

    private static Delays drawHeld(Distribution latency) {
        RandomStream random = new RandomStream(SAMPLES);
        long[] samples = new long[SAMPLES];
        for (int i = 0; i < SAMPLES; i++) {
            samples[i] = random.nextBetween(0, NetworkSpec.REORDER_FACTOR * Math.max(latency.sample(random), 1));
        }
        Arrays.sort(samples);
        return table(samples);
    }

    private static long[] samples(Distribution distribution, Distribution more) {
        RandomStream random = new RandomStream(SAMPLES);
        long[] samples = new long[SAMPLES];
        for (int i = 0; i < SAMPLES; i++) {
            samples[i] = distribution.sample(random) + (more == null ? 0 : more.sample(random));
        }
        Arrays.sort(samples);
        return samples;
    }

    private static Delays table(long[] sorted) {
        if (sorted[0] == sorted[SAMPLES - 1]) {
            return Delays.of(sorted[0]);
        }
        long[] quantiles = new long[STEPS + 1];
        for (int i = 0; i <= STEPS; i++) {
            quantiles[i] = sorted[(int) Math.min(SAMPLES - 1, (long) i * SAMPLES / STEPS)];
        }
        // Values are interpolated, so a last step that ended at the maximum would inflate the mean of a heavy tail.
        double tail = Arrays.stream(sorted, SAMPLES - SAMPLES / STEPS, SAMPLES)
                .mapToDouble(nanos -> nanos - quantiles[STEPS - 1])
                .average()
                .orElseThrow();
        quantiles[STEPS] = Math.min(quantiles[STEPS], quantiles[STEPS - 1] + Math.round(2 * tail));
        return Delays.of(quantiles);
    }
}
