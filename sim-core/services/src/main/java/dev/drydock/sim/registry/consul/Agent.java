package dev.drydock.sim.registry.consul;

import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.Timer;
import dev.drydock.engine.server.Condition;
import dev.drydock.sim.registry.ensemble.Change;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Instance;
import dev.drydock.sim.registry.ensemble.Registrant;

/**
 * The Consul agent on a server's machine. It outlives a crash of the server's process, but not a silent crash, which is
 * one of the machine: then only gossip can find out. The same holds if the machine of a container is cut off.
 */
final class Agent implements Registrant {
    private static final long REAP_EVERY_NANOS = 30_000_000_000L;

    private final Ensemble ensemble;
    private final Instance instance;
    private final CheckSpec spec;
    private final AntiEntropy sync;
    private final Gossip gossip;
    private final HealthCheck check;
    private final Timer reaper;
    private final long reapOffset;
    private boolean registered;
    private boolean machineDown;
    private boolean cutOff;

    Agent(Ensemble ensemble, Instance instance, AntiEntropy sync, Gossip gossip) {
        this.ensemble = ensemble;
        this.instance = instance;
        this.spec = ConsulSpec.of(instance.of()).check();
        this.sync = sync;
        this.gossip = gossip;
        this.check = new HealthCheck(ensemble, instance, spec, this::report, this::reapLater);
        this.reaper = ensemble.timer(this::reap);
        this.reapOffset = ensemble.upTo(REAP_EVERY_NANOS);
    }

    /** A server that registers while its agent still knows it keeps the status of its check. */
    @Override
    public void start(boolean listed) {
        boolean known = registered;
        registered = true;
        check.start(listed || (known ? check.isPassing() : spec.status() == CheckSpec.Status.PASSING), listed);
        if (!listed && !known) {
            // The time until it is deregistered only begins with a result.
            sync.report(check.isPassing() ? Change.Kind.PUT : Change.Kind.EXPIRE);
        }
        rest();
    }

    /** Stops a container's check while it has no news for the catalog, so that dead containers cost nothing. */
    private void rest() {
        if (cutOff
                || (instance.life().is(Hold.DOWN)
                        && !check.isPassing()
                        && instance.of().inContainers())) {
            check.stop();
        }
    }

    private void report(boolean passing) {
        sync.report(passing ? Change.Kind.PUT : Change.Kind.EXPIRE);
        reaper.cancel();
        if (!passing) {
            reapLater();
        }
        rest();
    }

    private void reapLater() {
        if (!reaper.isArmed() && spec.reapedAfterNanos().isPresent()) {
            long after = spec.reapedAfterNanos().getAsLong();
            reaper.arm(after + Math.floorMod(reapOffset - ensemble.now() - after, REAP_EVERY_NANOS));
        }
    }

    private void reap() {
        forget();
        ensemble.remark("Consul deregisters " + instance.name() + ", whose check has been critical for too long");
    }

    private void forget() {
        registered = false;
        check.stop();
        reaper.cancel();
    }

    /** The agent notices only through the check. A server that is down from the start was never registered. */
    @Override
    public void stop() {
        if (ensemble.now() == 0) {
            forget();
        }
    }

    @Override
    public void leave() {
        if (registered) {
            forget();
            sync.report(Change.Kind.LEAVE);
        }
    }

    @Override
    public void became(Condition condition) {
        check.became(condition);

        boolean down = condition.down() && condition.silent();
        boolean cut = instance.of().inContainers() && condition.cutOff();
        if (down && !machineDown) {
            forget();
            sync.stop();
        }
        if ((down || cut) && !machineDown && !cutOff) {
            gossip.died(instance.host());
        } else if (!down && !cut && (machineDown || cutOff)) {
            gossip.returned(instance.host());
        }
        if (cut != cutOff) {
            cut(cut);
        }
        if (machineDown && !down) {
            // The new agent has no service yet, and corrects the catalog.
            sync.report(Change.Kind.LEAVE);
        }
        machineDown = down;
        if (cut && (condition.drained() || condition.refuses())) {
            // A container can always reach the agent on its own machine.
            leave();
        }
        rest();
    }

    /** The checks of an agent that is cut off go on unseen, so it knows afterwards if the process has ended. */
    private void cut(boolean off) {
        cutOff = off;
        if (!off && registered) {
            boolean passed = check.isPassing();
            check.start(passed && !instance.life().is(Hold.DOWN), true);
            if (passed && instance.life().is(Hold.DOWN)) {
                report(false);
            }
        }
        sync.cut(off);
    }
}
