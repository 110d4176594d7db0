package dev.drydock.sim.service.information;

import dev.drydock.protocol.balance.LoadChanges;
import dev.drydock.sim.service.server.SimServers;
import java.util.function.Supplier;

/**
 * Information for a policy that does not declare that it reads any. Most such policies never do, so that reports start
 * only with the first read; the policy then sees them as late as one that declares it.
 */
final class OnDemandInformation implements Information {
    private final SimServers servers;
    private final Supplier<Information> source;
    /** Null before the first read. */
    private Information started;

    OnDemandInformation(SimServers servers, Supplier<Information> source) {
        this.servers = servers;
        this.source = source;
    }

    private Information started() {
        if (started == null) {
            started = source.get();
            started.start();
            for (int server = 0; server < servers.count(); server++) {
                if (servers.requestsAt(server) > 0) {
                    started.changed(server);
                }
            }
            started.look();
        }
        return started;
    }

    @Override
    public int requestsAt(int server) {
        return started().requestsAt(server);
    }

    @Override
    public long workAt(int server) {
        return started().workAt(server);
    }

    @Override
    public LoadChanges changes() {
        return started().changes();
    }

    @Override
    public void opened() {
        if (started != null) {
            started.opened();
        }
    }

    @Override
    public void changed(int server) {
        if (started != null) {
            started.changed(server);
        }
    }

    @Override
    public void recovered(int server) {
        if (started != null) {
            started.recovered(server);
        }
    }

    @Override
    public void look() {
        if (started != null) {
            started.look();
        }
    }
}
