package mypackage;

import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import java.util.Arrays;

/**
 * An example to start from: looks at a few servers in a row, beginning with a random one, and chooses the one with the
 * fewest requests.
 */
final class MyName implements Policy {
    private final int choices;
    private final boolean allBalancers;
    private Servers servers = Servers.alike(0);
    /** Number of this balancer's requests at each server, by the server's number. */
    private int[] underWay = new int[0];

    MyName(MyNameProvider.Options options) {
        choices = options.choices();
        allBalancers = options.allBalancers();
    }

    @Override
    public void servers(Servers now, long at) {
        servers = now;
        underWay = Arrays.copyOf(underWay, now.limit());
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        int first = context.random().nextInt(servers.count());
        int best = NOBODY;
        int fewest = Integer.MAX_VALUE;
        int seen = 0;
        for (int i = 0; i < servers.count() && seen < choices; i++) {
            int server = servers.at((first + i) % servers.count());
            if (request.wasTriedAt(server)) {
                continue;
            }
            seen++;
            int requests = requestsAt(server, context);
            if (requests < fewest) {
                best = server;
                fewest = requests;
            }
        }
        context.explain(() -> "took the one with the fewest requests");
        return best == NOBODY ? servers.at(first) : best;
    }

    private int requestsAt(int server, Context context) {
        if (allBalancers) {
            return context.requestsAt(server); // Allowed because the provider's hears lists REQUESTS.
        }
        context.looksAt(server, underWay[server], "of its own requests"); // For the player, as is explain.
        return underWay[server];
    }

    @Override
    public void started(int server, long now) {
        underWay[server]++;
    }

    @Override
    public void finished(int server, Ended ended, long latencyNanos, long now) {
        underWay[server]--;
    }
}
