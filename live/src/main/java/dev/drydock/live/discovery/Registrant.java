package dev.drydock.live.discovery;

import dev.drydock.engine.server.Condition;
import dev.drydock.live.plan.ConsulPlan;
import dev.drydock.live.plan.EtcdPlan;
import dev.drydock.live.plan.RegistryLink;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.ZooKeeperPlan;
import dev.drydock.live.system.ZooKeeperSession;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/**
 * Keeps one server registered while its condition allows. It does nothing until the controller asks for it, because a
 * server that is down or drained from the start must never be listed. Thread-safe.
 */
public final class Registrant implements AutoCloseable {
    /** The period of the loop in etcd's Go client; the others need no particular one. */
    private static final long RETRY_NANOS = 500_000_000;

    private final ClientLoop loop = new ClientLoop();
    private final AtomicReference<Wish> wish = new AtomicReference<>(Wish.NOTHING);

    private enum Wish {
        NOTHING,
        STEADY,
        LISTED,
        GONE
    }

    private Registrant() {}

    /** Starts the client of a server. */
    public static Registrant start(ServerPart server, RegistryLink link) {
        Registrant registrant = new Registrant();
        RandomGenerator random = new SplittableRandom(server.seed());
        Entry entry = switch (link.system()) {
            case ZooKeeperPlan plan ->
                new EphemeralNode(
                        new ZooKeeperSession(plan, link.addresses(), registrant.loop::wake), plan, server, random);
            case EtcdPlan plan -> new LeasedKey(new EtcdMembers(plan, link.addresses(), random), plan, server, random);
            case ConsulPlan plan -> new AgentService(link.addresses().getFirst(), plan.check(), server, random);
        };
        registrant.loop.start(() -> registrant.step(entry));
        return registrant;
    }

    /** Registers a server that is up before the run begins. */
    public void registerBeforeRun() {
        if (wish.compareAndSet(Wish.NOTHING, Wish.STEADY)) {
            loop.wake();
        }
    }

    /** Follows the server's faults: a drained server deregisters, and a paused one does nothing. */
    public void became(Condition condition) {
        Wish next = condition.paused() ? Wish.NOTHING : condition.drained() ? Wish.GONE : Wish.LISTED;
        Wish before = wish.getAndSet(next);
        if (before != next && !(before == Wish.STEADY && next == Wish.LISTED)) {
            loop.wake();
        }
    }

    private long step(Entry entry) {
        try {
            return switch (wish.get()) {
                case NOTHING -> ClientLoop.UNTIL_WOKEN;
                case STEADY -> entry.keep(true);
                case LISTED -> entry.keep(false);
                case GONE -> {
                    entry.leave();
                    yield ClientLoop.UNTIL_WOKEN;
                }
            };
        } catch (IOException e) {
            System.err.println("the registry failed: " + e);
            return RETRY_NANOS;
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
