package dev.drydock.sim.registry.zookeeper;

import dev.drydock.sim.registry.ensemble.Change;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Instance;
import dev.drydock.sim.registry.ensemble.Member;
import dev.drydock.sim.registry.ensemble.Registrant;
import dev.drydock.sim.registry.ensemble.RegistrySystem;
import dev.drydock.sim.registry.ensemble.ServerList;
import java.util.ArrayList;
import java.util.List;

/** The model of ZooKeeper 3.8, with clients that register again when their session has expired, as Curator's do. */
final class ZooKeeper implements RegistrySystem {
    private final Ensemble ensemble;
    private final List<ZooKeeperNode> nodes = new ArrayList<>();
    private int balancers;

    ZooKeeper(Ensemble ensemble, ZooKeeperSpec spec) {
        this.ensemble = ensemble;
        ensemble.members().forEach(member -> nodes.add(new ZooKeeperNode(ensemble, member, nodes, spec)));
    }

    @Override
    public void changed(Member member) {
        // The others notice at once when a connection between nodes closes.
        nodes.forEach(ZooKeeperNode::changed);
    }

    @Override
    public void applied(Member member, Instance instance) {
        nodes.get(member.index()).applied(instance);
    }

    @Override
    public Registrant registrant(Instance instance) {
        return new EphemeralNode(ensemble, nodes, instance);
    }

    @Override
    public void follow(ServerList list) {
        new ChildrenWatch(ensemble, nodes, list, balancers++).resumeSession();
    }

    @Override
    public String removal(Instance instance, Change.Kind why) {
        return "ZooKeeper deletes the ephemeral node of " + instance.name() + ": its session has expired";
    }
}
