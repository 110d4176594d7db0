package dev.drydock.sim.workload;

import dev.drydock.engine.client.LeaderSearch;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.Membership;

/** The members of a group as clients see them from their sites. */
record Neighbours(Network network, Membership membership) implements LeaderSearch.Group {
    @Override
    public int places() {
        return network.sites();
    }

    @Override
    public double latency(int place, int node) {
        return network.meanLatency(network.site(place), node);
    }

    @Override
    public int[] members() {
        return membership.knownIndices();
    }

    @Override
    public boolean isChanging() {
        return membership.isChanging();
    }
}
