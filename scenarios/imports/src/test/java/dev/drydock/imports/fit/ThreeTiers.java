package dev.drydock.imports.fit;

import dev.drydock.imports.draft.Timings;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** A system that shares no code with the simulator: web calls app, which calls db, each with one queue for each server. */
final class ThreeTiers {
    static final List<String> NAMES = List.of("web", "app", "db");
    static final List<Integer> THREADS = List.of(3, 6, 1);
    private static final List<Integer> SERVERS = List.of(2, 1, 1);
    /** Requests per second that would keep all threads of each tier busy. */
    static final double CAPACITY = 250;

    private final Random random;
    /** When each request reaches each tier, and then when it ends. */
    private final double[][] at;

    private final int[][] server;

    ThreeTiers(double load, int requests, long seed) {
        random = new Random(seed);
        at = new double[4][requests];
        server = new int[3][requests];
        for (int i = 1; i < requests; i++) {
            at[0][i] = at[0][i - 1] + exponential() / load / CAPACITY;
        }
        IntStream.range(0, 3).forEach(this::serve);
    }

    private void serve(int tier) {
        double[][] free = new double[SERVERS.get(tier)][THREADS.get(tier)];
        int turn = 0;
        for (int i : IntStream.range(0, at[0].length)
                .boxed()
                .sorted(Comparator.comparingDouble(each -> at[tier][each]))
                .toList()) {
            server[tier][i] = turn++ % free.length;
            double[] threads = free[server[tier][i]];
            Arrays.sort(threads);
            threads[0] = Math.max(threads[0], at[tier][i]) + work(tier) * free.length * threads.length / CAPACITY;
            at[tier + 1][i] = threads[0];
        }
    }

    /** Draws with a mean of 1: a constant plus an exponential time, a lognormal time, and a cache with 10 % misses. */
    private double work(int tier) {
        return switch (tier) {
            case 0 -> 0.4 + 0.6 * exponential();
            case 1 -> StrictMath.exp(0.8 * random.nextGaussian() - 0.32);
            default -> (random.nextDouble() < 0.1 ? 5.5 : 0.5) * (0.5 + random.nextDouble());
        };
    }

    private double exponential() {
        return -StrictMath.log(1 - random.nextDouble());
    }

    Timings latency() {
        return Timings.of(IntStream.range(0, at[0].length)
                .mapToDouble(i -> at[3][i] - at[0][i])
                .toArray());
    }

    /** Returns this share of the requests as OTLP's JSON lines. */
    String traces(double sampling) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < at[0].length; i++) {
            for (int tier = random.nextDouble() < sampling ? 0 : 3; tier < 3; tier++) {
                text.append(
                        "{'resourceSpans':[{'resource':{'attributes':[{'key':'service.name','value':{'stringValue':'"
                                + NAMES.get(tier)
                                + "'}},{'key':'service.instance.id','value':{'stringValue':'i" + server[tier][i]
                                + "'}}]},'scopeSpans':[{'spans':[{'traceId':'" + (i + 1)
                                + "','spanId':'" + (tier + 1) + (tier == 0 ? "" : "','parentSpanId':'" + tier)
                                + "','kind':2,'startTimeUnixNano':'" + nanos(at[tier][i]) + "','endTimeUnixNano':'"
                                + nanos(at[3][i]) + "'}]}]}]}\n");
            }
        }
        return text.toString().replace('\'', '"');
    }

    private static long nanos(double seconds) {
        return 1_700_000_000_000_000_000L + Math.round(seconds * 1e9);
    }
}
