package dev.drydock.sim.registry.etcd;

import dev.drydock.sim.registry.ensemble.Change;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Instance;
import dev.drydock.sim.registry.ensemble.Member;
import dev.drydock.sim.registry.ensemble.Registrant;
import dev.drydock.sim.registry.ensemble.RegistrySystem;
import dev.drydock.sim.registry.ensemble.ServerList;
import java.util.ArrayList;
import java.util.List;

/** The model of etcd, with servers that behave as the Go client and register again when their lease is gone. */
final class Etcd implements RegistrySystem {
    private final Ensemble ensemble;
    private final List<EtcdNode> nodes = new ArrayList<>();
    private int balancers;

    Etcd(Ensemble ensemble, EtcdSpec spec) {
        this.ensemble = ensemble;
        ensemble.members().forEach(member -> nodes.add(new EtcdNode(ensemble, member, nodes, spec)));
    }

    @Override
    public void changed(Member member) {
        nodes.get(member.index()).changed();
    }

    @Override
    public void applied(Member member, Instance instance) {
        nodes.get(member.index()).applied(instance);
    }

    @Override
    public Registrant registrant(Instance instance) {
        return new KeepAlive(ensemble, nodes, instance);
    }

    @Override
    public void follow(ServerList list) {
        new PrefixWatch(ensemble, nodes, list, balancers++).open();
    }

    @Override
    public String removal(Instance instance, Change.Kind why) {
        return "etcd deletes the key of " + instance.name() + ": its lease has expired";
    }
}
