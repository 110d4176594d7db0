package dev.drydock.live.discovery;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.ConsulPlan;
import dev.drydock.live.system.SystemHttp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Reads the passing servers from Consul, through the local agent. Each query returns when the list has changed. */
final class BlockingQueries implements Listing {
    private final Address agent;
    private final ConsulPlan.Reading reading;
    private final String path;
    private long index;

    BlockingQueries(Address agent, ConsulPlan.Reading reading, String service) {
        this.agent = agent;
        this.reading = reading;
        this.path = "/v1/health/service/" + service + "?passing&wait=" + reading.waitNanos() + "ns"
                + (reading.stale() ? "&stale" : "");
    }

    @Override
    public long read(Consumer<Collection<String>> listed) throws IOException {
        SystemHttp query = SystemHttp.request("GET", agent, path + "&index=" + index, 0);
        List<String> servers = new ArrayList<>();
        query.json().forEach(each -> servers.add(each.at("/Service/ID").asString("")));
        // A Consul server that lags answers with a lower index, and the next query starts again from that.
        index = Math.max(1, query.number("X-Consul-Index"));
        listed.accept(servers);
        return 0;
    }

    @Override
    public long retryNanos() {
        return reading.retryNanos();
    }
}
