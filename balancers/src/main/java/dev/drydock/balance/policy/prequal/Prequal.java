package dev.drydock.balance.policy.prequal;

import dev.drydock.balance.policy.PolicyOffer;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.text.CountText;
import java.util.Arrays;

/**
 * Prequal with asynchronous probing: each request sends a few probes to random servers, and is itself placed by the
 * answers to earlier probes, on the server with the lowest latency among those with few requests in flight (Wydrowski,
 * Kleinberg, Rumble and Archer, "Load is not what you should balance: introducing Prequal", NSDI 2024, section 4).
 * Sections below refer to that paper.
 *
 * <p>Not implemented: synchronous probing, in which a request waits for its own probes; probing while there are no
 * requests; and the paper's protection against servers that fail fast, which is left to health checks. Weights are
 * ignored, because the answers to probes show how much a server can take.
 */
public final class Prequal implements Policy {
    private final PrequalOptions options;
    private final ProbePool pool;
    private final RifDistribution distribution;
    private Servers servers = Servers.alike(0);
    /** Servers that may be chosen, in the order that the last draws left. */
    private int[] shuffled = {};
    /** Time of each server's last probe, or {@link #NOT_ASKED}. */
    private long[] asked = {};

    private double reuseBudget;
    private double probesDue;
    private double removalsDue;
    private double usesDue;
    private boolean oldestNext = true;

    private static final long NOT_ASKED = Long.MIN_VALUE;
    private static final double MILLISECOND = 1e6;

    Prequal(PrequalOptions options) {
        this.options = options;
        this.pool = new ProbePool(options.poolSize());
        this.distribution = new RifDistribution(options.rifWindow());
    }

    @Override
    public void servers(Servers among, long now) {
        servers = among;
        shuffled = new int[among.count()];
        Arrays.setAll(shuffled, among::at);
        int known = asked.length;
        asked = Arrays.copyOf(asked, Math.max(known, among.limit()));
        Arrays.fill(asked, known, asked.length, NOT_ASKED);
        for (int index = pool.count() - 1; index >= 0; index--) {
            if (!among.contains(pool.server(index))) {
                pool.remove(index);
            }
        }
        reuseBudget = among.isEmpty() ? 1 : options.reuseBudget(among.count());
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        // Staleness: a probe is dropped once it is older than the age limit (section 4).
        pool.expire(context.now() - options.maxAge().toNanos());
        int server = choose(request, context);
        removeSome();
        probeSome(context);
        return server;
    }

    private int choose(Request request, Context context) {
        int avoid = servers.count() > 1 ? request.avoid() : NOBODY;
        // Depletion: with fewer than two probes in the pool, a server is drawn at random (section 4).
        int chosen = pool.count() < options.minPool() ? -1 : pool.best(hotAbove(), avoid);
        if (chosen < 0) {
            context.explain(() -> "took a random server, as too few probes had been answered (Prequal)");
            return drawn(avoid, context.random());
        }
        if (context.isWatched()) {
            explain(pool.rif(chosen) > hotAbove(), context);
        }
        int server = pool.server(chosen);
        pool.use(chosen);
        return server;
    }

    private void explain(boolean hot, Context context) {
        for (int index = 0; index < pool.count(); index++) {
            String beside = "ms at " + CountText.of(pool.rif(index), "request");
            context.looksAt(pool.server(index), pool.latency(index) / MILLISECOND, beside);
        }
        context.explain(() -> hot
                ? "took the one with the fewest requests, as all had many (Prequal, Wydrowski et al. 2024)"
                : "took the fastest of those with few requests (Prequal, Wydrowski et al. 2024)");
    }

    private int hotAbove() {
        return distribution.quantile(options.rifQuantile());
    }

    private int drawn(int avoid, Randomness random) {
        int spared = servers.contains(avoid) ? 1 : 0;
        int index = random.nextInt(servers.count() - spared);
        // Server numbers are ascending: the last server takes the place of the avoided one.
        return spared == 1 && servers.at(index) == avoid ? servers.at(servers.count() - 1) : servers.at(index);
    }

    /** Degradation: removes r_remove probes per request, alternating between the oldest and the worst (section 4). */
    private void removeSome() {
        removalsDue += options.removeRate();
        for (; removalsDue >= 1; removalsDue--) {
            if (pool.count() > 0) {
                pool.remove(oldestNext ? 0 : pool.worst(hotAbove()));
                oldestNext = !oldestNext;
            }
        }
    }

    /** Probes r_probe servers, drawn uniformly without replacement (section 4). */
    private void probeSome(Context context) {
        probesDue += options.probeRate();
        int drawn = 0;
        for (; probesDue >= 1; probesDue--) {
            if (drawn < shuffled.length) {
                int at = drawn + context.random().nextInt(shuffled.length - drawn);
                int server = shuffled[at];
                shuffled[at] = shuffled[drawn];
                shuffled[drawn++] = server;
                asked(server, context.now());
                context.probe(server);
            }
        }
    }

    /** Records that a probe was sent. */
    void asked(int server, long now) {
        asked[server] = now;
    }

    @Override
    public void probed(int server, Load load, long now) {
        // An answer after the probe's time-out is ignored; the time counts from the latest probe sent to that server.
        if (!servers.contains(server)
                || asked[server] == NOT_ASKED
                || now - asked[server] > options.probeTimeout().toNanos()) {
            return;
        }
        distribution.add(load.requests());
        pool.add(server, load.requests(), load.latencyNanos(), now, uses());
    }

    /** Returns a random integer, so that the average over many probes is b_reuse. */
    private int uses() {
        if (reuseBudget == Double.POSITIVE_INFINITY) {
            return Integer.MAX_VALUE;
        }
        usesDue += reuseBudget;
        int whole = (int) Math.min(usesDue, Integer.MAX_VALUE);
        usesDue -= whole;
        return whole;
    }

    @Override
    public void started(int server, long now) {
        // The client adds its own query to the RIF of the probe of the replica that it sends it to (section 4).
        pool.sentTo(server);
    }

    /** Returns the pool, for tests. */
    ProbePool pool() {
        return pool;
    }

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<PrequalOptions> {
        public Provider() {
            super(
                    "prequal",
                    "asynchronous probes; the lowest latency among servers with few requests in flight",
                    "Wydrowski et al., Load is not what you should balance: introducing Prequal, NSDI 2024, section 4",
                    PrequalOptions.DEFAULTS,
                    (options, setup) -> new Prequal(options));
            weights(Policy.Weights.IGNORED);
            hears(Hears.PROBES);
        }
    }
}
