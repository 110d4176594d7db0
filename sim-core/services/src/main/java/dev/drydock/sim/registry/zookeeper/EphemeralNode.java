package dev.drydock.sim.registry.zookeeper;

import dev.drydock.sim.registry.ensemble.Catalog;
import dev.drydock.sim.registry.ensemble.Change;
import dev.drydock.sim.registry.ensemble.Connection;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Instance;
import dev.drydock.sim.registry.ensemble.Registrant;
import java.util.List;

/** The session of one server, which owns its ephemeral node. When it has expired, the server starts another. */
final class EphemeralNode extends ZooKeeperClient implements Registrant {
    private static final long NONE = 0;

    private final Instance instance;
    private long session;
    private long latest = Catalog.FIRST_SESSION;

    EphemeralNode(Ensemble ensemble, List<ZooKeeperNode> nodes, Instance instance) {
        super(ensemble, nodes, instance.id(), instance.life(), ZooKeeperSpec.of(instance.of()));
        this.instance = instance;
    }

    @Override
    public void start(boolean listed) {

        session = listed ? Catalog.FIRST_SESSION : NONE;
        if (listed) {
            resumeSession();
        } else {
            connect();
        }
    }

    @Override
    void attached(ZooKeeperNode node, Connection over) {
        node.attach(instance, session, over);
    }

    @Override
    void handshake(ZooKeeperNode node, Connection over) {
        long number = session == NONE ? ++latest : session;
        Runnable accepted = () -> {
            node.attach(instance, number, over);
            over.toClient(() -> session = number);
            accept(over);
        };
        if (session == NONE) {
            over.member().write(new Change(Change.Kind.PUT, instance.id(), number), accepted);
        } else {
            node.revalidate(instance, number, alive -> {
                if (alive) {
                    accepted.run();
                } else {
                    over.toClient(this::expired);
                }
            });
        }
    }

    private void expired() {
        session = NONE;
        connect();
    }

    @Override
    void pinged(ZooKeeperNode node) {
        node.touch(instance);
    }

    @Override
    public void stop() {

        disconnect();
    }

    @Override
    public void leave() {
        Change closing = new Change(Change.Kind.LEAVE, instance.id(), session);
        usable().ifPresent(over -> over.toNode(() -> over.member().write(closing, () -> {})));
        stop();
    }
}
