package dev.drydock.sim.service.queue;

import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.Timer;
import dev.drydock.engine.balance.QueueWitness.Notice;
import dev.drydock.engine.balance.QueueWitness.Turn;
import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.TimelineEvent;
import dev.drydock.sim.service.queue.cause.MessageCauses;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.ServerObserver;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.IntConsumer;

/** Runs a consumer on each core of each server of a queue, and notifies it of what happens to its process. */
public final class Consumers implements ServerObserver {
    private final QueueParts parts;
    private final Broker broker;
    /** By server; null until it has started. */
    private final List<Host> hosts = new ArrayList<>();
    /** Crashes the container of a server; null if servers are not containers. */
    private IntConsumer containerCrash;

    private final PoisonCrashes crashes = new PoisonCrashes();
    /** Whether the handler that is ending has answered with success. One that succeeds without that has lost its answer. */
    private boolean answered;

    /** The process of one server. */
    private final class Host {
        private final SimServer server;
        private final List<Consumer> consumers = new ArrayList<>();
        /** Set while poison keeps it down. */
        private final Timer restart = parts.simulation().timer(this::recover);

        private final ProcessState state;
        /** Whether a fault keeps it down. */
        private boolean faulty;
        /** Is called once all its consumers have closed; null if nothing waits for that. */
        private Runnable onceClosed;
        /** Why it cannot work; null if it can. */
        private Reason trouble;
        /** Why it is about to end or has ended; null while it runs, unless that is known. */
        private Reason end;
        /** Whether another container has come up since it ended. */
        private boolean replaced;

        Host(SimServer server, String hostName) {
            this.server = server;
            this.state = new ProcessState(parts.ledger(), server.number());
            OptionalLong downTime = parts.contents()
                    .poison()
                    .map(QueueSpec.Poison::crashForNanos)
                    .orElse(OptionalLong.empty());
            for (int core = 0; core < server.spec().cores(); core++) {
                Consumer consumer = broker.consumer(server, core);
                downTime.ifPresent(nanos -> consumer.crash = () -> crash(nanos));
                consumer.hostName = hostName;
                consumer.closed = this::reportIfClosed;
                consumers.add(consumer);
            }
        }

        private void crash(long nanos) {
            parts.remark(Notice.Kind.POISON_CRASH, server.number(), "a poison message crashes " + name());
            end = Reason.POISON_CRASH;
            if (containerCrash != null) {
                containerCrash.accept(server.number());
            } else {
                crashes.crashed(parts.simulation().now(), name());
                restart.arm(nanos);
                server.life().set(Hold.DOWN, this, true);
            }
        }

        private void recover() {
            crashes.over(parts.simulation().now(), name(), !faulty);
            server.life().set(Hold.DOWN, this, false);
        }

        private String name() {
            return ServerSpec.name(server.number());
        }

        void reportIfClosed() {
            if (onceClosed != null && consumers.stream().allMatch(Consumer::isOff)) {
                Runnable waiting = onceClosed;
                onceClosed = null;
                waiting.run();
            }
        }

        private Reason troubleWhileUp(boolean frozen, Condition now) {
            if (frozen || now.stalled()) {
                return frozen ? Reason.FROZEN : Reason.HUNG;
            }
            return now.refuses() || now.drained() ? Reason.STOPPED : null;
        }

        /** A container that is stopped is meant to go, so the others do not miss it. */
        private void troubled(Reason why) {
            trouble = why;
            for (Consumer consumer : consumers) {
                consumer.troubled(why, isMissed());
            }
        }

        private boolean isMissed() {
            return containerCrash == null || !(replaced || trouble == Reason.STOPPED || trouble == Reason.KILLED);
        }

        void update() {
            Condition now = server.condition();
            Life life = server.life();
            boolean cutOff = life.is(Hold.CUT_OFF);
            if (faulty && !now.down() && restart.isArmed()) {
                // The fault has reported a start that does not happen yet.
                crashes.crashed(parts.simulation().now(), name());
            }
            faulty = now.down();
            if (life.is(Hold.DOWN)) {
                state.ended();
                end = end != null ? end : now.unreachable() ? Reason.MACHINE : Reason.CRASH;
                troubled(end);
            } else {
                end = end == trouble ? null : end;
                replaced = false;
                troubled(troubleWhileUp(!life.isHeard(), now));
                state.runs(!life.runs(), cutOff, now.refuses() || now.drained());
            }
            for (Consumer consumer : consumers) {
                if (life.is(Hold.DOWN)) {
                    consumer.ends(false);
                } else {
                    consumer.runs(!life.isHeard(), now.refuses() || now.drained());
                }
            }
        }
    }

    public Consumers(QueueParts parts, Broker broker) {
        this.parts = parts;
        this.broker = broker;
        parts.ledger().learnOfLostAcknowledgements(this::losesAcknowledgement);
        parts.ledger().learnOfTroubles(server -> server < 0 || host(server) == null ? null : host(server).trouble);
    }

    /** On a machine that is cut off, the acknowledgement is only delayed. */
    private boolean losesAcknowledgement(int server) {
        boolean lost = !answered && host(server).server.isHeard();
        answered = false;
        return lost;
    }

    /** Returns the remarks of the queue, and then the crashes by poison, whose servers get this prefix. */
    public List<TimelineEvent> timeline(String prefix) {
        List<TimelineEvent> timeline = new ArrayList<>(parts.ledger().timeline());
        timeline.addAll(crashes.timeline(prefix));
        return timeline;
    }

    private Host host(int server) {
        return server < hosts.size() ? hosts.get(server) : null;
    }

    @Override
    public void cameUp(SimServer server) {
        cameUp(server, null);
    }

    /** Starts the consumers of a container with this host name; with null, those of a plain server. */
    public void cameUp(SimServer server, String hostName) {
        while (hosts.size() <= server.number()) {
            hosts.add(null);
        }
        if (host(server.number()) == null) {
            replaceOne();
            hosts.set(server.number(), new Host(server, hostName));
            if (parts.simulation().now() > 0) {
                parts.ledger().turned(server.number(), Turn.STARTS);
            }
            changed(server);
        }
    }

    /** Lets a new container take the place of one that has ended. */
    private void replaceOne() {
        for (int at = 0; containerCrash != null && at < hosts.size(); at++) {
            Host host = hosts.get(at);
            if (host != null && host.faulty && host.isMissed()) {
                host.replaced = true;
                host.troubled(host.trouble);
                return;
            }
        }
    }

    /** Notes that the process of a server is about to be killed, because its grace period of this length is over. */
    public void outlastsGrace(int server, long graceNanos) {
        host(server).end = host(server).trouble == Reason.FROZEN ? Reason.FROZEN : Reason.KILLED;
        parts.ledger().causes().durations().killedAfter(graceNanos);
    }

    /** Returns what explains why its messages wait or are lost. */
    public MessageCauses causes() {
        return parts.ledger().causes();
    }

    /** Notes that the process of a server is about to be killed for its use of memory. */
    public void runsOutOfMemory(int server) {
        host(server).end = Reason.MEMORY;
    }

    @Override
    public void changed(SimServer server) {
        Host host = host(server.number());
        if (host != null) {
            host.update();
        }
    }

    /** Notes that the trial is over, before the broker takes stock. */
    public void close() {
        hosts.stream()
                .filter(Objects::nonNull)
                .flatMap(host -> host.consumers.stream())
                .forEach(consumer -> {
                    consumer.noteStuckCalls();
                    consumer.noteFreeze();
                });
    }

    /** Leaves crashes by poison to the containers in which the servers run, and with them the time until a restart. */
    public void crashContainersWith(IntConsumer crash) {
        containerCrash = crash;
    }

    /** Reports once all consumers of a server have closed, which may be now. The server must have come up. */
    public void onceClosed(int server, Runnable report) {
        host(server).onceClosed = report;
        host(server).reportIfClosed();
    }

    /** Notes that the process of a server exits in good order. Consumers that were asked to stop give up their message and close. */
    public void exits(int server) {
        host(server).state.exits();
        host(server).end = Reason.STOPPED;
        host(server).troubled(Reason.STOPPED);
        host(server).consumers.forEach(consumer -> consumer.ends(true));
    }

    @Override
    public void opened(SimServer server) {}

    @Override
    public void took(SimServer server, Job job) {}

    @Override
    public void letGo(SimServer server) {}

    @Override
    public void answers(SimServer server, Job job, Ended ended) {
        answered = ended == Ended.OK && !job.poisoned;
    }
}
