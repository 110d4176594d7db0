package dev.drydock.sim.registry.zookeeper;

import dev.drydock.engine.Life;
import dev.drydock.engine.Timer;
import dev.drydock.engine.client.ZooKeeperReconnect;
import dev.drydock.sim.registry.ensemble.Connection;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Member;
import java.util.List;
import java.util.Optional;

/**
 * The connection of a session, as in {@code ClientCnxn}. With the session timeout T, the client pings after T/3, and
 * leaves a node that has been silent for 2T/3. It then tries the nodes in turn: each after a {@linkplain
 * ZooKeeperReconnect pause}, and for T divided by their number.
 */
abstract class ZooKeeperClient {
    final Ensemble ensemble;
    private final List<ZooKeeperNode> nodes;
    private final int client;
    private final Life life;
    private final long timeoutNanos;
    private final Timer ping;
    private final Timer silence;
    private final Timer retry;
    private Member target;
    /** Null between two attempts. */
    private Connection connection;

    private boolean established;
    private long heardAt;
    private int attempts;

    ZooKeeperClient(Ensemble ensemble, List<ZooKeeperNode> nodes, int client, Life life, ZooKeeperSpec spec) {
        this.life = life;
        this.ensemble = ensemble;
        this.nodes = nodes;
        this.client = client;
        this.timeoutNanos = spec.negotiatedNanos();
        this.ping = ensemble.timer(life, this::ping);
        this.silence = ensemble.timer(life, this::lost);
        this.retry = ensemble.timer(life, this::connect);
        this.target = ensemble.anyMember();
    }

    /** Runs at a serving node when the client has connected, and must lead to {@link #accept} or to a new attempt. */
    abstract void handshake(ZooKeeperNode node, Connection over);

    /** Runs at a node that has the session from the start of the trial. */
    abstract void attached(ZooKeeperNode node, Connection over);

    /** Runs at the node when a ping arrives. */
    void pinged(ZooKeeperNode node) {}

    /** Runs at the client when a connection was refused, closed or silent for too long. */
    void failed(Connection over) {}

    /** Continues a session that began before the trial. */
    final void resumeSession() {
        open();
        if (target.node().isUp()) {
            attached(nodes.get(target.index()), connection);
            established = true;
            heard();
            ping.arm(ensemble.upTo(timeoutNanos / 3));
        }
    }

    private void open() {
        disconnect();
        connection = new Connection(ensemble, ensemble.site(client), target, this::lost);
    }

    /** Tries the next node now. */
    final void connect() {
        if (!life.runs()) {
            disconnect();
            retry.arm(0);
            return;
        }
        target = ensemble.after(target);
        open();
        Connection over = connection;
        ZooKeeperNode node = nodes.get(target.index());
        silence.arm(timeoutNanos / nodes.size());
        over.toNode(() -> {
            if (node.isServing()) {
                handshake(node, over);
            } else {
                over.close();
            }
        });
    }

    /** Tells the client, from the node, that its session is established. */
    final void accept(Connection over) {
        over.toClient(() -> {
            established = true;
            attempts = 0;
            heard();
            ping.arm(timeoutNanos / 3);
        });
    }

    private void ping() {
        if (ensemble.now() - heardAt > 2 * timeoutNanos / 3) {
            // After a freeze, the client first finds that the node has been silent for too long.
            return;
        }
        Connection over = connection;
        ping.arm(timeoutNanos / 3);
        over.toNode(() -> {
            pinged(nodes.get(over.member().index()));
            over.toClient(this::heard);
        });
    }

    private void heard() {
        heardAt = ensemble.now();
        silence.arm(2 * timeoutNanos / 3);
    }

    private void lost() {
        if (!life.runs()) {
            // It finds the connection closed when it thaws.
            silence.arm(0);
            return;
        }
        if (connection != null) {
            failed(connection);
        }
        disconnect();
        attempts++;
        retry.arm(ZooKeeperReconnect.pause(attempts, nodes.size(), ensemble.upTo(ZooKeeperReconnect.JITTER_NANOS)));
    }

    /** Ends the connection and all attempts; the session lives on until it expires. */
    final void disconnect() {
        ping.cancel();
        silence.cancel();
        retry.cancel();
        established = false;
        if (connection != null) {
            connection.abandon();
            connection = null;
        }
    }

    /** Returns the connection if the client can use it now. */
    final Optional<Connection> usable() {
        return established ? Optional.of(connection) : Optional.empty();
    }
}
