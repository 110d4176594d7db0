package dev.drydock.sim.registry.zookeeper;

import dev.drydock.engine.Life;
import dev.drydock.record.cause.RegistryKind;
import dev.drydock.sim.registry.ensemble.Connection;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Listing;
import dev.drydock.sim.registry.ensemble.LookupFailure;
import dev.drydock.sim.registry.ensemble.ServerList;
import java.util.List;

/**
 * The session of one balancer. It reads the children of the service's node and leaves a watch, which fires once and
 * carries no data: then it reads again. Changes in between cause no event of their own. After each reconnection it reads
 * again too, so it does not matter whether its session has survived.
 */
final class ChildrenWatch extends ZooKeeperClient {
    private static final LookupFailure FAILURE = new LookupFailure("ZooKeeper", RegistryKind.SERVES_WITH_LEADER.of());

    private final ServerList list;

    ChildrenWatch(Ensemble ensemble, List<ZooKeeperNode> nodes, ServerList list, int client) {
        super(ensemble, nodes, client, new Life(), ZooKeeperSpec.of(list.of()));
        this.list = list;
    }

    @Override
    void attached(ZooKeeperNode node, Connection over) {
        watch(over, list.revision());
    }

    @Override
    void handshake(ZooKeeperNode node, Connection over) {
        accept(over);
        getChildren(over);
    }

    @Override
    void failed(Connection over) {
        list.failed(FAILURE, over, ensemble.now());
    }

    private void getChildren(Connection over) {
        Listing children = over.member().copy().listing(list.service());
        over.toClient(() -> list.advance(children));
        watch(over, children.revision());
    }

    private void watch(Connection over, long revision) {
        over.watch(list.service(), revision, () -> over.toClient(() -> over.toNode(() -> getChildren(over))));
    }
}
