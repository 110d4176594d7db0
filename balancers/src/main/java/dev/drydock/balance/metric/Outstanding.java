package dev.drydock.balance.metric;

import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import java.util.Arrays;

/**
 * This balancer's outstanding requests at a server, divided by its weight, as nginx's {@code least_conn} compares. All
 * idle servers are equal, so that light ones get requests too.
 *
 * <p>The other form includes the request to be placed: (outstanding + 1) / weight, the "shortest expected delay" of
 * Linux Virtual Server ({@code ip_vs_sed.c}). A light server then stays idle as long as a heavier one would still
 * finish the request sooner.
 */
public final class Outstanding implements SteadyMetric {
    /** The unit of a balancer's own count. Plug-ins pass these words too, and the player rewords them. */
    public static final String UNIT = "of its own requests";

    private final int itself;
    private Servers servers = Servers.alike(0);
    private int[] outstanding = {};

    /** Creates the metric without the request to be placed. */
    public Outstanding() {
        this(false);
    }

    /**
     * @param itself true to include the request to be placed: the shortest expected delay
     */
    public Outstanding(boolean itself) {
        this.itself = itself ? 1 : 0;
    }

    @Override
    public void servers(Servers among, long now) {
        servers = among;
        outstanding = Arrays.copyOf(outstanding, Math.max(outstanding.length, among.limit()));
    }

    @Override
    public Weights weights() {
        return Weights.CURRENT;
    }

    @Override
    public double load(int server) {
        return (outstanding[server] + itself) / servers.weight(server);
    }

    @Override
    public double afterwards(int server, Request request, Context context) {
        return (outstanding[server] + itself + 1) / servers.weight(server);
    }

    @Override
    public void show(int server, Context context) {
        context.looksAt(server, outstanding[server], UNIT);
    }

    /** Returns the number of attempts under way at a server. */
    public int count(int server) {
        return outstanding[server];
    }

    @Override
    public void started(int server, long now) {
        outstanding[server]++;
    }

    @Override
    public void finished(int server, Ended ended, long latencyNanos, long now) {
        outstanding[server]--;
    }
}
